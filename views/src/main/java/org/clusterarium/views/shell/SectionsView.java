package org.clusterarium.views.shell;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.page.Segments;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.words.Messages;

/** The pages of one place, with a switch between them. Each page is built on first use, because JavaFX visits all controls in every frame, even hidden ones. */
final class SectionsView extends VBox {
    private final Place place;
    private final DeploymentPage.Context context;
    private final Navigation navigation;
    private final Segments<String> sections;
    private final HBox head;
    private final StackPane body = new StackPane();
    private final Map<DeploymentPage, DeploymentPage.Content> made = new HashMap<>();
    private Optional<DeploymentPage.Content> shown = Optional.empty();

    /** @param tools stand at the right of the switch */
    SectionsView(Place place, DeploymentPage.Context context, Node... tools) {
        this.place = place;
        this.context = context;
        navigation = context.window().navigation();
        Messages texts = context.texts(WindowView.class, "Shell");
        sections = new Segments<>("section-", id -> texts.get("tab." + id), navigation::show);
        head = Parts.row("sections-head", sections, Parts.gap());
        head.getChildren().addAll(tools);
        head.setMinHeight(USE_PREF_SIZE);
        getStyleClass().add("sections");
        body.setMinSize(0, 0);
        body.setPrefSize(0, 0);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().setAll(head, body);
    }

    /** Shows the page that the navigation names; call it only while this view is shown. */
    void update() {
        navigation.page(place).ifPresent(page -> {
            sections.offer(
                    navigation.pages(place).stream().map(DeploymentPage::id).toList(), page.id());
            DeploymentPage.Content content =
                    made.computeIfAbsent(page, first -> page.factory().apply(context));
            if (!shown.equals(Optional.of(content))) {
                shown = Optional.of(content);
                body.getChildren().setAll(content.view());
            }
        });
    }

    void showHead(boolean isShown) {
        Parts.show(head, isShown);
    }

    /** Holds the page that is shown. */
    Node body() {
        return body;
    }

    void pulse(long elapsedWallMicros) {
        shown.ifPresent(page -> page.pulse().accept(elapsedWallMicros));
    }

    void draw() {
        if (shown.isPresent() && shown.get().view() instanceof FrameView canvas) {
            canvas.renderFrame();
        }
    }

    void dispose() {
        made.values().forEach(page -> page.dispose().run());
    }
}
