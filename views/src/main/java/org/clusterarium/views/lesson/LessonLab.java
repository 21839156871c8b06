package org.clusterarium.views.lesson;

import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.lesson.NodeReferences;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Labs;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.model.watch.Terminal;

/** The lab of a lesson, from the request to its end. Use it on the window's thread. */
final class LessonLab {
    private final ObservableValue<Optional<Labs>> labs;
    private Optional<NewLab> awaited = Optional.empty();
    private Optional<Deployment> running = Optional.empty();
    private String failure = "";

    /** @param labs where labs are started, empty while none can be */
    LessonLab(ObservableValue<Optional<Labs>> labs) {
        this.labs = labs;
    }

    /** Asks for a lab. Calls back if it could not be started, unless the lesson waits for another one by then. */
    void start(NewLab wanted, Runnable onFailure) {
        Consumer<String> fail = reason -> {
            if (awaited.filter(wanted::equals).isPresent()) {
                failure = reason;
                onFailure.run();
            }
        };
        labs.getValue().ifPresent(port -> {
            awaited = Optional.of(wanted);
            port.start(wanted, fail);
        });
    }

    /** Takes a deployment as the lab, if it is the requested one. Returns whether it is. */
    boolean adopt(Deployment deployment) {
        boolean isOurs = awaited.isPresent() && labs.getValue().orElseThrow().isStartedFor(deployment, awaited.get());
        if (isOurs) {
            awaited = Optional.empty();
            failure = "";
            running = Optional.of(deployment);
        }
        return isOurs;
    }

    void end() {
        awaited = Optional.empty();
        failure = "";
        running.ifPresent(own -> labs.getValue().ifPresent(port -> port.end(own)));
        running = Optional.empty();
    }

    /** Empty until the lab has started. */
    Optional<Deployment> get() {
        return running;
    }

    /** Why the lab could not be started; empty while it starts or runs. */
    String failure() {
        return failure;
    }

    /** Whether the lesson still waits for the lab. False once the lab runs, or could not be started. */
    boolean isStarting() {
        return running.isEmpty() && failure.isEmpty();
    }

    /** A text with the addresses of the lab in place of its placeholders, as soon as they are known. */
    String withAddresses(String text) {
        return running.map(own -> NodeReferences.preview(text, own, Optional.empty()))
                .orElse(text);
    }

    /** A text of a page. While the lab starts, dots stand for its addresses. */
    String prose(String text) {
        return running.isPresent() ? withAddresses(text) : NodeReferences.blank(text);
    }

    /** Whether the user has ended the lab. */
    boolean isGone() {
        return running.isPresent()
                && labs.getValue().filter(port -> port.canEnd(running.get())).isEmpty();
    }

    Optional<Terminal> terminal() {
        return running.flatMap(own -> labs.getValue().flatMap(port -> port.terminal(own)));
    }
}
