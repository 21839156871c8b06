package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.resp.Decimal;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** CLUSTER MIGRATESLOTS, GETSLOTMIGRATIONS, CANCELSLOTMIGRATIONS and SYNCSLOTS, by which source and target talk (Valkey 9). */
final class MigrationCommands {
    private static final int AFTER_SUBCOMMAND = 2;

    private final ClusterState state;
    private final SlotMigrations migrations;

    MigrationCommands(ClusterState state, SlotMigrations migrations) {
        this.state = state;
        this.migrations = migrations;
    }

    /** Parsed slot ranges, their common owner, and the index of the next argument. */
    private record Ranges(List<SlotRange> ranges, KnownNode owner, int end) {
        SlotSet slots() {
            return SlotSet.ofRanges(ranges);
        }
    }

    private record ExportRequest(Ranges slots, KnownNode target) {}

    void get(CommandCall call) {
        migrations.write(call.reply());
    }

    void cancel(CommandCall call) {
        if (!migrations.cancelExports()) {
            throw new CommandError("ERR No migrations ongoing");
        }
        call.reply().ok();
    }

    void migrate(CommandCall call) {
        requireMasterWithoutOpenSlots();
        List<ExportRequest> all = new ArrayList<>();
        int at = AFTER_SUBCOMMAND;
        while (at < call.args().length) {
            ExportRequest request = parseRequest(call.args(), at, all);
            all.add(request);
            // skip NODE and the id of the target
            at = request.slots().end() + 2;
        }
        all.forEach(one -> migrations.export(one.slots().ranges(), one.target()));
        call.reply().ok();
    }

    private void requireMasterWithoutOpenSlots() {
        if (state.myself.isReplica()) {
            throw new CommandError("ERR Slot migration can only be used on primary nodes.");
        }
        if (!state.importing.isEmpty()) {
            throw new CommandError("ERR Slots are being manually imported");
        }
        if (!state.migrating.isEmpty()) {
            throw new CommandError("ERR Slots are being manually migrated");
        }
    }

    private ExportRequest parseRequest(byte[][] args, int from, List<ExportRequest> before) {
        if (!Arguments.is(args[from], "slotsrange")) {
            throw CommandError.syntax();
        }
        Ranges slots = parseRanges(args, from + 1);
        if (!slots.owner().equals(state.myself)) {
            throw new CommandError("ERR Slots are not served by this node.");
        }
        slots.slots().stream().filter(migrations::isExporting).findFirst().ifPresent(slot -> {
            throw new CommandError("ERR I am already migrating slot " + slot + ".");
        });
        if (before.stream()
                .anyMatch(other -> !other.slots().slots().and(slots.slots()).isEmpty())) {
            throw new CommandError("ERR Slot ranges in migrations overlap");
        }
        if (slots.end() + 1 >= args.length || !Arguments.is(args[slots.end()], "node")) {
            throw CommandError.syntax();
        }
        return new ExportRequest(slots, target(args[slots.end() + 1]));
    }

    private KnownNode target(byte[] id) {
        if (id.length != NodeId.LENGTH) {
            throw new CommandError("ERR Invalid node name: " + Arguments.text(id));
        }
        KnownNode target = ClusterArguments.find(state, id);
        if (target == null) {
            throw new CommandError("ERR Unknown node name: " + Arguments.text(id));
        }
        if (target.equals(state.myself)) {
            throw new CommandError("ERR Target node can not be this node.");
        }
        return target;
    }

    /** Reads pairs of slots up to the first word that is no number ({@code parseSlotRangesOrReply}). */
    private Ranges parseRanges(byte[][] args, int from) {
        List<SlotRange> ranges = new ArrayList<>();
        KnownNode owner = null;
        int at = from;
        for (; at < args.length && Decimal.isLong(args[at]); at += 2) {
            int first = ClusterArguments.slot(args[at]);
            if (at + 1 >= args.length) {
                throw new CommandError("ERR No end slot for final slot range");
            }
            int last = ClusterArguments.slot(args[at + 1]);
            if (first > last) {
                throw new CommandError(
                        "ERR Start slot number " + first + " is greater than end slot number " + last + ".");
            }
            SlotRange range = new SlotRange(first, last);
            owner = commonOwner(range, owner);
            mustNotOverlap(range, ranges);
            ranges.add(range);
        }
        if (owner == null) {
            throw new CommandError("ERR No slot ranges specified");
        }
        return new Ranges(ranges, owner, at);
    }

    private KnownNode commonOwner(SlotRange range, @Nullable KnownNode previousOwner) {
        KnownNode owner = previousOwner;
        for (int slot = range.first(); slot <= range.last(); slot++) {
            KnownNode found = state.owner(slot);
            if (found == null) {
                throw new CommandError("ERR Slot " + slot + " has no node served.");
            }
            if (owner != null && !owner.equals(found)) {
                throw new CommandError("ERR Requested slots span multiple shards");
            }
            owner = found;
        }
        if (owner == null) {
            throw new IllegalStateException("a range without slots");
        }
        return owner;
    }

    private static void mustNotOverlap(SlotRange range, List<SlotRange> before) {
        for (SlotRange other : before) {
            if (range.last() >= other.first() && range.first() <= other.last()) {
                throw new CommandError("ERR Slot range " + range.first() + "-" + range.last()
                        + " overlaps with previous range " + other.first() + "-" + other.last() + ".");
            }
        }
    }

    // ---- SYNCSLOTS

    void sync(CommandCall call) {
        byte[] word = call.args()[2];
        Client client = call.client();
        boolean replayed = isReplayed(client);
        if (Arguments.is(word, "establish")) {
            establish(call, replayed);
        } else if (Arguments.is(word, "finish")) {
            finish(call);
        } else if (!replayed && !Arguments.is(word, "capa")) {
            advanceImport(client, word);
        }
    }

    /** Whether a command comes from our master or a file rather than from the source of a migration. */
    private boolean isReplayed(Client client) {
        return state.env.persistence().isLoading() || (client.isMasterLink && migrations.of(client) == null);
    }

    private void establish(CommandCall call, boolean replayed) {
        if (!replayed) {
            requireMasterWithoutOpenSlots();
        }
        byte[][] args = call.args();
        String name = "";
        KnownNode source = null;
        Ranges slots = null;
        int at = AFTER_SUBCOMMAND + 1;
        while (at < args.length) {
            boolean isId = at + 1 < args.length && args[at + 1].length == NodeId.LENGTH;
            if (Arguments.is(args[at], "source") && isId) {
                source = replayed ? null : source(args[at + 1]);
                at += 2;
            } else if (Arguments.is(args[at], "name") && isId) {
                name = Arguments.text(args[at + 1]);
                at += 2;
            } else if (Arguments.is(args[at], "slotsrange") && slots == null) {
                slots = parseRanges(args, at + 1);
                at = slots.end();
            } else {
                throw CommandError.syntax();
            }
        }
        if (slots == null || name.isEmpty() || (source == null && !replayed)) {
            throw CommandError.syntax();
        }
        if (migrations.isImporting(slots.slots())) {
            throw new CommandError("ERR Slot is already being imported on the target by a different migration");
        }
        if (source == null) {
            migrations.follow(name, slots.ranges());
        } else if (source.equals(slots.owner())) {
            migrations.importFrom(call.client(), name, slots.ranges(), source.id);
        } else {
            throw new CommandError("ERR Target node does not agree about current slot ownership");
        }
        call.propagateInstead(args);
        call.reply().ok();
    }

    private KnownNode source(byte[] id) {
        KnownNode source = ClusterArguments.find(state, id);
        if (source == null) {
            throw new CommandError("ERR Target node does not know the source node");
        }
        if (source.equals(state.myself)) {
            throw new CommandError("ERR Source node is target node itself");
        }
        return source;
    }

    private void finish(CommandCall call) {
        String name = "";
        String end = "";
        String message = "";
        byte[][] args = call.args();
        for (int at = AFTER_SUBCOMMAND + 1; at < args.length; at += 2) {
            if (at + 1 == args.length) {
                throw CommandError.syntax();
            }
            String value = Arguments.text(args[at + 1]);
            if (Arguments.is(args[at], "state")) {
                end = value;
            } else if (Arguments.is(args[at], "name")) {
                name = value;
            } else if (Arguments.is(args[at], "message")) {
                message = value;
            } else {
                throw CommandError.syntax();
            }
        }
        boolean success = end.equalsIgnoreCase("success");
        if (name.isEmpty() || (!success && !end.equalsIgnoreCase("failed"))) {
            throw CommandError.syntax();
        }
        migrations.finished(name, success ? MigrationState.SUCCESS : MigrationState.FAILED, message);
        call.reply().ok();
    }

    /** Advances an import on a SYNCSLOTS sub-command from its source. */
    private void advanceImport(Client client, byte[] word) {
        String name = Arguments.text(word).toUpperCase(java.util.Locale.ROOT);
        if (!List.of("ACK", "SNAPSHOT-EOF", "PAUSED", "FAILOVER-GRANTED", "REQUEST-PAUSE", "REQUEST-FAILOVER")
                .contains(name)) {
            throw CommandError.syntax();
        }
        SlotImport job = migrations.of(client);
        if (job == null) {
            throw new CommandError("ERR CLUSTER SYNCSLOTS " + name + " should only be used by slot migration clients");
        }
        client.replyMode = Client.ReplyMode.OFF;
        job.acknowledged();
        if (name.equals("ACK")) {
            if (job.state() == MigrationState.WAITING_FOR_ACK) {
                job.enter(MigrationState.RECEIVING_SNAPSHOT);
            }
        } else if (name.equals("SNAPSHOT-EOF") && job.state() == MigrationState.RECEIVING_SNAPSHOT) {
            job.sendSubcommand("REQUEST-PAUSE");
            job.enter(MigrationState.WAITING_FOR_PAUSED);
        } else if (name.equals("PAUSED") && job.state() == MigrationState.WAITING_FOR_PAUSED) {
            job.sendSubcommand("REQUEST-FAILOVER");
            job.enter(MigrationState.FAILOVER_REQUESTED);
        } else if (name.equals("FAILOVER-GRANTED") && job.state() == MigrationState.FAILOVER_REQUESTED) {
            migrations.takeOver(job);
        } else {
            migrations.fail(job, "Unexpected state machine transition");
        }
    }
}
