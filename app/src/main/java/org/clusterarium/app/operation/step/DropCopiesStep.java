package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;

/**
 * {@link PlanStep.DropCopies}: lists all keys of the node (SCAN), asks the master of the slot of each whether it has it (EXISTS), then sends FLUSHALL and
 * CLUSTER RESET. Nothing is deleted before the last key was found.
 */
final class DropCopiesStep extends FileStep {
    private static final int BATCH = 1_000;

    private final PlanStep.DropCopies step;
    private final List<Integer> databases = new ArrayList<>();
    private long missing;
    private String example = "";

    DropCopiesStep(StepContext context, PlanStep.DropCopies step) {
        super(context);
        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "cluster|nodes", "info", "scan", "flushall", "cluster|reset")
                .atEach(step.masters(), "cluster|nodes", "exists");
    }

    @Override
    public void begin() {
        view(step.node(), own -> {
            ClusterNode self = itself(own, step.node());
            if (own.nodes().size() > 1 || self.isReplica()) {
                fail(why(PlanObstacle.HOLDS_MEANWHILE, step.node()));
            } else {
                askKeyspace();
            }
        });
    }

    private void askKeyspace() {
        ask(step.node(), NodeCommand.of("INFO", "keyspace"), reply -> {
            if (reply.text().isEmpty()) {
                fail(why(PlanObstacle.NOT_EMPTIED, step.node(), said(reply)));
                return;
            }
            databases.clear();
            databases.addAll(
                    InfoReply.parse(reply.text().get()).keysByDatabase().keySet());
            if (step.all() || databases.isEmpty()) {
                empty();
            } else {
                owners();
            }
        });
    }

    /** Any member that answers knows who owns what. */
    private void owners() {
        views(step.masters().stream().map(this::addressOf).toList(), views -> {
            if (views.isEmpty()) {
                fail(why(PlanObstacle.NO_NODE_ANSWERS));
            } else {
                scan(views.getFirst(), "0");
            }
        });
    }

    private void scan(ClusterTopology cluster, String cursor) {
        if (stopsHere()) {
            return;
        }
        NodeCommand scan = NodeCommand.of("SCAN", cursor, "COUNT", Integer.toString(BATCH));
        askIn(databases.getFirst(), addressOf(step.node()), List.of(scan), replies -> {
            if (replies.get(0) instanceof NodeReply.Sequence page
                    && page.items().size() == 2
                    && page.items().get(0).text().isPresent()) {
                String next = page.items().get(0).text().get();
                seek(cluster, page.items().get(1).texts(), next);
            } else {
                fail(why(PlanObstacle.LISTS_NO_KEYS, step.node(), said(replies.get(0))));
            }
        });
    }

    private void seek(ClusterTopology cluster, List<byte[]> keys, String next) {
        List<byte[]> sought = new ArrayList<>();
        List<Question> questions = new ArrayList<>();
        for (byte[] key : keys) {
            owner(cluster, HashSlot.of(key))
                    .ifPresentOrElse(
                            owner -> {
                                sought.add(key);
                                questions.add(new Question(owner, NodeCommand.ofKey("EXISTS", key)));
                            },
                            () -> note(key));
        }
        askAll(questions, replies -> {
            Optional<NodeReply> refusal = replies.stream()
                    .filter(reply -> !(reply instanceof NodeReply.Whole))
                    .findFirst();
            if (refusal.isPresent()) {
                fail(why(PlanObstacle.NOT_EMPTIED, step.node(), said(refusal.get())));
                return;
            }
            for (int i = 0; i < replies.size(); i++) {
                if (replies.get(i) instanceof NodeReply.Whole found && found.value() == 0) {
                    note(sought.get(i));
                }
            }
            goOn(cluster, next);
        });
    }

    private Optional<NodeAddress> owner(ClusterTopology cluster, int slot) {
        return cluster.masters().stream()
                .filter(master ->
                        master.slots().contains(slot) && step.masters().contains(master.id()))
                .findFirst()
                .map(master -> addressOf(master.id()));
    }

    private void note(byte[] key) {
        missing++;
        example = example.isEmpty() ? KeyName.of(key) : example;
    }

    private void goOn(ClusterTopology cluster, String next) {
        if (!next.equals("0")) {
            scan(cluster, next);
        } else if (databases.size() > 1) {
            databases.removeFirst();
            scan(cluster, "0");
        } else if (missing > 0) {
            fail(why(PlanObstacle.KEYS_ONLY_THERE, step.node(), missing, example));
        } else {
            empty();
        }
    }

    private void empty() {
        List<NodeCommand> orders = List.of(NodeCommand.of("FLUSHALL"), NodeCommand.of("CLUSTER", "RESET", "SOFT"));
        order(
                step.node(),
                orders,
                PlanObstacle.NOT_EMPTIED,
                () -> renewFile(step.node(), false, () -> completeWithFile(step.node())));
    }
}
