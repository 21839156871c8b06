package org.clusterarium.views.chaos;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongFunction;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.views.words.Messages;

/** Supplies the explanation for each step of one story, in order. After each fault, each explanation is given only once, except that of a vote. */
final class StepReasons {
    private final Messages texts;
    private final LongFunction<DeploymentSnapshot> snapshots;
    private final Set<String> usedKeys = new HashSet<>();

    /**
     * @param texts of the bundle {@code Chaos}
     * @param snapshots gives the snapshot of a moment
     */
    StepReasons(Messages texts, LongFunction<DeploymentSnapshot> snapshots) {
        this.texts = texts;
        this.snapshots = snapshots;
    }

    /** The explanation of a step; empty if it needs none, or it was already given. */
    String of(StoryStep step) {
        if (step.fault().isPresent()) {
            usedKeys.clear();
        }
        ClusterTopology then = snapshots.apply(step.timeMicros()).topology();
        String key = "why." + (isAboutReplica(step, then) ? "" : keySuffix(step));
        String chosen = !then.has(Capability.BUS) && texts.has(key + ".sentinels") ? key + ".sentinels" : key;
        if (!texts.has(chosen)) {
            return "";
        }
        boolean isFirstTime = usedKeys.add(chosen);
        return isFirstTime || step.kind() == StoryKind.VOTE ? texts.get(chosen) : "";
    }

    /** Whether the step reports a replica's failure, which changes nothing for clients. */
    private static boolean isAboutReplica(StoryStep step, ClusterTopology then) {
        boolean isVerdict = step.kind() == StoryKind.PFAIL || step.kind() == StoryKind.FAIL_AGREED;
        return isVerdict
                        && step.subject()
                                .flatMap(then::node)
                                .filter(ClusterNode::isReplica)
                                .isPresent()
                || step.news()
                        .filter(news ->
                                news.event().equals("+sdown") && !news.type().equals("master"))
                        .isPresent();
    }

    private static String keySuffix(StoryStep step) {
        return switch (step.kind()) {
            case FAULT, REPAIR -> step.fault().map(StepReasons::keySuffix).orElse("");
            case SENTINEL_EVENT -> step.news().orElseThrow().event();
            case CLUSTER_DOWN -> step.count() > 0 ? "uncovered" : "minority";
            // a vote is explained when the candidate has counted it
            case VOTE -> step.needed() > 0 ? "vote" : "";
            default -> step.kind().name().toLowerCase(Locale.ROOT);
        };
    }

    private static String keySuffix(Fault fault) {
        if (fault instanceof Fault.PowerOffHost) {
            return "power_off";
        } else if (fault.endsProcesses()) {
            return "kill";
        } else if (fault instanceof Fault.BootHost || fault instanceof Fault.BootNode) {
            return "boot";
        } else if (fault instanceof Fault.HealPartition) {
            return "connect";
        }
        return fault instanceof Fault.Cut ? "cut" : "";
    }
}
