package org.clusterarium.app.engine.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.plan.BackupPlanner;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/**
 * Which server is read for each shard.
 *
 * @param readers one for each shard: a replica if there is a good one
 * @param unread masters without such a replica
 */
public record ShardReaders(List<ClusterNode> readers, List<ClusterNode> unread) {
    /**
     * Chooses the server to read for each shard.
     *
     * @param named nodes that the user has chosen. A master is only read if it is one of them.
     */
    public static ShardReaders of(ClusterPicture picture, Set<NodeId> named) {
        List<ClusterNode> readers = new ArrayList<>();
        List<ClusterNode> unread = new ArrayList<>();
        for (ClusterNode master : picture.topology().masters()) {
            if (picture.topology().isServing(master)) {
                reader(picture, master, named).ifPresentOrElse(readers::add, () -> unread.add(master));
            }
        }
        return new ShardReaders(readers, unread);
    }

    private static Optional<ClusterNode> reader(ClusterPicture picture, ClusterNode master, Set<NodeId> named) {
        return picture.topology().replicasOf(master.id()).stream()
                .filter(replica -> named.contains(replica.id()))
                .findFirst()
                .or(() -> BackupPlanner.replicaOf(picture, master, 0))
                .or(() -> Optional.of(master).filter(node -> named.contains(node.id())));
    }
}
