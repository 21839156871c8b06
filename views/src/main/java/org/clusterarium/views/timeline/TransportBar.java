package org.clusterarium.views.timeline;

import java.util.List;
import java.util.Locale;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.WeakChangeListener;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.util.StringConverter;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.control.Spoken;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.kordamp.ikonli.javafx.FontIcon;

/** The row above the lanes: play, step, speed, live, zoom, export, and in words which moment is shown. */
final class TransportBar extends HBox {
    private final TimelineViewModel viewModel;
    private final ChangeListener<Object> onDeployment = (observable, before, now) -> offerSpeeds();
    private final Messages messages;
    private final Quantities quantities;
    private final Pill state = new Pill("", Tone.MUTED);
    private final Button play;
    private final FontIcon playIcon = new FontIcon("mdi2p-pause");
    private final Button export;
    private final ContextMenu exports = new ContextMenu();
    private final ChoiceBox<Double> speed = new ChoiceBox<>();
    private final Button step;
    private String shown = "";

    TransportBar(TimelineViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        getStyleClass().add("transport-bar");
        MomentViewModel moment = viewModel.moment();
        play = button("play", playIcon, moment::togglePlaying);
        step = button("step", new FontIcon("mdi2s-step-forward"), () -> moment.advance(SimulationClock::step));
        step.managedProperty().bind(step.visibleProperty());
        export = button("export", new FontIcon("mdi2e-export-variant"), this::showExports);
        export.setText(messages.get("export"));
        export.setVisible(false);
        export.managedProperty().bind(export.visibleProperty());
        Button live = button("live", new FontIcon("mdi2r-record"), moment::goLive);
        live.setText(messages.get("live"));
        // the top bar says which moment is shown
        live.visibleProperty()
                .bind(moment.live()
                        .or(Bindings.createBooleanBinding(
                                () -> moment.isRecording() && !moment.isPast(), moment.deployment()))
                        .not());
        live.managedProperty().bind(live.visibleProperty());
        state.setId("timeline-state");
        state.setVisible(false);
        Region spacer = new Region();
        HBox.setHgrow(spacer, Priority.ALWAYS);
        getChildren()
                .addAll(
                        button("previous", new FontIcon("mdi2s-skip-previous"), viewModel::toPreviousEvent),
                        play,
                        step,
                        button("next", new FontIcon("mdi2s-skip-next"), viewModel::toNextEvent),
                        speedBox(),
                        live,
                        state,
                        spacer,
                        button("zoomOut", new FontIcon("mdi2m-magnify-minus-outline"), () -> zoom(1.6)),
                        button("zoomIn", new FontIcon("mdi2m-magnify-plus-outline"), () -> zoom(1 / 1.6)),
                        export);
    }

    /** Before the buttons that zoom. */
    void add(Node tool) {
        getChildren().add(getChildren().indexOf(state) + 2, tool);
    }

    void setExports(List<MenuItem> offered) {
        exports.getItems().setAll(offered);
        export.setVisible(!offered.isEmpty());
    }

    private void showExports() {
        exports.show(export, Side.BOTTOM, 0, 0);
    }

    private void zoom(double factor) {
        viewModel.zoom(factor, viewModel.moment().timeMicros().get());
    }

    private Button button(String key, FontIcon icon, Runnable action) {
        return button(messages, key, icon, action);
    }

    /** @param messages of the bundle {@code Timeline}, with the key and {@code .tooltip} */
    static Button button(Messages messages, String key, FontIcon icon, Runnable action) {
        Button button = new Button("", icon);
        button.setId("timeline-" + key.toLowerCase(Locale.ROOT));
        button.getStyleClass().addAll("flat", "compact");
        button.setTooltip(new Tooltip(messages.get(key + ".tooltip")));
        button.setAccessibleText(messages.get(key + ".tooltip"));
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }

    private void offerSpeeds() {
        boolean isSimulation = viewModel.moment().clock().isPresent();
        step.setVisible(isSimulation);
        speed.getItems().setAll(viewModel.speeds());
        speed.setTooltip(new Tooltip(messages.get(isSimulation ? "speed.simulation.tooltip" : "speed.tooltip")));
    }

    private Node speedBox() {
        speed.setId("timeline-speed");
        // the moment outlives this bar
        viewModel.moment().deployment().addListener(new WeakChangeListener<>(onDeployment));
        offerSpeeds();
        Spoken.name(speed, messages.get("speed.tooltip"));
        speed.getStyleClass().add("compact");
        speed.setConverter(new SpeedConverter(messages.get("speed.fastest")));
        speed.setOnAction(event -> {
            Double chosen = speed.getValue();
            if (chosen != null && chosen != viewModel.moment().speed().get()) {
                viewModel.setSpeed(chosen);
            }
        });
        return speed;
    }

    private static final class SpeedConverter extends StringConverter<Double> {
        private final String fastest;

        SpeedConverter(String fastest) {
            this.fastest = fastest;
        }

        @Override
        public String toString(Double speed) {
            if (speed == null) {
                return "";
            }
            if (speed.isInfinite()) {
                return fastest;
            }
            return speed == Math.rint(speed) ? Math.round(speed) + "×" : speed + "×";
        }

        @Override
        public Double fromString(String text) {
            return text.equals(fastest) ? SimulationClock.AS_FAST_AS_POSSIBLE : Double.valueOf(text.replace("×", ""));
        }
    }

    /** Says which moment is shown; called once per frame. */
    void refresh() {
        MomentViewModel moment = viewModel.moment();
        boolean playing = moment.playing().get();
        String since = viewModel
                .lastFault()
                .map(fault -> messages.get(
                        "state.sinceFault",
                        quantities.seconds(moment.timeMicros().get() - fault.timeMicros())))
                .orElse("");
        String text = since;
        if (!text.equals(shown)) {
            shown = text;
            state.setText(text);
            state.setVisible(!text.isEmpty());
        }
        String icon = playing ? "mdi2p-pause" : "mdi2p-play";
        if (!icon.equals(playIcon.getIconLiteral())) {
            playIcon.setIconLiteral(icon);
            play.setAccessibleText(messages.get(playing ? "pause.tooltip" : "play.tooltip"));
            play.getTooltip().setText(messages.get(playing ? "pause.tooltip" : "play.tooltip"));
        }
        Double now = moment.speed().get();
        if (!now.equals(speed.getValue()) && speed.getItems().contains(now) && !speed.isShowing()) {
            speed.setValue(now);
        }
    }
}
