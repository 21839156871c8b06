package org.clusterarium.model.setup;

import org.clusterarium.model.text.PlainText;

/** A value of a {@link Setup} is wrong. */
public final class SetupException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final Mistake mistake;
    private final String quote;

    /** What is wrong. */
    public enum Mistake {
        SERVER,
        NO_HOSTS,
        HOST,
        HOST_TWICE,
        LOOPBACK,
        MASTERS,
        REPLICAS,
        SENTINELS,
        PORT,
        MEMORY,
        FOLDER
    }

    /** @param value what the user has entered */
    public SetupException(Mistake mistake, Object value) {
        super(mistake.name());
        this.mistake = mistake;
        quote = PlainText.line(value.toString());
    }

    public Mistake mistake() {
        return mistake;
    }

    public String quote() {
        return quote;
    }
}
