package org.clusterarium.model.serverlog;

/**
 * A line that a server wrote, without what log collectors put before it.
 *
 * @param place names before the line, such as those of the host or container; empty if there are none
 * @param role {@code M} master, {@code S} replica, {@code X} Sentinel, {@code C} child process, or {@link #NO_ROLE}
 * @param micros since 1970, of universal time if {@code isUniversal}, else of the server's own zone
 * @param isWarning whether the server wrote it at its highest level
 */
record LogLine(
        String place, int process, char role, long micros, boolean isUniversal, boolean isWarning, String message) {
    /** Syslog and the Windows ports do not write the role. */
    static final char NO_ROLE = '?';
}
