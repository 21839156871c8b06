package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.AwaitReplica}. Copying a big master takes its time: only a link that stays down without a copy under way is a failure. */
final class AwaitReplicaStep extends NodeStep {
    private static final long PATIENCE_SECONDS = 60;

    /**
     * A replica that its master does not let in begins anew each second, and says for a part of it that it copies (seen on redis 7.0: a third of the
     * looks). Who says so for longer does.
     */
    private static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final NodeId replica;
    private final NodeId master;
    private long lastProgress;
    private long wanted = -1;
    private long idleNanos;

    AwaitReplicaStep(StepContext context, PlanStep.AwaitReplica step) {
        super(context);
        replica = step.replica();
        master = step.master();
        idleNanos = context.time().nanoTime();
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(replica, "info").at(master, "info");
        if (context().isCluster()) {
            rights.at(replica, "cluster|nodes");
        }
    }

    @Override
    public void begin() {
        askPatiently(
                List.of(new Question(addressOf(replica), INFO), new Question(addressOf(master), INFO)),
                replies -> heard(info(replies.get(0)), info(replies.get(1))));
    }

    private static Optional<NodeInfo> info(NodeReply reply) {
        return reply.text().map(NodeInfo::parse);
    }

    /** Caught up is who has what the master had when the link was first seen up. */
    private void heard(Optional<NodeInfo> ofReplica, Optional<NodeInfo> ofMaster) {
        boolean isLinked =
                ofReplica.filter(info -> !info.master() && info.masterLinkUp()).isPresent();
        boolean isShutOut = ofMaster.filter(info -> info.replicas().isEmpty()).isPresent();
        boolean copies = !isShutOut && ofReplica.filter(NodeInfo::synchronising).isPresent();
        if (isLinked && ofMaster.isPresent()) {
            wanted = wanted < 0 ? ofMaster.get().replicationOffset() : wanted;
            if (ofReplica.get().replicationOffset() >= wanted) {
                confirm(ofReplica.get());
                return;
            }
        }
        long now = context().time().nanoTime();
        idleNanos = copies ? idleNanos : now;
        boolean isCopying = now - idleNanos > ATTEMPT_NANOS;
        lastProgress = isCopying ? seconds() : lastProgress;
        laterWithin(
                lastProgress + PATIENCE_SECONDS,
                this::begin,
                why(isCopying ? PlanObstacle.STILL_COPIES : PlanObstacle.NO_LINK, replica, master));
    }

    /** Completes the step if the replica is linked to this master and no other. */
    private void confirm(NodeInfo ofReplica) {
        if (context().isCluster()) {
            view(replica, view -> confirm(itself(view, replica).masterId().equals(Optional.of(master))));
        } else {
            confirm(ServerRole.follows(ofReplica, addressOf(master)));
        }
    }

    private void confirm(boolean follows) {
        if (follows) {
            complete();
        } else {
            laterWithin(lastProgress + PATIENCE_SECONDS, this::begin, why(PlanObstacle.FOLLOWS_NOT, replica));
        }
    }
}
