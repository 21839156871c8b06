package org.clusterarium.app.engine.operation.step;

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
        if (applies()) {
            setting().set(io, value);
        }
    }

    private boolean applies() {
        return ReplicatePlanner.blocksFailover(replica, context.plan(), context.before());
    }

    private TemporarySetting setting() {
        return new TemporarySetting(replica, FailoverBlock.SETTING);
    }
}
