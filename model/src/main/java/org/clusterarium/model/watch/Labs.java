package org.clusterarium.model.watch;

import java.util.Optional;
import java.util.function.Consumer;

/** Starts and stops the application's labs. Nothing blocks; errors are shown in the window. */
public interface Labs {
    /** Starts a lab, and shows it when it is there. */
    void start(NewLab wanted);

    /**
     * Starts a lab for a caller that shows a failure itself.
     *
     * @param onFailure gets a sentence that says why the lab could not be started, on the window's thread
     */
    default void start(NewLab wanted, Consumer<String> onFailure) {
        start(wanted);
    }

    /** Whether this is a lab that was started here and can be ended. */
    boolean canEnd(Deployment deployment);

    /** Whether this is the lab that {@link #start} has made for a request with a title. Other labs may have been starting at the same time. */
    default boolean isStartedFor(Deployment deployment, NewLab wanted) {
        return canEnd(deployment);
    }

    /** A command line for the servers of a lab; empty for external deployments. */
    default Optional<Terminal> terminal(Deployment deployment) {
        return Optional.empty();
    }

    /** Ends a lab with all its nodes and files. */
    void end(Deployment deployment);
}
