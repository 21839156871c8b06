package org.clusterarium.embeddednode.protocol.cluster;

import java.util.List;
import java.util.stream.Collectors;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.resp.CommandEncoder;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** An atomic slot migration, running or finished, as this node knows it: the base of {@link SlotExport} and {@link SlotImport}. */
abstract class Migration {
    private static final long MILLIS_PER_SECOND = 1000;

    final String name;
    final SlotSet slots;
    final @Nullable NodeId source;
    final @Nullable NodeId target;
    private final String ranges;
    private final NodeEnvironment env;
    private final long createdSeconds;
    private long updatedSeconds;
    private long sentMillis;
    private long acknowledgedMillis;
    private MigrationState state;
    private String message = "";

    Migration(
            NodeEnvironment env,
            String name,
            List<SlotRange> ranges,
            @Nullable NodeId source,
            @Nullable NodeId target,
            MigrationState first) {
        this.env = env;
        this.name = name;
        this.slots = SlotSet.ofRanges(ranges);
        this.ranges =
                ranges.stream().map(range -> range.first() + "-" + range.last()).collect(Collectors.joining(" "));
        this.source = source;
        this.target = target;
        this.state = first;
        this.createdSeconds = env.nowMillis() / MILLIS_PER_SECOND;
        this.updatedSeconds = createdSeconds;
        this.acknowledgedMillis = env.nowMillis();
        this.sentMillis = env.nowMillis();
    }

    abstract boolean isExport();

    /** Sends a message of the protocol to the other node. */
    abstract void send(byte[] bytes);

    /** Closes the connection to the other node. */
    abstract void disconnect();

    MigrationState state() {
        return state;
    }

    boolean isOver() {
        return state.isOver();
    }

    void enter(MigrationState next) {
        env.log(
                LogLevel.NOTICE,
                "Slot migration " + this + " state transition: " + state.text() + " -> " + next.text());
        state = next;
        updatedSeconds = env.nowMillis() / MILLIS_PER_SECOND;
    }

    /** Ends it; the reason is empty for a success. */
    void end(MigrationState last, String reason) {
        message = reason;
        enter(last);
        disconnect();
    }

    void acknowledged() {
        acknowledgedMillis = env.nowMillis();
    }

    /** Returns the time since which the other node has been silent, in Unix milliseconds. */
    long silentSinceMillis() {
        return acknowledgedMillis;
    }

    void sendSubcommand(String subcommand) {
        send(CommandEncoder.encode("CLUSTER", "SYNCSLOTS", subcommand));
    }

    /** Sends an ACK once per second as a keepalive. */
    void acknowledgeEachSecond() {
        if (env.nowMillis() - sentMillis >= MILLIS_PER_SECOND) {
            sentMillis = env.nowMillis();
            sendSubcommand("ACK");
        }
    }

    /** Writes this migration's entry of CLUSTER GETSLOTMIGRATIONS. A replica of the target omits source and target, which it does not know. */
    void write(ReplyWriter reply) {
        reply.map(source == null ? 10 : 12);
        text(reply, "name", name);
        text(reply, "operation", isExport() ? "EXPORT" : "IMPORT");
        text(reply, "slot_ranges", ranges);
        if (source != null && target != null) {
            text(reply, "target_node", target.value());
            text(reply, "source_node", source.value());
        }
        number(reply, "create_time", createdSeconds);
        number(reply, "last_update_time", updatedSeconds);
        number(reply, "last_ack_time", acknowledgedMillis / MILLIS_PER_SECOND);
        text(reply, "state", state.text());
        text(reply, "message", message);
        number(reply, "cow_size", 0);
        number(reply, "remaining_repl_size", 0);
    }

    private static void text(ReplyWriter reply, String name, String value) {
        reply.bulk(name);
        reply.bulk(value);
    }

    private static void number(ReplyWriter reply, String name, long value) {
        reply.bulk(name);
        reply.integer(value);
    }

    @Override
    public String toString() {
        return "{name: " + name + ", operation: " + (isExport() ? "export" : "import") + ", slots: " + ranges + "}";
    }
}
