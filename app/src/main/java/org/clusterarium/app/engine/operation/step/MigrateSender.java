package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.operation.MigrateCommand.Outcome;
import org.clusterarium.model.operation.MigrateTuning;
import org.clusterarium.model.topology.NodeAddress;

/** Sends MIGRATE commands to one source. The question for its {@link MigrateTuning} travels ahead of them, and so costs no round trip. */
final class MigrateSender {
    private final ClusterGateway gateway;
    private final MigrateTuning tuning;
    private final Executor inbox;

    /** False once the source has refused the question. Each further refusal would end its commands early. */
    private volatile boolean reportsTime = true;

    /** @param inbox runs on the thread that owns the tuning */
    MigrateSender(ClusterGateway gateway, MigrateTuning tuning, Executor inbox) {
        this.gateway = gateway;
        this.tuning = tuning;
        this.inbox = inbox;
    }

    /** As {@link ClusterGateway#sendPaced}; for any thread. */
    CompletionStage<List<NodeReply>> send(NodeAddress source, List<List<NodeCommand>> groups, Pacing pacing) {
        if (!reportsTime) {
            return gateway.sendPaced(source, groups, pacing);
        }
        List<List<NodeCommand>> all = new ArrayList<>(groups);
        all.set(0, ClusterGateway.flat(List.of(List.of(MigrateTuning.QUESTION), groups.getFirst())));
        return gateway.sendPaced(source, all, pacing).thenApply(replies -> {
            reportsTime = Outcome.of(replies.getFirst()) != Outcome.REFUSED;
            inbox.execute(() -> tuning.measured(replies.getFirst()));
            return replies.subList(1, replies.size());
        });
    }
}
