package org.clusterarium.app.engine.operation.preflight;

import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;

/** Checks that an import does not make a master evict keys. Such a master accepts every key and evicts others, which the source has then deleted too. */
final class ImportRoom {
    private static final NodeCommand INFO = NodeCommand.of("INFO");

    private ImportRoom() {}

    /**
     * Expects that keys are spread evenly over the slots. Blocks.
     *
     * @throws RefusedException naming a master that would evict keys, or a server that hides the memory which decides that
     */
    static void require(ClusterGateway gateway, PlanStep.ImportKeys step, ClusterTopology now) {
        InfoReply source = InfoReply.of(gateway.ask(step.source(), INFO));
        double databaseShare =
                (double) source.keysByDatabase().getOrDefault(step.database(), 0L) / Math.max(1, source.keys());
        long dataBytes = source.number("used_memory").orElse(0)
                - source.number("used_memory_startup").orElse(0);
        for (ClusterNode master : now.owners()) {
            InfoReply own = InfoReply.of(gateway.ask(master.address(), INFO));
            long limit = own.number("maxmemory").orElse(0);
            long room = Math.max(0, limit - own.number("used_memory").orElse(0));
            long arriving =
                    Math.round(dataBytes * databaseShare * master.slots().size() / HashSlot.COUNT);
            if (own.number("used_memory").isEmpty()) {
                throw new RefusedException(PlanObstacle.MEMORY_UNKNOWN, master.id());
            } else if (limit == 0 || own.text("maxmemory_policy").orElse("").equals("noeviction")) {
                continue;
            }
            if (source.number("used_memory").isEmpty()) {
                throw new RefusedException(
                        PlanObstacle.MEMORY_UNKNOWN, step.source().hostAndPort());
            } else if (arriving > room) {
                throw new RefusedException(
                        CopyObstacle.IMPORT_EVICTS, master.id(), room >> 20, Math.max(1, arriving >> 20));
            }
        }
    }
}
