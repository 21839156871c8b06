package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ServerEnvironment;

/**
 * Runs the users' scripts: 16 at a time, each for 60 seconds at most. One that ends with 1 or by a signal is tried again, up to ten times, after 30
 * seconds, a minute, two minutes and so on; any other exit code but 0 is an error and ends it.
 */
final class Scripts {
    private static final int MAX_QUEUED = 256;
    private static final int MAX_RUNNING = 16;
    private static final int MAX_RUNS = 10;
    /** A process killed by a signal has this exit code plus the signal's number. */
    private static final int SIGNALS = 128;

    private final ServerEnvironment server;
    private final SentinelState state;
    private final Events events;
    private final Deque<Job> jobs = new ArrayDeque<>();
    private long lastNumber;

    Scripts(ServerEnvironment server, SentinelState state, Events events) {
        this.server = server;
        this.state = state;
        this.events = events;
        events.onWarning(this::notify);
    }

    /** A script with its arguments, waiting or running. */
    static final class Job {
        final List<String> command;
        private final long number;
        boolean running;
        /** When the script started or, if it is waiting, when it may start; 0 for at once. */
        long startAt;

        int runs;
        long processId;

        private Job(long number, List<String> command) {
            this.number = number;
            this.command = command;
        }
    }

    Iterable<Job> jobs() {
        return jobs;
    }

    int queued() {
        return jobs.size();
    }

    int running() {
        return (int) jobs.stream().filter(job -> job.running).count();
    }

    private void notify(Instance about, String event, String text) {
        String script = about.master().settings.notificationScript;
        if (!script.isEmpty()) {
            add(List.of(script, event, text));
        }
    }

    /** Queues the master's {@code client-reconfig-script} for a change of its address. */
    void addressChanged(MonitoredMaster master, boolean leader, InstanceAddress from, InstanceAddress to) {
        String script = master.settings.clientReconfigScript;
        if (!script.isEmpty()) {
            add(List.of(
                    script,
                    master.name,
                    leader ? "leader" : "observer",
                    "start",
                    state.settings.announcedHost(from),
                    Integer.toString(from.port()),
                    state.settings.announcedHost(to),
                    Integer.toString(to.port())));
        }
    }

    private void add(List<String> command) {
        jobs.add(new Job(++lastNumber, command));
        if (jobs.size() > MAX_QUEUED) {
            jobs.stream().filter(job -> !job.running).findFirst().ifPresent(jobs::remove);
        }
    }

    /** Starts what is due and ends what takes too long. */
    void tick() {
        long now = server.nowMillis();
        int running = running();
        for (Job job : new ArrayList<>(jobs)) {
            if (job.running && now - job.startAt > state.timings.of(Timing.SCRIPT_MAX_RUNTIME)) {
                events.general(LogLevel.WARNING, "-script-timeout", job.command.get(0) + " " + job.processId);
                server.emit(new Effect.KillScript(job.number));
                job.startAt = now;
            } else if (!job.running && job.startAt <= now && running < MAX_RUNNING) {
                running++;
                job.running = true;
                job.startAt = now;
                job.runs++;
                server.emit(new Effect.RunScript(job.number, job.command));
            }
        }
    }

    void started(Input.ScriptStarted started) {
        jobs.stream().filter(job -> job.number == started.script()).forEach(job -> job.processId = started.processId());
    }

    void ended(Input.ScriptEnded ended) {
        for (Job job : new ArrayList<>(jobs)) {
            if (job.number == ended.script()) {
                ended(job, ended.exitCode());
            }
        }
    }

    private void ended(Job job, int exitCode) {
        boolean bySignal = exitCode > SIGNALS;
        if ((bySignal || exitCode == 1) && job.runs < MAX_RUNS) {
            job.running = false;
            job.processId = 0;
            job.startAt = server.nowMillis() + (state.timings.of(Timing.SCRIPT_RETRY_DELAY) << (job.runs - 1));
            return;
        }
        jobs.remove(job);
        if (exitCode != 0) {
            String how = bySignal ? exitCode - SIGNALS + " 0" : "0 " + exitCode;
            events.general(LogLevel.WARNING, "-script-error", job.command.get(0) + " " + how);
        }
    }
}
