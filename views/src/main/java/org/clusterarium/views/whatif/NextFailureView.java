package org.clusterarium.views.whatif;

import java.util.List;
import java.util.OptionalLong;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.util.Subscription;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.whatif.Outlook.HostChoice;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** What would happen if a host failed now: a line for each host, the worst first. */
public final class NextFailureView extends GridPane {
    private static final int MAX_HOSTS = 6;

    private final WhatIfViewModel viewModel;
    private final Messages texts;
    private final Subscription updates;
    private List<HostChoice> shown = List.of();
    private int shownOthers;
    private OptionalLong shownSeconds = OptionalLong.empty();

    /** @param texts of the bundle {@code WhatIf} */
    public NextFailureView(WhatIfViewModel viewModel, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        setId("next-failure");
        getStyleClass().add("next-failure");
        updates = viewModel
                .choices()
                .subscribe(this::show)
                .and(viewModel
                        .pauseSeconds()
                        .subscribe(any -> show(viewModel.choices().get())));
    }

    public void dispose() {
        updates.unsubscribe();
    }

    /** Called once per frame while it is shown. */
    public void pulse(long elapsedWallMicros) {
        viewModel.pulse(elapsedWallMicros);
    }

    private void show(List<HostChoice> choices) {
        List<HostChoice> worst = choices.stream()
                .sorted((one, other) -> other.alone().compareTo(one.alone()))
                .limit(MAX_HOSTS)
                .toList();
        int others = choices.size() - worst.size();
        if (worst.equals(shown)
                && others == shownOthers
                && shownSeconds.equals(viewModel.pauseSeconds().get())) {
            return;
        }
        shown = worst;
        shownOthers = others;
        shownSeconds = viewModel.pauseSeconds().get();
        getChildren().clear();
        Label title = Parts.label(texts.get("next"), "panel-title");
        add(title, 0, 0, 2, 1);
        worst.forEach(host -> {
            Label name = Parts.fixedLabel(NodeNames.shorten(host.label()), "strong");
            DamageLabel damage = new DamageLabel(texts);
            damage.show(
                    host.alone(),
                    viewModel.hasSlots().get(),
                    viewModel.pauseSeconds().get());
            addRow(getRowCount(), name, damage);
        });
        if (others > 0) {
            add(Parts.paragraph(texts.get("next.more", others), "muted", "small"), 0, getRowCount(), 2, 1);
        }
    }
}
