package org.clusterarium.views.slotmap;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The bar that selects the measure by which the slot map is coloured, with the legend of the colours. */
final class HeatBar extends HBox {
    private final HeatViewModel viewModel;
    private final Messages messages;
    private final HeatWords words;
    private final ToggleButton pause = new ToggleButton("", new FontIcon("mdi2p-pause"));
    private final HBox scale = Parts.row("heat-scale");
    private final Label note = Parts.label("", "muted", "small");
    private HeatScale shown = HeatScale.EMPTY;

    HeatBar(HeatViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        words = new HeatWords(messages);
        getStyleClass().add("heat-bar");
        setMinWidth(USE_PREF_SIZE);
        pause.setId("heat-pause");
        pause.getStyleClass().addAll("flat", "icon-button");
        pause.setTooltip(new Tooltip(messages.get("heat.pause")));
        pause.setAccessibleText(messages.get("heat.pause"));
        pause.selectedProperty().bindBidirectional(viewModel.paused());
        scale.setId("heat-scale");
        note.setId("heat-note");
        getChildren().addAll(chooser(), pause, scale, note);
        update();
    }

    private ChoiceBox<Measure> chooser() {
        ChoiceBox<Measure> box = new ChoiceBox<>();
        box.setId("slot-colour");
        box.getItems().setAll(Measure.values());
        box.setConverter(Parts.names(measure -> messages.get(HeatWords.key("heat.name", measure))));
        box.valueProperty().bindBidirectional(viewModel.measure());
        box.setTooltip(new Tooltip(messages.get("heat.choose")));
        ScreenReaderText.name(box, messages.get("heat.choose"));
        return box;
    }

    /** Called once per frame. */
    void update() {
        Optional<SlotHeat> heat = viewModel.heat().get();
        Parts.show(pause, !viewModel.isByOwner() && viewModel.obstacle().isEmpty());
        HeatScale now = heat.map(SlotHeat::scale).orElse(HeatScale.EMPTY);
        if (!now.equals(shown)) {
            shown = now;
            scale.getChildren().setAll(heat.map(this::steps).orElse(List.of()));
        }
        Parts.show(scale, !now.bounds().isEmpty());
        Parts.showText(note, remark(heat));
    }

    private List<Node> steps(SlotHeat heat) {
        Measure measure = heat.readings().measure();
        List<Node> steps = new ArrayList<>();
        steps.add(step(0, "0", messages.get("heat.step.none")));
        for (int level = 1; level <= heat.scale().bounds().size(); level++) {
            long bound = heat.scale().bounds().get(level - 1);
            steps.add(
                    step(level, words.bound(measure, bound), messages.get("heat.step", words.amount(measure, bound))));
        }
        return steps;
    }

    private static Label step(int level, String text, String help) {
        Label step = Parts.fixedLabel(text);
        step.getStyleClass().addAll("heat-step", "heat-" + level);
        step.setTooltip(new Tooltip(help));
        return step;
    }

    /** The note beside the legend: why there are no colours, the scan's progress, or the limits of the values. */
    private String remark(Optional<SlotHeat> heat) {
        Optional<HeatViewModel.Obstacle> obstacle = viewModel.obstacle();
        if (obstacle.isPresent()) {
            return messages.get("heat.obstacle." + obstacle.get().name().toLowerCase(Locale.ROOT));
        }
        if (viewModel.isByOwner()) {
            return "";
        }
        Optional<SlotReadings.Gap> gap = heat.flatMap(known -> known.readings().gap());
        if (gap.isPresent()) {
            return messages.get("heat.gap." + gap.get().name().toLowerCase(Locale.ROOT));
        }
        if (heat.filter(known -> known.progress() > 0).isEmpty()) {
            return messages.get("heat.begins");
        }
        SlotHeat known = heat.get();
        String percent = Long.toString(Math.round(Math.floor(known.progress() * 100)));
        if (known.shares().isEmpty()) {
            return messages.get("heat.progress", percent);
        }
        if (known.scale().bounds().isEmpty()) {
            return messages.get("heat.nothing");
        }
        if (known.readings().isEstimate()) {
            return messages.get("heat.estimate");
        }
        return viewModel.measure().get() == Measure.TRAFFIC ? messages.get("heat.perSecond") : "";
    }
}
