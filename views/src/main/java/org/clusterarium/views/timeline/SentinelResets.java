package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;

/** Ends the phase of a suspicion at SENTINEL RESET or REMOVE. A Sentinel then forgets its suspicions, but sends no -sdown. */
final class SentinelResets {
    private SentinelResets() {}

    /** The part of the last phase after the first reset that follows the latest SDOWN. All servers are well at {@code now}. */
    static Optional<Phase> rest(List<StoryStep> steps, DeploymentSnapshot now, Phase last) {
        Optional<StoryStep> reset = Optional.empty();
        for (StoryStep step : steps.reversed()) {
            if (forgets(step)) {
                reset = Optional.of(step);
            } else if (is(step, "+sdown")) {
                Phase.Kind kind =
                        Phase.lostNode(step).filter(node -> isListed(node, now)).isPresent()
                                ? Phase.Kind.ANSWERS
                                : Phase.Kind.FORGOTTEN;
                return reset.map(first -> new Phase(
                        kind, Math.clamp(first.timeMicros(), last.fromMicros(), last.toMicros()), last.toMicros()));
            }
        }
        return Optional.empty();
    }

    private static boolean isListed(NodeId node, DeploymentSnapshot now) {
        return now.topology().node(node).isPresent()
                || now.sentinels().all().stream()
                        .anyMatch(sentinel -> AddressId.of(sentinel.address()).equals(node));
    }

    /** Splits a suspicion where a master is still silent, but all Sentinels that suspected it were reset. Returns other phases as they are. */
    static List<Phase> interrupt(Phase phase, List<StoryStep> steps, Timeline timeline) {
        List<Phase> parts = new ArrayList<>(List.of(phase));
        Set<Optional<NodeId>> suspecting = new HashSet<>();
        for (StoryStep step : phase.kind() == Phase.Kind.SUSPECTED ? steps : List.<StoryStep>of()) {
            if (is(step, "+sdown")) {
                suspecting.add(step.actor());
                begin(parts, Phase.Kind.SUSPECTED, step.timeMicros());
            } else if (forgets(step)
                    && suspecting.remove(step.actor())
                    && suspecting.isEmpty()
                    && hasLostMaster(timeline.snapshotAt(step.timeMicros()))) {
                begin(parts, Phase.Kind.SILENT, step.timeMicros());
            }
        }
        return parts;
    }

    /** Ends a stuck failover where Sentinels are pointed at another master that takes writes. Returns other phases as they are. */
    static List<Phase> untilRepointed(Phase phase, List<StoryStep> steps, Timeline timeline) {
        List<Phase> parts = new ArrayList<>(List.of(phase));
        Set<NodeId> dropped = new HashSet<>();
        for (StoryStep step : phase.kind() == Phase.Kind.STUCK ? steps : List.<StoryStep>of()) {
            if (is(step, "-monitor")) {
                Phase.lostNode(step).ifPresent(dropped::add);
            } else if (is(step, "+monitor") && !dropped.isEmpty()) {
                Phase.lostNode(step)
                        .filter(master -> !dropped.contains(master)
                                && timeline.snapshotAt(step.timeMicros()).acceptsWrites(master))
                        .ifPresent(master -> begin(parts, Phase.Kind.SERVED, step.timeMicros()));
            }
        }
        return parts;
    }

    private static boolean hasLostMaster(DeploymentSnapshot then) {
        return then.nodes().keySet().stream().anyMatch(then::isLostMaster);
    }

    private static void begin(List<Phase> parts, Phase.Kind kind, long micros) {
        Phase last = parts.getLast();
        if (last.kind() != kind && last.fromMicros() < micros && micros < last.toMicros()) {
            parts.set(parts.size() - 1, new Phase(last.kind(), last.fromMicros(), micros));
            parts.add(new Phase(kind, micros, last.toMicros()));
        }
    }

    private static boolean forgets(StoryStep step) {
        return is(step, "+reset-master") || is(step, "-monitor");
    }

    private static boolean is(StoryStep step, String event) {
        return step.news().filter(news -> news.event().equals(event)).isPresent();
    }
}
