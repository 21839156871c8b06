package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;

/**
 * {@link PlanStep.DropCopies}: lists all keys of the node (SCAN), asks the master of the slot of each whether it has it (EXISTS), then sends FLUSHALL and
 * CLUSTER RESET. Nothing is deleted before the last key was found.
 */
record DropCopiesStep(PlanStep.DropCopies step) implements Step {
    private static final int BATCH = 1_000;

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "cluster|nodes", "info", "scan", "flushall", "cluster|reset")
                .atEach(step.masters(), "cluster|nodes", "exists");
    }

    @Override
    public void run(StepIo io) {
        ClusterTopology own = io.view(step.node());
        if (StepIo.ownEntry(own, step.node()).isReplica() || own.nodes().size() > 1) {
            throw new RefusedException(StepObstacle.HOLDS_MEANWHILE, step.node());
        }
        NodeReply keyspace = io.ask(step.node(), NodeCommand.of("INFO", "keyspace"));
        Set<Integer> databases = InfoReply.parse(keyspace.text()
                        .orElseThrow(() -> new RefusedException(
                                StepObstacle.NOT_EMPTIED, step.node(), Reason.fromReply(keyspace))))
                .keysByDatabase()
                .keySet();
        if (!step.all() && !databases.isEmpty()) {
            requireOnlyCopies(io, databases);
        }
        io.require(
                step.node(),
                StepObstacle.NOT_EMPTIED,
                NodeCommand.of("FLUSHALL"),
                NodeCommand.of("CLUSTER", "RESET", "SOFT"));
        new DataFile(io, step.node()).rewrite();
    }

    private void requireOnlyCopies(StepIo io, Set<Integer> databases) {
        // any member that answers knows who owns what
        ClusterTopology cluster = io
                .views(step.masters().stream().map(io.context()::addressOf).toList())
                .stream()
                .findFirst()
                .orElseThrow(() -> new RefusedException(PlanObstacle.NO_NODE_ANSWERS))
                .topology();
        long missing = 0;
        String example = "";
        for (int database : databases) {
            String cursor = "0";
            do {
                io.checkStop();
                List<NodeReply> page = scan(io, database, cursor);
                cursor = page.get(0).text().orElseThrow();
                List<byte[]> onlyOnNode = notInCluster(io, cluster, page.get(1).texts());
                example = missing == 0 && !onlyOnNode.isEmpty() ? KeyName.of(onlyOnNode.getFirst()) : example;
                missing += onlyOnNode.size();
            } while (!cursor.equals("0"));
        }
        if (missing > 0) {
            throw new RefusedException(StepObstacle.KEYS_ONLY_THERE, step.node(), missing, example);
        }
    }

    /** Returns the next cursor and the keys. */
    private List<NodeReply> scan(StepIo io, int database, String cursor) {
        NodeCommand scan = NodeCommand.of("SCAN", cursor, "COUNT", Integer.toString(BATCH));
        NodeReply page = io.askIn(database, io.context().addressOf(step.node()), List.of(scan))
                .getFirst();
        if (page.items().size() != 2 || page.items().getFirst().text().isEmpty()) {
            throw new RefusedException(StepObstacle.LISTS_NO_KEYS, step.node(), Reason.fromReply(page));
        }
        return page.items();
    }

    /** Returns the keys that the master of their slot does not have. */
    private List<byte[]> notInCluster(StepIo io, ClusterTopology cluster, List<byte[]> keys) {
        List<byte[]> missing = new ArrayList<>();
        List<byte[]> sought = new ArrayList<>();
        List<Question> questions = new ArrayList<>();
        for (byte[] key : keys) {
            Optional<NodeId> owner = owner(cluster, HashSlot.of(key));
            if (owner.isPresent()) {
                sought.add(key);
                questions.add(new Question(io.context().addressOf(owner.get()), NodeCommand.ofKey("EXISTS", key)));
            } else {
                missing.add(key);
            }
        }
        List<NodeReply> replies = io.askAll(questions);
        for (int i = 0; i < replies.size(); i++) {
            if (!(replies.get(i) instanceof NodeReply.Int found)) {
                throw new RefusedException(StepObstacle.NOT_EMPTIED, step.node(), Reason.fromReply(replies.get(i)));
            } else if (found.value() == 0) {
                missing.add(sought.get(i));
            }
        }
        return missing;
    }

    private Optional<NodeId> owner(ClusterTopology cluster, int slot) {
        return cluster.masters().stream()
                .filter(master ->
                        master.slots().contains(slot) && step.masters().contains(master.id()))
                .findFirst()
                .map(ClusterNode::id);
    }
}
