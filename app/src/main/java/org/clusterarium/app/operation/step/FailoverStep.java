package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/**
 * {@link PlanStep.Failover}. A replica that took over some node timeouts ago gets no votes for it again, and its master waits in vain for five seconds. So an
 * agreed failover that is not over within a second is made without votes: the master's clients wait until the replica has everything, then it takes over.
 */
final class FailoverStep extends NodeStep {
    /** How long a server tries it ({@code CLUSTER_MF_TIMEOUT}, 5 s), and a little more. */
    private static final long ATTEMPT_SECONDS = 6;

    private static final long PATIENCE_SECONDS = 40;
    /** Clients go on by themselves then, even without this program. */
    private static final long HOLD_SECONDS = 10;

    /** If the replica does not have everything by then, the master's clients go on. */
    private static final long CATCH_UP_SECONDS = 4;

    private final PlanStep.Failover step;
    private final List<NodeAddress> members;
    private long nextOrder;
    private boolean awaitsVotes;
    private boolean isHolding;
    private long heldSince;

    FailoverStep(StepContext context, PlanStep.Failover step) {
        super(context);
        this.step = step;
        members = context.members();
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.replica(), "cluster|failover", "cluster|bumpepoch").viewOfAll();
        if (isOrderly()) {
            rights.at(step.master(), "client|pause", "client|unpause");
        }
    }

    @Override
    public void begin() {
        views(members, this::look);
    }

    private void look(List<ClusterTopology> all) {
        // a node that was told to forget the replica learns of it again in a minute
        List<ClusterTopology> views = all.stream()
                .filter(view -> view.node(step.replica()).isPresent())
                .toList();
        if (!views.isEmpty() && views.stream().allMatch(this::isPromoted)) {
            release(this::complete);
        } else if (isHolding && seconds() - heldSince < HOLD_SECONDS) {
            // also if a stop is wanted: clients of the old master wait until it knows
            afterShortPause(this::begin);
        } else if (isHolding || views.stream().anyMatch(this::isPromoted)) {
            again();
        } else if (awaitsVotes && seconds() > nextOrder - ATTEMPT_SECONDS) {
            hold();
        } else if (seconds() >= nextOrder && views.stream().allMatch(this::isReady)) {
            nextOrder = seconds() + ATTEMPT_SECONDS;
            awaitsVotes = isOrderly();
            askInTurn(step.replica(), orders(), replies -> heard(replies.getLast()));
        } else {
            again();
        }
    }

    private boolean isOrderly() {
        return step.mode() == FailoverMode.ORDERLY;
    }

    /** Masters that do not know yet whose replica it is give it no votes. */
    private boolean isReady(ClusterTopology view) {
        return !isOrderly() || view.follows(step.replica(), step.master());
    }

    /**
     * Redis counts the votes of an earlier election again if a replica takes over twice within some node timeouts. Without a new epoch the others take that back,
     * and what it acknowledged meanwhile is lost: findings/failover-back-and-forth-loses-writes.sh.
     */
    private List<NodeCommand> orders() {
        return List.of(NodeCommand.of("CLUSTER", "BUMPEPOCH"), failover(step.mode()));
    }
    /** Whether the replica is a master in this view, and the old master has no slots. */
    private boolean isPromoted(ClusterTopology view) {
        boolean otherGaveAll = view.node(step.master())
                .map(ClusterNode::slots)
                .filter(slots -> !slots.isEmpty())
                .isEmpty();
        return otherGaveAll
                && view.node(step.replica()).filter(ClusterNode::isMaster).isPresent();
    }

    private void heard(NodeReply reply) {
        if (reply.isOk()) {
            again();
        } else {
            fail(why(PlanObstacle.NO_TAKEOVER, step.replica(), said(reply)));
        }
    }

    private void hold() {
        awaitsVotes = false;
        isHolding = true;
        heldSince = seconds();
        NodeCommand pause =
                NodeCommand.of("CLIENT", "PAUSE", Long.toString(TimeUnit.SECONDS.toMillis(HOLD_SECONDS)), "WRITE");
        askInTurn(step.master(), List.of(pause, INFO), replies -> {
            Optional<NodeInfo> master = replies.getLast().text().map(NodeInfo::parse);
            if (replies.getFirst().isOk() && master.isPresent()) {
                catchUp(master.get().replicationOffset());
            } else {
                release(this::again);
            }
        });
    }

    /** @param offset all that the master has written */
    private void catchUp(long offset) {
        ask(step.replica(), INFO, reply -> {
            Optional<NodeInfo> replica = reply.text().map(NodeInfo::parse);
            if (seconds() - heldSince > CATCH_UP_SECONDS) {
                release(this::again);
            } else if (replica.filter(info -> info.masterLinkUp() && info.replicationOffset() >= offset)
                    .isPresent()) {
                takeOver();
            } else {
                afterShortPause(() -> catchUp(offset));
            }
        });
    }

    /** The master's clients wait until it knows: what it took before then would be lost. */
    private void takeOver() {
        ask(step.replica(), failover(FailoverMode.TAKEOVER), reply -> {
            if (reply.isOk()) {
                begin();
            } else {
                release(this::again);
            }
        });
    }

    private void release(Runnable next) {
        if (isHolding) {
            isHolding = false;
            ask(step.master(), NodeCommand.of("CLIENT", "UNPAUSE"), reply -> next.run());
        } else {
            next.run();
        }
    }

    private static NodeCommand failover(FailoverMode mode) {
        return mode.wireText().isEmpty()
                ? NodeCommand.of("CLUSTER", "FAILOVER")
                : NodeCommand.of("CLUSTER", "FAILOVER", mode.wireText());
    }

    private void again() {
        laterWithin(PATIENCE_SECONDS, this::begin, why(PlanObstacle.NOT_PROMOTED, step.replica()));
    }
}
