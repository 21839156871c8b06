package org.clusterarium.model.plan;

/** A plan cannot be made, or work cannot begin or go on. Programs decide by its {@link #reason()}; the message is that reason in English. */
public class RefusedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final transient Reason reason;

    /** @param facts in the order in which the sentence names them */
    public RefusedException(ReasonCode what, Object... facts) {
        this(Reason.of(what, facts));
    }

    /** The message is the sentence of the reason. */
    public RefusedException(Reason reason) {
        this(sentence(reason.text()), reason);
    }

    /** @param message in English, where it says more than the sentence of the reason */
    public RefusedException(String message, Reason reason) {
        super(message);
        this.reason = reason;
    }

    /** Appends a full stop unless the text has one; server messages often do. */
    private static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    public Reason reason() {
        return reason;
    }
}
