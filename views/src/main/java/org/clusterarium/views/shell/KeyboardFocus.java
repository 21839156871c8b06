package org.clusterarium.views.shell;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ListView;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TreeTableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.util.Subscription;
import org.clusterarium.views.control.TabStops;
import org.jspecify.annotations.Nullable;

/** Keeps the focus where a keyboard user expects it. It enters a part that has just opened, stays inside a dialog, and returns when the dialog closes. */
final class KeyboardFocus {
    /** Style classes of the regions that F6 leads to. */
    private static final Set<String> REGIONS = Set.of("top-bar", "headline", "panel", "whole-page", "lesson");
    /** Set while the user works with keys; the style sheet draws focus rings then. */
    private static final PseudoClass KEYBOARD = PseudoClass.getPseudoClass("keyboard");

    private final Parent root;
    private final Parent page;
    private final BooleanSupplier hasDialog;
    private final Subscription subscription;
    private Optional<Supplier<Node>> partToFocus = Optional.empty();
    private Optional<Node> ownerBeforeDialog = Optional.empty();
    /** The control that had the focus when it was removed from the scene. */
    private Optional<Node> removedFocusOwner = Optional.empty();

    private boolean hadDialog;
    private boolean isPlacedByMouse;

    /** @param page the content that dialogs cover */
    KeyboardFocus(Parent root, Parent page, BooleanSupplier hasDialog) {
        this.root = root;
        this.page = page;
        this.hasDialog = hasDialog;
        root.addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
        root.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> {
            root.pseudoClassStateChanged(KEYBOARD, false);
            isPlacedByMouse = true;
        });
        ObservableValue<Node> owner = root.sceneProperty().flatMap(Scene::focusOwnerProperty);
        subscription = owner.subscribe(this::onFocusChanged)
                .and(owner.flatMap(Node::disabledProperty).orElse(false).subscribe(isDisabled -> {
                    // park the focus on the root: JavaFX would focus the next control and scroll to it
                    if (isDisabled && !isKeyboardUsed() && !hasDialog.getAsBoolean()) {
                        root.requestFocus();
                    }
                }));
    }

    void dispose() {
        subscription.unsubscribe();
    }

    /** Whether the user's last input was a key press, not a mouse click. */
    boolean isKeyboardUsed() {
        return root.getPseudoClassStates().contains(KEYBOARD);
    }

    /** Whether the focus is where a click has left it. The user has then not chosen that control for keys. */
    boolean isPlacedByMouse() {
        return isPlacedByMouse && !hasDialog.getAsBoolean();
    }

    /** Moves the focus into this part on the next frame, if the user is working with the keyboard. */
    void focusOnNextFrame(Supplier<Node> part) {
        partToFocus = Optional.of(part).filter(any -> isKeyboardUsed());
    }

    /** Called once per frame. */
    void pulse() {
        boolean hasDialogNow = hasDialog.getAsBoolean();
        if (!hasDialogNow && partToFocus.isPresent()) {
            // lay out first, because controls create their children only then
            page.applyCss();
            page.layout();
            enter(partToFocus.get().get());
        } else if (!hasDialogNow && hadDialog) {
            ownerBeforeDialog.filter(node -> node.getScene() != null).ifPresent(Node::requestFocus);
        }
        partToFocus = partToFocus.filter(any -> hasDialogNow);
        hadDialog = hasDialogNow;
    }

    /** Focuses the part's first list or table, else a text field, else its first control. A part with accessible text takes the focus itself. */
    private static void enter(Node part) {
        List<Node> stops = part.getAccessibleText() == null ? TabStops.in(part) : List.of();
        Stream.of(
                        stops.stream()
                                .filter(stop -> stop instanceof ListView
                                        || stop instanceof TableView
                                        || stop instanceof TreeTableView),
                        stops.stream().filter(stop -> stop instanceof TextField field && field.isEditable()),
                        stops.stream())
                .flatMap(kind -> kind)
                .findFirst()
                .orElse(part)
                .requestFocus();
    }

    /** @param step 1 for the next region, -1 for the one before */
    void toRegion(int step) {
        List<Node> regions =
                regions(page).filter(region -> !TabStops.in(region).isEmpty()).toList();
        int at = IntStream.range(0, regions.size())
                .filter(index ->
                        TabStops.isWithin(regions.get(index), root.getScene().getFocusOwner()))
                .findFirst()
                .orElse(step > 0 ? -1 : 0);
        if (!regions.isEmpty()) {
            TabStops.in(regions.get(Math.floorMod(at + step, regions.size())))
                    .getFirst()
                    .requestFocus();
        }
    }

    private static Stream<Node> regions(Node node) {
        if (!node.isVisible() || !(node instanceof Parent parent)) {
            return Stream.empty();
        }
        return node.getStyleClass().stream().anyMatch(REGIONS::contains)
                ? Stream.of(node)
                : parent.getChildrenUnmodifiable().stream().flatMap(KeyboardFocus::regions);
    }

    private void onKey(KeyEvent event) {
        root.pseudoClassStateChanged(KEYBOARD, true);
        isPlacedByMouse &= event.getCode() != KeyCode.TAB || hasDialog.getAsBoolean();
        // move Tab into a container that has the focus; JavaFX would skip its children
        if (event.getCode() == KeyCode.TAB
                && !event.isShiftDown()
                && event.getTarget() instanceof Node part
                && !part.isFocusTraversable()) {
            TabStops.in(part).stream().findFirst().ifPresent(first -> {
                first.requestFocus();
                event.consume();
            });
        }
    }

    private static boolean canKeepFocus(@Nullable Node node) {
        return node != null
                && node.getScene() != null
                && !node.isDisabled()
                && Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible);
    }

    /** Corrects the focus after it has moved. For example, arrow keys must not move it out of a dialog, because Escape and Enter would stop working. */
    private void onFocusChanged(@Nullable Node before, @Nullable Node after) {
        boolean isOnPage = TabStops.isWithin(page, after);
        // a dialog or the search only borrows the focus: a clicked button that gets it back was not chosen for keys
        boolean isGivenBack = ownerBeforeDialog.equals(Optional.ofNullable(after)) && !TabStops.isWithin(page, before);
        isPlacedByMouse &= !isKeyboardUsed() || !isOnPage || isGivenBack;
        Optional<Node> justRemoved = removedFocusOwner.filter(any -> before == null && after != null);
        removedFocusOwner = Optional.ofNullable(before).filter(node -> after == null && node.getScene() == null);
        if (justRemoved.isPresent() && !hasDialog.getAsBoolean() && !hadDialog) {
            // focus the control that has replaced the removed one, or else the root.
            // JavaFX would focus the first control of the window, whose tooltip then covers the tabs
            justRemoved
                    .map(Node::getId)
                    .map(id -> page.lookup("#" + id))
                    .filter(Node::isFocusTraversable)
                    .orElse(root)
                    .requestFocus();
        } else if (after instanceof FleetButton && !canKeepFocus(before) && !hasDialog.getAsBoolean()) {
            // focus the root instead: JavaFX also jumps to the first control (FleetButton) after a dialog has closed
            root.requestFocus();
        } else if (!hasDialog.getAsBoolean()) {
            if (!hadDialog && (isOnPage || after == root)) {
                ownerBeforeDialog = Optional.ofNullable(after);
            }
        } else if (before != null && isOnPage && !TabStops.isWithin(page, before)) {
            // the focus has left an open dialog, so move it back
            before.requestFocus();
        }
    }
}
