package org.clusterarium.app.servers.survey;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/** Whether servers can read the keys that another one sends. Blocks. */
public final class KeyFormats {
    private KeyFormats() {}

    /**
     * Servers that do not tell their version, or are newer than we know, are trusted.
     *
     * @throws RefusedException naming the first target that cannot read keys of the source
     */
    public static void require(ClusterGateway gateway, NodeAddress source, Collection<NodeAddress> targets) {
        Map<NodeAddress, Optional<ReportedVersion>> versions = NodeQueries.each(
                Stream.concat(Stream.of(source), targets.stream()).toList(),
                node -> gateway.send(node, NodeCommand.of("INFO", "server"))
                        .exceptionally(silent -> new NodeReply.Nothing())
                        .thenApply(reply -> ReportedVersion.of(InfoReply.of(reply))));
        Optional<ReportedVersion> writer = versions.getOrDefault(source, Optional.empty());
        for (NodeAddress target : targets) {
            Optional<ReportedVersion> reader = versions.getOrDefault(target, Optional.empty());
            if (!writer.flatMap(RdbVersions::of)
                    .flatMap(written -> reader.flatMap(RdbVersions::of).map(read -> read.takesKeysOf(written)))
                    .orElse(true)) {
                throw new RefusedException(
                        PlanObstacle.KEYS_TOO_NEW,
                        source.hostAndPort(),
                        writer.orElseThrow().toString(),
                        target.hostAndPort(),
                        reader.orElseThrow().toString());
            }
        }
    }
}
