package org.clusterarium.views.shell;

import java.util.Optional;

/**
 * A non-modal message that reports the outcome of an action.
 *
 * @param step a follow-up action that the user can take; with one, the notice stays until it is closed
 */
public record Notice(Severity severity, String text, Optional<Step> step) {
    /** A follow-up action; {@code name} is the label of its button. */
    public record Step(String name, Runnable run) {}

    /** Creates a notice without a follow-up action. */
    public Notice(Severity severity, String text) {
        this(severity, text, Optional.empty());
    }

    /** How much attention a notice wants. */
    public enum Severity {
        INFO,
        WARNING
    }
}
