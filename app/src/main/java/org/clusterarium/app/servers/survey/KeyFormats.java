package org.clusterarium.app.servers.survey;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
        CompletableFuture<Optional<ReportedVersion>> ofSource = version(gateway, source);
        List<CompletableFuture<Optional<RefusedException>>> refusals = targets.stream()
                .map(target -> version(gateway, target)
                        .thenCombine(ofSource, (mine, theirs) -> refusal(source, theirs, target, mine)))
                .toList();
        for (CompletableFuture<Optional<RefusedException>> refusal : refusals) {
            Optional<RefusedException> refused = refusal.join();
            if (refused.isPresent()) {
                throw refused.get();
            }
        }
    }

    private static CompletableFuture<Optional<ReportedVersion>> version(ClusterGateway gateway, NodeAddress node) {
        return gateway.send(node, NodeCommand.of("INFO", "server"))
                .exceptionally(silent -> new NodeReply.Nothing())
                .thenApply(reply -> reply.text().flatMap(text -> ReportedVersion.of(InfoReply.parse(text))))
                .toCompletableFuture();
    }

    private static Optional<RefusedException> refusal(
            NodeAddress source, Optional<ReportedVersion> written, NodeAddress target, Optional<ReportedVersion> read) {
        Optional<RdbVersions> ofSource = written.flatMap(RdbVersions::of);
        Optional<RdbVersions> ofTarget = read.flatMap(RdbVersions::of);
        boolean isReadable =
                ofSource.isEmpty() || ofTarget.isEmpty() || ofTarget.get().takesKeysOf(ofSource.get());
        return isReadable
                ? Optional.empty()
                : Optional.of(new RefusedException(
                        PlanObstacle.KEYS_TOO_NEW,
                        source.hostAndPort(),
                        written.orElseThrow().toString(),
                        target.hostAndPort(),
                        read.orElseThrow().toString()));
    }
}
