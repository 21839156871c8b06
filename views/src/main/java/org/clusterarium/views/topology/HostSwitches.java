package org.clusterarium.views.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.css.PseudoClass;
import javafx.scene.Group;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Tooltip;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Switch;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The buttons in the topology picture, such as Kill and Boot for a host. They are real controls, so the keyboard and screen readers reach them. */
final class HostSwitches extends Group {
    private static final PseudoClass CUT = PseudoClass.getPseudoClass("cut");
    private static final PseudoClass BEHIND_LABEL = PseudoClass.getPseudoClass("behind-label");
    /** A narrower button has room for its icon only; in the pixels of the scene. */
    private static final double MIN_WIDTH_FOR_TEXT = 50;

    private final Messages messages;
    private final FaultWords faults;
    private final BiConsumer<Switch, Button> onPress;
    /** The buttons by position and host. A button is reused while its host exists, so that it keeps the focus when Kill becomes Boot. */
    private final Map<List<Object>, Button> buttons = new HashMap<>();

    private List<Object> shownInputs = List.of();

    HostSwitches(Messages messages, BiConsumer<Switch, Button> onPress) {
        this.messages = messages;
        this.onPress = onPress;
        faults = new FaultWords(messages.locale());
        setManaged(false);
        setAutoSizeChildren(false);
    }

    /** @param canChange false in the past, where only menus open */
    void show(List<Switch> switches, double zoom, boolean canChange) {
        List<Object> inputs = List.of(switches, zoom, canChange);
        if (inputs.equals(shownInputs)) {
            return;
        }
        shownInputs = inputs;
        List<Button> used = new ArrayList<>();
        for (Switch one : switches) {
            Button button = buttons.computeIfAbsent(key(one), first -> new Button());
            configure(button, one);
            button.setDisable(!canChange && one.kind() != Switch.Kind.MENU);
            Box box = one.box();
            button.resizeRelocate(
                    Math.round(box.left() * zoom),
                    Math.round(box.top() * zoom),
                    Math.round(box.width() * zoom),
                    Math.round(box.height() * zoom));
            used.add(button);
        }
        buttons.values().retainAll(used);
        getChildren().retainAll(used);
        used.stream().filter(button -> button.getParent() == null).forEach(getChildren()::add);
    }

    /** Fades the buttons that would cover the label of a message. They can still be pressed. */
    void giveWay(List<Switch> switches, Motion motion) {
        for (Switch one : switches) {
            Optional.ofNullable(buttons.get(key(one)))
                    .ifPresent(button -> button.pseudoClassStateChanged(BEHIND_LABEL, motion.hasLabelAt(one.box())));
        }
    }

    private static List<Object> key(Switch one) {
        return List.of(positionKind(one.kind()), one.host());
    }

    /** Maps opposite actions to one kind, because they share a button. */
    private static Switch.Kind positionKind(Switch.Kind kind) {
        return kind.isPower() ? Switch.Kind.KILL : kind == Switch.Kind.CONNECT ? Switch.Kind.CUT : kind;
    }

    private void configure(Button button, Switch one) {
        String kind = one.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        String help = one.fault().map(faults::of).orElseGet(() -> messages.get("switch." + one.kind(), one.host()));
        button.setId("picture-" + kind + (one.host().isEmpty() ? "" : "-" + one.host()));
        button.getStyleClass()
                .setAll(
                        "button",
                        "picture-switch",
                        "switch-"
                                + positionKind(one.kind())
                                        .name()
                                        .toLowerCase(Locale.ROOT)
                                        .replace('_', '-'));
        button.pseudoClassStateChanged(CUT, one.kind() == Switch.Kind.CONNECT);
        button.setText(one.box().width() >= MIN_WIDTH_FOR_TEXT ? messages.get("switch." + one.kind()) : "");
        button.setContentDisplay(button.getText().isEmpty() ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.LEFT);
        button.setGraphic(new FontIcon(
                switch (one.kind()) {
                    case KILL -> "mdi2c-close-octagon-outline";
                    case BOOT, RESUME -> "mdi2p-play";
                    case MENU -> "mdi2d-dots-vertical";
                    case ADD_NODE, ADD_HOST -> "mdi2p-plus";
                    case CUT -> "mdi2c-content-cut";
                    case CONNECT -> "mdi2l-link-variant";
                }));
        button.setTooltip(new Tooltip(help));
        button.setAccessibleText(help);
        button.setOnAction(event -> onPress.accept(one, button));
    }
}
