package org.clusterarium.views.control;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.event.Event;
import javafx.scene.control.Button;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import org.clusterarium.views.FxStage;
import org.junit.jupiter.api.Test;

class HintTest {
    @Test
    void theTooltipIsMadeOnHoverAndHasTheLatestText() {
        FxStage.onFx(() -> {
            Button button = new Button();
            Hint.explain(button, "one");
            Hint.explain(button, "two");
            assertThat(button.getTooltip()).isNull();
            assertThat(button.getAccessibleHelp()).isEqualTo("two");

            Event.fireEvent(button, entered());
            assertThat(button.getTooltip().getText()).isEqualTo("two");

            Hint.explain(button, "three");
            Event.fireEvent(button, entered());
            assertThat(button.getTooltip().getText()).isEqualTo("three");
            return button;
        });
    }

    @Test
    void aControlThatWorksExplainsItselfBecauseItsBoxDoesNotHearOfTheMouse() {
        FxStage.onFx(() -> {
            Button button = new Button();
            StackPane box = new StackPane(button);
            DisabledHints.explain(box, button, "why");
            Event.fireEvent(button, entered());
            assertThat(button.getTooltip().getText()).isEqualTo("why");
            return box;
        });
    }

    private static MouseEvent entered() {
        return new MouseEvent(
                MouseEvent.MOUSE_ENTERED,
                0,
                0,
                0,
                0,
                MouseButton.NONE,
                0,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                null);
    }
}
