package org.clusterarium.app.cli.base;

import org.clusterarium.model.operation.ResultVerdict;

/** How the command line tells a {@link ResultVerdict}. {@code docs/commands.md} lists the exit codes. */
public final class Verdicts {
    private static final int DONE_IN_DOUBT = 5;

    private Verdicts() {}

    public static int exitCode(ResultVerdict verdict) {
        return switch (verdict) {
            case VERIFIED -> 0;
            case NOT_SAVED, NOT_VERIFIED -> DONE_IN_DOUBT;
            case CHECK_FAILED, UNFINISHED -> 1;
        };
    }

    /** Whether an operation with this exit code is done, and no check has found a fault. */
    public static boolean isOk(int exitCode) {
        return exitCode == 0 || exitCode == DONE_IN_DOUBT;
    }

    /** The start of the line that tells the result. */
    public static String mark(ResultVerdict verdict) {
        return switch (verdict) {
            case VERIFIED -> "[OK]";
            case NOT_SAVED -> "[WARNING] Done, not saved:";
            case NOT_VERIFIED -> "[WARNING] Done, not verified:";
            case CHECK_FAILED -> "[ERR] Done, but a check has failed:";
            case UNFINISHED -> "[STOPPED]";
        };
    }
}
