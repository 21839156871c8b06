package org.clusterarium.views.page;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;

/** Buttons side by side, of which exactly one is pressed. Each has its value as user data, and the id {@code <prefix><value>}. */
public final class Segments<T> extends HBox {
    private final String prefix;
    private final Function<T, String> names;
    private final Consumer<T> onChoose;

    public Segments(String prefix, Function<T, String> names, Consumer<T> onChoose) {
        this.prefix = prefix;
        this.names = names;
        this.onChoose = onChoose;
        getStyleClass().add("arrangements");
    }

    /** Presses the button of a value that was chosen elsewhere. */
    public void select(T value) {
        getChildren().forEach(button -> ((ToggleButton) button).setSelected(value.equals(button.getUserData())));
    }

    /** Offers these values. If they are those of before, the buttons stay as they are. */
    public void offer(List<T> values, T chosen) {
        if (getChildren().stream().map(Node::getUserData).toList().equals(values)) {
            return;
        }
        getChildren().clear();
        ToggleGroup group = new ToggleGroup();
        for (T value : values) {
            ToggleButton button = new ToggleButton(names.apply(value));
            button.setId(prefix + value);
            button.setUserData(value);
            button.setToggleGroup(group);
            button.setMinWidth(USE_PREF_SIZE);
            button.setSelected(value.equals(chosen));
            button.setOnAction(event -> {
                button.setSelected(true);
                onChoose.accept(value);
            });
            getChildren().add(button);
        }
    }
}
