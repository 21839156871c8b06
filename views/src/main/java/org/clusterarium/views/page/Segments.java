package org.clusterarium.views.page;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import org.controlsfx.control.SegmentedButton;
import org.jspecify.annotations.Nullable;

/** Buttons side by side, of which at most one is pressed. Each has its value as user data, and the id {@code <prefix><value>}. */
public final class Segments<T> extends SegmentedButton {
    private final String prefix;
    private final Function<T, String> names;
    private final Consumer<T> onChoose;
    private @Nullable T chosen;

    public Segments(String prefix, Function<T, String> names, Consumer<T> onChoose) {
        this.prefix = prefix;
        this.names = names;
        this.onChoose = onChoose;
    }

    /** Presses the button of a value that was chosen elsewhere. Any other value releases all buttons. */
    public void select(T value) {
        chosen = value;
        getButtons().forEach(button -> button.setSelected(value.equals(button.getUserData())));
    }

    /** Offers these values. If they are unchanged, the buttons are kept. */
    public void offer(List<T> values, T pressed) {
        if (!getButtons().stream().map(Node::getUserData).toList().equals(values)) {
            getToggleGroup().getToggles().clear();
            getButtons().setAll(values.stream().map(this::button).toList());
        }
        select(pressed);
    }

    private ToggleButton button(T value) {
        ToggleButton button = new ToggleButton(names.apply(value));
        button.setId(prefix + value);
        button.setUserData(value);
        button.setMinWidth(USE_PREF_SIZE);
        // listen to the selection, because arrow keys select a button without firing its action
        button.selectedProperty().subscribe((before, isPressed) -> {
            if (isPressed && !value.equals(chosen)) {
                choose(value);
            }
        });
        // a click on the pressed button releases it, so press it again
        button.setOnAction(event -> {
            if (!button.isSelected()) {
                choose(value);
            }
        });
        return button;
    }

    private void choose(T value) {
        select(value);
        onChoose.accept(value);
    }
}
