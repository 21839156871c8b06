package org.clusterarium.app.engine.operation.backup;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.BlockingGateway;
import org.clusterarium.app.engine.operation.ServerFeatures;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.SlotKeys;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * The cluster into which a backup is restored. All methods block.
 *
 * @param nodes addresses of the nodes that should answer
 */
public record TargetCluster(ClusterGateway gateway, List<NodeAddress> nodes) {
    private static final NodeCommand SERVER = NodeCommand.of("INFO", "server");
    private static final NodeCommand KEYSPACE = NodeCommand.of("INFO", "keyspace");
    private static final NodeCommand LIBRARIES = NodeCommand.of("FUNCTION", "LIST", "WITHCODE");
    private static final Pattern LIBRARY_NAME =
            Pattern.compile("\\A#!.*?\\bname=[\"']?(\\w+)", Pattern.CASE_INSENSITIVE);

    /**
     * A master, identified by its process: after a restart it may have lost keys.
     *
     * @param runId {@code run_id} of the process
     */
    record Owner(NodeId node, NodeAddress address, String runId, boolean hasAbsoluteRestore) {}

    /**
     * The current owner of each slot, indexed by slot.
     *
     * @throws RefusedException if a slot has no owner that answers
     */
    Owner[] owners() {
        List<NodeView> views = ServerQuery.views(ServerQuery.askEach(gateway, nodes.stream(), ServerQuery.VIEW));
        List<ClusterNode> masters = MergedView.of(views).masters().stream()
                .filter(master -> master.isUsable() && !master.slots().isEmpty())
                .toList();
        var abilities = masters.stream()
                .map(master -> ServerQuery.send(gateway, master.address(), Abilities.QUESTIONS)
                        .toCompletableFuture())
                .toList();
        List<NodeReply> infoReplies =
                ServerQuery.askEach(gateway, masters.stream().map(ClusterNode::address), SERVER);
        Owner[] owners = new Owner[HashSlot.COUNT];
        SlotSet missing = SlotSet.ALL;
        for (int i = 0; i < masters.size(); i++) {
            ClusterNode master = masters.get(i);
            String runId = infoReplies
                    .get(i)
                    .text()
                    .flatMap(info -> InfoReply.parse(info).text("run_id"))
                    .orElse("");
            if (!runId.isEmpty()) {
                Owner owner = new Owner(
                        master.id(),
                        master.address(),
                        runId,
                        Abilities.of(abilities.get(i).join()).has(Ability.ABSOLUTE_RESTORE));
                master.slots().stream().forEach(slot -> owners[slot] = owner);
                missing = missing.minus(master.slots());
            }
        }
        if (!missing.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_OWNER, missing);
        }
        return owners;
    }

    /**
     * Refuses if a master has keys: clients may have written them since planning, and the backup would overwrite them.
     *
     * @throws RefusedException if a master has keys, or does not answer
     */
    public void requireEmpty() {
        List<Owner> masters = Stream.of(owners()).distinct().toList();
        List<NodeReply> replies = ServerQuery.askEach(gateway, masters.stream().map(Owner::address), KEYSPACE);
        for (int i = 0; i < replies.size(); i++) {
            NodeId node = masters.get(i).node();
            NodeReply reply = replies.get(i);
            if (reply.text().isEmpty()) {
                throw new RefusedException(StepObstacle.GIVES_NO_ANSWER, node, Reason.fromReply(reply));
            }
            long keys = NodeInfo.parse(reply.text().orElseThrow()).keys();
            if (keys > 0) {
                throw new RefusedException(CopyObstacle.RESTORE_NOT_EMPTY, node, keys);
            }
        }
    }

    /** @throws RefusedException if a master has one of these function libraries with other code */
    public void requireNoOtherCode(Collection<String> libraries) {
        libraries.forEach(code -> lacking(code, owners()));
    }

    /** The masters that do not list this library. Refuses if one has other code under its name. */
    private List<Owner> lacking(String code, Owner[] owners) {
        String name = LIBRARY_NAME
                .matcher(code)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("");
        List<Owner> masters = Stream.of(owners).distinct().toList();
        List<NodeReply> replies = ServerQuery.askEach(gateway, masters.stream().map(Owner::address), LIBRARIES);
        List<Owner> lacking = new ArrayList<>();
        for (int i = 0; i < replies.size(); i++) {
            String present = ServerFeatures.libraries(replies.get(i)).get(name);
            if (present == null) {
                lacking.add(masters.get(i));
            } else if (!present.equals(code)) {
                throw new RefusedException(
                        CopyObstacle.RESTORE_OTHER_CODE, masters.get(i).node(), name);
            }
        }
        return lacking;
    }

    /**
     * Loads the function libraries on every master that lacks them. It replaces none.
     *
     * @throws RefusedException if a master rejects a library
     */
    void loadFunctions(Collection<String> libraries, Owner[] owners) {
        for (String code : libraries) {
            List<Owner> masters = lacking(code, owners);
            NodeCommand load = NodeCommand.of("FUNCTION", "LOAD", code);
            List<NodeReply> replies =
                    ServerQuery.askEach(gateway, masters.stream().map(Owner::address), load);
            for (int i = 0; i < replies.size(); i++) {
                if (!replies.get(i).answered()) {
                    throw new RefusedException(
                            StepObstacle.GIVES_NO_ANSWER, masters.get(i).node(), Reason.fromReply(replies.get(i)));
                }
                if (!replies.get(i).isOk()) {
                    throw new RefusedException(
                            StepObstacle.FUNCTION_NOT_TAKEN,
                            masters.get(i).node(),
                            code.lines().findFirst().orElse(""),
                            Reason.fromReply(replies.get(i)));
                }
            }
        }
    }

    /** The key count of each slot at its owner, summed over the first {@code databases} databases. */
    long[] countKeys(int databases) {
        Owner[] owners = owners();
        Map<Owner, SlotSet> slots = new HashMap<>();
        IntStream.range(0, owners.length)
                .boxed()
                .collect(Collectors.groupingBy(slot -> owners[slot]))
                .forEach((owner, ownedSlots) -> slots.put(owner, SlotSet.ofSlots(ownedSlots)));
        long[] keys = new long[HashSlot.COUNT];
        SlotKeys counter = new SlotKeys(BlockingGateway.of(gateway), databases);
        slots.entrySet().stream()
                .gather(Gatherers.mapConcurrent(
                        slots.size(), owned -> counter.at(owned.getKey().address(), owned.getValue())))
                .forEach(counts -> counts.forEach((slot, count) -> keys[slot] = count));
        return keys;
    }
}
