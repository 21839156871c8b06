package org.clusterarium.views.history;

import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import javafx.scene.control.TextField;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.ScreenReaderText;

/** A field in which the user types any moment of the last year, to see it in the timeline. */
public final class MomentField extends TextField {
    /**
     * @param open gets the moment in microseconds of Unix time
     * @param complain gets an error message if the text is not a valid time
     */
    public MomentField(HistoryWords words, LongSupplier nowMicros, LongConsumer open, Consumer<String> complain) {
        setId("timeline-go-to");
        getStyleClass().add("compact");
        setPrefColumnCount(11);
        setPromptText(words.text("goTo"));
        ScreenReaderText.name(this, words.text("goTo"));
        Hint.explain(this, words.text("goTo.help"));
        setOnAction(event -> Times.parse(getText(), nowMicros.getAsLong(), words.zone())
                .ifPresentOrElse(open::accept, () -> complain.accept(words.text("goTo.help"))));
    }
}
