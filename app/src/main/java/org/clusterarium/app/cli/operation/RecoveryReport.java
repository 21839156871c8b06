package org.clusterarium.app.cli.operation;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.session.PlainNames;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.views.words.PlanWords;

/** Prints the state of an unfinished operation and what remains to be done. */
final class RecoveryReport {
    private final Console console;
    private final PlanWords words;
    private final PlainNames names;
    private final String seed;

    /** @param planned the nodes of the operation's plan, which also knows the addresses of servers that are gone */
    RecoveryReport(Console console, List<NodeView> views, List<PlannedNode> planned) {
        ClusterTopology now = MergedView.of(views);
        this.console = console;
        this.names = new PlainNames(now, planned);
        this.words = new PlanWords(Locale.ENGLISH, id -> names.in(id.value()));
        // a node that has just died is not flagged yet
        this.seed = now.nodes().stream()
                .filter(node -> views.stream().anyMatch(view -> view.observer().equals(node.id())))
                .filter(ClusterNode::isUsable)
                .map(node -> node.address().hostAndPort())
                .findFirst()
                .orElse("");
    }

    /** Reports that no unfinished operation was found. Returns 1 if a journal was unreadable, because it may hold one. */
    int printNothingLeft(List<Path> unreadable) {
        console.printResult(() -> new NothingDocument(unreadable.isEmpty(), unreadable), () -> {
            if (unreadable.isEmpty()) {
                console.println("Nothing is left to do: every operation on this cluster was brought to its end.");
            }
        });
        return unreadable.isEmpty() ? 0 : 1;
    }

    /** Reports the unreadable journals that were put aside and no longer block anything. Returns 0. */
    int putAside(List<Path> unreadable) {
        console.printResult(() -> new PutAsideDocument(true, unreadable), () -> {
            unreadable.forEach(path -> console.println("Put aside: " + path.getFileName()));
            console.println("clusterarium cluster check " + seed + " tells whether slots were left open.");
        });
        return 0;
    }

    /** Prints the state of each step that is not done. Returns 1 if something is left to do. */
    int printRemaining(Recovery recovery, Path journal, boolean isInUse) {
        console.printResult(() -> document(recovery, journal, isInUse), () -> {
            console.println(journal.getFileName() + (isInUse ? " is open in another process" : ""));
            recovery.steps().stream()
                    .filter(advice -> advice.verdict() != StepAdvice.Verdict.ALREADY_DONE)
                    .forEach(advice -> console.println(verdict(advice) + ": " + words.step(advice.resumeAs())
                            + advice.reason().map(why -> ": " + describe(why)).orElse("")));
            warn(recovery.left());
        });
        return recovery.isComplete() ? 0 : 1;
    }

    /** Prints what a rollback without steps would leave behind. Returns 1. */
    int printIrreversible(Recovery recovery) {
        warn(recovery.left());
        console.println("A rollback would undo no step.");
        return 1;
    }

    private static String verdict(StepAdvice advice) {
        return switch (advice.verdict()) {
            case ALREADY_DONE -> "Done";
            case TO_DO -> "To do";
            case TO_COMPLETE -> "Half done, to be completed";
            case NOT_NEEDED -> "Not needed any more";
            case BLOCKED -> "[ERR] Cannot go on";
        };
    }

    /** Reports that the operation counts as cancelled. If something stays half done, prints how to repair it and returns 1. */
    int left(List<Reason> left, Path journal) {
        console.printResult(
                () -> new AbandonedDocument(
                        left.isEmpty(),
                        journal,
                        left.stream().map(this::describe).toList(),
                        OperationPhase.CANCELLED),
                () -> {
                    warn(left);
                    console.println(
                            left.isEmpty()
                                    ? "The operation counts as cancelled. cluster check shows the present state."
                                    : "The operation counts as cancelled, and this stays as it is." + repairHint(left));
                });
        return left.isEmpty() ? 0 : 1;
    }

    /** {@code cluster fix} restores no setting of an operation, and reaches a forgotten node only by its address. */
    private String repairHint(List<Reason> left) {
        boolean canFix = left.stream()
                .map(Reason::what)
                .anyMatch(what -> what != Leftover.FORGOTTEN_ONLY
                        && what != StepObstacle.STEPPED_DOWN
                        && what != Leftover.TWO_MASTERS
                        && what != CopyObstacle.KEYS_IN_PART
                        && what != CheckResult.WRITES_NOT_PAUSED
                        && what != Leftover.STILL_NO_FAILOVER
                        && what != Leftover.STILL_PREFERRED
                        && what != Leftover.STILL_PINNED);
        String forgotten = left.stream()
                .filter(reason -> reason.what() == Leftover.FORGOTTEN_COPY)
                .map(reason -> " " + reason.facts().getFirst())
                .collect(Collectors.joining());
        return canFix ? " clusterarium cluster fix " + seed + forgotten + " repairs it." : "";
    }

    private void warn(List<Reason> left) {
        left.forEach(reason -> console.println("[WARNING] " + describe(reason)));
    }

    /** Returns the text of the reason, with readable node names instead of ids. */
    private String describe(Reason reason) {
        return names.in(reason.text());
    }

    private Document document(Recovery recovery, Path journal, boolean isInUse) {
        return new Document(
                recovery.isComplete(),
                journal,
                recovery.left().stream().map(this::describe).toList(),
                recovery.irreversible().stream().map(words::step).toList(),
                isInUse,
                recovery.canResume(),
                recovery.steps().stream()
                        .map(one -> new Step(
                                one.step().number(),
                                one.verdict(),
                                one.reason().map(this::describe).orElse("")))
                        .toList());
    }

    record Document(
            boolean ok,
            Path journal,
            List<String> left,
            List<String> irreversible,
            boolean inUse,
            boolean canResume,
            List<Step> steps) {}

    record Step(int step, StepAdvice.Verdict verdict, String reason) {}

    record NothingDocument(boolean ok, List<Path> unreadable) {}

    record PutAsideDocument(boolean ok, List<Path> putAside) {}

    record AbandonedDocument(boolean ok, Path journal, List<String> left, OperationPhase phase) {}
}
