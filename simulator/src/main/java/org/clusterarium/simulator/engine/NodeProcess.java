package org.clusterarium.simulator.engine;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.LinkTable;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.embeddednode.core.StoredDataset;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.network.SimulatedConnection;

/** One run of a simulated node's process: drives its core in virtual time. It contains no protocol logic. */
final class NodeProcess {
    private static final String NO_ROOM = "No space left on device";
    private static final String NO_ACL_FILE = "simulated nodes have no file of users";

    /** What a shell answers for a program that is not there; simulated hosts have none. */
    private static final int NO_SUCH_PROGRAM = 2;

    /** Redis' cron runs ten times per second. */
    private static final long TICK_MICROS = 100_000;

    /** {@code appendfsync everysec}. */
    private static final long FLUSH_MICROS = 1_000_000;

    private final Simulation simulation;
    private final SimulatedNode node;
    private final NodeCore core;
    private final LinkTable<LinkEnd> links = new LinkTable<>();
    private int linkCount;
    /** What waits while the process is paused or busy. */
    private final Deque<Input> waiting = new ArrayDeque<>();

    private long nextInboundLink = -1;
    /** Observers' links have their own numbers, so that watching does not change the run. */
    private long nextObserverLink = Long.MIN_VALUE;

    private long busyUntilMicros;
    /** The effects that remain to be carried out when the process is no longer busy. */
    private List<Effect> unfinished = List.of();

    private boolean flushScheduled;
    /** Whether the core was told that its AOF cannot be written. */
    private boolean aofFails;

    private boolean paused;
    private boolean ended;

    NodeProcess(Simulation simulation, SimulatedNode node, NodeCore core) {
        this.simulation = simulation;
        this.node = node;
        this.core = core;
    }

    SimulatedNode node() {
        return node;
    }

    boolean isPaused() {
        return paused;
    }

    boolean canRun() {
        return !ended && !paused && busyUntilMicros <= simulation.nowMicros();
    }

    NodeCore core() {
        return core;
    }

    Optional<NodeAddress> busPeer(long link) {
        return links.get(link) instanceof LinkEnd.Bus bus ? bus.peer() : Optional.empty();
    }

    /** Loads the files and begins to listen and to tick. */
    void start(long firstTickMicros) {
        if (!node.disk().isEmpty()) {
            handle(new Input.DatasetFound(node.disk().dataset()));
        }
        if (!ended) {
            simulation.wire().listen(node.address().hostAndPort(), this::acceptClient);
            simulation.wire().listen(busAddress(), this::acceptBus);
            simulation.loop().at(firstTickMicros, this::tick);
        }
    }

    private String busAddress() {
        return node.address().host() + ":" + node.address().busPort();
    }

    private void tick() {
        if (!ended) {
            if (!paused) {
                handle(new Input.Tick());
            }
            simulation.loop().at(simulation.nowMicros() + TICK_MICROS, this::tick);
        }
    }

    private LinkEnd acceptClient(SimulatedConnection connection) {
        LinkEnd.Client link =
                new LinkEnd.Client(this, connection.isObserver() ? nextObserverLink++ : nextInboundLink--);
        add(link, connection);
        handle(new Input.ClientOpened(
                link.number, connection.openerIp() + ":0", node.address().hostAndPort()));
        return link;
    }

    private LinkEnd acceptBus(SimulatedConnection connection) {
        LinkEnd.Bus link = new LinkEnd.Bus(this, nextInboundLink--);
        add(link, connection);
        handle(new Input.BusAccepted(
                link.number, connection.openerIp(), node.address().host()));
        return link;
    }

    private void add(LinkEnd link, SimulatedConnection connection) {
        link.connection = connection;
        links.put(link.number, link);
    }

    int countLink() {
        return linkCount++;
    }

    void forget(long link) {
        links.remove(link);
    }

    /** Gives an input to the core, or keeps it while the process is stopped or asleep. */
    void handle(Input input) {
        if (ended) {
            return;
        }
        if (paused || busyUntilMicros > simulation.nowMicros()) {
            if (!(input instanceof Input.Tick)) {
                waiting.add(input);
            }
            return;
        }
        step(input);
    }

    private void step(Input input) {
        long now = simulation.nowMicros();
        for (SimulationObserver observer : simulation.observers()) {
            observer.input(now, node, input);
        }
        carryOut(core.step(input, now + node.host().clockAheadMicros()));
    }

    /** Carries out the effects in order. If one blocks the process, the rest are kept until it wakes up. */
    private void carryOut(List<Effect> effects) {
        long now = simulation.nowMicros();
        for (int i = 0; i < effects.size() && !ended; i++) {
            if (busyUntilMicros > now) {
                unfinished = List.copyOf(effects.subList(i, effects.size()));
                break;
            }
            Effect effect = effects.get(i);
            for (SimulationObserver observer : simulation.observers()) {
                observer.effect(now, node, effect);
            }
            carryOut(effect);
        }
        for (SimulationObserver observer : simulation.observers()) {
            observer.stepped(now, node);
        }
    }

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.SendBus send -> send(send.link(), send.message());
            case Effect.Reply reply ->
                send(
                        reply.client(),
                        Arrays.copyOfRange(reply.bytes(), reply.offset(), reply.offset() + reply.length()));
            case Effect.SendMasterLink send -> send(send.link(), send.bytes());
            case Effect.CloseClient close -> close(close.client());
            case Effect.CloseBusLink close -> close(close.link());
            case Effect.CloseMasterLink close -> close(close.link());
            case Effect.SendPeerLink send -> send(send.link(), send.bytes());
            case Effect.ClosePeerLink close -> close(close.link());
            case Effect.OpenPeerLink open -> open(new LinkEnd.Peer(this, open.link()), open.host(), open.port());
            case Effect.OpenBusLink open -> open(new LinkEnd.Bus(this, open.link()), open.ip(), open.busPort());
            case Effect.OpenMasterLink open -> open(new LinkEnd.Master(this, open.link()), open.host(), open.port());
            case Effect.SaveClusterConfig save -> saveClusterConfig(save);
            case Effect.AppendAof append -> appendAof(append.bytes());
            case Effect.BeginRdb begin -> node.disk().beginRdb();
            case Effect.BeginAof begin -> node.disk().beginAof(begin.increment());
            case Effect.ImagePart part -> writeImagePart(part);
            case Effect.CompleteImage complete -> completeImage(complete);
            case Effect.AbandonImage abandon -> node.disk().abandonImage();
            case Effect.Exit exit -> simulation.exited(node);
            case Effect.Sleep sleep -> sleep(sleep.micros());
            case Effect.ClientAuthenticated authenticated -> {
                // Whole commands are simulated, not their bytes: there is no decoder whose limits would change.
            }
            case Effect.ClientSubscribes subscribes -> {
                // Simulated clients read at once: no output waits.
            }
            case Effect.SuspendClient suspend -> {
                // A simulated client waits for its reply before it sends again: there is nothing to hold back.
            }
            case Effect.RewriteConfigFile rewrite -> rewriteConfigFile(rewrite.text());
            case Effect.RunScript script -> later(new Input.ScriptEnded(script.script(), NO_SUCH_PROGRAM));
            case Effect.KillScript script -> {
                // None ever runs.
            }
            case Effect.ReadDataset read -> {
                StoredDataset stored = node.disk().dataset();
                later(new Input.DatasetFound(
                        read.aof()
                                ? new StoredDataset(null, stored.aof())
                                : new StoredDataset(stored.rdb(), List.of())));
            }
            case Effect.ReadAclFile read -> later(new Input.AclFileRead(null, NO_ACL_FILE));
            case Effect.SaveAclFile save -> later(new Input.AclFileSaved(NO_ACL_FILE));
            case Effect.Log log -> {
                // Only observers use it.
            }
            case Effect.Trace trace -> {
                // Only observers use it.
            }
        }
    }

    /** Saves the cluster configuration. If the disk is full the node exits, as with the driver for real disks. */
    private void saveClusterConfig(Effect.SaveClusterConfig save) {
        if (hostDisk().isFull()) {
            simulation.exited(node);
        } else {
            node.saveClusterConfig(save.text());
            if (save.fsync()) {
                awaitSync();
            }
        }
    }

    private void rewriteConfigFile(String text) {
        if (hostDisk().isFull()) {
            later(new Input.ConfigFileAnswered(NO_ROOM));
        } else {
            node.disk().saveConfigFile(text);
            awaitSync();
            later(new Input.ConfigFileAnswered(null));
        }
    }

    private HostDisk hostDisk() {
        return node.host().disk();
    }

    private void awaitSync() {
        if (hostDisk().syncMicros() > 0) {
            sleep(hostDisk().syncMicros());
        }
    }

    private void open(LinkEnd link, String ip, int port) {
        add(link, simulation.wire().connect(link, node.address().host(), ip, port));
    }

    private void send(long number, Object payload) {
        LinkEnd link = links.get(number);
        if (link != null && link.connection != null) {
            link.connection.send(link, payload);
        }
    }

    private void close(long number) {
        LinkEnd link = links.remove(number);
        if (link != null && link.connection != null) {
            link.connection.close(link);
        }
    }

    private void writeImagePart(Effect.ImagePart part) {
        if (hostDisk().isFull()) {
            node.disk().abandonImage();
            later(new Input.ImageAnswered(part.image(), NO_ROOM));
        } else {
            node.disk().addToImage(part.bytes());
            later(new Input.ImagePartWritten(part.image()));
        }
    }

    private void completeImage(Effect.CompleteImage complete) {
        node.disk().completeImage();
        later(new Input.ImageAnswered(complete.image(), null));
    }

    private void appendAof(byte[] commands) {
        node.disk().append(commands);
        if (hostDisk().isFull() && !aofFails) {
            aofFails = true;
            later(new Input.AofWritten(NO_ROOM));
        }
        if (!flushScheduled) {
            flushScheduled = true;
            later(FLUSH_MICROS, this::flush);
        }
    }

    private void flush() {
        flushScheduled = hostDisk().isFull();
        if (flushScheduled) {
            later(FLUSH_MICROS, this::flush);
            return;
        }
        node.disk().flush();
        if (aofFails) {
            aofFails = false;
            later(new Input.AofWritten(null));
        }
    }

    private void sleep(long micros) {
        busyUntilMicros = simulation.nowMicros() + micros;
        later(micros, this::catchUp);
    }

    private void later(Input input) {
        later(1, () -> handle(input));
    }

    private void later(long micros, Runnable action) {
        simulation.loop().at(simulation.nowMicros() + micros, () -> {
            if (!ended) {
                action.run();
            }
        });
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        catchUp();
    }

    private void catchUp() {
        if (canRun()) {
            List<Effect> rest = unfinished;
            unfinished = List.of();
            carryOut(rest);
        }
        while (!waiting.isEmpty() && canRun()) {
            step(waiting.poll());
        }
    }

    /**
     * Ends the process at once.
     *
     * @param silent no peer is told (power cut); otherwise the kernel resets all connections
     */
    void end(boolean silent) {
        ended = true;
        simulation.wire().stopListening(node.address().hostAndPort());
        simulation.wire().stopListening(busAddress());
        // close links in creation order, so that hash order cannot affect the run
        List<LinkEnd> open = links.values().stream()
                .sorted(Comparator.comparingInt(link -> link.sequence))
                .toList();
        links.clear();
        for (LinkEnd link : open) {
            if (link.connection != null) {
                if (silent) {
                    link.connection.vanish(link);
                } else {
                    link.connection.reset(link);
                }
            }
        }
    }
}
