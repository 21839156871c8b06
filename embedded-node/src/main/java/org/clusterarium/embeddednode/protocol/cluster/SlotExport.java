package org.clusterarium.embeddednode.protocol.cluster;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.embeddednode.resp.CommandEncoder;
import org.clusterarium.embeddednode.resp.RequestDecoder;
import org.clusterarium.model.topology.SlotRange;

/**
 * The source's side of an atomic slot migration. It sends each slot whole in one step, and afterwards streams the writes to that slot.
 * Valkey sends a snapshot from a forked process instead. The result is the same, because no command touches two slots.
 */
final class SlotExport extends Migration {
    /** Bytes to send between two rounds of the timers, so that clients are served meanwhile. */
    private static final int BYTES_PER_ROUND = 8 << 20;

    private static final long PAUSE_MILLIS = 2 * ManualFailover.TIMEOUT_MILLIS;
    /** How long the source waits for the target to claim the slots after granting the failover ({@code CLUSTER_OPERATION_TIMEOUT}). */
    private static final long CLAIM_MILLIS = 2000;

    private static final byte[] RESTORE = Arguments.bytes("RESTORE");
    private static final byte[] REPLACE = Arguments.bytes("REPLACE");
    private static final byte[] ABSTTL = Arguments.bytes("ABSTTL");

    private final ClusterState cluster;
    private final List<SlotRange> ranges;
    private final KnownNode receiver;
    private final long link;
    private final RequestDecoder decoder = new RequestDecoder();
    private final StringBuilder handshakeReply = new StringBuilder();
    private final BitSet sentSlots = new BitSet();
    private final BitSet unsent;
    /** When the write pause of this migration ends; 0 while it has not paused writes. */
    private long pausedUntilMillis;

    /** @param link a unique number for the link to the target */
    SlotExport(ClusterState cluster, List<SlotRange> ranges, KnownNode receiver, long link) {
        super(
                cluster.env,
                cluster.env.random().nextHex(40),
                ranges,
                cluster.myself.id,
                receiver.id,
                MigrationState.CONNECTING);
        this.cluster = cluster;
        this.ranges = ranges;
        this.receiver = receiver;
        this.link = link;
        this.unsent = slots.toBits();
        decoder.authenticated(true);
    }

    void connect() {
        String from = cluster.config(Directives.BIND_SOURCE_ADDR);
        cluster.env.emit(new Effect.OpenPeerLink(link, receiver.address.ip(), receiver.address.port(), from));
    }

    boolean uses(long number) {
        return link == number && !isOver();
    }

    @Override
    boolean isExport() {
        return true;
    }

    @Override
    void send(byte[] bytes) {
        cluster.env.emit(new Effect.SendPeerLink(link, bytes));
    }

    @Override
    void disconnect() {
        cluster.env.emit(new Effect.ClosePeerLink(link));
        if (pausedUntilMillis > 0) {
            pausedUntilMillis = 0;
            cluster.env.clients().unpause();
        }
    }

    void connected() {
        String password = cluster.config(Directives.MASTERAUTH);
        String user = cluster.config(Directives.MASTERUSER);
        if (password.isEmpty()) {
            establish();
        } else {
            send(
                    user.isEmpty()
                            ? CommandEncoder.encode("AUTH", password)
                            : CommandEncoder.encode("AUTH", user, password));
            enter(MigrationState.READING_AUTH_RESPONSE);
        }
    }

    private void establish() {
        List<String> words = new ArrayList<>(List.of(
                "CLUSTER", "SYNCSLOTS", "ESTABLISH", "SOURCE", cluster.myself.id.value(), "NAME", name, "SLOTSRANGE"));
        for (SlotRange range : ranges) {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        }
        send(CommandEncoder.encode(words.toArray(String[]::new)));
        enter(MigrationState.READING_ESTABLISH_RESPONSE);
    }

    void received(byte[] bytes) {
        boolean inHandshake =
                state() == MigrationState.READING_AUTH_RESPONSE || state() == MigrationState.READING_ESTABLISH_RESPONSE;
        if (inHandshake) {
            handshakeReply.append(new String(bytes, StandardCharsets.ISO_8859_1));
            if (handshakeReply.indexOf("\r\n") >= 0) {
                String line = handshakeReply.toString();
                handshakeReply.setLength(0);
                handleHandshakeReply(line);
            }
            return;
        }
        decoder.feed(bytes, 0, bytes.length);
        for (byte[][] command : decoder.drain()) {
            if (!isOver()) {
                handleTargetCommand(command);
            }
        }
        if (decoder.error() != null && !isOver()) {
            end(MigrationState.FAILED, "Unexpected reply of the target");
        }
    }

    private void handleHandshakeReply(String line) {
        acknowledged();
        if (state() == MigrationState.READING_AUTH_RESPONSE) {
            if (line.startsWith("-")) {
                end(MigrationState.FAILED, "Failed to AUTH to target node: " + line.strip());
            } else {
                establish();
            }
        } else if (line.startsWith("-")) {
            end(MigrationState.FAILED, "Received error during handshake to target: " + line);
        } else {
            enter(MigrationState.WAITING_TO_SNAPSHOT);
            sendSubcommand("ACK");
        }
    }

    private void handleTargetCommand(byte[][] command) {
        acknowledged();
        byte[] word = command.length == 3 ? command[2] : command[0];
        if (Arguments.is(word, "request-pause") && state() == MigrationState.REPLICATING) {
            pause(PAUSE_MILLIS);
            sendSubcommand("PAUSED");
            enter(MigrationState.FAILOVER_PAUSED);
        } else if (Arguments.is(word, "request-failover") && state() == MigrationState.FAILOVER_PAUSED) {
            pause(CLAIM_MILLIS);
            sendSubcommand("FAILOVER-GRANTED");
            enter(MigrationState.FAILOVER_GRANTED);
        } else if (!Arguments.is(word, "ack")) {
            end(MigrationState.FAILED, "Unexpected state machine transition");
        }
    }

    private void pause(long millis) {
        pausedUntilMillis = Math.max(pausedUntilMillis, cluster.now() + millis);
        cluster.env.clients().pauseUntil(pausedUntilMillis, false);
    }

    /** The connection broke or never came up. */
    void lost(String reason) {
        if (state() == MigrationState.CONNECTING) {
            end(MigrationState.FAILED, "Unable to connect to target node: " + reason);
        } else if (state() != MigrationState.FAILOVER_GRANTED) {
            end(
                    MigrationState.FAILED,
                    "Connection lost to target. Check CLUSTER GETSLOTMIGRATIONS on the target node for more information.");
        }
    }

    /** Advances the migration on a timer tick, and fails it if the write pause has expired. */
    void tick() {
        if (pausedUntilMillis > 0 && cluster.now() >= pausedUntilMillis) {
            boolean granted = state() == MigrationState.FAILOVER_GRANTED;
            end(
                    MigrationState.FAILED,
                    granted
                            ? "Unpaused before migration completed (migration may have succeeded with lost writes)"
                            : "Timed out before streaming completed");
            return;
        }
        if (state() == MigrationState.WAITING_TO_SNAPSHOT) {
            enter(MigrationState.SNAPSHOTTING);
        } else if (state() == MigrationState.SNAPSHOTTING) {
            sendSlots();
        } else if (state() == MigrationState.REPLICATING || state() == MigrationState.FAILOVER_PAUSED) {
            acknowledgeEachSecond();
        }
    }

    private void sendSlots() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        boolean compress = cluster.config(Directives.RDBCOMPRESSION);
        KeyspaceVisitor writer = (db, key, value, expireAtMillis) -> {
            long expireAt = expireAtMillis == KeyspaceVisitor.NO_EXPIRY ? 0 : expireAtMillis;
            byte[] payload = DumpPayload.of(value, compress);
            byte[][] restore = {RESTORE, key, Arguments.bytes(expireAt), payload, REPLACE, ABSTTL};
            out.writeBytes(CommandEncoder.encode(restore));
        };
        for (int slot = unsent.nextSetBit(0);
                slot >= 0 && out.size() < BYTES_PER_ROUND;
                slot = unsent.nextSetBit(slot)) {
            cluster.env.keyspace().forEachInSlot(slot, writer);
            unsent.clear(slot);
            sentSlots.set(slot);
        }
        if (out.size() > 0) {
            send(out.toByteArray());
        }
        if (unsent.isEmpty()) {
            sendSubcommand("SNAPSHOT-EOF");
            enter(MigrationState.REPLICATING);
        }
    }

    /** Forwards a write to the target if its slot was already sent. Other slots will include the write when they are sent. */
    void written(int slot, byte[][] command) {
        if (!isOver() && sentSlots.get(slot)) {
            send(CommandEncoder.encode(command));
        }
    }
}
