package org.clusterarium.views.control;

import javafx.application.Platform;
import javafx.beans.property.IntegerProperty;
import javafx.scene.control.Spinner;
import javafx.util.Subscription;

/** An editable integer spinner. As in other fields, its text is selected on focus, so typing replaces it. */
public final class NumberSpinner extends Spinner<Integer> {
    public NumberSpinner(int min, int max, int value, int step) {
        super(min, max, value, step);
        setEditable(true);
        // the editor places its cursor after it has got the focus
        getEditor().focusedProperty().subscribe(isFocused -> {
            if (isFocused) {
                Platform.runLater(getEditor()::selectAll);
            }
        });
    }

    /** Shows a value, and sets it to what the user chooses. */
    public Subscription bindTo(IntegerProperty value) {
        return Subscription.combine(
                value.subscribe(number -> getValueFactory().setValue(number.intValue())),
                valueProperty().subscribe(number -> {
                    if (number != null) {
                        value.set(number);
                    }
                }));
    }
}
