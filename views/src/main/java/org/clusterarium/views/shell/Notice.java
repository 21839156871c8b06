package org.clusterarium.views.shell;

import java.util.Optional;

/**
 * A line that tells the outcome of an action without stopping the user.
 *
 * @param step what the user can do about it; then it stays until it is closed
 */
public record Notice(Severity severity, String text, Optional<Step> step) {
    /** @param name on a button */
    public record Step(String name, Runnable run) {}

    /** A notice about something that is over. */
    public Notice(Severity severity, String text) {
        this(severity, text, Optional.empty());
    }

    /** How much attention a notice wants. */
    public enum Severity {
        INFO,
        WARNING
    }
}
