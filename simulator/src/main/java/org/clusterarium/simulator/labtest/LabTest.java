package org.clusterarium.simulator.labtest;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.simulator.survival.Analysis;
import org.clusterarium.simulator.survival.Habit;
import org.clusterarium.simulator.survival.IdleApplication;
import org.clusterarium.simulator.survival.Outcome;
import org.clusterarium.simulator.survival.Outcome.Verdict;
import org.clusterarium.simulator.survival.Play;
import org.clusterarium.simulator.survival.Sighting;
import org.clusterarium.simulator.survival.Sighting.Answer;
import org.clusterarium.simulator.survival.TestedFault;
import org.clusterarium.simulator.survival.Usage;
import org.jspecify.annotations.Nullable;

/** Plays faults while an application uses a lab, and judges how it copes. The lab ends with {@link #close()} or with the JVM. */
public final class LabTest implements AutoCloseable {
    /** How long the application's normal traffic is watched before a fault, at least. */
    private static final long MIN_BASELINE_MILLIS = 1_000;

    /** The extra time to recover after the repair, for an application that still fails. */
    private static final long LAST_CHANCE_MILLIS = 1_500;

    private static final int LONGEST_LINE = 300;
    /** Matches stack frames and empty lines, which would push the real messages out of a report. */
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at|File|\\.\\.\\.) .*|\\s*");

    private final LabTestOptions options;
    private final Logbook logbook = new Logbook();
    private final Testbed bed = new Testbed(logbook);
    private final Roles roles;
    private final FaultPlayer player;
    private final Thread hook = new Thread(this::release, "lab-test-shutdown");
    private volatile @Nullable Application running;
    private volatile boolean isClosed;
    /** The habits that the running application has kept up so far. */
    private List<Habit> habits = List.of();

    private LabTest(LabTestOptions options) throws IOException {
        this.options = options;
        roles = new Roles(bed, String.join("", options.lab().masterNames()));
        player = new FaultPlayer(roles, logbook, options.nodeTimeoutMillis());
    }

    /**
     * Returns when the servers are ready.
     *
     * @throws LabTestException if they do not start; nothing is left behind then
     */
    public static LabTest start(LabTestOptions options) {
        LabTest test = null;
        try {
            test = new LabTest(options);
            Runtime.getRuntime().addShutdownHook(test.hook);
            test.bed.form(options.lab(), options.server());
            test.player.awaitHealth();
            return test;
        } catch (IOException | InterruptedException | LabStartException | LabTestException e) {
            if (test != null) {
                test.close();
            }
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new LabTestException("The lab did not start. " + e.getMessage(), e);
        }
    }

    public Endpoints endpoints() {
        return new Endpoints(
                roles.discoveryServers().stream().map(Server::announced).toList(), roles.masterName());
    }

    /** The name of the servers' product, such as {@code Valkey 9.1.2} or {@code Java nodes}. */
    public String serverName() {
        InfoReply info = InfoReply.of(bed.servers().getFirst().ask("INFO", "server"));
        return options.server().isEmpty()
                ? "Java nodes"
                : info.text("valkey_version")
                        .map("Valkey "::concat)
                        .orElse("Redis " + info.text("redis_version").orElse(""));
    }

    /** Whether the lab has ended, for example by Ctrl-C. */
    public boolean isClosed() {
        return isClosed;
    }

    /**
     * Starts the application, plays the faults, and stops the application.
     *
     * @param progress takes each outcome as soon as it is known
     * @throws LabTestException if the application does not use the lab, or if the servers do not recover
     */
    public List<Outcome> run(Application application, Consumer<Outcome> progress) {
        List<Outcome> outcomes = new ArrayList<>();
        try {
            long since = logbook.now();
            for (TestedFault fault : options.played()) {
                long baselineMillis = MIN_BASELINE_MILLIS;
                if (running == null) {
                    since = launch(application);
                    habits = List.of();
                    baselineMillis = application.firstBaseline().toMillis();
                }
                Outcome outcome = play(fault, since, baselineMillis);
                outcomes.add(outcome);
                if (outcome.verdict() == Verdict.STUCK || outcome.verdict() == Verdict.ENDED) {
                    stopApplication();
                }
                progress.accept(outcome);
                since = outcome.play().times().end() + 1;
            }
            return outcomes;
        } catch (IOException e) {
            throw new LabTestException("The files of the lab cannot be changed: " + e.getMessage(), e);
        } finally {
            stopApplication();
        }
    }

    private synchronized long launch(Application application) {
        if (isClosed) {
            throw new LabTestException("The test was stopped.");
        }
        long since = logbook.now();
        running = application;
        application.start(this::recordOutput, code -> logbook.add(now -> new Sighting.Exit(now, code)));
        return since;
    }

    private void recordOutput(String line) {
        if (!STACK_FRAME.matcher(line).matches()) {
            String start = line.substring(0, Math.min(line.length(), LONGEST_LINE));
            logbook.add(now -> new Sighting.Output(now, start.strip()));
        }
    }

    private synchronized void stopApplication() {
        Application application = running;
        running = null;
        if (application != null) {
            application.stop();
        }
    }

    private Outcome play(TestedFault fault, long since, long baselineMillis) throws IOException {
        Usage usage = awaitUsage(since, baselineMillis).with(habits);
        Server master = bed.named(usage.busiestMaster());
        List<Integer> slots = Usage.only(Answer.class, logbook.since(since))
                .map(one -> one.call().slot())
                .toList();
        long start = logbook.now();
        FaultPlayer.Effect effect = player.play(fault, master, slots);
        long done = logbook.now();
        String replacedMaster = effect.successor().isEmpty() ? "" : master.name();
        long timeout = options.timeout().toMillis();
        boolean hasRecovered = awaitRecovery(usage, start, done, replacedMaster, timeout);
        long repaired = logbook.now();
        player.repair();
        player.awaitHealth();
        // wait for recovery once more: the return of the old master can disturb the application again
        long healthy = logbook.now();
        awaitRecovery(usage, start, healthy, replacedMaster, hasRecovered ? timeout : LAST_CHANCE_MILLIS);
        logbook.await(
                Duration.ofMillis(usage.habitsMillis()),
                () -> usage.hasResumedHabits(logbook.since(done)) || hasEnded(logbook.since(start)));
        long end = logbook.now();
        habits = usage.resumedHabits(logbook.since(done));
        List<Sighting> seen = logbook.since(start).stream()
                .filter(one -> one.atMillis() <= end)
                .toList();
        Play.Times times = new Play.Times(start, effect.wasDown() ? done : start, done, repaired, healthy, end);
        return Analysis.of(
                new Play(fault, master.name(), effect.successor(), times), usage, seen, takeLostWrites(fault));
    }

    private boolean awaitRecovery(Usage usage, long start, long since, String replacedMaster, long millis) {
        return logbook.await(Duration.ofMillis(millis), () -> {
            List<Sighting> seen = logbook.since(start);
            return hasEnded(seen) || usage.servedAt(seen, since, replacedMaster).isPresent();
        });
    }

    private static boolean hasEnded(List<Sighting> seen) {
        return Usage.only(Sighting.Exit.class, seen).findAny().isPresent();
    }

    /** Waits until the application works regularly. */
    private Usage awaitUsage(long since, long minBaselineMillis) {
        Map<String, SlotSet> masters = player.awaitHealth();
        long deadline = logbook.now() + options.startTimeout().toMillis();
        while (true) {
            List<Sighting> seen = logbook.since(since);
            long now = logbook.now();
            long baselineMillis = now
                    - Usage.only(Answer.class, seen)
                            .filter(Answer::isServed)
                            .mapToLong(Answer::atMillis)
                            .findFirst()
                            .orElse(now);
            Usage usage = Usage.of(seen, baselineMillis, masters);
            if (hasEnded(seen) || now > deadline && usage.flows().isEmpty()) {
                throw new LabTestException(
                        IdleApplication.of(seen, now - since, endpoints().nodeList()));
            } else if (baselineMillis >= minBaselineMillis && !usage.flows().isEmpty()) {
                return usage;
            }
            Logbook.pause(MIN_BASELINE_MILLIS / 10);
        }
    }

    /** Returns the lost writes, each only once. Earlier writes are kept only until the fault that restarts a master empty, which alone can lose them. */
    private List<Answer> takeLostWrites(TestedFault fault) {
        List<Sighting> seen = logbook.since(0);
        player.awaitHealth();
        List<Answer> lost = Usage.only(Answer.class, seen)
                .filter(one ->
                        one.position().filter(position -> !bed.has(position)).isPresent())
                .toList();
        boolean isEmptiedLater = options.played().contains(TestedFault.MASTER_RESTARTED_EMPTY)
                && fault.compareTo(TestedFault.MASTER_RESTARTED_EMPTY) < 0;
        logbook.forget(isEmptiedLater ? lost : seen);
        return lost;
    }

    /** Ends the application and all servers, and deletes their files. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // the hook is at work already
        }
        release();
    }

    private synchronized void release() {
        if (!isClosed) {
            isClosed = true;
            stopApplication();
            bed.close();
        }
    }
}
