package org.clusterarium.views.topology;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.TabStops;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.words.Messages;

/** The legend of the messages, which is also their filter: one toggle for each kind. It opens beside the picture. */
final class LegendView extends VBox {
    private static final long RATE_STEP_MICROS = 1_000_000;

    private final TopologyViewModel viewModel;
    private final Messages messages;
    private final Map<MessageKind, ToggleButton> toggles = new EnumMap<>(MessageKind.class);
    private final Label rate = Parts.paragraph("", "muted", "legend-rate");
    private final CheckBox epochs;
    private long ratedMicros = -1;

    LegendView(TopologyViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        getStyleClass().add("legend");
        setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        setMinWidth(USE_PREF_SIZE);
        for (MessageKind kind : MessageKind.values()) {
            ToggleButton toggle = toggle(kind);
            toggles.put(kind, toggle);
            getChildren().add(toggle);
        }
        epochs = new CheckBox(messages.get("legend.epochs"));
        epochs.setId("legend-epochs");
        ObjectProperty<PictureChoice> choice = viewModel.selection().picture();
        epochs.setOnAction(event -> choice.set(choice.get().withEpochs(epochs.isSelected())));

        getChildren().addAll(epochs, rate);
        TabStops.join(this);
    }

    private ToggleButton toggle(MessageKind kind) {
        Region mark = new Region();
        mark.getStyleClass().add(kind == MessageKind.PING || kind == MessageKind.PONG ? "legend-dot" : "legend-mark");
        mark.setStyle("-fx-background-color: " + kind.colour().cssName() + ";");
        ToggleButton toggle = new ToggleButton(messages.get("legend." + kind), mark);
        toggle.getStyleClass().add("legend-toggle");
        toggle.setId("legend-" + kind.styleClass());
        toggle.setMnemonicParsing(false);
        toggle.setMaxWidth(Double.MAX_VALUE);
        toggle.setTooltip(new Tooltip(messages.get("legend.hint")));
        toggle.setSelected(!viewModel.hidden().contains(kind));
        toggle.setOnAction(event -> viewModel.toggle(kind));
        return toggle;
    }

    /** Called once per frame while it is open. */
    void refresh() {
        boolean onBus = viewModel.moment().snapshot().get().topology().has(Capability.BUS);
        epochs.setSelected(viewModel.selection().picture().get().showsEpochs());
        toggles.forEach((kind, toggle) -> {
            Parts.show(toggle, kind.isSent(onBus));
            toggle.setText(MessageCard.purpose(messages, kind, onBus));
        });
        long until = Math.floorDiv(viewModel.moment().timeMicros().get(), RATE_STEP_MICROS) * RATE_STEP_MICROS;
        if (until != ratedMicros) {
            ratedMicros = until;
            List<TraceEvent.BusTraffic> sent = viewModel
                    .moment()
                    .timeline()
                    .map(past -> past.traffic(until - RATE_STEP_MICROS, until))
                    .orElse(List.of());
            boolean isEstimated = sent.stream().anyMatch(message -> message.evidence() == TraceEvent.Evidence.INFERRED);
            rate.setText(messages.get(!onBus ? "rate.sentinels" : isEstimated ? "rate.inferred" : "rate", sent.size()));
        }
    }
}
