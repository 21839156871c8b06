package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.keys.KeyReading;
import org.clusterarium.app.engine.keys.ShardReaders;
import org.clusterarium.app.engine.operation.backup.BackupFiles;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyOrigin;
import org.clusterarium.model.keyspace.ReadingProgress;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** Builds the key inventory for the window by reading servers or RDB files one after the other. Blocks. */
final class KeySpaceReading {
    private final ReadingProgress progress;
    private final KeyReading reading = new KeyReading(this::reportProgressOrStop);
    private volatile int sourceNumber;
    private volatile int sourceCount;

    KeySpaceReading(ReadingProgress progress) {
        this.progress = progress;
    }

    private void reportProgressOrStop(String source, long bytes, long size) {
        if (progress.isWanted()) {
            progress.reached(new ReadingProgress.ReadPosition(source, sourceNumber, sourceCount, bytes));
        } else {
            reading.stop();
        }
    }

    KeyInventory ofFiles(KeyOrigin.Files files) throws IOException {
        List<Path> all = new ArrayList<>();
        for (String path : files.paths()) {
            Path file = Path.of(path);
            if (Files.isDirectory(file)) {
                new BackupFiles(file).shards().forEach(shard -> all.add(shard.file()));
            } else {
                all.add(file);
            }
        }
        sourceCount = all.size();
        for (Path file : all) {
            sourceNumber++;
            reading.read(file);
        }
        return reading.result();
    }

    /** @throws RefusedException if a shard has no server that may be read */
    KeyInventory ofServers(KeyOrigin.Servers wanted, ClusterPicture picture, WorkGateway gateway) throws IOException {
        Set<NodeId> named = wanted.alsoMasters()
                ? picture.topology().masters().stream().map(ClusterNode::id).collect(Collectors.toSet())
                : Set.of();
        ShardReaders shards = ShardReaders.of(picture, named);
        if (!shards.unread().isEmpty()) {
            throw new RefusedException(
                    CopyObstacle.NO_REPLICA_TO_READ,
                    shards.unread().stream()
                            .map(master -> master.address().hostAndPort())
                            .collect(Collectors.joining(", ")));
        }
        sourceCount = shards.readers().size();
        for (ClusterNode server : shards.readers()) {
            sourceNumber++;
            reportProgressOrStop(server.address().hostAndPort(), 0, Long.MAX_VALUE);
            reading.read(server.address().hostAndPort(), sink -> gateway.downloadOnRequest(server.address(), sink));
        }
        return reading.result();
    }
}
