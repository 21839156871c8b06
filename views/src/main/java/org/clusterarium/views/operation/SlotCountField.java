package org.clusterarium.views.operation;

import java.util.Optional;
import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.util.Duration;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.views.control.ScreenReaderText;

/** The number of slots of a staged move. The plan follows as soon as the user stops typing, so that Apply applies what the user sees. */
final class SlotCountField extends TextField {
    private static final Duration TYPING_PAUSE = Duration.millis(350);

    private final StagedPlanViewModel staged;
    private final PauseTransition pause = new PauseTransition(TYPING_PAUSE);
    private Optional<SlotMove> move = Optional.empty();

    SlotCountField(String name, StagedPlanViewModel staged) {
        this.staged = staged;
        setId("staged-count");
        getStyleClass().add("compact");
        setPrefColumnCount(4);
        setMinWidth(USE_PREF_SIZE);
        setTextFormatter(
                new TextFormatter<String>(edit -> edit.getControlNewText().matches("[0-9]{0,5}") ? edit : null));
        ScreenReaderText.name(this, name);
        textProperty().subscribe(pause::playFromStart);
        pause.setOnFinished(event -> commit());
        setOnAction(event -> commit());
        focusedProperty().subscribe((before, isFocused) -> {
            if (!isFocused && getScene() != null) {
                commit();
                move.ifPresent(this::showCount);
            }
        });
    }

    /** Shows the move of a plan. It leaves a number alone that the user is still typing. */
    void show(SlotMove shown) {
        boolean isNew = !move.equals(Optional.of(shown));
        move = Optional.of(shown);
        if (isNew && pause.getStatus() != Animation.Status.RUNNING) {
            showCount(shown);
        }
    }

    private void showCount(SlotMove shown) {
        if (enteredCount() != shown.slots().size()) {
            setText(Integer.toString(shown.slots().size()));
            pause.stop();
        }
    }

    private int enteredCount() {
        return getText().isEmpty() ? 0 : Integer.parseInt(getText());
    }

    private void commit() {
        pause.stop();
        int count = enteredCount();
        // the plan may have been applied or discarded during the pause
        move.filter(now -> count > 0 && count != now.slots().size() && staged.has(now))
                .ifPresent(now -> staged.resize(now, count));
    }
}
