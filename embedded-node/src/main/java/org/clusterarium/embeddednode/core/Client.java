package org.clusterarium.embeddednode.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** State of one client connection. Mutable, owned by the core. */
public final class Client {
    public static final String NO_COMMAND = "NULL";

    private final long id;
    private final String remoteAddress;
    private final String localAddress;
    private final ReplyWriter reply = new ReplyWriter();

    /** Selected database. */
    public int db;

    public boolean authenticated;

    /** The client's ACL user; null for the master link and for loading files, which may do everything. */
    public @Nullable User user;

    public String name = "";
    /** READONLY was sent: a cluster replica serves reads. */
    public boolean readOnly;
    /** ASKING was sent: valid for the next command only. */
    public boolean asking;
    /** The client sent PSYNC, and gets the replication stream. */
    public boolean isReplica;
    /** Commands come from our master: never redirected, never answered, never refused as read-only. */
    public boolean isMasterLink;

    /** The client whose script sends its commands; null for a connection. */
    public @Nullable Client scriptCaller;

    public boolean blocked;

    /** Unblocks the client from outside: with the given error, or as if timed out for null. Null if the block cannot be ended. */
    public @Nullable Consumer<@Nullable String> endBlock;

    /** Whether the client has sent MONITOR. */
    public boolean isMonitor;

    /** The commands queued since MULTI; null outside a transaction. */
    public @Nullable Transaction transaction;

    /** A key that it watches was changed: its next EXEC does nothing. */
    public boolean watchBroken;

    /** Number of channels it subscribed to. */
    public int channels;

    /** Number of patterns it subscribed to. */
    public int patterns;

    /** Number of sharded channels it subscribed to. */
    public int shardedChannels;

    /** Set in a transaction or script: blocking commands reply as if they had timed out ({@code CLIENT_DENY_BLOCKING}). */
    public boolean mayNotBlock;

    public boolean closing;
    /** Replication offset after this client's last write: what WAIT waits for. */
    public long lastWriteOffset;

    /** CLIENT NO-EVICT ON was sent. */
    public boolean noEvict;

    /** The library name from CLIENT SETINFO. */
    public String libraryName = "";

    public String libraryVersion = "";

    /** What CLIENT REPLY chose. */
    public ReplyMode replyMode = ReplyMode.ON;

    /** Unix milliseconds at which the client connected. */
    public long connectedMillis;

    /** Unix milliseconds of its last command. */
    public long lastCommandMillis;

    /** Name of its last command as CLIENT LIST shows it, {@link #NO_COMMAND} before the first and after an unknown one. */
    public String lastCommand = NO_COMMAND;

    /** The command that runs now, empty between commands. */
    public byte[][] running = {};

    /** Commands that wait until the client is no longer blocked or paused. */
    public final Deque<byte[][]> waiting = new ArrayDeque<>();

    /** Messages that follow the reply of the running command. */
    public final List<byte[]> pushes = new ArrayList<>();

    /** The client's options of CLIENT TRACKING; null while tracking is off. */
    public @Nullable TrackingMode tracking;

    /** Whether the driver was asked to stop reading from this connection. */
    public boolean suspended;

    /** Which replies a client wants (CLIENT REPLY). */
    public enum ReplyMode {
        ON,
        OFF,
        /** No reply to CLIENT REPLY SKIP itself, nor to the next command. */
        SKIP_NEXT,
        /** No reply to the current command. */
        SKIP
    }

    public Client(long id, String remoteAddress, String localAddress) {
        this.id = id;
        this.remoteAddress = remoteAddress;
        this.localAddress = localAddress;
    }

    /** Creates the pseudo-client that runs a script's commands on behalf of this one. It has no connection. */
    public Client forScript() {
        Client inner = new Client(0, "lua", "");
        inner.scriptCaller = this;
        inner.db = db;
        inner.authenticated = true;
        inner.user = user;
        inner.readOnly = readOnly;
        inner.asking = asking;
        inner.isMasterLink = isMasterLink;
        inner.mayNotBlock = true;
        return inner;
    }

    public long id() {
        return id;
    }

    /** The id that CLIENT ID, HELLO and CLIENT LIST show: positive, growing with each connection. */
    public long shownId() {
        return Math.abs(id);
    }

    /** Whether it subscribed to anything. */
    public boolean isSubscriber() {
        return channels + patterns + shardedChannels > 0;
    }

    public String remoteAddress() {
        return remoteAddress;
    }

    public String localAddress() {
        return localAddress;
    }

    /** Where replies are written, in the protocol version the client chose. */
    public ReplyWriter reply() {
        return reply;
    }

    /** Whether an {@code ip:port} is on this machine. Java writes the IPv6 loopback address in its long form. */
    public static boolean isLoopback(String address) {
        return address.startsWith("127.")
                || address.startsWith("[::1]:")
                || address.startsWith("::1:")
                || address.startsWith("0:0:0:0:0:0:0:1:");
    }
}
