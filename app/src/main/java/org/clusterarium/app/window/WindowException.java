package org.clusterarium.app.window;

/** The window cannot be opened, does not answer, or does not show what the demo waits for. */
final class WindowException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    WindowException(String message) {
        super(message);
    }

    WindowException(String message, Throwable cause) {
        super(message, cause);
    }
}
