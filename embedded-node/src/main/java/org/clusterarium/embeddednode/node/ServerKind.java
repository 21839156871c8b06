package org.clusterarium.embeddednode.node;

import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.core.NodeBoot;
import org.clusterarium.embeddednode.core.NodeCore;

/** Whether a process is a Redis server or a Sentinel. Only the core differs between the two. */
public enum ServerKind {
    /** A server with keys: alone, a replica, or in a cluster. */
    REDIS(true) {
        @Override
        public NodeCore create(NodeBoot boot) {
            return NodeFactory.create(boot);
        }
    },
    /** A Sentinel. Its configuration must come from a file, because it persists its state there. */
    SENTINEL(false) {
        @Override
        public NodeCore create(NodeBoot boot) throws ConfigException {
            return SentinelNode.create(boot);
        }
    };

    private final boolean keepsKeys;

    ServerKind(boolean keepsKeys) {
        this.keepsKeys = keepsKeys;
    }

    /** Whether this kind of server has a dataset, and so owns the dataset files in its folder. */
    public boolean keepsKeys() {
        return keepsKeys;
    }

    /**
     * Makes the core of a process that starts.
     *
     * @throws ConfigException if the configuration has a line that only this kind of server reads, and it is wrong
     * @throws org.clusterarium.embeddednode.data.acl.AclException if the configured users cannot be made
     */
    public abstract NodeCore create(NodeBoot boot) throws ConfigException;
}
