package org.clusterarium.simulator.labtest;

/** The test could not go on. The message says why, and what to do. */
public final class LabTestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LabTestException(String message) {
        super(message);
    }

    LabTestException(String message, Throwable cause) {
        super(message, cause);
    }
}
