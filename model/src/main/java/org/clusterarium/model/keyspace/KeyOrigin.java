package org.clusterarium.model.keyspace;

import java.util.List;

/** The source of a key analysis: live servers or RDB files. */
public sealed interface KeyOrigin {
    /**
     * The servers of the deployment, one of each shard. Each forks once.
     *
     * @param alsoMasters whether to read a master if it has no usable replica
     */
    record Servers(boolean alsoMasters) implements KeyOrigin {}

    /** @param paths of RDB files and folders of backups on this machine */
    record Files(List<String> paths) implements KeyOrigin {
        public Files {
            paths = List.copyOf(paths);
        }
    }
}
