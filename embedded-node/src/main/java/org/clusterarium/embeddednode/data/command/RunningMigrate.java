package org.clusterarium.embeddednode.data.command;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.embeddednode.resp.CommandEncoder;
import org.jspecify.annotations.Nullable;

/** One MIGRATE in progress: sends the RESTORE commands, reads the replies and deletes the keys that have moved. */
final class RunningMigrate {
    private static final byte[] REPLACE = Arguments.bytes("REPLACE");
    private static final byte[] DEL = Arguments.bytes("DEL");

    private final NodeEnvironment node;
    private final PeerConnections connections;
    private final Client client;
    private final Database source;
    private final MigrateRequest request;
    private final List<byte[]> keys;
    /** The keys for which RESTORE was sent. A key can expire or be deleted while the connection opens. */
    private List<byte[]> sent = List.of();

    /** The keys that the target has accepted. */
    private final List<byte[]> accepted = new ArrayList<>();

    private PeerConnections.Peer peer;
    private PeerReplies replies = new PeerReplies();
    private boolean mayRetry = true;
    /** How many replies to the setup commands, AUTH and SELECT, precede the replies to RESTORE. */
    private int setupReplies;

    private int repliesReceived;
    private long lastActivityMillis;
    private boolean setupFailed;
    private @Nullable String error;

    /** Starts a migration of keys that all exist. */
    RunningMigrate(
            NodeEnvironment node,
            PeerConnections connections,
            Client client,
            Database source,
            MigrateRequest request,
            List<byte[]> keys) {
        this.node = node;
        this.connections = connections;
        this.client = client;
        this.source = source;
        this.request = request;
        this.keys = keys;
        this.lastActivityMillis = node.nowMillis();
        this.peer = connections.to(request.target());
    }

    Client client() {
        return client;
    }

    PeerConnections.Peer peer() {
        return peer;
    }

    boolean uses(long link) {
        return peer.link == link;
    }

    /** Sends everything in one go, once the connection is up. */
    void sendIfConnected() {
        if (!peer.connected) {
            return;
        }
        lastActivityMillis = node.nowMillis();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<Entry> entries =
                keys.stream().map(source::peek).filter(Objects::nonNull).toList();
        sent = entries.stream().map(Entry::key).toList();
        // without a key, send SELECT all the same: its reply ends the migration
        boolean selects = peer.db != request.target().db() || sent.isEmpty();
        setupReplies = (request.auth().length > 0 ? 1 : 0) + (selects ? 1 : 0);
        out.writeBytes(request.auth());
        if (selects) {
            out.writeBytes(CommandEncoder.encode(
                    "SELECT", Long.toString(request.target().db())));
        }
        byte[] restore = Arguments.bytes(node.cluster() == null ? "RESTORE" : "RESTORE-ASKING");
        entries.forEach(entry -> out.writeBytes(CommandEncoder.encode(restoreCommand(restore, entry))));
        node.emit(new Effect.SendPeerLink(peer.link, out.toByteArray()));
    }

    private byte[][] restoreCommand(byte[] restore, Entry entry) {
        long expireAt = source.expireAt(entry);
        long ttl = expireAt == KeyspaceVisitor.NO_EXPIRY ? 0 : Math.max(1, expireAt - node.nowMillis());
        byte[] payload = DumpPayload.of(entry.value(), node.config().get(Directives.RDBCOMPRESSION));
        byte[] key = entry.key();
        return request.replace()
                ? new byte[][] {restore, key, Arguments.bytes(ttl), payload, REPLACE}
                : new byte[][] {restore, key, Arguments.bytes(ttl), payload};
    }

    /** Processes bytes from the target. Returns true when the migration is over. */
    boolean received(byte[] bytes) {
        lastActivityMillis = node.nowMillis();
        try {
            for (String line : replies.add(bytes)) {
                handleReply(line);
            }
        } catch (IllegalStateException tooLong) {
            return lost("its reply is not one");
        }
        if (repliesReceived < setupReplies + sent.size()) {
            return false;
        }
        // After an error, forgets the selected database, so that the next MIGRATE sends SELECT again.
        peer.db = error == null ? request.target().db() : -1;
        return true;
    }

    private void handleReply(String line) {
        int keyIndex = repliesReceived++ - setupReplies;
        if (line.startsWith("-")) {
            if (error == null) {
                error = "ERR Target instance replied with error: " + line.substring(1);
            }
            setupFailed = setupFailed || keyIndex < 0;
        } else if (keyIndex >= 0 && keyIndex < sent.size() && !setupFailed) {
            accepted.add(sent.get(keyIndex));
        }
    }

    /** Handles a lost connection: retries once if no reply has arrived yet. Returns true if the migration is over instead. */
    boolean lost(String reason) {
        connections.close(peer);
        node.log(LogLevel.WARNING, "MIGRATE to " + peer.name + ": " + reason);
        if (repliesReceived == 0 && mayRetry) {
            mayRetry = false;
            replies = new PeerReplies();
            peer = connections.to(request.target());
            sendIfConnected();
            return false;
        }
        if (error == null) {
            error = "IOERR error or timeout " + (peer.connected ? "reading" : "writing") + " to target instance";
        }
        return true;
    }

    /** Whether the target has sent nothing for longer than the timeout. If so, closes the connection; there is no retry. */
    boolean timedOut() {
        if (node.nowMillis() - lastActivityMillis <= request.timeoutMillis()) {
            return false;
        }
        connections.close(peer);
        if (error == null) {
            error = peer.connected
                    ? "IOERR error or timeout reading to target instance"
                    : "IOERR error or timeout connecting to the client";
        }
        return true;
    }

    /** Deletes the moved keys, propagates the deletion to replicas and the AOF, and replies to the client. */
    void finish() {
        if (!request.copy() && !accepted.isEmpty()) {
            if (node.replication().isReplica()) {
                error = "READONLY This node became a replica while keys moved; they are still here.";
            } else {
                delete();
            }
        }
        if (error == null) {
            client.reply().ok();
        } else {
            client.reply().error(error);
        }
    }

    private void delete() {
        List<byte[]> command = new ArrayList<>(List.of(DEL));
        for (byte[] key : accepted) {
            if (source.remove(key)) {
                source.event(EventClass.GENERIC, "del", key);
                command.add(key);
            }
        }
        if (command.size() > 1) {
            node.replication().propagate(source.number(), command.toArray(byte[][]::new));
            client.lastWriteOffset = node.replication().offset();
        }
    }

    /** Splits the target's replies into lines; AUTH, SELECT and RESTORE each reply with one line. */
    private static final class PeerReplies {
        private static final int LONGEST_LINE = 64 * 1024;

        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        /**
         * The lines that are complete now, without their ends.
         *
         * @throws IllegalStateException for a line longer than any reply
         */
        List<String> add(byte[] bytes) {
            List<String> lines = new ArrayList<>();
            for (byte next : bytes) {
                if (next == '\n') {
                    lines.add(line.toString(StandardCharsets.UTF_8).stripTrailing());
                    line.reset();
                } else if (line.size() == LONGEST_LINE) {
                    throw new IllegalStateException("reply too long");
                } else {
                    line.write(next);
                }
            }
            return lines;
        }
    }
}
