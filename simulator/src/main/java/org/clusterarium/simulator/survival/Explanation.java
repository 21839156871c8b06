package org.clusterarium.simulator.survival;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.simulator.survival.Outcome.Span;
import org.clusterarium.simulator.survival.Outcome.Verdict;
import org.clusterarium.simulator.survival.Sighting.Answer;
import org.clusterarium.simulator.survival.Sighting.Hangup;

/** Says why an application failed. It names only what the lab saw on the connections, so it holds for every program. */
public final class Explanation {
    /** A shorter delay needs no explanation. */
    private static final long PROMPT_MILLIS = 1_000;

    private static final int MAX_NAMED = 5;

    private final Play play;
    private final Play.Times times;
    private final List<Sighting> seen;

    Explanation(Play play, List<Sighting> seen) {
        this.play = play;
        this.times = play.times();
        this.seen = seen;
    }

    /** Formats a duration, such as {@code 3.2 s}. */
    public static String seconds(long millis) {
        return millis == 0 ? "0 s" : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
    }

    /** Formats a number with its noun, such as {@code 1,200 writes}. */
    public static String counted(long number, String thing) {
        return String.format(Locale.ROOT, "%,d %s%s", number, thing, number == 1 ? "" : "s");
    }

    /**
     * Explains the outcome in a few sentences.
     *
     * @param behind the period in which the servers were ready and the application was not
     * @param stopped the commands that never succeeded again
     */
    List<String> of(Verdict verdict, Span behind, boolean hasFailed, List<Answer> lost, List<String> stopped) {
        List<String> why = new ArrayList<>(List.of(describeServers()));
        if (verdict == Verdict.ENDED) {
            Sighting.Exit exit =
                    Usage.only(Sighting.Exit.class, seen).findFirst().orElseThrow();
            why.add("The application ended with exit code " + exit.code() + ", "
                    + seconds(exit.atMillis() - times.start()) + " after the fault began.");
        } else if (verdict == Verdict.PARTLY) {
            why.add("The application sent these commands regularly before the fault, and never again with success: "
                    + String.join(", ", stopped.subList(0, Math.min(MAX_NAMED, stopped.size())))
                    + (stopped.size() > MAX_NAMED ? ", …" : "."));
            why.add("Its other commands came back. A worker may have ended at its first error.");
        } else if (verdict != Verdict.RECOVERED || behind.millis() > PROMPT_MILLIS) {
            // explain only the time before the repair, because the repair hides the cause
            boolean spansRepair = behind.from() + PROMPT_MILLIS < times.repaired() && times.repaired() < behind.to();
            Span cause = spansRepair ? new Span(behind.from(), times.repaired()) : behind;
            why.add("The application " + describeBehaviour(cause) + ".");
            if (!play.successor().isEmpty()) {
                why.add(describeTopologyRequests(cause));
            }
            why.add(describeRecovery(verdict, behind));
        } else {
            why.add(
                    hasFailed
                            ? "The application followed within a second."
                            : "The application worked without a pause.");
        }
        if (!lost.isEmpty()) {
            why.addAll(describeLosses(lost));
        }
        return why;
    }

    private String describeServers() {
        String took = seconds(times.ready() - times.start());
        if (!play.successor().isEmpty()) {
            return play.successor() + " replaced the master " + play.server() + " after " + took + ".";
        }
        return times.ready() == times.start()
                ? "The servers could serve all keys."
                : "The master " + play.server() + " accepted writes again after " + took + ".";
    }

    private String describeBehaviour(Span span) {
        String period = " for " + seconds(span.millis());
        List<Answer> answers = within(Answer.class, span).toList();
        long writesToOldMaster = answers.stream()
                .filter(one -> one.position().isPresent() && one.server().equals(play.deposed()))
                .count();
        if (writesToOldMaster > 1) {
            return "kept writing to the old master" + period;
        }
        return silentServer(span)
                .map(server -> "waited" + period + " for answers from " + server + describeTimeouts(span, server))
                .or(() -> commonest(within(Hangup.class, span)
                                .filter(one -> one.cause() == Sighting.Cause.REFUSED)
                                .map(Hangup::server))
                        .map(dead -> "kept asking the dead address " + dead.getKey() + period + " ("
                                + counted(dead.getValue(), "attempt") + ")"))
                .or(() -> commonest(answers.stream()
                                .filter(one ->
                                        !one.error().isEmpty() && one.call().hasKey())
                                .map(one -> one.code() + " from " + one.server()))
                        .map(error ->
                                "got " + error.getKey() + period + " (" + counted(error.getValue(), "time") + ")"))
                .orElse("sent no command for these keys" + period + ": it pauses between retries, or has given up");
    }

    /** The server whose answers the application awaited for more than half of the span. */
    private Optional<String> silentServer(Span span) {
        Map<String, Long> waited = new TreeMap<>();
        for (Sighting one : seen) {
            if (one instanceof Answer answer && answer.atMillis() - answer.sentMillis() > PROMPT_MILLIS) {
                waited.merge(answer.server(), overlap(span, answer.sentMillis(), answer.atMillis()), Long::sum);
            } else if (one instanceof Hangup hangup) {
                waited.merge(hangup.server(), overlap(span, hangup.sentMillis(), hangup.atMillis()), Long::sum);
            }
        }
        return waited.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .filter(longest -> longest.getValue() > span.millis() / 2)
                .map(Map.Entry::getKey);
    }

    private static long overlap(Span span, long from, long to) {
        return Math.max(0, Math.min(span.to(), to) - Math.max(span.from(), from));
    }

    private String describeTimeouts(Span span, String server) {
        long closed = within(Hangup.class, span)
                .filter(one -> one.server().equals(server)
                        && one.cause() == Sighting.Cause.BY_APPLICATION
                        && one.unanswered() > 0)
                .count();
        return closed == 0
                ? ", and never closed the silent connection"
                : ", and gave up " + counted(closed, "connection");
    }

    private String describeTopologyRequests(Span span) {
        // leave out the end of the span: the reply that ends the delay is not its cause
        List<String> asked = within(Answer.class, new Span(span.from(), span.to() - PROMPT_MILLIS / 2))
                .filter(one ->
                        one.call().kind() == Call.Kind.TOPOLOGY && one.error().isEmpty())
                .map(Answer::server)
                .toList();
        if (asked.isEmpty()) {
            return "In that time it never asked another node for the new master.";
        }
        String targets = asked.stream().distinct().count() == 1 ? "only " + asked.getFirst() : "several nodes";
        return "In that time it asked " + targets + " for the topology (" + counted(asked.size(), "time") + ").";
    }

    private String describeRecovery(Verdict verdict, Span behind) {
        return switch (verdict) {
            case RECOVERED -> "Then it recovered by itself.";
            case LATE ->
                "It recovered only " + seconds(behind.to() - times.repaired()) + " after the lab had undone the fault.";
            case PARTLY, STUCK, ENDED ->
                "It still failed " + seconds(times.end() - times.repaired()) + " after the lab had undone the fault.";
        };
    }

    private List<String> describeLosses(List<Answer> lost) {
        String writes = counted(lost.size(), "acknowledged write") + (lost.size() == 1 ? " is" : " are") + " lost: ";
        if (play.fault() == TestedFault.MASTER_RESTARTED_EMPTY
                && play.successor().isEmpty()) {
            return List.of(writes + "the replicas copied the empty master.");
        }
        long late = lost.stream()
                .filter(write -> write.sentMillis() > times.ready())
                .count();
        String cause = writes + "the new master never received " + (lost.size() == 1 ? "it." : "them.");
        return late == 0
                ? List.of(cause)
                : List.of(cause, "The application sent " + late + " of them to the old master after the failover.");
    }

    private <T extends Sighting> Stream<T> within(Class<T> kind, Span span) {
        return Usage.only(kind, seen).filter(one -> one.atMillis() >= span.from() && one.atMillis() < span.to());
    }

    private static Optional<Map.Entry<String, Long>> commonest(Stream<String> texts) {
        return texts
                .collect(Collectors.groupingBy(text -> text, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue());
    }
}
