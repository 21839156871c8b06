package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.views.words.PlanWords;

/** Tells what is left of an operation that was not brought to its end. */
final class RecoveryReport {
    private final Jobs.Console console;
    private final PlanWords words;
    private final PlainNames names;
    private final String seed;

    RecoveryReport(Jobs.Console console, ClusterTopology now) {
        this.console = console;
        this.words = PlanWords.ofAddresses(now, Locale.ENGLISH);
        this.names = new PlainNames(now, List.of());
        this.seed = now.nodes().stream()
                .filter(ClusterNode::isUsable)
                .map(node -> node.address().hostAndPort())
                .findFirst()
                .orElse("");
    }

    /** No operation was left; returns 1 if a journal could not be read, because then it is unknown. */
    int nothing(List<Path> unreadable) {
        if (console.json()) {
            ObjectNode json = json(unreadable.isEmpty());
            unreadable.stream().map(Path::toString).forEach(json.putArray("unreadable")::add);
            console.out().println(json);
        } else if (unreadable.isEmpty()) {
            console.out().println("Nothing is left to do: every operation on this cluster was brought to its end.");
        }
        console.out().flush();
        return unreadable.isEmpty() ? 0 : 1;
    }

    /** Journals that cannot be read do no harm any more; returns 0. */
    int putAside(List<Path> unreadable) {
        if (console.json()) {
            ObjectNode json = json(true);
            unreadable.stream().map(Path::toString).forEach(json.putArray("putAside")::add);
            console.out().println(json);
        } else {
            unreadable.forEach(path -> console.out().println("Put aside: " + path.getFileName()));
            console.out().println("clusterarium cluster check " + seed + " tells whether slots were left open.");
        }
        console.out().flush();
        return 0;
    }

    /** What each step needs; returns 1 if something is left to do. */
    int tell(Recovery recovery, Path journal, boolean isInUse) {
        if (console.json()) {
            ObjectNode json = recovery(recovery, journal, recovery.isComplete());
            json.put("inUse", isInUse).put("canResume", recovery.canResume());
            ArrayNode steps = json.putArray("steps");
            for (StepAdvice advice : recovery.steps()) {
                steps.addObject()
                        .put("step", advice.step().number())
                        .put("verdict", advice.verdict().name())
                        .put("reason", advice.reason().map(this::told).orElse(""));
            }
            console.out().println(json);
        } else {
            console.out().println(journal.getFileName() + (isInUse ? " is being carried out by another process" : ""));
            recovery.steps().stream()
                    .filter(advice -> advice.verdict() != StepAdvice.Verdict.ALREADY_DONE)
                    .forEach(advice -> console.out()
                            .println(verdict(advice) + ": " + words.step(advice.resumeAs())
                                    + advice.reason()
                                            .map(why -> ": " + told(why))
                                            .orElse("")));
            warn(recovery.left());
        }
        console.out().flush();
        return recovery.isComplete() ? 0 : 1;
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

    /** It counts as cancelled now; returns 1 if something stays half done, with the way to mend it. */
    int left(List<Reason> left, Path journal) {
        console.tell(() -> document(left, journal, left.isEmpty()).put("phase", "CANCELLED"), () -> {
            warn(left);
            // a node that no member knows any more is out of the reach of a repair
            boolean canFix = left.stream().anyMatch(reason -> reason.what() != PlanObstacle.FORGOTTEN_ONLY);
            console.out()
                    .println(
                            left.isEmpty()
                                    ? "The operation counts as cancelled; nothing is half done."
                                    : "The operation counts as cancelled, and this stays as it is."
                                            + (canFix ? " clusterarium cluster fix " + seed + " repairs it." : ""));
        });
        return left.isEmpty() ? 0 : 1;
    }

    private void warn(List<Reason> left) {
        left.forEach(reason -> console.out().println("[WARNING] " + told(reason)));
    }

    /** With nodes named as a person names them. */
    private String told(Reason reason) {
        return names.in(reason.text());
    }

    private ObjectNode recovery(Recovery recovery, Path journal, boolean ok) {
        ObjectNode json = document(recovery.left(), journal, ok);
        ArrayNode irreversible = json.putArray("irreversible");
        recovery.irreversible().forEach(step -> irreversible.add(words.step(step)));
        return json;
    }

    private ObjectNode document(List<Reason> halfDone, Path journal, boolean ok) {
        ObjectNode json = json(ok).put("journal", journal.toString());
        ArrayNode left = json.putArray("left");
        halfDone.stream().map(this::told).forEach(left::add);
        return json;
    }

    private static ObjectNode json(boolean ok) {
        return new ObjectMapper().createObjectNode().put("ok", ok);
    }
}
