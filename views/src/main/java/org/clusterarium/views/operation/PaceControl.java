package org.clusterarium.views.operation;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** A slider for an operation's rate limit, in round steps up to full speed. At a lab's slow pace, a button for full speed replaces it. */
public final class PaceControl extends HBox {
    private static final List<Long> STEPS =
            List.of(100L, 250L, 500L, 1_000L, 2_500L, 5_000L, 10_000L, 25_000L, 50_000L, 100_000L);

    private final Slider slider = new Slider(0, STEPS.size(), STEPS.size());
    private final Label value = new Label();
    private final Button full;
    private final OperationWords words;
    private Consumer<OperationPace> onChange = pace -> {};
    private boolean isSettingSlider;

    /** Creates the control for a page that has no {@code OperationWords} of its own. */
    public PaceControl(Locale language) {
        this(new OperationWords(Messages.of(PaceControl.class, "Operation", language), String::valueOf));
        Parts.style(this, PaceControl.class, "Operation.css");
    }

    PaceControl(OperationWords words) {
        this.words = words;
        getStyleClass().add("operation-pace");
        slider.setId("operation-pace");
        slider.setMajorTickUnit(1);
        slider.setMinorTickCount(0);
        slider.setBlockIncrement(1);
        slider.setSnapToTicks(true);
        slider.setAccessibleText(words.get("pace.title"));
        value.getStyleClass().addAll("muted", "small", "operation-pace-value");
        Label title = Parts.fixedLabel(words.get("pace.title"), "muted", "small");
        setMinWidth(USE_PREF_SIZE);
        full = Parts.button("operation-full-speed", words.get("pace.faster"), this::chooseFull, "compact");
        Parts.show(full, false);
        getChildren().setAll(title, slider, value, full);
        Tooltip.install(this, new Tooltip(words.get("pace.help")));
        slider.valueProperty().subscribe((before, after) -> onSliderMoved());
    }

    public void setOnChange(Consumer<OperationPace> action) {
        onChange = action;
    }

    /** Shows a pace without an event. */
    public void show(OperationPace pace) {
        if (slider.isValueChanging()) {
            return;
        }
        isSettingSlider = true;
        slider.setValue(positionOf(pace));
        value.setText(words.pace(pace));
        Parts.show(slider, pace.slotsPerSecond() == 0);
        Parts.show(full, pace.slotsPerSecond() > 0);
        isSettingSlider = false;
    }

    private void chooseFull() {
        show(OperationPace.FULL);
        onChange.accept(OperationPace.FULL);
    }

    private void onSliderMoved() {
        OperationPace pace = paceAt((int) Math.round(slider.getValue()));
        if (!isSettingSlider) {
            value.setText(words.pace(pace));
            onChange.accept(pace);
        }
    }

    static OperationPace paceAt(int position) {
        return position >= STEPS.size() ? OperationPace.FULL : new OperationPace(STEPS.get(position));
    }

    /** The slider position of the first step that is not slower than the pace. */
    static int positionOf(OperationPace pace) {
        int position = 0;
        while (position < STEPS.size() && (!pace.isLimited() || STEPS.get(position) < pace.keysPerSecond())) {
            position++;
        }
        return position;
    }
}
