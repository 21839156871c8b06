package org.clusterarium.embeddednode.data.persistence;

import java.util.List;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.core.StoredDataset;
import org.jspecify.annotations.Nullable;

/** DEBUG RELOAD and DEBUG LOADAOF. All clients wait meanwhile, because the files would not have their writes. */
final class Reload {
    private final NodeEnvironment node;
    private final Images images;
    private final RdbSaver saver;
    private @Nullable Client caller;

    Reload(NodeEnvironment node, Images images, RdbSaver saver) {
        this.node = node;
        this.images = images;
        this.saver = saver;
    }

    void begin(Client client, boolean fromAof) {
        if (images.isBusy() || node.replication().isReplica()) {
            client.reply().error("ERR Only a master can load its files, and only while it saves none");
            return;
        }
        caller = client;
        node.clients().block(client);
        node.clients().hold();
        if (fromAof) {
            node.emit(new Effect.ReadDataset(true));
            return;
        }
        saver.saveAtOnce(failure -> {
            if (failure == null) {
                node.emit(new Effect.ReadDataset(false));
            } else {
                end(failure);
            }
        });
    }

    boolean isRunning() {
        return caller != null;
    }

    /** The driver has read the files. Without any, the keys stay. */
    void found(StoredDataset dataset) {
        if (dataset.rdb() == null && dataset.aof().isEmpty()) {
            end("The files are missing or cannot be read");
            return;
        }
        node.keyspace().flushAll();
        node.functions().replace(List.of());
        boolean failed = new DatasetLoader(node).load(dataset, true) == DatasetLoader.Outcome.FAILED;
        end(failed ? "Error trying to load the files, check server logs." : null);
    }

    private void end(@Nullable String failure) {
        Client client = caller;
        caller = null;
        node.clients().release();
        if (client != null) {
            if (failure == null) {
                client.reply().ok();
            } else {
                client.reply().error("ERR " + failure);
            }
            node.clients().unblock(client);
        }
    }
}
