package org.clusterarium.model.lesson;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Writes the steps of an operation as the lines of an experiment: the commands that an operator would type. */
final class PlanLines {
    /** Sentinels read the priority of a replica from its INFO, every ten seconds. */
    private static final String WAIT_FOR_INFO = "wait 11";

    private static final String WAIT_A_MOMENT = "wait 2";

    private final Plan plan;
    private final ClusterTopology before;
    private final ActionLines lines;
    private final boolean isWhole;

    /** @param isWhole whether no fault is in effect. Otherwise a condition about all nodes may never come true */
    PlanLines(Plan plan, ClusterTopology before, ActionLines lines, boolean isWhole) {
        this.plan = plan;
        this.before = before;
        this.lines = lines;
        this.isWhole = isWhole;
    }

    List<String> of(List<PlanStep> steps) {
        List<String> all = new ArrayList<>();
        Map<List<NodeId>, SlotSet> moves = new LinkedHashMap<>();
        for (PlanStep step : steps) {
            if (step instanceof PlanStep.MoveSlots(SlotMove move)) {
                // an operation cuts each move into many steps
                moves.merge(List.of(move.source(), move.target()), move.slots(), SlotSet::plus);
            } else {
                flush(moves, all);
                all.addAll(step instanceof SentinelStep watched ? ofSentinels(watched) : ofServers(step));
            }
        }
        flush(moves, all);
        return all;
    }

    private void flush(Map<List<NodeId>, SlotSet> moves, List<String> all) {
        moves.forEach((ends, slots) -> all.add(lines.migration(new Experiment.Migrate(
                slots,
                address(ends.getFirst()).hostAndPort(),
                address(ends.getLast()).hostAndPort()))));
        moves.clear();
    }

    private List<String> ofServers(PlanStep step) {
        return switch (step) {
            case PlanStep.Meet it ->
                List.of(to(
                        it.node(),
                        "cluster",
                        "meet",
                        address(it.other()).host(),
                        address(it.other()).port()));
            case PlanStep.AwaitAgreement _ ->
                List.of(plan.newcomers().isEmpty() ? WAIT_A_MOMENT : until(Condition.MET));
            case PlanStep.SetConfigEpoch it -> List.of(to(it.node(), "cluster", "set-config-epoch", it.epoch()));
            case PlanStep.AddSlots it -> forRanges(it.node(), "addslotsrange", it.slots());
            case PlanStep.DeleteSlots it -> forRanges(it.node(), "delslotsrange", it.slots());
            case PlanStep.Replicate it -> List.of(follow(it.node(), it.master()));
            case PlanStep.AwaitReplica _ -> List.of(until(Condition.LINKS_UP));
            case PlanStep.Detach it -> List.of(to(it.node(), "replicaof", "no", "one"));
            case PlanStep.Failover it -> isCluster() ? clusterFailover(it) : plainFailover(it);
            case PlanStep.Forget it ->
                it.by().stream()
                        .map(node -> to(node, "cluster", "forget", it.node().value()))
                        .toList();
            case PlanStep.Reset it -> List.of(to(it.node(), "cluster", "reset", it.hard() ? "hard" : "soft"));
            case PlanStep.Configure it -> List.of(to(it.node(), "config", "set", it.parameter(), it.value()));
            case PlanStep.Shutdown it -> List.of(to(it.node(), "shutdown"));
            case PlanStep.Passive _, PlanStep.AwaitReturn _ -> List.of();
            default -> List.of(ActionLines.leftOut(WireNames.of(step)));
        };
    }

    private List<String> ofSentinels(SentinelStep step) {
        return switch (step) {
            case SentinelStep.FailOver it ->
                List.of(
                        to(it.sentinels().getFirst(), "sentinel", "failover", it.name()),
                        "until " + Condition.PROMOTED.text(),
                        until(Condition.HEALED));
            case SentinelStep.Prefer it ->
                List.of(
                        to(it.replica(), "config", "set", "replica-priority", it.priority()),
                        it.isBack() ? WAIT_A_MOMENT : WAIT_FOR_INFO);
            case SentinelStep.Reset it -> List.of(to(it.sentinel(), "sentinel", "reset", it.name()), WAIT_A_MOMENT);
            case SentinelStep.Monitor it ->
                List.of(to(
                        it.sentinel(),
                        "sentinel",
                        "monitor",
                        it.name(),
                        it.master().host(),
                        it.master().port(),
                        it.quorum()));
            case SentinelStep.Remove it -> List.of(to(it.sentinel(), "sentinel", "remove", it.name()));
            case SentinelStep.Set it ->
                List.of(to(it.sentinel(), "sentinel", "set", it.name(), it.option(), it.value()));
            case SentinelStep.Restart _ -> List.of();
        };
    }

    private List<String> clusterFailover(PlanStep.Failover step) {
        String line = to(step.replica(), "cluster", "failover") + " "
                + step.mode().wireText().toLowerCase(Locale.ROOT);
        return List.of(line.strip(), "until " + Condition.PROMOTED.text());
    }

    private List<String> plainFailover(PlanStep.Failover step) {
        NodeAddress successor = address(step.replica());
        List<String> all = new ArrayList<>(List.of(
                before.isUsable(step.master())
                        ? to(step.master(), "failover", "to", successor.host(), successor.port())
                        : to(step.replica(), "replicaof", "no", "one"),
                WAIT_A_MOMENT));
        before.replicasOf(step.master()).stream()
                .filter(other -> other.isUsable() && !other.id().equals(step.replica()))
                .forEach(other -> all.add(follow(other.id(), step.replica())));
        return all;
    }

    private String follow(NodeId node, NodeId master) {
        return isCluster()
                ? to(node, "cluster", "replicate", master.value())
                : to(node, "replicaof", address(master).host(), address(master).port());
    }

    private List<String> forRanges(NodeId node, String subcommand, SlotSet slots) {
        return slots.ranges().stream()
                .map(range -> to(node, "cluster", subcommand, range.first(), range.last()))
                .toList();
    }

    private String until(Condition condition) {
        return isWhole ? "until " + condition.text() : "wait 5";
    }

    private boolean isCluster() {
        return before.has(Capability.BUS);
    }

    private String to(NodeId node, Object... words) {
        return to(address(node), words);
    }

    private String to(NodeAddress node, Object... words) {
        return lines.command(
                "",
                node,
                NodeCommand.ofBytes(Stream.of(words)
                        .map(word -> word.toString().getBytes(StandardCharsets.UTF_8))
                        .toList()));
    }

    private NodeAddress address(NodeId node) {
        return plan.node(node)
                .map(Plan.PlannedNode::address)
                .orElseGet(() -> before.node(node).orElseThrow().address());
    }
}
