package org.clusterarium.views.control;

import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/** Follows several values at once. Needs no toolkit. */
public final class Changes {
    private Changes() {}

    /** Runs an action at once, and after each change of one of the values. */
    public static Subscription follow(Runnable action, ObservableValue<?>... values) {
        return Stream.of(values)
                .map(value -> value.subscribe(now -> action.run()))
                .reduce(Subscription.EMPTY, Subscription::and);
    }
}
