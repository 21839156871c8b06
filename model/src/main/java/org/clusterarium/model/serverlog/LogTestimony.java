package org.clusterarium.model.serverlog;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.clusterarium.model.availability.Evidence;
import org.clusterarium.model.availability.Evidence.Contact;
import org.clusterarium.model.availability.Evidence.Report;
import org.clusterarium.model.availability.Evidence.Reporter;
import org.clusterarium.model.availability.Evidence.Route;
import org.clusterarium.model.availability.Evidence.Sight;
import org.clusterarium.model.availability.Ledger;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Turns the states that logs describe into evidence, and adds the decision of the {@link Ledger} to each. A server that no log misses counts as answering. */
final class LogTestimony {

    /** The ledger proves two masters, or none, only by a sequence of answers. */
    private static final int ROUNDS = 3;

    /** Stands for all writers of the logs, as one witness. */
    private static final NodeId WRITERS = new NodeId("0".repeat(40));

    /** Stands for all Sentinels, which send clients only to the master that they miss. */
    private static final NodeId SENTINELS = new NodeId("0".repeat(39) + "1");

    /** A list of nodes can be cut off. This member never answers, so the slots that the list lacks stay unknown. */
    private static final NodeId UNLISTED = new NodeId("0".repeat(39) + "2");

    private final Ledger ledger = new Ledger();

    /**
     * A server that the logs miss.
     *
     * @param slots for which clients are sent to it
     */
    record Missed(Silence since, SlotSet slots) {}

    /**
     * Judges the next state, which lasts until the one after it.
     *
     * @param logging the servers whose own logs have begun
     * @param isDated whether it began at its moment. If not, it began at some time since the state before
     */
    DeploymentSnapshot judge(
            DeploymentSnapshot state, Map<NodeId, Missed> missed, Set<NodeId> logging, boolean isDated) {
        long micros = state.timeMicros();
        if (isDated) {
            ledger.holdUntil(micros - 1);
        }
        Set<NodeId> members = new HashSet<>(state.nodes().keySet());
        members.addAll(missed.keySet());
        members.addAll(List.of(WRITERS, SENTINELS, UNLISTED));
        ledger.retain(members);

        Span at = Span.at(micros);
        boolean hasSlots = state.topology().has(Capability.SLOTS);
        state.topology().nodes().forEach(node -> ledger.accept(membership(node, hasSlots, at)));
        if (hasSlots) {
            ledger.accept(new Report(at, UNLISTED, Reporter.CLUSTER_NODE, List.of(), Map.of()));
        }
        missed.keySet().forEach(id -> ledger.accept(new Evidence.NoAnswer(at, id, Evidence.Silence.UNREACHED)));
        ledger.accept(new Report(at, WRITERS, Reporter.LOGS, routes(missed, _ -> true), sights(missed)));
        ledger.accept(new Report(
                at, SENTINELS, Reporter.SENTINEL, routes(missed, Silence.Role.NAMED_MASTER::equals), Map.of()));
        List<ClusterNode> answering = state.topology().nodes().stream()
                .filter(node -> !missed.containsKey(node.id()))
                // a suspicion is all that is known of a node without a log
                .filter(node -> logging.contains(node.id()) || !node.has(NodeFlag.PFAIL))
                .toList();
        for (ClusterNode replica :
                answering.stream().filter(ClusterNode::isReplica).toList()) {
            ledger.accept(answer(replica, state, true, at));
            // its promotion can be missing from the logs, so it cannot prove that its keys have no master
            ledger.accept(new Evidence.NoAnswer(at, replica.id(), Evidence.Silence.UNREACHED));
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (ClusterNode master : answering) {
                if (master.isMaster()) {
                    ledger.accept(answer(master, state, logging.contains(master.id()), Span.at(micros + round)));
                }
            }
        }
        return state.withStretches(ledger.advanceTo(micros));
    }

    /** Without slots, only the links of the replicas tell which servers hold the same keys. */
    private static Report membership(ClusterNode node, boolean hasSlots, Span at) {
        List<Route> routes = node.masterId().filter(_ -> !hasSlots).stream()
                .map(master -> new Route("", master, SlotSet.ALL, List.of()))
                .toList();
        return new Report(at, node.id(), hasSlots ? Reporter.CLUSTER_NODE : Reporter.REPLICA, routes, Map.of());
    }

    private static List<Route> routes(Map<NodeId, Missed> missed, Predicate<Silence.Role> wanted) {
        return new TreeMap<>(missed)
                .entrySet().stream()
                        .filter(one -> wanted.test(one.getValue().since().role())
                                && !one.getValue().slots().isEmpty())
                        .map(one -> new Route("", one.getKey(), one.getValue().slots(), List.of()))
                        .toList();
    }

    private static Map<NodeId, Sight> sights(Map<NodeId, Missed> missed) {
        Map<NodeId, Sight> sights = new HashMap<>();
        missed.forEach((id, server) -> {
            Silence since = server.since();
            sights.put(
                    id,
                    new Sight(
                            since.kind() == Silence.Kind.SUSPECTED ? Contact.WAITS : Contact.LOST,
                            since.isDated() ? OptionalLong.of(since.micros() - 1) : OptionalLong.empty(),
                            OptionalLong.of(since.micros())));
        });
        return sights;
    }

    private static Evidence answer(ClusterNode node, DeploymentSnapshot state, boolean isLogging, Span at) {
        SlotSet slots = node.isMaster() && !state.topology().has(Capability.SLOTS) ? SlotSet.ALL : node.slots();
        return new Evidence.Role(
                at,
                node.id(),
                new Evidence.Process(node.id().value(), Set.of()),
                node.masterId(),
                new Evidence.Claim(at, slots, SlotSet.EMPTY, node.configEpoch()),
                Optional.ofNullable(state.nodes().get(node.id()))
                        .map(NodeStatus::causes)
                        .orElse(Set.of()),
                // a master whose log has not begun is only presumed to admit writes, which proves no split brain
                !isLogging);
    }
}
