package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** Tracks and drives the atomic slot migrations of this node, newest first ({@code cluster_migrateslots.c} of Valkey 9). */
final class SlotMigrations {
    private static final long MILLIS_PER_SECOND = 1000;

    private final ClusterState state;
    private final EpochRules epochs;
    private final BusSender sender;
    private final List<Migration> jobs = new ArrayList<>();
    /** The last link number used. Numbers are unique within a node, so these start far above those of MIGRATE. */
    private long lastLink = 1L << 48;

    private int running;

    SlotMigrations(ClusterState state, EpochRules epochs, BusSender sender) {
        this.state = state;
        this.epochs = epochs;
        this.sender = sender;
    }

    /** Whether any migration is running. */
    boolean isRunning() {
        return running > 0;
    }

    void write(ReplyWriter reply) {
        reply.array(jobs, job -> job.write(reply));
    }

    private void add(Migration job) {
        jobs.add(0, job);
        running++;
        long maxJobs = state.config(Directives.CLUSTER_SLOT_MIGRATION_LOG_MAX_LEN);
        ListIterator<Migration> oldest = jobs.listIterator(jobs.size());
        while (jobs.size() > maxJobs && oldest.hasPrevious()) {
            if (oldest.previous().isOver()) {
                oldest.remove();
            }
        }
    }

    private List<Migration> runningJobs() {
        return jobs.stream().filter(job -> !job.isOver()).toList();
    }

    private void recount() {
        running = runningJobs().size();
    }

    // ---- the source

    boolean isExporting(int slot) {
        return isRunning() && runningJobs().stream().anyMatch(job -> job.isExport() && job.slots.contains(slot));
    }

    void export(List<SlotRange> ranges, KnownNode target) {
        SlotExport job = new SlotExport(state, ranges, target, ++lastLink);
        add(job);
        job.connect();
    }

    /** Cancels all running exports; returns false if there were none. */
    boolean cancelExports() {
        List<Migration> exports =
                runningJobs().stream().filter(Migration::isExport).toList();
        exports.forEach(job -> job.end(MigrationState.CANCELLED, ""));
        recount();
        return !exports.isEmpty();
    }

    /** Handles inputs from links that a {@link SlotExport} opened, and ignores those of other links. */
    void handle(Input input) {
        if (!isRunning()) {
            return;
        }
        if (input instanceof Input.PeerLinkConnected connected) {
            SlotExport job = byLink(connected.link());
            if (job != null) {
                job.connected();
            }
        } else if (input instanceof Input.PeerLinkReceived received) {
            SlotExport job = byLink(received.link());
            if (job != null) {
                job.received(received.bytes());
            }
        } else if (input instanceof Input.PeerLinkClosed closed) {
            SlotExport job = byLink(closed.link());
            if (job != null) {
                job.lost(closed.reason());
            }
        }
        recount();
    }

    private @Nullable SlotExport byLink(long link) {
        for (Migration job : jobs) {
            if (job instanceof SlotExport export && export.uses(link)) {
                return export;
            }
        }
        return null;
    }

    /** Passes a write on to the running exports. FLUSHALL and FLUSHDB fail all running migrations. */
    void written(byte[][] command, List<byte[]> keys) {
        if (keys.isEmpty()) {
            if (Arguments.is(command[0], "flushall") || Arguments.is(command[0], "flushdb")) {
                runningJobs().forEach(job -> fail(job, "Data was flushed"));
                recount();
            }
            return;
        }
        int slot = HashSlot.of(keys.get(0));
        for (Migration job : jobs) {
            if (job instanceof SlotExport export) {
                export.written(slot, command);
            }
        }
    }

    // ---- the target

    boolean isImporting(SlotSet slots) {
        return runningJobs().stream()
                .anyMatch(job -> !job.isExport() && !job.slots.and(slots).isEmpty());
    }

    void importFrom(Client client, String name, List<SlotRange> ranges, NodeId source) {
        add(new SlotImport(state.env, name, ranges, source, state.myself.id, client));
    }

    /** Records an import that our master runs, or that a loaded file contains. */
    void follow(String name, List<SlotRange> ranges) {
        add(new SlotImport(state.env, name, ranges));
    }

    /** The import that a client sends, null for any other client. */
    @Nullable
    SlotImport of(Client client) {
        for (Migration job : jobs) {
            if (job instanceof SlotImport imported && imported.isFrom(client)) {
                return imported;
            }
        }
        return null;
    }

    /** Takes over the slots of a migration whose source has stopped writing ({@code performSlotImportJobFailover}). */
    void takeOver(SlotImport job) {
        job.enter(MigrationState.FAILOVER_GRANTED);
        epochs.bump();
        state.assign(job.slots.toBits(), state.myself);
        state.todo.saveDurably();
        state.todo.updateState = true;
        sender.broadcastPong();
        finish(job, MigrationState.SUCCESS, "");
    }

    /** Ends an import with the result from our master or from a loaded file. */
    void finished(String name, MigrationState end, String message) {
        for (Migration job : jobs) {
            if (job.name.equals(name) && !job.isOver()) {
                finish(job, end, message);
                return;
            }
        }
        throw new CommandError("ERR No such slot migration job");
    }

    private void finish(Migration job, MigrationState end, String message) {
        job.end(end, message);
        recount();
        if (!job.isExport() && state.myself.isMaster()) {
            byte[][] command = {
                Arguments.bytes("CLUSTER"),
                Arguments.bytes("SYNCSLOTS"),
                Arguments.bytes("FINISH"),
                Arguments.bytes("STATE"),
                Arguments.bytes(end.text()),
                Arguments.bytes("NAME"),
                Arguments.bytes(job.name),
                Arguments.bytes("MESSAGE"),
                Arguments.bytes(message)
            };
            state.env.replication().propagate(0, command);
        }
    }

    void fail(Migration job, String reason) {
        if (!job.isExport() && state.myself.isMaster()) {
            job.slots.minus(state.myself.slots()).stream().forEach(slot -> LostSlotKeys.delete(state, slot));
        }
        finish(job, MigrationState.FAILED, reason);
    }

    void clientClosed(Client client) {
        SlotImport job = isRunning() ? of(client) : null;
        if (job != null && !job.isOver()) {
            fail(
                    job,
                    "Connection lost to source. Check CLUSTER GETSLOTMIGRATIONS on the source node for more information.");
        }
    }

    // ---- both

    /** Advances the running migrations on a timer tick, and fails those that timed out. */
    void tick() {
        if (!isRunning()) {
            return;
        }
        long timeout = state.config(Directives.REPL_TIMEOUT) * MILLIS_PER_SECOND;
        for (Migration job : runningJobs()) {
            boolean isPassive = job.state() == MigrationState.FAILOVER_GRANTED
                    || job.state() == MigrationState.OCCURRING_ON_PRIMARY;
            if (!isPassive && state.now() - job.silentSinceMillis() > timeout) {
                fail(job, "Timed out after too long with no interaction");
            } else if (job instanceof SlotExport export) {
                export.tick();
            } else if (!isPassive && job.state() != MigrationState.WAITING_FOR_ACK) {
                job.acknowledgeEachSecond();
            }
        }
        recount();
    }

    /** Completes or fails migrations after a possible change of slot owners or of our role. */
    void settle() {
        if (!isRunning()) {
            return;
        }
        for (Migration job : runningJobs()) {
            if (job.isExport()) {
                settleExport(job);
            } else {
                settleImport(job);
            }
        }
    }

    private void settleExport(Migration job) {
        NodeId owner = ownerOf(job.slots);
        if (owner != null && owner.equals(job.target)) {
            finish(job, MigrationState.SUCCESS, "");
        } else if (!state.myself.id.equals(owner)) {
            fail(job, "Slots are no longer owned by myself");
        }
    }

    private void settleImport(Migration job) {
        if (job.state() == MigrationState.OCCURRING_ON_PRIMARY) {
            if (state.myself.isMaster() && !state.env.persistence().isLoading()) {
                fail(job, "A failover occurred during slot import");
            }
        } else if (state.myself.isReplica()) {
            fail(job, "A failover occurred during slot import");
        } else if (job.source != null && !job.source.equals(ownerOf(job.slots))) {
            fail(job, "Slots are no longer owned by source node");
        }
    }

    /** Returns the owner of all these slots; null if that is not one node. */
    private @Nullable NodeId ownerOf(SlotSet slots) {
        KnownNode found = null;
        Iterator<Integer> each = slots.stream().iterator();
        while (each.hasNext()) {
            KnownNode owner = state.owner(each.next());
            if (owner == null || (found != null && !owner.equals(found))) {
                return null;
            }
            found = owner;
        }
        return found == null ? null : found.id;
    }
}
