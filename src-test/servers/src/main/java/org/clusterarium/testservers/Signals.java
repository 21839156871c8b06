package org.clusterarium.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Signals for which Java has no method. */
public final class Signals {
    private Signals() {}

    /** SIGSTOP: the process hangs, and its connections stay. */
    public static void suspend(Process process) {
        suspend(List.of(process.toHandle()));
    }

    static void suspend(List<ProcessHandle> processes) {
        send("-STOP", processes);
    }

    /** SIGCONT. */
    public static void proceed(Process process) {
        proceed(List.of(process));
    }

    /** SIGABRT: a server writes its bug report, and ends. */
    static void abort(Process process) {
        send("-ABRT", List.of(process.toHandle()));
    }

    /** SIGCONT to all at once. */
    static void proceed(List<Process> processes) {
        send("-CONT", processes.stream().map(Process::toHandle).toList());
    }

    private static void send(String signal, List<ProcessHandle> processes) {
        String pids = processes.stream().map(process -> " " + process.pid()).collect(Collectors.joining());
        try {
            Process kill = new ProcessBuilder("sh", "-c", "kill " + signal + pids)
                    .redirectErrorStream(true)
                    .start();
            String complaint = new String(kill.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!complaint.isBlank()) {
                throw new IllegalStateException(complaint);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
