package org.clusterarium.embeddednode.data.persistence;

import static org.clusterarium.embeddednode.data.command.InfoSections.field;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.core.PersistenceService;
import org.clusterarium.embeddednode.core.StoredDataset;
import org.jspecify.annotations.Nullable;

/** A node's RDB and AOF logic. It decides what to write and when; the driver does the I/O. */
public final class PersistenceCore implements PersistenceService {
    private static final String UNSAVED =
            "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to"
                    + " persist to disk. Commands that may modify the data set are disabled, because this instance is configured to"
                    + " report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the"
                    + " Redis logs for details about the RDB error.";

    private final NodeEnvironment node;
    private final ImageProducer images;
    private final AppendOnlyFile aof;
    private final RdbSaver saver;
    private final Shutdown shutdown;
    private final ConfigFileRewrites configFile;
    private final Reload reload;
    private boolean loading;
    private boolean aofInitialized;
    private DatasetLoader.Counts lastLoadCounts = new DatasetLoader.Counts(0, 0);

    /** Only stores the environment; its services are not used until after construction. */
    public PersistenceCore(NodeEnvironment node) {
        this.node = node;
        this.images = new ImageProducer(node);
        this.aof = new AppendOnlyFile(node, images);
        this.saver = new RdbSaver(node, images);
        this.shutdown = new Shutdown(node, saver);
        this.reload = new Reload(node, images, saver);
        this.configFile = new ConfigFileRewrites(node);
    }

    @Override
    public void append(int db, byte[][] command) {
        saver.changed();
        aof.append(db, command);
    }

    @Override
    public void datasetReplaced() {
        if (!aof.isOff()) {
            aof.startOver();
        }
    }

    @Override
    public boolean isLoading() {
        return loading;
    }

    @Override
    public @Nullable String refusalOfWrites() {
        return saver.blocksWrites() ? UNSAVED : aof.refusalOfWrites();
    }

    @Override
    public void appendOnlyChanged() {
        if (node.config().get(Directives.APPENDONLY)) {
            aof.turnOn();
        } else {
            aof.turnOff();
        }
    }

    @Override
    public void rewriteConfigFile(Client client, String text) {
        configFile.begin(client, text);
    }

    @Override
    public void reload(Client client, boolean fromAof) {
        reload.begin(client, fromAof);
    }

    @Override
    public void clientClosed(Client client) {
        shutdown.clientClosed(client);
    }

    @Override
    public void handle(Input input) {
        if (input instanceof Input.Tick) {
            createAofOnce();
            aof.tick();
            saver.tick();
            shutdown.tick();
        } else if (input instanceof Input.DatasetFound found) {
            load(found.dataset());
        } else if (input instanceof Input.ShutdownRequested) {
            shutdown.requested();
        } else if (input instanceof Input.ImagePartWritten written) {
            images.written(written.image());
        } else if (input instanceof Input.ImageAnswered answered) {
            images.answered(answered.image(), answered.failure());
        } else if (input instanceof Input.AofWritten written) {
            aof.written(written.failure());
        } else if (input instanceof Input.ConfigFileAnswered answered) {
            configFile.answered(answered.failure());
        }
    }

    private void createAofOnce() {
        if (!aofInitialized) {
            aofInitialized = true;
            if (node.config().get(Directives.APPENDONLY)) {
                aof.startOver();
            }
        }
    }

    private void load(StoredDataset dataset) {
        loading = true;
        if (reload.isRunning()) {
            reload.found(dataset);
            loading = false;
            return;
        }
        DatasetLoader loader = new DatasetLoader(node);
        DatasetLoader.Outcome outcome = loader.load(dataset, false);
        loading = false;
        if (outcome == DatasetLoader.Outcome.FAILED) {
            return;
        }
        lastLoadCounts = loader.counts();
        if (outcome == DatasetLoader.Outcome.LOADED) {
            aofInitialized = true;
            aof.loaded(dataset);
        } else {
            createAofOnce();
        }
        ClusterService cluster = node.cluster();
        if (cluster != null) {
            cluster.keyspaceLoaded();
        }
    }

    @Override
    public List<CommandSpec> commands() {
        return new FileCommands(node, images, saver, aof, shutdown).specs();
    }

    @Override
    public String infoSection() {
        StringBuilder text = new StringBuilder();
        field(text, "loading", loading ? 1 : 0);
        field(text, "async_loading", 0);
        field(text, "current_cow_peak", 0);
        field(text, "current_cow_size", 0);
        field(text, "current_cow_size_age", 0);
        field(text, "current_fork_perc", "0.00");
        saver.info(text);
        field(text, "rdb_last_load_keys_expired", lastLoadCounts.expired());
        field(text, "rdb_last_load_keys_loaded", lastLoadCounts.keys());
        aof.info(text);
        field(text, "module_fork_in_progress", 0);
        field(text, "module_fork_last_cow_size", 0);
        aof.sizes(text);
        return text.toString();
    }

    /** Clients that wait for their CONFIG REWRITE ({@code configRewriteCommand}). */
    private static final class ConfigFileRewrites {
        private final NodeEnvironment node;
        private final Deque<Client> waiting = new ArrayDeque<>();

        ConfigFileRewrites(NodeEnvironment node) {
            this.node = node;
        }

        void begin(Client client, String text) {
            waiting.add(client);
            node.clients().block(client);
            node.emit(new Effect.RewriteConfigFile(text));
        }

        void answered(@Nullable String failure) {
            Client client = waiting.remove();
            if (failure == null) {
                node.log(LogLevel.NOTICE, "CONFIG REWRITE executed with success.");
                client.reply().ok();
            } else {
                node.log(LogLevel.WARNING, "CONFIG REWRITE failed: " + failure);
                client.reply().error("ERR Rewriting config file: " + failure);
            }
            node.resume(client);
        }
    }

    /** DEBUG RELOAD and DEBUG LOADAOF. All clients wait meanwhile, because the files would not have their writes. */
    static final class Reload {
        private final NodeEnvironment node;
        private final ImageProducer images;
        private final RdbSaver saver;
        private @Nullable Client caller;

        Reload(NodeEnvironment node, ImageProducer images, RdbSaver saver) {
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
            saver.saveSynchronously(failure -> {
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

        /** Loads the files that the driver has read. If there are none, the keys are kept and the command fails. */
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
                client.reply().okOrError(failure);
                node.clients().unblock(client);
            }
        }
    }
}
