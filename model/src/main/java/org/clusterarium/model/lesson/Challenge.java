package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.clusterarium.model.check.StatusLight;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;

/**
 * A goal that the user reaches by moves in a simulated lab. A move is a fault or its end. {@code docs/lessons.md} describes the lines:
 *
 * <pre>
 * moves 1
 * allow kill
 * expect writes stop
 * </pre>
 *
 * @param moves exactly so many are wanted; empty for any number
 * @param allowed how the line of each move must begin; empty if all moves are allowed
 * @param checks each begins with the lab as the user has left it. Never empty
 */
public record Challenge(OptionalInt moves, List<String> allowed, List<Check> checks) {
    /** The keyword that lets the user choose the master of each replica. This does not count as a move. */
    private static final String REPLICATE = "replicate";

    /** The simulator does the steps, lets the lab come to rest, and then expects the condition. */
    public record Check(Experiment steps, Condition expected) {}

    /** The acknowledged writes that were lost between two moments. Empty if the client has not counted them at the second one. */
    public static OptionalLong lostWrites(Timeline run, long sinceMicros, long nowMicros) {
        long before = run.snapshotAt(sinceMicros).probe().lost().orElse(0);
        return StatusLight.lostWrites(run.snapshotAt(nowMicros)).stream()
                .map(all -> Math.max(0, all - before))
                .findFirst();
    }

    /** What the simulator says about an attempt. */
    public sealed interface Verdict {
        record Solved(Check check, Timeline run, long sinceMicros) implements Verdict {}

        /**
         * @param run of the simulator, up to the moment of the check
         * @param sinceMicros when the challenge began
         */
        record Missed(Check check, Timeline run, long sinceMicros) implements Verdict {}

        record WrongCount(int made, int wanted) implements Verdict {}

        record NotAllowed(Fault move) implements Verdict {}
    }

    /** Port to the simulator. */
    public interface Judge {
        /**
         * Judges what the user has done to a simulation. Never blocks.
         *
         * @param sinceMicros when the challenge began, on the clock of the simulation
         * @return fails with a message for people if the challenge cannot be judged
         */
        CompletionStage<Verdict> judge(Challenge challenge, Deployment simulation, long sinceMicros);
    }

    public Challenge {
        allowed = List.copyOf(allowed);
        checks = List.copyOf(checks);
    }

    /**
     * Reads a challenge.
     *
     * @param firstLine number of its first line in its file, for error messages
     * @throws ExperimentProblem if a line is invalid, or the last line is not {@code expect}
     */
    public static Challenge read(String text, int firstLine) {
        OptionalInt moves = OptionalInt.empty();
        List<String> allowed = new ArrayList<>();
        List<Check> checks = new ArrayList<>();
        List<Experiment.Step> steps = new ArrayList<>();
        int number = firstLine;
        for (String line : text.lines().map(String::strip).toList()) {
            String rest = line.replaceFirst("^\\S+\\s*", "").toLowerCase(Locale.ROOT);
            switch (line.split("\\s", -1)[0].toLowerCase(Locale.ROOT)) {
                case "moves" -> moves = OptionalInt.of(parseMoveCount(rest, number));
                case "allow" -> allowed.add(parseAllowedPrefix(rest, number));
                case "expect" -> {
                    checks.add(new Check(new Experiment(steps), new Experiment.StepReader(line, number).condition()));
                    steps.clear();
                }
                default -> steps.addAll(Experiment.read(line, number).steps());
            }
            number++;
        }
        if (checks.isEmpty() || !steps.isEmpty()) {
            throw new ExperimentProblem(firstLine, Mistake.NO_EXPECTATION);
        }
        return new Challenge(moves, allowed, checks);
    }

    private static int parseMoveCount(String word, int line) {
        if (!word.matches("[0-9]{1,2}")) {
            throw new ExperimentProblem(line, Mistake.MOVE_COUNT, word);
        }
        return Integer.parseInt(word);
    }

    private static String parseAllowedPrefix(String words, int line) {
        String verb = words.split("\\s", -1)[0];
        if (!verb.equals(REPLICATE) && FaultLines.verbs().noneMatch(verb::equals)) {
            throw new ExperimentProblem(line, Mistake.NO_MOVE, verb);
        }
        return words.replaceAll("\\s+", " ");
    }

    /** Whether the user may choose the master of each replica. */
    public boolean allowsReplicate() {
        return allowed.contains(REPLICATE);
    }

    /** The moves after a moment of the lab's clock, in their order. */
    public static List<Fault> moves(Timeline timeline, long sinceMicros) {
        return timeline.events(sinceMicros + 1, Long.MAX_VALUE).stream()
                .flatMap(event -> event instanceof TraceEvent.FaultInjected it ? Stream.of(it.fault()) : Stream.empty())
                .toList();
    }

    /** Returns the verdict if these moves break the challenge's rules; empty otherwise. */
    public Optional<Verdict> ruleViolation(List<Fault> made, List<HostStatus> hosts) {
        Optional<Verdict> forbidden = made.stream()
                .filter(move -> !allows(ExperimentText.line(move, hosts).orElse("")))
                .findFirst()
                .map(Verdict.NotAllowed::new);
        return forbidden.or(() -> moves.stream()
                .filter(wanted -> wanted != made.size())
                .<Verdict>mapToObj(wanted -> new Verdict.WrongCount(made.size(), wanted))
                .findFirst());
    }

    private boolean allows(String line) {
        return allowed.isEmpty() || allowed.stream().anyMatch(beginning -> (line + " ").startsWith(beginning + " "));
    }

    /** The line that lets a replica follow a master. */
    public static String replicate(ClusterNode replica, ClusterNode master) {
        return "redis-cli -h " + replica.address().host() + " -p "
                + replica.address().port() + " cluster replicate " + master.id().value();
    }
}
