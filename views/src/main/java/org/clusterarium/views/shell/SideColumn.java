package org.clusterarium.views.shell;

import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.inspector.InspectorView;
import org.clusterarium.views.inspector.InspectorViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.operation.OperationStrip;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * The column at the right: a page or the details of the selection. Below it, the strip shows the staged plan or the operation. A plan takes the whole column
 * until it is folded. While a lesson replaces the column, the strip moves below the lesson.
 */
final class SideColumn extends VBox {
    /** The operation's share of the height: the story stays in sight while it runs. */
    private static final double STRIP_SHARE = 0.45;

    /** A shorter column has room for only one of the chaos panel and the steps of an operation; in em. */
    private static final double MIN_HEIGHT_FOR_BOTH = 52;

    private static final PseudoClass BELOW_PAGE = PseudoClass.getPseudoClass("below-page");

    private final WindowViewModel window;
    private final Navigation navigation;
    private final SectionsView pages;
    private final InspectorViewModel selected;
    private final InspectorView inspector;
    private final VBox details;
    private final StackPane pagePanel;
    private final OperationStrip strip;
    private final VBox lessonColumn;
    private final Subscription updates;

    /** The tab on which the operation finished. A finished operation is shown only there and on the Live tab; other tabs need their width. */
    private Place finishedOn = Place.LIVE;

    /** When the outage began that took the room of the operation, by the deployment's clock. */
    private long outageMicros;

    /** Whether the outage began after the last operation had ended. One that the user has opened in the past may be older. */
    private boolean outdatesCard;

    /** Whether an outage has begun since the operation finished, and the deployment is not healthy again. A short column then gives the operation's room to the story. */
    private boolean isFailing;

    /** @param lessonColumn holds the lesson while one is given */
    SideColumn(DeploymentPage.Context context, OperationStrip strip, VBox lessonColumn) {
        window = context.window();
        navigation = window.navigation();
        this.strip = strip;
        this.lessonColumn = lessonColumn;
        setId("side-column");
        setMinWidth(USE_PREF_SIZE);
        setMaxWidth(USE_PREF_SIZE);
        pages = new SectionsView(Place.LIVE, context);
        Messages texts = context.texts(InspectorView.class, "Inspector");
        selected = new InspectorViewModel(window.moment(), window.selection(), window.health()::maxMemoryBytes, texts);
        inspector = new InspectorView(selected, texts);
        VBox.setVgrow(inspector, Priority.ALWAYS);
        Button back = Parts.button(
                "state-back", texts.get("back"), new FontIcon("mdi2a-arrow-left"), this::unselect, "flat", "compact");
        Hint.explain(back, texts.get("back.help"));
        details = new VBox(back, inspector);
        pagePanel = new StackPane(pages, details);
        pagePanel.getStyleClass().add("panel");
        pagePanel.setMinHeight(0);
        pagePanel.setPrefHeight(0);
        VBox.setVgrow(pagePanel, Priority.ALWAYS);
        getChildren().setAll(pagePanel);
        updates = navigation
                .follow(this::arrange)
                .and(Changes.follow(
                        this::arrange,
                        strip.needed(),
                        strip.filling(),
                        selected.node(),
                        selected.slot(),
                        navigation.chaos(),
                        window.appearance().presenting(),
                        window.lesson().isBeside(),
                        heightProperty(),
                        lessonColumn.heightProperty()))
                .and(strip.finished().subscribe(isFinished -> {
                    finishedOn = navigation.tab().get();
                    isFailing = false;
                    if (isFinished && crowdsFindings()) {
                        strip.folded().set(true);
                    }
                    arrange();
                }))
                .and(Changes.follow(this::foldSteps, strip.operating(), navigation.chaos()))
                .and(navigation.follow(this::foldSteps))
                .and(strip.folded().subscribe((before, isFolded) -> {
                    if (!isFolded && isCrowded()) {
                        navigation.chaos().set(false);
                    }
                }));
    }

    private boolean isCrowded() {
        return strip.operating().get()
                && navigation.isShown("chaos")
                && navigation.chaos().get()
                && isShort();
    }

    private boolean crowdsFindings() {
        return navigation.tab().get() == Place.LIVE && navigation.isShown("state") && isShort();
    }

    private boolean isShort() {
        return getHeight() < MIN_HEIGHT_FOR_BOTH * window.appearance().em();
    }

    private boolean yieldsToStory() {
        return isFailing && strip.finished().get() && (isCrowded() || crowdsFindings());
    }

    private void foldSteps() {
        if (isCrowded() || strip.finished().get() && crowdsFindings()) {
            strip.folded().set(true);
        }
    }

    private void arrange() {
        boolean hasLesson = window.lesson().isBeside().get();
        boolean isPresenting = window.appearance().presenting().get();
        // a forecast is worth showing to a class, unless a lesson needs the room
        boolean hasPage = navigation.column().get()
                && (isPresenting
                        ? navigation.isShown("whatif") && !hasLesson
                        : navigation.tab().get() == Place.LIVE);
        boolean stripFillsColumn = hasPage ? strip.filling().get() : !hasLesson;
        VBox holder = hasLesson && !hasPage ? lessonColumn : this;
        placeStrip(holder, stripFillsColumn);
        Parts.show(pagePanel, hasPage && !stripFillsColumn);
        strip.pseudoClassStateChanged(BELOW_PAGE, pagePanel.isVisible());
        Parts.show(this, hasPage || getChildren().contains(strip));
        boolean hasDetails =
                (selected.node().get().isPresent() || selected.slot().get().isPresent())
                        && (navigation.isShown("state") || navigation.isShown("chaos"));
        details.setVisible(hasDetails);
        pages.setVisible(!hasDetails);
        pages.showHead(!isPresenting);
        pages.update();
    }

    private void placeStrip(VBox holder, boolean stripFillsColumn) {
        Place tab = navigation.tab().get();

        boolean isNeeded = strip.needed().get()
                && !yieldsToStory()
                && (!strip.finished().get() || tab == Place.LIVE || tab == finishedOn);
        if (strip.getParent() instanceof VBox before && (before != holder || !isNeeded)) {
            before.getChildren().remove(strip);
        }
        if (isNeeded && strip.getParent() == null) {
            holder.getChildren().add(strip);
        }
        VBox.setVgrow(strip, stripFillsColumn ? Priority.ALWAYS : Priority.NEVER);
        strip.setMaxHeight(stripFillsColumn ? Double.MAX_VALUE : STRIP_SHARE * holder.getHeight());
    }

    /** Tells the column that the health has changed. A finished operation returns after a mere stall, so that it can still be undone. */
    void noteHealth(HealthState state) {
        if (state == HealthState.OUTAGE) {
            outageMicros =
                    isFailing ? outageMicros : window.moment().snapshot().get().timeMicros();
            outdatesCard = isFailing
                    ? outdatesCard
                    : window.moment().live().get() && strip.finished().get();
            isFailing = true;
        } else if (isFailing && !hasFailureStory()) {
            isFailing = false;
        } else if (state == HealthState.HEALTHY) {
            if (yieldsToStory() && outdatesCard) {
                // back after a failure, the card would read as news, and its undo would be out of date
                strip.dismissFinished();
            }
            isFailing = false;
        }
        arrange();
    }

    /** Whether a fault was injected or healed, or a replica took over since the outage began. */
    private boolean hasFailureStory() {
        return window.moment().timeline().stream()
                .flatMap(past -> past.events(outageMicros, Long.MAX_VALUE).stream())
                .anyMatch(event -> event instanceof TraceEvent.FaultInjected || event instanceof TraceEvent.Promoted);
    }

    /** Clears the selection, so that its details no longer cover the story. */
    void unselect() {
        window.selection().node().set(Optional.empty());
        window.selection().host().set(Optional.empty());
        window.selection().slot().set(SelectionViewModel.NO_SLOT);
    }

    /** Whether the user sees the chaos panel. */
    boolean showsChaos() {
        return pagePanel.isVisible()
                && pages.isVisible()
                && navigation.isShown("chaos")
                && navigation.chaos().get();
    }

    /** Uncovers the page that the user has asked for: folds a plan that fills the column and, for the chaos page, clears the selection. */
    void reveal() {
        if (strip.filling().get()) {
            strip.folded().set(true);
        }
        if (navigation.isShown("chaos")) {
            navigation.chaos().set(true);
            unselect();
        }
    }

    /** Holds the page or the details. */
    Node page() {
        return details.isVisible() ? details : pages.body();
    }

    void pulse(long elapsedWallMicros) {
        strip.pulse(elapsedWallMicros);
        if (pagePanel.isVisible()) {
            pages.pulse(elapsedWallMicros);
        }
    }

    void dispose() {
        updates.unsubscribe();
        strip.dispose();
        pages.dispose();
        inspector.dispose();
    }
}
