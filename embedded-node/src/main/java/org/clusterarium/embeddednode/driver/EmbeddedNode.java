package org.clusterarium.embeddednode.driver;

import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeBoot;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.embeddednode.core.StoredDataset;
import org.clusterarium.embeddednode.data.acl.AccessControl;
import org.clusterarium.embeddednode.data.acl.AclException;
import org.clusterarium.embeddednode.node.ServerKind;
import org.clusterarium.embeddednode.protocol.cluster.CorruptNodesConfException;
import org.jspecify.annotations.Nullable;

/**
 * A node running in this process on real sockets, with a thread of its own. Its methods may be called from any thread. Kill, pause and resume act like the signals
 * on a real process: connections are reset, or stay open and silent.
 */
public final class EmbeddedNode implements AutoCloseable {
    private static final long GRACE_SECONDS = 15;

    private final IoEventLoopGroup group;
    private final NodeDriver driver;
    private final CompletableFuture<Integer> exited = new CompletableFuture<>();
    private volatile @Nullable CountDownLatch paused;

    private EmbeddedNode(IoEventLoopGroup group, NodeDriver driver) {
        this.group = group;
        this.driver = driver;
    }

    /**
     * The parameters for starting a node.
     *
     * @param config the configuration file and command line, merged; CONFIG SET changes it
     * @param configFile where CONFIG REWRITE writes; null if there is no file
     * @param tap observes what the node does
     * @param seed the seed of all its random numbers
     * @param kind data node or Sentinel
     * @param network the network to other nodes
     * @param disk the disk that holds its files
     */
    public record Start(
            ConfigStore config,
            @Nullable Path configFile,
            NodeTap tap,
            long seed,
            ServerKind kind,
            NodeNetwork network,
            NodeDisk disk) {
        /** Parameters for a data node. */
        public Start(ConfigStore config, @Nullable Path configFile, NodeTap tap, long seed) {
            this(config, configFile, tap, seed, ServerKind.REDIS);
        }

        /** Parameters with the machine's real network and disk. */
        public Start(ConfigStore config, @Nullable Path configFile, NodeTap tap, long seed, ServerKind kind) {
            this(config, configFile, tap, seed, kind, NodeNetwork.REAL, NodeDisk.REAL);
        }

        /** Returns a copy that uses another network and another disk. */
        public Start on(NodeNetwork others, NodeDisk own) {
            return new Start(config, configFile, tap, seed, kind, others, own);
        }
    }

    /**
     * Starts a node and returns when it accepts connections.
     *
     * @throws NodeStartException if it cannot; the message says why in redis-server's words, nothing is left open
     */
    public static EmbeddedNode start(ConfigStore config, NodeTap tap) throws NodeStartException {
        return start(new Start(config, null, tap, newSeed()));
    }

    /** A new seed, distinct even for nodes that start at the same instant. Equal seeds give equal node ids, and such nodes cannot form a cluster. */
    public static long newSeed() {
        return ThreadLocalRandom.current().nextLong() ^ ProcessHandle.current().pid() << 32;
    }

    /** Starts a node with all start parameters. See {@link #start(ConfigStore, NodeTap)}. */
    public static EmbeddedNode start(Start start) throws NodeStartException {
        String name = "node-" + Directives.TLS.anyPort(start.config());
        IoEventLoopGroup group =
                new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
        try {
            return new Boot(start, group).run();
        } catch (NodeStartException | RuntimeException e) {
            // the port is free only when the event loop has let go of the socket
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(GRACE_SECONDS, TimeUnit.SECONDS);
            throw e;
        }
    }

    /** The steps of a start, in redis-server's order: listen, then load, then accept. */
    private static final class Boot {
        private final Start start;
        private final IoEventLoopGroup group;
        private final StartLog startLog;
        private final NodeClock clock = new NodeClock();
        private @Nullable NodeDriver driver;

        Boot(Start start, IoEventLoopGroup group) {
            this.start = start;
            this.group = group;
            this.startLog = new StartLog(start.tap());
        }

        EmbeddedNode run() throws NodeStartException {
            NodeLog log = new NodeLog(start.config(), startLog, clock);
            NodeFiles files = null;
            ListeningSockets listeners = new ListeningSockets(start.config());
            try {
                files = new NodeFiles(start.config(), start.configFile(), start.disk());
                Pipelines pipelines = new Pipelines(start.config(), start.network());
                listeners.bind(
                        group,
                        pipelines,
                        () -> driver().clients.accept(),
                        () -> driver().bus.accept());
                String nodesConf = files.clusterConfig();
                readUsers(files);
                StoredDataset dataset = start.kind().keepsKeys() ? files.dataset() : StoredDataset.EMPTY;
                NodeDriver.Machine machine =
                        new NodeDriver.Machine(start.config(), startLog, clock, log, files, start.network(), pipelines);
                NodeCore core =
                        core(nodesConf, new ProcessFacts(new SlowScripts(this::driver, listeners), start.configFile()));
                NodeDriver created = new NodeDriver(machine, core, group.next());
                driver = created;
                created.whenEnding(listeners::closeSoon);
                load(created, dataset);
                listeners.accept();
                return started(created);
            } catch (NodeStartException e) {
                startLog.failed(log, String.valueOf(e.getMessage()));
                listeners.closeAll();
                closeQuietly(files);
                log.close();
                throw e;
            }
        }

        private void readUsers(NodeFiles files) throws NodeStartException {
            String path = start.config().get(Directives.ACLFILE);
            if (!path.isEmpty()) {
                Input.AclFileRead read = files.readAclFile();
                String text = read.text();
                if (text == null) {
                    throw new NodeStartException("Aborting Redis startup because of ACL errors: "
                            + AccessControl.unreadable(path, read.problem()));
                }
                start.config().aclFile(text);
            }
        }

        private NodeDriver driver() {
            if (driver == null) {
                throw new IllegalStateException("accepted before the node was made");
            }
            return driver;
        }

        private NodeCore core(@Nullable String nodesConf, ProcessFacts process) throws NodeStartException {
            try {
                return start.kind()
                        .create(new NodeBoot(start.config(), start.seed(), nodesConf, process, clock.micros()));
            } catch (CorruptNodesConfException | AclException | ConfigException e) {
                throw new NodeStartException(String.valueOf(e.getMessage()), e);
            }
        }

        private void load(NodeDriver created, StoredDataset dataset) throws NodeStartException {
            try {
                group.next()
                        .submit(() -> {
                            if (dataset.rdb() != null || !dataset.aof().isEmpty()) {
                                created.handle(new Input.DatasetFound(dataset));
                            }
                            created.handle(new Input.Tick());
                        })
                        .sync();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new NodeStartException("Interrupted while starting", e);
            }
            if (created.exit.isDone()) {
                throw new NodeStartException(startLog.lastWarning());
            }
        }

        private EmbeddedNode started(NodeDriver created) {
            EmbeddedNode node = new EmbeddedNode(group, created);
            created.exit.thenAccept(node::ended);
            group.next().execute(() -> {
                created.log(LogLevel.NOTICE, "Ready to accept connections");
                created.startTicking();
            });
            return node;
        }

        private static void closeQuietly(@Nullable NodeFiles files) {
            if (files != null) {
                try {
                    files.close();
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            }
        }
    }

    /** Shuts down the event loop and then reports the exit, because the sockets are not really closed before that. */
    private void ended(int code) {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        group.terminationFuture().addListener(done -> {
            driver.readBuffer.release();
            exited.complete(code);
        });
    }

    /** Makes the node process and send nothing more, and returns at once. Its sockets stay open until {@link #kill}. */
    public void halt() {
        driver.requestKill();
    }

    /** Ends the node as SIGKILL does: peers see their connections reset, nothing more is written anywhere. Returns when that is done. */
    public void kill() {
        if (!driver.exit.isDone()) {
            driver.requestKill();
            onLoop(driver::kill);
            resume();
        }
        awaitExit(GRACE_SECONDS);
    }

    /** Stops the node as SIGSTOP does: the system still accepts connections and bytes for it, nothing is processed. */
    public synchronized void pause() {
        if (paused == null) {
            CountDownLatch latch = new CountDownLatch(1);
            paused = latch;
            onLoop(() -> awaitUninterruptibly(latch));
        }
    }

    /** Resumes a paused node, as SIGCONT does. */
    public synchronized void resume() {
        CountDownLatch latch = paused;
        if (latch != null) {
            paused = null;
            latch.countDown();
        }
    }

    /** Ends the node as SIGTERM does, and waits for it. */
    @Override
    public void close() {
        resume();
        if (!driver.exit.isDone()) {
            onLoop(() -> driver.handle(new Input.ShutdownRequested()));
            if (!awaitExit(GRACE_SECONDS)) {
                kill();
            }
        }
    }

    /** Runs the work on the node's thread; does nothing if the node has ended. */
    private void onLoop(Runnable work) {
        try {
            group.next().execute(work);
        } catch (RejectedExecutionException e) {
            driver.log(LogLevel.DEBUG, "The node has ended already");
        }
    }

    /** Completes with the exit code when the node has ended: 0 orderly, 1 by an error, 137 killed. */
    public CompletableFuture<Integer> onExit() {
        return exited.copy();
    }

    private boolean awaitExit(long seconds) {
        try {
            exited.get(seconds, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        boolean interrupted = false;
        boolean released = false;
        while (!released) {
            try {
                latch.await();
                released = true;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
