package org.clusterarium.app.servers.survey;

import java.util.Optional;
import org.clusterarium.model.check.NodeFacts.RepeatedImport;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.NodeAddress;

/** Slot migrations that a target repeats without end ({@link KnownDefect#IMPORT_REPEATED}). */
final class RepeatedImports {
    /** A target that is about to succeed has failed less often. */
    private static final long LEAST_ATTEMPTS = 3;

    private RepeatedImports() {}

    /** The one of that node, which has one migration at a time. Blocks. */
    static Optional<RepeatedImport> at(ClusterGateway gateway, NodeAddress node, ReportedVersion version) {
        return KnownDefect.IMPORT_REPEATED.affects(version)
                ? ServerTask.list(gateway.ask(node, NodeCommand.of("CLUSTER", "MIGRATION", "STATUS", "ALL"))).stream()
                        .filter(task -> task.state() == ServerTask.State.RETRYING && task.retries() >= LEAST_ATTEMPTS)
                        .map(task -> new RepeatedImport(task.name(), task.slots(), task.retries(), task.message()))
                        .findFirst()
                : Optional.empty();
    }
}
