package org.clusterarium.embeddednode.core;

/** Code cannot be loaded, or the server ends a running script. A script cannot catch it. */
public final class ScriptException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param text the error line without the leading dash, beginning with its code */
    public ScriptException(String text) {
        super(text, null, false, false);
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
