package org.clusterarium.app.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.clusterarium.app.engine.monitor.lab.TwinMaker;
import org.clusterarium.app.page.WebPage;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.Twin;
import org.clusterarium.simulator.virtual.VirtualRun;
import org.clusterarium.views.report.ReportFacts;

/**
 * An incident as a simulation: the servers as they were before it, which then fail and return in the recorded order.
 *
 * @param before {@link DeploymentSnapshot#EMPTY} if it was not recorded
 * @param settings of each server as they are now; empty if they are unknown
 */
public record IncidentScenario(
        Incident incident, DeploymentSnapshot before, Map<NodeId, Map<String, String>> settings) {
    private static final long BEFORE_FIRST_MICROS = 3_000_000;
    /** A failover is complete this long after the node timeout. Longer pauses between events are shortened to that. */
    private static final long AFTER_TIMEOUT_MICROS = 15_000_000;

    /** Whether anything happened that a simulation can repeat. */
    static boolean hasFailure(Incident incident) {
        return incident.facts().stream().anyMatch(fact -> failedNode(fact).isPresent());
    }

    private static Optional<NodeId> failedNode(IncidentFact fact) {
        return switch (fact) {
            case IncidentFact.MasterFailed failed -> Optional.of(failed.master());
            case IncidentFact.ReplicaFailed failed -> Optional.of(failed.replica());
            case IncidentFact.CutOff lost -> Optional.of(lost.node());
            default -> Optional.empty();
        };
    }

    /** The web page, or why there is none. */
    ReportFacts.Replay replay() {
        try {
            Scenario scenario = scenario();
            boolean isTimeoutKnown = !before.topology().has(Capability.SLOTS)
                    || settings.values().stream().anyMatch(one -> one.containsKey(Twin.NODE_TIMEOUT));
            return new ReportFacts.Replay.Simulated(
                    incident,
                    new String(WebPage.of(scenario, WebPage.Kind.WASM), StandardCharsets.UTF_8),
                    isTimeoutKnown
                            ? OptionalLong.empty()
                            : OptionalLong.of(scenario.stage().timeoutMillis()));
        } catch (IOException | RuntimeException e) {
            return new ReportFacts.Replay.Impossible(Failures.message(e));
        }
    }

    /** @throws IllegalArgumentException saying what cannot be simulated */
    Scenario scenario() {
        if (before.topology().nodes().isEmpty()) {
            throw new IllegalArgumentException("The state before the incident was not recorded.");
        }
        // use the default write rate: a browser is slow, and more writes show nothing more
        Scenario withoutFaults =
                TwinMaker.of(before, settings, LongStream.empty()).withWrites(Scenario.DEFAULT_WRITES);
        VirtualRun run = VirtualRun.of(withoutFaults);
        run.form();
        long longestPause = withoutFaults.stage().timeoutMillis() * 1_000 + AFTER_TIMEOUT_MICROS;
        long atMicros = run.elapsedMicros() + BEFORE_FIRST_MICROS;
        OptionalLong previousFactMicros = OptionalLong.empty();
        Set<NodeId> dead = new HashSet<>();
        List<Scenario.Moment> moments = new ArrayList<>();
        for (IncidentFact fact : incident.facts()) {
            // boot only a dead node, and kill only a running one; the filters also update the set of dead nodes
            Optional<Fault> fault = fact instanceof IncidentFact.Returned back
                    ? simulatedId(back.node(), run).filter(dead::remove).map(Fault.BootNode::new)
                    : failedNode(fact)
                            .flatMap(node -> simulatedId(node, run))
                            .filter(dead::add)
                            .map(Fault.KillNode::new);
            if (fault.isPresent()) {
                atMicros += Math.min(longestPause, fact.timeMicros() - previousFactMicros.orElse(fact.timeMicros()));
                previousFactMicros = OptionalLong.of(fact.timeMicros());
                moments.add(new Scenario.Moment(atMicros, new Happening.Injected(fault.get())));
            }
        }
        return withoutFaults.with(moments);
    }

    /** The id of a real node in the simulation. Only simulated clusters keep the real ids; other servers are matched by address. */
    private Optional<NodeId> simulatedId(NodeId real, VirtualRun run) {
        return before.topology()
                .node(real)
                .flatMap(node -> before.topology().has(Capability.SLOTS)
                        ? Optional.of(real)
                        : run.idAt(node.address().hostAndPort()));
    }
}
