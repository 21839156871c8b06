package org.clusterarium.views.timeline;

import java.util.Locale;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.WeakChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.util.StringConverter;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.TimelineSteps;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.kordamp.ikonli.javafx.FontIcon;

/** The timeline as one bar: play, step and speed at the left, the phases of the latest incident, and at the right which moment is shown. */
public final class TimelineBar extends HBox {
    private static final PseudoClass EXPLAINS = PseudoClass.getPseudoClass("explains");
    private static final long MAX_SINCE_MICROS = 60_000_000;

    private final TimelineViewModel viewModel;
    private final ChangeListener<Object> onDeployment = (observable, before, now) -> offerSpeeds();
    private final Messages messages;
    private final Quantities quantities;
    private final Label state = Parts.fixedLabel("", "muted");
    private final PhaseBar phases;
    private final Button play;
    private final FontIcon playIcon = new FontIcon("mdi2p-pause");

    private final ChoiceBox<Double> speed = new ChoiceBox<>();
    private final Button step;

    /** The box fires its action for every new value. The full speed of a step must not count as the user's choice. */
    private boolean isSetByProgram;

    /** @param clock the control that shows the displayed time */
    public TimelineBar(TimelineViewModel viewModel, Node clock, Locale language) {
        this.viewModel = viewModel;
        messages = Messages.of(TimelineView.class, "Timeline", language);
        quantities = new Quantities(language);
        phases = new PhaseBar(viewModel, messages);
        getStyleClass().add("timeline-bar");
        Parts.style(this, TimelineView.class, "Timeline.css");
        MomentViewModel moment = viewModel.moment();
        play = button("play", playIcon, moment::togglePlaying);
        step = button("step", new FontIcon("mdi2s-step-forward"), new TimelineSteps(moment)::forward);
        step.managedProperty().bind(step.visibleProperty());
        Button live = Parts.button("timeline-live", messages.get("live"), moment::goLive, "flat", "compact");
        Hint.explain(live, messages.get("live.tooltip"));
        live.visibleProperty()
                .bind(moment.live()
                        .or(Bindings.createBooleanBinding(
                                () -> moment.isRecording() && !moment.isPast(), moment.deployment()))
                        .not());
        live.managedProperty().bind(live.visibleProperty());
        state.setId("timeline-state");
        Hint.explain(state, messages.get("since.tooltip"));
        HBox.setHgrow(phases.node(), Priority.ALWAYS);
        getChildren()
                .addAll(
                        button("previous", new FontIcon("mdi2s-skip-previous"), viewModel::toPreviousEvent),
                        play,
                        step,
                        button("next", new FontIcon("mdi2s-skip-next"), viewModel::toNextEvent),
                        speedBox(),
                        phases.node(),
                        Parts.column("timeline-moment", clock, Parts.row("timeline-since", state, live)));
    }

    /** Hides the buttons, for a picture in which nothing can be pressed. */
    public void hideControls() {
        state.getStyleClass().add("timeline-alone");
        getChildren().setAll(phases.node(), state);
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
        isSetByProgram = true;
        speed.getItems().setAll(viewModel.speeds());
        isSetByProgram = false;
        speed.setTooltip(new Tooltip(messages.get(isSimulation ? "speed.simulation.tooltip" : "speed.tooltip")));
    }

    /** The time since the start of the incident, as text. In a live view it disappears after a minute, so that an idle window draws nothing. */
    private String since(MomentViewModel moment) {
        long micros = moment.timeMicros().get() - phases.startMicros().orElse(Long.MAX_VALUE);
        if (micros < 0 || micros > MAX_SINCE_MICROS && moment.live().get()) {
            return "";
        }
        return "+" + (moment.playing().get() ? quantities.roughSeconds(micros) : quantities.seconds(micros));
    }

    private Node speedBox() {
        speed.setId("timeline-speed");
        // the moment outlives this bar
        viewModel.moment().deployment().addListener(new WeakChangeListener<>(onDeployment));
        offerSpeeds();
        ScreenReaderText.name(speed, messages.get("speed.tooltip"));
        speed.getStyleClass().add("compact");
        speed.setConverter(new SpeedConverter(messages));
        speed.setOnAction(event -> {
            Double chosen = speed.getValue();
            if (chosen != null && !isSetByProgram) {
                viewModel.setSpeed(chosen);
            }
        });
        return speed;
    }

    private static final class SpeedConverter extends StringConverter<Double> {
        private final Messages messages;

        SpeedConverter(Messages messages) {
            this.messages = messages;
        }

        @Override
        public String toString(Double speed) {
            if (speed == null) {
                return "";
            }
            if (speed.isInfinite() || speed == TimelineViewModel.EXPLAIN) {
                return messages.get(speed.isInfinite() ? "speed.fastest" : "speed.explain");
            }
            return speed == Math.rint(speed) ? Math.round(speed) + "×" : speed + "×";
        }

        @Override
        public Double fromString(String text) {
            throw new UnsupportedOperationException("A speed is chosen, not typed");
        }
    }

    /** Draws the moment; called once per frame. */
    public void renderFrame() {
        phases.renderFrame();
        MomentViewModel moment = viewModel.moment();
        boolean playing = moment.playing().get();
        state.setText(since(moment));
        String icon = playing ? "mdi2p-pause" : "mdi2p-play";
        if (!icon.equals(playIcon.getIconLiteral())) {
            playIcon.setIconLiteral(icon);
            play.setAccessibleText(messages.get(playing ? "pause.tooltip" : "play.tooltip"));
            play.getTooltip().setText(messages.get(playing ? "pause.tooltip" : "play.tooltip"));
        }
        speed.pseudoClassStateChanged(EXPLAINS, moment.explains());
        Double now = viewModel.speed();
        if (!now.equals(speed.getValue()) && speed.getItems().contains(now) && !speed.isShowing()) {
            isSetByProgram = true;
            speed.setValue(now);
            isSetByProgram = false;
        }
    }
}
