package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/** Generates experiment lines: suggestions to choose from, and a script of what the user did by hand. */
public final class ExperimentText {
    private ExperimentText() {}

    /** Returns a script that repeats the faults injected into a lab so far, with the waits between them. Empty if there were none. */
    public static String of(Timeline timeline, DeploymentSnapshot now) {
        List<String> lines = new ArrayList<>();
        long lastStepMicros = -1;
        // after a repair the window fails back, which the line "heal" does not do
        boolean isHealed = false;
        for (TraceEvent event : timeline.events(0, now.timeMicros() + 1)) {
            boolean hasBegun = lastStepMicros >= 0;
            if (event instanceof TraceEvent.Promoted
                    && !isHealed
                    && !lines.isEmpty()
                    && !lines.getLast().startsWith("until")) {
                lines.add("until " + Condition.PROMOTED.text());
                lastStepMicros = event.timeMicros();
            } else if (event instanceof TraceEvent.FaultInjected injected) {
                long seconds = TimeUnit.MICROSECONDS.toSeconds(event.timeMicros() - lastStepMicros);
                if (hasBegun && seconds > 0) {
                    lines.add("wait " + seconds);
                }
                line(injected.fault(), now.hosts()).ifPresent(lines::add);
                isHealed = injected.fault() instanceof Fault.HealAll;
                lastStepMicros = event.timeMicros();
            }
        }
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }

    /** Every line that makes sense for these hosts in such a lab, to choose from. */
    public static List<String> possible(DeploymentSnapshot now, DeploymentKind kind) {
        List<String> hosts =
                now.hosts().stream().map(status -> status.host().name()).toList();
        List<String> lines = new ArrayList<>(FaultLines.examples(hosts, kind));
        hosts.forEach(host -> lines.add("start " + host));
        lines.add("wait 5");
        if (!now.topology().nodes().isEmpty()) {
            lines.add("redis-cli -h {1.ip} -p {1.port} info replication");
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
