package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.Capability;

/** Generates single lines of experiments. */
public final class ExperimentText {
    private ExperimentText() {}

    /** Every line that makes sense for these hosts in such a lab, to choose from. */
    public static List<String> possible(DeploymentSnapshot now, DeploymentKind kind) {
        List<String> hosts =
                now.hosts().stream().map(status -> status.host().name()).toList();
        List<String> lines = new ArrayList<>(FaultLines.examples(hosts, kind));
        hosts.forEach(host -> lines.add("start " + host));
        lines.add("wait 5");
        if (!now.topology().nodes().isEmpty()) {
            lines.add("redis-cli -h {1.ip} -p {1.port} info replication");
            lines.add("remove {1}");
        }
        if (now.topology().has(Capability.SLOTS)) {
            lines.add("migrate 0-999 from {1} to {3}");
        }
        for (Condition condition : Condition.values()) {
            lines.add("until " + condition.text());
        }
        return lines;
    }

    /** Returns the experiment line for a fault; empty if its node no longer exists. */
    static Optional<String> line(Fault fault, List<HostStatus> hosts) {
        return fault instanceof Fault.OfNode ofNode
                ? hosts.stream()
                        .filter(status -> status.nodes().contains(ofNode.node()))
                        .map(status -> FaultLines.write(
                                ofNode, status.host().name(), status.nodes().indexOf(ofNode.node()) + 1))
                        .findFirst()
                : Optional.of(FaultLines.write(fault));
    }
}
