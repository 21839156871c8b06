package org.clusterarium.model.text;

/** A text cannot be read; the message names what it is, the line and the reason. */
public final class MalformedTextException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;

    /**
     * Creates the exception.
     *
     * @param what the kind of text, such as {@code Recording}
     */
    public MalformedTextException(String what, int line, String reason) {
        super(what + ", line " + line + ": " + reason);
        this.line = line;
    }

    private MalformedTextException(String file, MalformedTextException inText) {
        super(file + ": " + inText.getMessage(), inText);
        line = inText.line;
    }

    /** The same error, with the name of the file before its message. */
    public MalformedTextException in(String file) {
        return new MalformedTextException(file, this);
    }

    /** The offending line, 1 for the first. */
    public int line() {
        return line;
    }
}
