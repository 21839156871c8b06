package org.clusterarium.views.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.util.Subscription;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.doctor.HealthMark;
import org.clusterarium.views.doctor.HealthWords;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** Leads to the page of all deployments, and says how many of those that are not shown are in the worst state. Its tooltip counts all states. */
final class FleetButton extends Button {
    private final WindowViewModel window;
    private final Messages messages;
    private final HealthWords words;
    private final HBox signs = new HBox();
    private final Subscription updates;

    FleetButton(WindowViewModel window, Messages messages) {
        this.window = window;
        this.messages = messages;
        words = new HealthWords(messages.locale(), java.time.ZoneId.systemDefault());
        setId("fleet-button");
        getStyleClass().addAll("flat", "fleet-button");
        setMinWidth(USE_PREF_SIZE);
        signs.getStyleClass().add("fleet-signs");
        setGraphic(signs);
        setOnAction(event -> window.show(new Page.All()));
        updates = Subscription.combine(
                window.fleet().rows().subscribe(rows -> show()),
                window.page().subscribe(page -> show()),
                window.moment().deployment().subscribe(shown -> show()));
    }

    void dispose() {
        updates.unsubscribe();
    }

    private void show() {
        boolean isPage = window.page().get() instanceof Page.All;
        setText(isPage ? messages.get("fleet.all") : "");
        Map<HealthState, Long> troubles = window.fleet()
                .troubles(
                        isPage
                                ? Optional.empty()
                                : window.moment().deployment().get().map(Deployment::present));
        List<Node> all = new ArrayList<>(List.of(new FontIcon("mdi2v-view-grid-outline")));
        StringBuilder text = new StringBuilder(messages.get("fleet.all"));
        if (!isPage) {
            troubles.forEach((state, count) ->
                    text.append("; ").append(words.name(state)).append(": ").append(count));
            // the sign keeps its room while all is well, so that the tabs do not move
            if (window.fleet().rows().get().size() > 1 || !troubles.isEmpty()) {
                all.add(worstSign(troubles));
            }
        }
        signs.getChildren().setAll(all);
        setAccessibleText(text.toString());
        Hint.explain(this, text.toString());
    }

    private static Label worstSign(Map<HealthState, Long> troubles) {
        Label sign = Parts.label("", "fleet-sign");
        troubles.entrySet().stream().min(Map.Entry.comparingByKey()).ifPresent(worst -> {
            HealthMark mark = HealthMark.of(worst.getKey());
            FontIcon icon = mark.icon();
            Pill.setTone(icon, mark.tone());
            sign.setGraphic(icon);
            sign.setText(Long.toString(worst.getValue()));
        });
        return sign;
    }
}
