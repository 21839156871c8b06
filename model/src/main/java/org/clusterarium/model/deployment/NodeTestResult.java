package org.clusterarium.model.deployment;

import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;

/**
 * How far the test of a connection came with one server or Sentinel.
 *
 * @param address the address that was contacted
 * @param trouble why there is no usable reply; empty if there is one
 * @param lacksRights whether the node has denied a command to this user
 */
public record NodeTestResult(NodeAddress address, Optional<Trouble> trouble, boolean lacksRights) {
    /** The stages of a connection, in their order. */
    public enum Stage {
        NAME,
        PORT,
        TLS,
        LOGIN,
        RIGHTS
    }

    /** What the test has shown of a stage. */
    public enum Outcome {
        PASSED,
        FAILED,
        UNKNOWN
    }

    public boolean isFine() {
        return trouble.isEmpty() && !lacksRights;
    }

    public Outcome outcome(Stage stage) {
        if (trouble.isEmpty()) {
            return lacksRights ? whenFailedAt(Stage.RIGHTS, stage) : Outcome.PASSED;
        }
        return switch (trouble.get().kind()) {
            case UNKNOWN_HOST -> whenFailedAt(Stage.NAME, stage);
            case REFUSED, TIMED_OUT, NO_ROUTE -> whenFailedAt(Stage.PORT, stage);
            case TLS_NOT_SPOKEN,
                    TLS_EXPECTED,
                    TLS_UNTRUSTED,
                    TLS_WRONG_NAME,
                    TLS_EXPIRED,
                    TLS_CLIENT_CERTIFICATE,
                    TLS_FAILED -> whenFailedAt(Stage.TLS, stage);
            case PASSWORD_NEEDED, WRONG_PASSWORD, PASSWORD_NOT_WANTED, PROTECTED_MODE ->
                whenFailedAt(Stage.LOGIN, stage);
            case NO_PERMISSION -> whenFailedAt(Stage.RIGHTS, stage);
            case NO_ANSWER, LOST, NOT_REDIS, REPLY_TOO_LONG, TOO_MANY_CLIENTS -> whenPassed(Stage.PORT, stage);
            case LOADING, BUSY, SENTINEL -> whenPassed(Stage.TLS, stage);
            // such as an unreadable file or a failed tunnel, which say nothing about the node
            default -> Outcome.UNKNOWN;
        };
    }

    private static Outcome whenFailedAt(Stage failed, Stage stage) {
        return stage == failed ? Outcome.FAILED : whenPassed(failed, stage);
    }

    private static Outcome whenPassed(Stage last, Stage stage) {
        return stage.compareTo(last) <= 0 ? Outcome.PASSED : Outcome.UNKNOWN;
    }
}
