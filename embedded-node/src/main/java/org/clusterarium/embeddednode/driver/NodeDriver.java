package org.clusterarium.embeddednode.driver;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.clusterarium.embeddednode.config.Directive;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeCore;

/**
 * Connects the core to sockets, files and the clock: feeds it inputs one by one and performs its effects in order. Contains no protocol logic. Everything runs on
 * the node's event loop thread.
 */
final class NodeDriver {
    private static final int SCRATCH_SIZE = 64 * 1024;
    /** {@code CONFIG_DEFAULT_HZ}: the core's timers are checked ten times a second. */
    private static final long TICK_MILLIS = 100;

    final NodeConfig config;
    final NodeTap tap;
    private final NodeClock clock;
    private final NodeLog log;
    private final NodeFiles files;
    private final NodeNetwork network;
    private final Pipelines pipelines;
    private final NodeCore core;
    private final EventLoop loop;
    final Flusher flusher;
    private final ImageWriter images;
    private final ScriptProcesses scripts;
    final ClientConnections clients = new ClientConnections(this);
    final BusConnections bus = new BusConnections(this);
    private final OutboundConnections masters = new OutboundConnections(this, OutboundConnections.Kind.MASTER);
    private final OutboundConnections peers = new OutboundConnections(this, OutboundConnections.Kind.PEER);
    private final Deque<Input> inputs = new ArrayDeque<>();
    final byte[] scratch = new byte[SCRATCH_SIZE];
    final SharedReadBuffer readBuffer = new SharedReadBuffer();
    /** Ends with the exit code, also when the node is killed (137, as a shell reports SIGKILL). */
    final CompletableFuture<Integer> exit = new CompletableFuture<>();

    private final CountDownLatch killRequested = new CountDownLatch(1);
    private Runnable listenersClosing = () -> {};
    private boolean stepping;
    /** Whether the core was told that its AOF cannot be written. */
    private boolean aofFails;

    private volatile boolean ended;

    NodeDriver(Machine machine, NodeCore core, EventLoop loop) {
        this.config = machine.config();
        this.tap = machine.tap();
        this.clock = machine.clock();
        this.log = machine.log();
        this.files = machine.files();
        this.network = machine.network();
        this.pipelines = machine.pipelines();
        this.core = core;
        this.loop = loop;
        this.flusher = new Flusher(loop, this::writeAof);
        this.images = new ImageWriter(files, "files-" + Directives.TLS.anyPort(config), loop, this::handle);
        this.scripts = new ScriptProcesses(loop, this::handle, log);
    }

    /** The node's environment: everything that the driver needs besides the core. */
    record Machine(
            NodeConfig config,
            NodeTap tap,
            NodeClock clock,
            NodeLog log,
            NodeFiles files,
            NodeNetwork network,
            Pipelines pipelines) {}

    long nowMicros() {
        return clock.micros();
    }

    void log(LogLevel level, String text) {
        log.write(level, text);
    }

    boolean mayTalkTo(InetSocketAddress peer) {
        return Sockets.isLoopback(peer) || config.get(Directives.CLUSTERARIUM_ALLOW_REMOTE);
    }

    /** Whether a connection to the server may be opened. */
    boolean mayConnectTo(InetSocketAddress server) {
        return mayTalkTo(server) && network.allowsConnectionTo(Sockets.ip(server), server.getPort());
    }

    /** Whether a connection to the server is sure to be refused. */
    boolean isClosed(InetSocketAddress server) {
        return network.isClosed(server);
    }

    /** A bootstrap for a connection to another server. With an empty source IP, the system chooses one. */
    Bootstrap outbound(ChannelHandler handler, Directive<Boolean> usesTls, String sourceIp) {
        return new Bootstrap()
                .localAddress(sourceIp.isEmpty() ? null : new InetSocketAddress(sourceIp, 0))
                .handler(pipelines.ofOutbound(handler, usesTls))
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_KEEPALIVE, true);
    }

    /** Sets the action that closes the listening sockets when the node ends. */
    void whenEnding(Runnable closeListeners) {
        listenersClosing = closeListeners;
    }

    /** Starts the tick timer. After a pause it ticks only once, as redis-server does, without catching up on missed ticks. */
    void startTicking() {
        loop.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        if (ended) {
            return;
        }
        handle(new Input.Tick());
        if (aofFails) {
            writeAof();
        }
        try {
            files.aof().tick(nowMicros());
        } catch (IOException e) {
            aofFailed(e);
        }
    }

    /** Gives the core an input; those that come up while it works wait their turn. */
    void handle(Input input) {
        inputs.add(input);
        if (stepping) {
            return;
        }
        stepping = true;
        try {
            Input next = inputs.poll();
            while (next != null && !isEnding()) {
                performUnlessKilled(core.step(next, clock.micros()));
                next = inputs.poll();
            }
        } catch (RuntimeException | Error e) {
            crash(e);
        } finally {
            stepping = false;
        }
    }

    /** Called in the middle of a step: performs its effects so far, then passes the admitted queued inputs to the core. */
    void stepInBetween(List<Effect> effects, Predicate<Input> admitted) {
        performUnlessKilled(effects);
        List<Input> now = inputs.stream().filter(admitted).toList();
        inputs.removeIf(admitted);
        for (Input input : now) {
            if (!isEnding()) {
                performUnlessKilled(core.step(input, clock.micros()));
            }
        }
        if (!isEnding()) {
            flusher.flush();
        }
    }

    boolean isEnding() {
        return ended || killRequested.getCount() == 0;
    }

    private void perform(Effect effect) {
        if (ended) {
            return;
        }
        if (effect instanceof Effect.Reply reply) {
            clients.reply(reply);
        } else if (effect instanceof Effect.AppendAof append) {
            files.aof().append(append.bytes());
            flusher.schedule();
        } else if (effect instanceof Effect.SendBus send) {
            bus.send(send.link(), send.message());
        } else if (effect instanceof Effect.Log line) {
            log.write(line.level(), line.text());
        } else if (effect instanceof Effect.Trace trace) {
            tap.traced(trace.event());
        } else if (!performOnSocket(effect)) {
            performOnMachine(effect);
        }
    }

    private boolean performOnSocket(Effect effect) {
        if (effect instanceof Effect.CloseClient close) {
            clients.close(close.client());
        } else if (effect instanceof Effect.SuspendClient suspend) {
            clients.ifOpen(suspend.client(), client -> client.suspend(suspend.suspended()));
        } else if (effect instanceof Effect.ClientSubscribes subscribes) {
            clients.ifOpen(subscribes.client(), client -> client.subscribes(subscribes.subscribed()));
        } else if (effect instanceof Effect.ClientAuthenticated authenticated) {
            clients.ifOpen(authenticated.client(), ClientConnection::authenticated);
        } else if (effect instanceof Effect.OpenBusLink open) {
            bus.open(open);
        } else if (effect instanceof Effect.CloseBusLink close) {
            bus.close(close.link());
        } else if (effect instanceof Effect.OpenMasterLink open) {
            masters.open(open.link(), open.host(), open.port(), open.sourceIp());
        } else if (effect instanceof Effect.SendMasterLink send) {
            masters.send(send.link(), send.bytes());
        } else if (effect instanceof Effect.CloseMasterLink close) {
            masters.close(close.link());
        } else {
            return performOnPeer(effect);
        }
        return true;
    }

    private boolean performOnPeer(Effect effect) {
        if (effect instanceof Effect.OpenPeerLink open) {
            peers.open(open.link(), open.host(), open.port(), open.sourceIp());
        } else if (effect instanceof Effect.SendPeerLink send) {
            peers.send(send.link(), send.bytes());
        } else if (effect instanceof Effect.ClosePeerLink close) {
            peers.close(close.link());
        } else {
            return false;
        }
        return true;
    }

    private void performOnMachine(Effect effect) {
        if (effect instanceof Effect.SaveClusterConfig save) {
            saveClusterConfig(save);
        } else if (effect instanceof Effect.RewriteConfigFile rewrite) {
            rewriteConfigFile(rewrite);
        } else if (effect instanceof Effect.ReadDataset read) {
            handle(new Input.DatasetFound(files.rereadDataset(read.aof())));
        } else if (effect instanceof Effect.ReadAclFile) {
            handle(files.readAclFile());
        } else if (effect instanceof Effect.SaveAclFile save) {
            handle(files.saveAclFile(save.text()));
        } else if (effect instanceof Effect.RunScript script) {
            scripts.run(script);
        } else if (effect instanceof Effect.KillScript script) {
            scripts.kill(script.script());
        } else if (effect instanceof Effect.Sleep sleep) {
            sleep(sleep.micros());
        } else if (effect instanceof Effect.Exit end) {
            exitGracefully(end.code());
        } else if (!images.perform(effect)) {
            throw new IllegalStateException("Unknown effect " + effect);
        }
    }

    private void saveClusterConfig(Effect.SaveClusterConfig save) {
        try {
            files.saveClusterConfig(save.text().get(), save.fsync());
        } catch (IOException e) {
            log.write(LogLevel.WARNING, "Fatal: can't update cluster config file. " + e);
            exitGracefully(1);
        }
    }

    private void rewriteConfigFile(Effect.RewriteConfigFile rewrite) {
        try {
            files.rewriteConfigFile(rewrite.text());
            handle(new Input.ConfigFileAnswered(null));
        } catch (IOException e) {
            handle(new Input.ConfigFileAnswered(Durable.reason(e)));
        }
    }

    /** Performs the effects until a kill is requested. The remaining ones are dropped, as in a real process. */
    private void performUnlessKilled(List<Effect> effects) {
        for (Effect effect : effects) {
            if (killRequested.getCount() == 0) {
                return;
            }
            perform(effect);
        }
    }

    /** Sleeps on the node's own thread, as DEBUG SLEEP is meant to; only a kill ends it early. */
    private void sleep(long micros) {
        try {
            killRequested.await(micros, TimeUnit.MICROSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeAof() {
        try {
            files.aof().write();
            if (aofFails) {
                aofFails = false;
                log.write(LogLevel.WARNING, "AOF write error looks solved, Redis can write again.");
                handle(new Input.AofWritten(null));
            }
        } catch (IOException e) {
            aofFailed(e);
        }
    }

    /**
     * Handles an AOF write error. With {@code appendfsync always} the node exits rather than acknowledge unsaved writes; otherwise it refuses writes until the error
     * is gone.
     */
    private void aofFailed(IOException e) {
        String reason = Durable.reason(e);
        if (config.get(Directives.APPENDFSYNC).equals("always")) {
            log.write(
                    LogLevel.WARNING,
                    "Can't recover from AOF write error when the AOF fsync policy is 'always': " + reason
                            + ". Exiting...");
            closeEverything(false);
            exit.complete(1);
        } else if (!aofFails) {
            aofFails = true;
            log.write(LogLevel.WARNING, "Error writing to the AOF file: " + reason);
            handle(new Input.AofWritten(reason));
        }
    }

    void socketFailed(Throwable cause) {
        if (cause.getCause() instanceof SSLException refused) {
            // its message can quote what a client sent in plain text, such as a password
            String reason =
                    refused instanceof SSLHandshakeException ? refused.getMessage() : "the peer sent no valid TLS";
            log.write(LogLevel.WARNING, "TLS error on a connection: " + reason);
        } else {
            log.write(LogLevel.VERBOSE, "Reading from or writing to a socket: " + cause.getMessage());
        }
    }

    private void crash(Throwable bug) {
        java.io.StringWriter trace = new java.io.StringWriter();
        bug.printStackTrace(new java.io.PrintWriter(trace));
        log.write(LogLevel.WARNING, "Node crashed by a bug: " + trace);
        closeEverything(false);
        exit.complete(1);
    }

    /** Exits gracefully: flushes pending replies, syncs the AOF and closes everything. */
    private void exitGracefully(int code) {
        flusher.flush();
        try {
            files.aof().sync();
        } catch (IOException e) {
            log.write(LogLevel.WARNING, "Failed to sync the AOF: " + e);
        }
        closeEverything(true);
        exit.complete(code);
    }

    /** Announces a kill, so that no further input or effect is processed. May be called from any thread. */
    void requestKill() {
        killRequested.countDown();
    }

    /** Ends the node abruptly: connections are reset and nothing more is written. */
    void kill() {
        if (!ended) {
            closeEverything(false);
            exit.complete(137);
        }
    }

    private void closeEverything(boolean orderly) {
        if (ended) {
            return;
        }
        ended = true;
        listenersClosing.run();
        for (ClientConnection client : clients.all()) {
            Channel channel = client.channel();
            if (channel != null) {
                close(channel, orderly);
            }
        }
        bus.all().forEach(channel -> close(channel, orderly));
        masters.all().forEach(channel -> close(channel, orderly));
        peers.all().forEach(channel -> close(channel, orderly));
        images.close();
        try {
            files.close();
        } catch (IOException e) {
            log.write(LogLevel.WARNING, "Files cannot be closed: " + e);
        }
        log.close();
    }

    private static void close(Channel channel, boolean orderly) {
        if (orderly) {
            channel.close();
        } else {
            Sockets.abort(channel);
        }
    }
}
