package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.operation.run.OperationRun;
import org.clusterarium.app.operation.run.OperationRunner.OperationListener;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.plan.Reason;

/** Tells of plans and of their progress; on a terminal with a line that rewrites itself. */
final class OperationReport implements OperationListener {
    private static final long REWRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long TELL_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long TELL_NEWS_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final int BAR = 30;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Jobs.Console console;
    private final boolean terminal;
    private final long began = System.nanoTime();
    private long written = began;
    private final HandOverPrompt person;
    private final PlainNames names;
    private long toldOfWaiting;
    private List<Object> toldAbout = List.of();
    private int slots;
    private long keys;
    private long foundKeys;

    OperationReport(Jobs.Console console, HandOverPrompt person, PlainNames names) {
        this.console = console;
        this.person = person;
        this.names = names;
        java.io.Console system = System.console();
        terminal = !console.json() && system != null && system.isTerminal();
    }

    /** Whose progress is told from now on. */
    void serve(OperationRun course) {
        person.serve(course);
    }

    @Override
    public void progressed(Progress progress) {
        person.progressed(progress);
        slots = progress.slots();
        keys = progress.keys();
        foundKeys = progress.count().found();
        long now = System.nanoTime();
        if (!progress.waitsForPerson()) {
            progress.awaited().ifPresent(why -> tellOfWaiting(why, now));
        }
        if (terminal && now - written > REWRITE_NANOS && !progress.waitsForPerson()) {
            written = now;
            rewrite(progress, (now - began) / NANOS_PER_SECOND);
        }
    }

    /** Now and then, and for each reason, also without a terminal: a wait of a minute looks like a fault otherwise. */
    private void tellOfWaiting(Reason why, long now) {
        List<Object> about = about(why);
        long pause = about.equals(toldAbout) ? TELL_AGAIN_NANOS : TELL_NEWS_NANOS;
        if (toldAbout.isEmpty() || now - toldOfWaiting > pause) {
            toldAbout = about;
            toldOfWaiting = now;
            console.err().println((terminal ? "\r" : "") + "Waiting: " + names.in(why.text()) + ".");
            console.err().flush();
        }
    }

    /** What follows the first fact may be the time that is left, or nodes that change with every look. */
    private static List<Object> about(Reason why) {
        Object first = why.facts().isEmpty() ? "" : why.facts().getFirst();
        return List.of(why.what(), first instanceof Reason inner ? about(inner) : first);
    }

    private void rewrite(Progress progress, double seconds) {
        int steps = progress.state().operation().steps().size();
        int done = progress.state().steps(StepStatus.DONE).size();
        console.err().printf(Locale.ROOT, "\r%s step %d of %d", bar(done, steps), Math.min(steps, done + 1), steps);
        if (progress.allSlots() > 0) {
            console.err()
                    .printf(
                            Locale.ROOT,
                            ", %d of %d slots, %s%d keys, %.0f keys/s%s",
                            progress.slots(),
                            progress.allSlots(),
                            progress.estimated() ? "about " : "",
                            progress.keys(),
                            progress.keys() / seconds,
                            left(progress, seconds));
        } else if (progress.count().expected() > 0) {
            long expected = progress.count().expected();
            double rate = progress.keys() / seconds;
            console.err().printf(Locale.ROOT, ", %d of %d keys, %.0f keys/s", progress.keys(), expected, rate);
            if (progress.keys() > 0) {
                console.err().printf(Locale.ROOT, ", %.0f s left", Math.max(0, expected - progress.keys()) / rate);
            }
        } else if (progress.keys() > 0) {
            console.err().printf(Locale.ROOT, ", %d keys, %.0f keys/s", progress.keys(), progress.keys() / seconds);
        }
        console.err().print("   ");
        console.err().flush();
    }

    /** Nothing while there is no telling. */
    private static String left(Progress progress, double seconds) {
        double moved = progress.slots() + progress.travelling();
        double toMove = progress.allSlots() - progress.foundSlots() - moved;
        return moved > 0 ? String.format(Locale.ROOT, ", %.0f s left", seconds * toMove / moved) : "";
    }

    private static String bar(int done, int all) {
        int full = all == 0 ? BAR : BAR * done / all;
        return "[" + "#".repeat(full) + ".".repeat(BAR - full) + "]";
    }

    /** Tells how it ended; returns 0 if everything is done, otherwise 1. */
    int end(OperationState state, Path journal) {
        if (terminal) {
            console.err().println();
        }
        OperationPhase phase = state.phase();
        double seconds = (System.nanoTime() - began) / NANOS_PER_SECOND;
        if (console.json()) {
            json(state, journal, seconds);
        } else {
            String mark = phase == OperationPhase.DONE ? "[OK]" : "[STOPPED]";
            boolean moves = !state.operation().plan().moves().isEmpty();
            int steps = state.steps(StepStatus.DONE).size();
            String what = moves
                    ? Counted.of(slots, "slot") + " with " + Counted.of(keys, "key") + " moved"
                    : steps + " of "
                            + Counted.of(state.operation().steps().size(), "step") + " done"
                            + (keys > 0 ? ", " + Counted.of(keys, "key") + " brought" : "")
                            + (foundKeys > 0 ? ", " + Counted.of(foundKeys, "key") + " already there" : "");
            console.out().printf(Locale.ROOT, "%s %s in %.2f s.%n", mark, what, seconds);
            for (OperationStep step : state.steps(StepStatus.FAILED)) {
                console.out()
                        .println("[ERR] Step " + (step.number() + 1) + ": "
                                + names.in(reason(state, step).text()));
            }
            if (phase == OperationPhase.CANCELLED) {
                console.out().println("No cluster was made. All nodes are empty again, so that it can be tried anew.");
            } else if (phase != OperationPhase.DONE) {
                remedies(state).forEach(console.out()::println);
                console.out()
                        .println(
                                state.hasChangedNothing()
                                        ? "Nothing was changed."
                                        : "To continue, run clusterarium cluster resume; to undo, add --roll-back.");
            }
        }
        console.out().flush();
        return phase == OperationPhase.DONE ? 0 : 1;
    }

    /** The ways out, each once. */
    private static List<String> remedies(OperationState state) {
        return state.steps(StepStatus.FAILED).stream()
                .map(step -> reason(state, step))
                .flatMap(reason -> words(reason).stream())
                .distinct()
                .toList();
    }

    private static Reason reason(OperationState state, OperationStep failed) {
        return state.reason(failed.number()).orElseThrow();
    }

    private static Optional<String> words(Reason reason) {
        return switch (reason.what()) {
            case KEY_EXISTS -> Optional.of("cluster resume --replace overwrites such keys with those of the source.");
            case KEYS_ONLY_THERE -> Optional.of("If you do not need them: cluster add-node --replica --discard-keys.");
            default -> words(Remedy.of(reason));
        };
    }

    private static Optional<String> words(Remedy remedy) {
        return switch (remedy) {
            case REPLACE_OR_REMOVE ->
                Optional.of("Look at these keys. cluster resume --replace lets those of the owner win;"
                        + " keys that only the target has are served again then.");
            case MORE_MEMORY ->
                Optional.of("The target is full (maxmemory): give it more memory. Slots that are open are served.");
            case WRITES ->
                Optional.of("The server that says so refuses every write. Before you resume or roll back, mend its disk"
                        + " (MISCONF) or bring its replicas back (NOREPLICAS): a server with a full disk may end when"
                        + " its slots change. Slots that are open are served.");
            case CREDENTIALS ->
                Optional.of("Every node must accept the user and the password that were given, also when another"
                        + " node logs in, and allow this user what is named above.");
            case NODE -> Optional.of("Get the node going again, or let a replica take its place.");
            case CLUSTER -> Optional.of("The cluster must serve all slots again first: see cluster check.");
            case NONE -> Optional.empty();
        };
    }

    private void json(OperationState state, Path journal, double seconds) {
        ObjectNode json = new ObjectMapper()
                .createObjectNode()
                .put("ok", state.phase() == OperationPhase.DONE)
                .put("phase", state.phase().name())
                .put("slots", slots)
                .put("keys", keys)
                .put("foundKeys", foundKeys)
                .put("seconds", seconds)
                .put("journal", journal.toString());
        ArrayNode failures = json.putArray("failures");
        for (OperationStep step : state.steps(StepStatus.FAILED)) {
            Reason reason = reason(state, step);
            failures.addObject()
                    .put("step", step.number())
                    .put("code", reason.what().name())
                    .put("reason", names.in(reason.text()))
                    .put("remedy", Remedy.of(reason).name());
        }
        console.out().println(json);
    }
}
