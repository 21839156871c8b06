package org.clusterarium.model.preview;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.check.NodeFacts;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeId;

/** Finds the step of an upgrade after which servers of the old version cannot copy the data any more. */
final class WayBackCheck {
    private WayBackCheck() {}

    static Optional<Risk> of(Plan plan, ClusterPicture picture) {
        Set<NodeId> restarted = new TreeSet<>();
        String wanted = "";
        for (PlanStep step : plan.steps()) {
            Optional<Risk> closes = Optional.empty();
            // whole hosts are handed over for other work, too
            if (step instanceof PlanStep.VerifyRestart verified
                    && (verified.nodes().size() == 1 || !verified.version().isEmpty())) {
                restarted.addAll(verified.nodes());
                wanted = verified.version();
            } else if (step instanceof PlanStep.Failover(var heir, var master, var mode)) {
                closes = closing(step, picture, master, then(picture, heir, restarted.contains(heir), wanted));
            } else if (step instanceof SentinelStep.FailOver failover) {
                NodeId heir = failover.replica();
                closes = closing(
                        step, picture, failover.master(), then(picture, heir, restarted.contains(heir), wanted));
            }
            if (closes.isPresent()) {
                return closes;
            }
        }
        return Optional.empty();
    }

    /** What the heir will run; empty if that is not known. */
    private static String then(ClusterPicture picture, NodeId heir, boolean isRestarted, String wanted) {
        String now = picture.factsOf(heir).version();
        if (!isRestarted || wanted.contains(" ")) {
            return isRestarted ? wanted : now;
        }
        return wanted.isEmpty() ? "" : now.substring(0, now.indexOf(' ') + 1) + wanted;
    }

    private static Optional<Risk> closing(PlanStep step, ClusterPicture picture, NodeId master, String then) {
        String now = picture.factsOf(master).version();
        boolean mayClose = then.isEmpty() ? !isMixed(picture) : !RdbVersions.canCopy(now, then);
        return now.isEmpty() || !mayClose
                ? Optional.empty()
                : Optional.of(new Risk.WayBackCloses(step, ReportedVersion.words(now), asWritten(then)));
    }

    /** In the middle of an upgrade, the version of the plan is unknown. */
    private static boolean isMixed(ClusterPicture picture) {
        return picture.facts().values().stream()
                        .map(NodeFacts::version)
                        .distinct()
                        .count()
                > 1;
    }

    /** {@code Redis 8.6} if that is what the person asks for. */
    private static String asWritten(String version) {
        return version.isEmpty() ? "" : version.substring(0, 1).toUpperCase(Locale.ROOT) + version.substring(1);
    }
}
