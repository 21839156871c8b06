package org.clusterarium.app.cli.operation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.cli.base.FixHints;
import org.clusterarium.app.cli.base.Verdicts;
import org.clusterarium.app.engine.operation.SlotKeys.SlotPlace;
import org.clusterarium.app.engine.operation.backup.BackupFiles;
import org.clusterarium.app.engine.operation.run.OperationListener;
import org.clusterarium.app.engine.operation.run.OperationRun;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.PlainNames;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.launch.Console;
import org.clusterarium.app.launch.SafeStop;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.operation.FailoverBlock;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.operation.ResultVerdict;
import org.clusterarium.model.operation.Suspensions;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.MisplacedKeys;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.FindingWords;
import org.jspecify.annotations.Nullable;

/** Runs an operation for a command and prints its progress and result. On a terminal, the progress line rewrites itself. */
final class OperationReport implements OperationListener {
    private static final long REWRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long REPEAT_REASON_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long NEW_REASON_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final int BAR_WIDTH = 30;
    private static final int MAX_DOUBTS_OF_A_KIND = 3;
    private static final int MAX_EXAMPLES = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    /** Message for a forced stop. The journal lets the operation continue from any point. */
    private static final String INTERRUPTED =
            "no safe point was reached in time, so the operation is interrupted where it stands. What a server has begun may"
                    + " go on there. To continue, run clusterarium cluster resume HOST:PORT; to undo, add --roll-back.";

    private final Console console;
    private final Environment environment;
    private final Function<OperationState, Optional<Object>> ownDocument;
    private final boolean isTerminal;
    private final long began = System.nanoTime();
    private long lastRewriteNanos = began;

    private final PlainNames names;
    private long waitPrintedNanos;
    private List<Object> lastReasonKey = List.of();
    private int slots;
    private long keys;
    private long foundKeys;

    private boolean spansFailover;

    private @Nullable OperationRun currentRun;
    private @Nullable HandOverPrompt prompt;

    OperationReport(Console console, Environment environment, PlainNames names) {
        this(console, environment, names, _ -> Optional.empty());
    }

    /** @param ownDocument gives the JSON answer to print instead of the usual one, if there is one */
    OperationReport(
            Console console,
            Environment environment,
            PlainNames names,
            Function<OperationState, Optional<Object>> ownDocument) {
        this.ownDocument = ownDocument;
        this.console = console;
        this.environment = environment;
        this.names = names;
        java.io.Console system = System.console();
        isTerminal = !console.json() && system != null && system.isTerminal();
    }

    /** Starts or continues an operation, and returns when it stops. */
    interface Work {
        OperationState run() throws IOException;
    }

    /** Does the work until it ends, or until Ctrl-C stops it at a safe point. Returns the exit code. */
    int follow(Session session, OperationRun run, Work work) throws IOException {
        synchronized (this) {
            currentRun = run;
        }
        try (SafeStop ignored = new SafeStop(run::pause, INTERRUPTED)) {
            OperationState state = work.run();
            if (state.phase() == OperationPhase.DONE) {
                session.storedFacts(environment.knownServers())
                        .forgetDetached(state.operation().plan());
            }
            List<String> strays = state.phase() == OperationPhase.DONE
                            && state.operation().plan().mayLeaveStrayKeys()
                    ? strayKeys(session)
                    : List.of();
            ResultVerdict verdict =
                    strays.isEmpty() || !state.result().verdict().isOk()
                            ? state.result().verdict()
                            : ResultVerdict.CHECK_FAILED;
            printResult(state, verdict, run.journal(), run.progress().problem());
            strays.forEach(console::warn);
            return Verdicts.exitCode(verdict);
        }
    }

    /** Cancels an operation that failed before its first change, so that it does not block the next one. */
    static OperationState cancelIfNothingChanged(OperationRun run, OperationState end) throws IOException {
        if (end.phase() == OperationPhase.FAILED && end.hasChangedNothing()) {
            run.cancel();
            if (end.backupFolder().isPresent()) {
                new BackupFiles(Path.of(end.backupFolder().get())).discardStaged();
            }
        }
        return end;
    }

    private synchronized void prompt(Progress progress) {
        if (prompt == null && currentRun != null && progress.waitsForPerson()) {
            prompt = new HandOverPrompt(console, environment.in(), currentRun);
        }
        if (prompt != null) {
            prompt.progressed(progress);
        }
    }

    @Override
    public void progressed(Progress progress) {
        prompt(progress);
        slots = progress.slots();
        keys = progress.keys();
        foundKeys = progress.count().found();
        spansFailover = progress.count().spansFailover();
        long now = System.nanoTime();
        if (!progress.waitsForPerson()) {
            progress.awaited().ifPresent(why -> printWaiting(why, now));
        }
        if (isTerminal && now - lastRewriteNanos > REWRITE_NANOS && !progress.waitsForPerson()) {
            lastRewriteNanos = now;
            rewriteProgressLine(progress, (now - began) / NANOS_PER_SECOND);
        }
    }

    /** Prints why the operation waits, also without a terminal, because a long silent wait looks like a hang. Repeats after 15 s, or 3 s for a new reason. */
    private void printWaiting(Reason why, long now) {
        List<Object> reasonKey = reasonKey(why);
        long pause = reasonKey.equals(lastReasonKey) ? REPEAT_REASON_NANOS : NEW_REASON_NANOS;
        if (lastReasonKey.isEmpty() || now - waitPrintedNanos > pause) {
            lastReasonKey = reasonKey;
            waitPrintedNanos = now;
            console.note((isTerminal ? "\r" : "") + "Waiting: " + names.in(why.text()) + ".");
        }
    }

    /** Returns the kind and first fact of a reason, to recognize repeats. Later facts, such as the remaining time or node lists, change with every poll. */
    private static List<Object> reasonKey(Reason why) {
        Object first = why.facts().isEmpty() ? "" : why.facts().getFirst();
        return List.of(why.what(), first instanceof Reason inner ? reasonKey(inner) : first);
    }

    private void rewriteProgressLine(Progress progress, double seconds) {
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
                            timeLeft(progress, seconds));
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

    /** Returns the estimated remaining time as text, or an empty string until slots have begun to move. */
    private static String timeLeft(Progress progress, double seconds) {
        double moved = progress.slots() + progress.travelling();
        double toMove = progress.allSlots() - progress.foundSlots() - moved;
        return moved > 0 ? String.format(Locale.ROOT, ", %.0f s left", seconds * toMove / moved) : "";
    }

    private static String bar(int done, int all) {
        int full = all == 0 ? BAR_WIDTH : BAR_WIDTH * done / all;
        return "[" + "#".repeat(full) + ".".repeat(BAR_WIDTH - full) + "]";
    }

    private void printResult(OperationState state, ResultVerdict verdict, Path journal, Optional<Reason> obstacle) {
        if (isTerminal) {
            console.note("");
        }
        OperationPhase phase = state.phase();
        double seconds = (System.nanoTime() - began) / NANOS_PER_SECOND;
        if (console.json()) {
            Object answer =
                    ownDocument.apply(state).orElseGet(() -> document(state, verdict, journal, seconds, obstacle));
            console.printResult(() -> answer, () -> {});
        } else {

            // a resume may find that all slots have moved
            boolean moves = phase == OperationPhase.DONE
                    ? slots > 0
                    : !state.operation().plan().moves().isEmpty();
            int steps = state.steps(StepStatus.DONE).size();
            String what = moves
                    ? Counted.of(slots, "slot") + (knowsMovedKeys(state) ? " with " + Counted.of(keys, "key") : "")
                            + " moved"
                    : steps + " of "
                            + Counted.of(state.operation().steps().size(), "step") + " done"
                            + (keys > 0 ? ", " + Counted.of(keys, "key") + " brought" : "")
                            + (foundKeys > 0 ? ", " + Counted.of(foundKeys, "key") + " already there" : "");
            console.printf("%s %s in %.2f s.%n", mark(state, verdict), what, seconds);
            if (phase == OperationPhase.DONE) {
                printDoubts(state.result().unverifiedReasons());
                texts(state.result().unsaved()).forEach(unsaved -> console.println("Not saved: " + unsaved + "."));
                texts(state.result().confirmed()).forEach(check -> console.println("Checked: " + check + "."));
                printNotes(state);
            }
            for (OperationStep step : state.steps(StepStatus.FAILED)) {
                console.println("[ERR] Step " + (step.number() + 1) + ": "
                        + names.in(OperationAdvice.reason(state, step).text()));
            }
            if (phase == OperationPhase.CANCELLED) {
                console.println("No cluster was made. All nodes are empty again, so that it can be tried anew.");
            } else if (phase != OperationPhase.DONE) {
                printDoubts(state.result().unverifiedReasons().stream()
                        .filter(doubt -> doubt.what() == AtomicObstacle.IMPORT_MAY_WAKE
                                || doubt.what() == CheckResult.FAILED_IN_HANDOVER
                                || doubt.what() == CheckResult.CHECK_TARGET_RESTARTED)
                        .toList());
                Suspensions.notice(state).ifPresent(open -> console.println("[WARNING] " + open.text() + "."));
                texts(FailoverBlock.warnings(state)).forEach(block -> console.println("[WARNING] " + block + "."));
                state.unrestoredPriorities()
                        .values()
                        .forEach(prefer -> console.println(
                                "[WARNING] " + names.in(prefer.warning().text()) + "."));
                obstacle.ifPresentOrElse(
                        why -> console.println("It cannot go on, because " + names.in(why.text()) + "."),
                        () -> OperationAdvice.remedies(state).forEach(console::println));
                console.println(OperationAdvice.nextSteps(
                        state,
                        obstacle.filter(why -> !(why.what() instanceof LockObstacle))
                                .isPresent()));
            }
        }
    }

    private void printNotes(OperationState state) {
        Plan plan = state.operation().plan();
        if (plan.kind() == PlanKind.UNDO
                && plan.moves().stream().mapToInt(move -> move.slots().size()).sum()
                        > plan.movedSlots().size()) {
            console.println(
                    "[NOTE] Half-moved slots went to their target first, and then back. They and their keys count twice.");
        }
        if (state.result().hasRestartedMaster() && !plan.moves().isEmpty()) {
            console.println(
                    "Run cluster check --deep: a master that loads an older file reopens slots that it had given away.");
        }
    }

    private boolean knowsMovedKeys(OperationState state) {
        return !spansFailover && !state.isOutdated() && !state.result().mayMiscountKeys();
    }

    private static String mark(OperationState state, ResultVerdict verdict) {
        if (state.phase() == OperationPhase.DONE && state.result().isPartialRollback()) {
            return "[WARNING] Undone in part:";
        }
        return verdict == state.result().verdict()
                ? Verdicts.mark(verdict)
                : "[WARNING] Done, but keys stay on wrong nodes:";
    }

    private List<String> texts(List<Reason> reasons) {
        return reasons.stream().map(reason -> names.in(reason.text())).toList();
    }

    /** Shows each kind, because many doubts about keys must not hide a node that was not reset. */
    private void printDoubts(List<Reason> doubts) {
        List<Reason> shown = doubts.stream()
                .collect(Collectors.groupingBy(Reason::what, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(alike -> alike.stream().limit(MAX_DOUBTS_OF_A_KIND))
                .toList();
        texts(shown).forEach(doubt -> console.println("Not verified: " + doubt + "."));
        if (shown.size() < doubts.size()) {
            console.println("Not verified: " + (doubts.size() - shown.size()) + " more of these kinds.");
        }
    }

    /** Names keys that a repair could not bring to their owner, with one warning for each finding. */
    private List<String> strayKeys(Session session) {
        ClusterSurvey now = session.refresh().survey(Set.of(Measure.KEYS));
        List<Finding> left = MisplacedKeys.keysLeft(now.observation(), now.holdings());
        FindingWords words = FindingWords.forTerminal(now.picture().topology(), Locale.ENGLISH);
        return left.stream()
                .map(finding -> words.what(finding) + examples(finding, session) + "."
                        + FixHints.of(finding, now.picture().topology())
                                .map(hint -> " " + hint + ".")
                                .orElse(""))
                .toList();
    }

    /** Returns up to three names of stray keys, so that the user can inspect them before deciding. */
    private static String examples(Finding finding, Session session) {
        if (!(finding instanceof SlotFinding.StrayKeys stray)) {
            return "";
        }
        NodeAddress address = session.answers().stream()
                .filter(answer -> answer.id().equals(Optional.of(stray.node())))
                .findFirst()
                .orElseThrow()
                .address();
        List<String> names = stray.slots().stream()
                .limit(MAX_EXAMPLES)
                .mapToObj(slot -> new SlotPlace(slot, 0).list(MAX_EXAMPLES))
                .flatMap(list -> session.gateway().forPolling().ask(address, list).texts().stream())
                .limit(MAX_EXAMPLES)
                .map(KeyName::of)
                .toList();
        return names.isEmpty() ? "" : ": " + String.join(", ", names) + (stray.keys() > names.size() ? ", …" : "");
    }

    private Document document(
            OperationState state, ResultVerdict verdict, Path journal, double seconds, Optional<Reason> obstacle) {
        List<Failure> failures = new ArrayList<>();
        for (OperationStep step : state.steps(StepStatus.FAILED)) {
            Reason reason = OperationAdvice.reason(state, step);
            failures.add(new Failure(step.number(), reason.what(), names.in(reason.text()), Remedy.of(reason)));
        }
        return new Document(
                verdict.isOk(),
                verdict.isOk() && state.result().isVerified(),
                texts(state.result().checks()),
                texts(state.result().unverifiedReasons()),
                state.phase(),
                slots,
                keys,
                foundKeys,
                seconds,
                journal,
                failures,
                texts(obstacle.stream().toList()));
    }

    record Document(
            boolean ok,
            boolean verified,
            List<String> checks,
            List<String> doubts,
            OperationPhase phase,
            int slots,
            long keys,
            long foundKeys,
            double seconds,
            Path journal,
            List<Failure> failures,
            List<String> obstacles) {}

    record Failure(int step, ReasonCode code, String reason, Remedy remedy) {}
}
