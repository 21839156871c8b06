package org.clusterarium.views.operation;

import java.util.Locale;
import javafx.scene.control.CheckBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** The check box for atomic migration, in the staged plan and in wizards. */
public final class AtomicBox extends CheckBox {
    public AtomicBox(String id, Locale language) {
        super(Messages.of(AtomicBox.class, "Operation", language).get("method.atomic"));
        setId(id);
        Parts.wrapped(this);
    }

    /** Shows and changes the choice until the subscription ends. */
    public Subscription bind(MethodChoice choice) {
        selectedProperty().bindBidirectional(choice.atomic());
        return choice.offered()
                .subscribe(isOffered -> Parts.show(this, isOffered))
                .and(() -> selectedProperty().unbindBidirectional(choice.atomic()));
    }
}
