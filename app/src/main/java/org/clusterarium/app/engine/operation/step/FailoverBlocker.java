package org.clusterarium.app.engine.operation.step;

import java.util.List;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.operation.FailoverBlock;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.topology.NodeId;

/** Sets and lifts the {@link FailoverBlock} of a replica, and reads it back. Does nothing if the plan needs no block, or the server lacks the setting. */
record FailoverBlocker(StepContext context, NodeId replica) {
    void needs(RequiredRights rights) {
        if (applies() && !TemporarySetting.isMissing(rights.ask(setting()))) {
            rights.at(replica, "config|get", "config|set");
        }
    }

    void block(StepIo io) {
        set(io, "yes");
    }

    void lift(StepIo io) {
        set(io, "no");
    }

    private void set(StepIo io, String value) {
        if (applies() && !blocksItself(io)) {
            setting().set(io, value);
        }
    }

    /** Valkey resets the offset of a replica that changes its shard, so this value blocks it until it has synced. It is the operator's, and must stay. */
    private boolean blocksItself(StepIo io) {
        return TemporarySetting.shows(
                io.ask(replica, List.of(setting().question())).getFirst(), ClusterSettings.IF_EMPTY);
    }

    private boolean applies() {
        return ReplicatePlanner.blocksFailover(replica, context.plan(), context.before());
    }

    private TemporarySetting setting() {
        return new TemporarySetting(replica, FailoverBlock.SETTING);
    }
}
