package org.clusterarium.embeddednode.protocol.cluster;

import java.util.List;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.jspecify.annotations.Nullable;

/** The target's side of an atomic slot migration. On a replica of the target it only records the import, and has no source and no client. */
final class SlotImport extends Migration {
    private final NodeEnvironment env;
    private @Nullable Client client;

    SlotImport(NodeEnvironment env, String name, List<SlotRange> ranges, NodeId source, NodeId myself, Client client) {
        super(env, name, ranges, source, myself, MigrationState.WAITING_FOR_ACK);
        this.env = env;
        this.client = client;
        client.isMasterLink = true;
    }

    /** Records an import that runs on our master, or that was running when the loaded file was written. */
    SlotImport(NodeEnvironment env, String name, List<SlotRange> ranges) {
        super(env, name, ranges, null, null, MigrationState.OCCURRING_ON_PRIMARY);
        this.env = env;
    }

    boolean isFrom(Client other) {
        return other.equals(client);
    }

    @Override
    boolean isExport() {
        return false;
    }

    @Override
    void send(byte[] bytes) {
        Client to = client;
        if (to != null) {
            env.clients().flush(to);
            env.emit(new Effect.Reply(to.id(), bytes, 0, bytes.length));
        }
    }

    @Override
    void disconnect() {
        Client gone = client;
        client = null;
        if (gone != null) {
            gone.closing = true;
            env.clients().close(gone);
        }
    }
}
