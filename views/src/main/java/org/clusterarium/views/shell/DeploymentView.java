package org.clusterarium.views.shell;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.operation.OperationStrip;
import org.clusterarium.views.operation.StripContext;
import org.clusterarium.views.timeline.TimelineViewModel;
import org.clusterarium.views.words.Messages;

/** A deployment: one row of tabs, the chosen page, and the strip about changes. Some pages stand beside the picture, others have all the room. */
final class DeploymentView extends VBox {
    private final WindowViewModel window;
    private final PictureView picture;
    private final PageTabs tabs;
    private final HBox bar;
    private final MomentButton moment;
    private final StackPane body = new StackPane();
    private final OperationStrip strip;
    private final StripPlace place;
    private final Subscription subscriptions;

    DeploymentView(WindowViewModel window, LabControl lab, Locale language, Runnable operate) {
        this.window = window;
        Messages texts = Messages.of(WindowView.class, "Shell", language);
        picture = new PictureView(window, lab, language);
        picture.setOnOpen(() -> selectTab("state"));
        picture.setOnLargestSlot(slot -> {
            if (window.keys().chosen().isAvailable()) {
                window.keys().showSlot(slot);
                selectTab("keysearch");
            }
        });
        tabs = new PageTabs(
                DeploymentPages.ALL, new DeploymentPage.Context(window, lab, picture.futures(), language), texts);
        tabs.setOnSelect(this::show);
        tabs.addEventFilter(
                MouseEvent.MOUSE_PRESSED, event -> window.sidePanelShown().set(true));
        moment = new MomentButton(window.moment(), texts);
        HBox.setHgrow(tabs, Priority.ALWAYS);
        bar = new HBox(tabs, moment);
        bar.getStyleClass().add("page-bar");
        strip = new OperationStrip(new StripContext(
                window.operations(),
                window.moment(),
                Messages.of(OperationStrip.class, "Operation", language),
                operate,
                plan -> window.savePlan().get().map(save -> () -> save.accept(plan)),
                window.simulating()::rehearsal));
        place = new StripPlace(window, strip, body, picture.right(), picture.timelineView());
        VBox.setVgrow(place, Priority.ALWAYS);
        getChildren().setAll(bar, place);
        subscriptions = Subscription.combine(
                window.keySpace().state().subscribe(state -> {
                    // files may be dropped onto any page
                    if (state.isReading()) {
                        selectTab("keyspace");
                    }
                }),
                window.moment().deployment().subscribe(this::welcome),
                window.moment()
                        .snapshot()
                        .map(now -> now.topology().shape())
                        .subscribe(shape -> tabs.offer(DeploymentPages.of(window.moment()))),
                window.presenting().subscribe(this::present));
    }

    private void show(DeploymentPage page, Region content) {
        boolean isBeside = page.place() == DeploymentPage.Place.BESIDE_PICTURE;
        if (isBeside) {
            picture.setColumn(content);
            picture.arrangeFor(page.id());
        }
        body.getStyleClass().setAll(isBeside ? "picture-page" : "whole-page");
        body.getChildren().setAll(isBeside ? picture : content);
    }

    private void showPicture() {
        body.getStyleClass().setAll("picture-page");
        body.getChildren().setAll(picture);
    }

    /** A class sees the picture, whichever page the teacher has left. */
    private void present(boolean isPresenting) {
        Parts.show(bar, !isPresenting);
        place.hideTimeline(isPresenting);
        if (isPresenting) {
            showPicture();
        } else {
            tabs.setOnSelect(this::show);
        }
    }

    /** Labs are there to be broken, servers to be looked after. A user who compares two deployments stays on the page. */
    private void welcome(Optional<Deployment> shown) {
        tabs.offer(DeploymentPages.of(window.moment()));
        if (List.of("state", "chaos").contains(tabs.selected())) {
            tabs.select(shown.flatMap(Deployment::lab).isPresent() ? "chaos" : "state");
        }
    }

    /** Puts the wizards about a host or node into its context menu. */
    void offer(WizardDialogs wizards) {
        picture.offer(wizards);
    }

    /** The strip about changes. */
    Node strip() {
        return strip;
    }

    /** Where to find what {@link #selectTab} has shown. */
    Node part(String name) {
        return body.getChildren().contains(picture) ? picture.part(name) : body;
    }

    TimelineViewModel timeline() {
        return window.timeline();
    }

    /** Whether it shows the present of real servers, without moving messages or slots. */
    boolean standsStill() {
        return window.moment().live().get()
                && window.moment()
                        .deployment()
                        .get()
                        .flatMap(Deployment::remote)
                        .isPresent()
                && window.operations().running().shown().get().isEmpty()
                && (!body.getChildren().contains(picture) || picture.isByShard());
    }

    void draw() {
        if (body.getChildren().contains(picture)) {
            picture.draw();
        }
    }

    void pulse(long elapsedWallMicros) {
        strip.pulse(elapsedWallMicros);
        picture.pulse(elapsedWallMicros);
        tabs.pulse(elapsedWallMicros);
    }

    void showSidePanel(boolean shown) {
        picture.showSidePanel(shown);
    }

    /** What the picture shows, and the page. */
    List<String> pages() {
        return Stream.concat(picture.shown().stream(), Stream.of(tabs.selected()))
                .toList();
    }

    /** Shows what another view has shown before. */
    void open(List<String> pages) {
        pages.stream().filter(page -> !picture.select(page)).forEach(tabs::select);
        if (window.presenting().get()) {
            showPicture();
        }
    }

    void selectTab(String name) {
        if (!picture.select(name)) {
            tabs.select(name);
            window.sidePanelShown().set(true);
        } else if (name.equals(picture.shown().getLast())) {
            tabs.select("slotmap");
        } else if (!body.getChildren().contains(picture)) {
            tabs.select("state");
        }
    }

    void dispose() {
        subscriptions.unsubscribe();
        place.dispose();
        strip.dispose();
        moment.dispose();
        picture.dispose();
        tabs.dispose();
    }
}
