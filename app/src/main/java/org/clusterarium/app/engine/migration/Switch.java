package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.clusterarium.app.engine.connect.DirectSocket;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.migration.SilentChange;
import org.clusterarium.model.migration.StreamHead;
import org.clusterarium.model.migration.WriteStop;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The cutover of a migration: makes the target the deployment that applications use. Until the record is saved, any failure leaves the source as it was.
 * <ol>
 * <li>The masters of the source pause writes. The pause expires automatically, even if this process dies.
 * <li>The last write arrives in the target. If that takes too long, the pause is ended and clients have only waited.
 * <li>The source becomes read-only. Changes that it has not replicated are copied.
 * <li>The target is checked for changes since the comparison.
 * <li>The replication offsets of the target are saved. The old deployment will follow from there, without a full copy.
 * </ol>
 * Servers before 6.2 cannot pause writes. They refuse them from the first step on: see {@link WriteStop}.
 */
final class Switch {
    /** Timeout for the last writes to reach the target. It leaves time for the other steps within one second. */
    private static final long DRAIN_MILLIS = 600;

    private static final long SEARCH_MILLIS = 300;
    private static final long REPLICAS_MILLIS = 300;
    private static final long PAUSE_MILLIS = 3_000;

    private final Direction direction;
    private final WriteAccess source;
    private final WriteAccess target;
    private final MigrationFolder folder;
    private final Inventory sourceInventory;
    private final boolean stopsWrites;
    private boolean hasFence;
    private long beganMillis;
    private Optional<Notice> missedServers = Optional.empty();

    /** @param sourceInventory the source as it is now. If it refuses a command of the switch, the user has stopped the applications instead */
    Switch(
            Direction direction,
            WriteAccess source,
            WriteAccess target,
            MigrationFolder folder,
            Inventory sourceInventory) {
        this.direction = direction;
        this.source = source;
        this.target = target;
        this.folder = folder;
        this.sourceInventory = sourceInventory;
        this.stopsWrites = sourceInventory.refusedSwitch().isEmpty();
    }

    /**
     * Switches, and returns when the record names the target as the deployment in use.
     *
     * @param canFollow whether the target accepts replicas
     * @param accepted the risks that the user has accepted for this switch
     * @throws MigrationException if it has not switched
     */
    void run(String redirect, boolean canFollow, Set<Kind> accepted) {
        requireAccepted(replicaRisks(target.side()), accepted);
        source.links().close();
        target.links().close();
        Layout from = source.side().completeLayout();
        missedServers = source.side().missedServers();
        // a server that returns takes no writes from applications that the user has stopped
        if (!accepted.contains(Kind.WRITES_NOT_STOPPED) || stopsWrites) {
            requireAccepted(sourceRisk(source.side()).stream().toList(), accepted);
        }
        direction.requireSameTarget();
        if (canFollow) {
            direction.target.layout().addresses().forEach(this::createBacklog);
        }
        direction.compareLibraries();
        drain(PAUSE_MILLIS, () -> true);
        List<Notice> warnings = new ArrayList<>();
        try {
            List<SilentChange> unsearched;
            if (stopsWrites && !sourceInventory.writeStop().usesRights()) {
                unsearched = stopWritesWithoutAcl(from);
            } else {
                warnings.addAll(stopWritesByAcl(from));
                drainLastWrites(from);
                unsearched = copySilentChanges();
            }
            unsearched.forEach(
                    change -> warnings.add(Notice.of(Kind.NOT_REPLICATED, sourceInventory.name(), change.name())));
            awaitReplicas();
            direction.target.watchMemory();
            direction.requireSameTarget();
            saveOffsets(canFollow);
            folder.save(folder.record().switched(redirect));
            warnings.forEach(direction.progress::note);
        } catch (RuntimeException e) {
            rollBack();
            throw e;
        } finally {
            direction.progress.hurry(false);
        }
    }

    /** Names the servers that were silent at the last poll. A switch cannot make them read-only. */
    static Optional<Notice> sourceRisk(Side source) {
        return source.missedServers().map(missed -> new Notice(Kind.SOURCE_SILENT, missed.facts()));
    }

    /** Names the replicas that may lack keys. A failover to one of them would lose those keys. Blocks. */
    static List<Notice> replicaRisks(Side target) {
        return target.replicaWarnings().stream()
                .map(warning -> new Notice(
                        warning.kind() == Kind.REPLICA_REFUSED ? Kind.REPLICA_LACKS_KEYS : Kind.REPLICA_UNCHECKED,
                        warning.facts()))
                .toList();
    }

    private static void requireAccepted(List<Notice> risks, Set<Kind> accepted) {
        for (Notice risk : risks) {
            if (!accepted.contains(risk.kind().acceptedAs())) {
                throw new MigrationException(risk);
            }
        }
    }

    private List<Notice> stopWritesByAcl(Layout from) {
        List<Notice> warnings = List.of();
        if (stopsWrites) {
            source.saveRights(from);
        }
        beginWriteStop();
        if (usesClientPause()) {
            warnings = source.links()
                    .changeCounted(from.addresses(), NodeCommand.of("CLIENT", "PAUSE", PAUSE_MILLIS, "WRITE"));
            drain(DRAIN_MILLIS, direction::isClean);
        }
        if (stopsWrites) {
            source.close(from);
            // skip the ACL users with selectors: the user has accepted that they keep the right to write
            source.requireClosed(
                    from, sourceInventory.users().writingBySelector(), sourceInventory.has(Ability.ACL_DRYRUN));
        }
        return warnings;
    }

    private boolean usesClientPause() {
        return stopsWrites && sourceInventory.writeStop() == WriteStop.PAUSE;
    }

    private void beginWriteStop() {
        direction.progress.hurry(true);
        beganMillis = Pace.millis();
    }

    private void drainLastWrites(Layout from) {
        if (!source.side().completeLayout().processes().equals(from.processes())) {
            throw new MigrationException(source.side().noMaster());
        }
        // drain again: if this process was slow, the pause ended before the source became read-only
        drain(DRAIN_MILLIS, direction::isClean);
    }

    /** Returns the commands whose keys could not all be compared in the time that clients may wait. */
    private List<SilentChange> copySilentChanges() {
        long deadline = Pace.millis() + SEARCH_MILLIS;
        List<SilentChange> unsearched = direction.silentChanges.search(keys -> Pace.millis() < deadline);
        if (!direction.isClean()) {
            drain(DRAIN_MILLIS, direction::isClean);
        }
        return unsearched;
    }

    /** Returns the commands whose silent changes the target may lack. */
    private List<SilentChange> stopWritesWithoutAcl(Layout from) {
        Map<NodeAddress, Spool> spools = new HashMap<>();
        from.addresses().forEach(master -> direction.streams.at(master).ifPresent(spool -> spools.put(master, spool)));
        OldServerFence fence =
                new OldServerFence(source.side(), source.links(), from, sourceInventory.writeStop(), spools);
        Notice undo = fence.undoByHand(sourceInventory.name());
        if (!direction.progress.notes().contains(undo)) {
            direction.progress.note(undo);
        }
        StoppedServers.remember(folder.root(), source.side(), fence.undo());
        hasFence = true;
        beginWriteStop();
        fence.close();
        direction.source.close();
        if (fence.endsMasters()) {
            boolean isFollowed = direction.streams.isScanning()
                    || spools.size() == from.masters().size();
            if (!isFollowed || !Pace.await(DRAIN_MILLIS, () -> direction.finish(fence))) {
                throw new MigrationException(
                        Kind.SWITCH_POSTPONED, target.side().name());
            }
            // these servers can no longer be scanned
            return direction.silentChanges.unsearched();
        }
        drainLastWrites(from);
        if (fence.hasMissedScripts()) {
            throw new MigrationException(Kind.SWITCH_POSTPONED, target.side().name());
        }
        return copySilentChanges();
    }

    /** Makes the master create its replication backlog. A master without replicas has none until a replica asks to sync, even if that one leaves at once. */
    private void createBacklog(NodeAddress master) {
        BooleanSupplier isActive = () -> target.links()
                        .info(master, "replication")
                        .number("repl_backlog_active")
                        .orElse(1)
                == 1;
        if (!isActive.getAsBoolean()) {
            try (DirectSocket link = target.side().connect(master, "PSYNC")) {
                // a server refuses PSYNC while it has an answer to send
                link.ask(NodeCommand.of("REPLCONF", "capa", "eof"));
                link.write(List.of(NodeCommand.of("PSYNC", "?", -1)));
                Pace.await(PAUSE_MILLIS, isActive);
            } catch (IOException e) {
                throw Side.lost(master, e);
            }
        }
    }

    /** Applies the streams until the target has everything that the source has now. Postpones the switch on timeout. */
    private void drain(long timeoutMillis, BooleanSupplier isClean) {
        long deadline = Pace.millis() + timeoutMillis;
        Optional<Streams.Goal> goal = direction.streams.goal(source.links());
        while (goal.isPresent() && Pace.millis() < deadline && direction.isInSync()) {
            boolean hasMore = direction.work();
            if (goal.get().isReached() && isClean.getAsBoolean() && direction.isInSync()) {
                return;
            } else if (!hasMore) {
                direction.streams.await(1);
            }
        }
        throw new MigrationException(Kind.SWITCH_POSTPONED, target.side().name());
    }

    /** Waits until a replica of each target master has the last writes, so that a failover right after the switch does not lose them. */
    private void awaitReplicas() {
        List<NodeAddress> replicated = direction.target.layout().masters().stream()
                .filter(Layout.Master::hasReplicas)
                .map(Layout.Master::address)
                .toList();
        Collection<List<NodeReply>> waitReplies = direction
                .target
                .links()
                .exchange(Links.each(replicated, NodeCommand.of("WAIT", 1, REPLICAS_MILLIS)))
                .values();
        if (waitReplies.contains(List.of(new NodeReply.Int(0)))) {
            throw new MigrationException(Kind.SWITCH_POSTPONED, target.side().name());
        }
    }

    private void saveOffsets(boolean canFollow) {
        Path place = folder.streams(folder.record().switches() + 1);
        Folders.delete(place);
        Layout to = direction.target.layout();
        for (Layout.Master master : canFollow ? to.masters() : List.<Layout.Master>of()) {
            // write a key to select database 0 in the stream, which does not say which one is selected
            List<NodeCommand> commands = new ArrayList<>();
            String mark = Long.toString(Pace.millis());
            master.slots().stream().limit(1).mapToObj(PositionKeys::of).forEach(key -> {
                commands.add(NodeCommand.of("HSET", key, "switch", mark));
                commands.add(NodeCommand.of("HGET", key, "switch"));
            });
            commands.add(NodeCommand.of("INFO", "replication"));
            List<NodeReply> replies = direction.target.links().send(master.address(), commands);
            Links.required(master.address(), commands.getFirst(), replies.getFirst());
            if (commands.size() > 1 && !replies.get(1).equals(NodeReply.Text.of(mark))) {
                throw new MigrationException(Kind.NO_EFFECT, master.address().hostAndPort(), "HSET");
            }
            InfoReply info = InfoReply.of(Links.required(master.address(), commands.getLast(), replies.getLast()));
            StreamHead head = new StreamHead(
                    info.text("master_replid").orElse(""),
                    info.number("master_repl_offset").orElse(0),
                    to.stableAt(master.address()),
                    0);
            try {
                Spool.create(place.resolve(Integer.toString(folder.nextStream())), head);
            } catch (IOException e) {
                throw Folders.failed(place, e);
            }
        }
    }

    private void rollBack() {
        try {
            if (hasFence) {
                StoppedServers.reopen(folder.root(), source.side());
                StoppedServers.forget(folder.root(), source.side());
            }
            source.open();
        } finally {
            if (usesClientPause()) {
                source.unpause();
            }
        }
    }

    /** Names the servers of the source that were silent when the switch began. It has not made them read-only, even if they answer by now. */
    Optional<Notice> missedServers() {
        return missedServers;
    }

    /** Returns the time since writes were paused. */
    long millis() {
        return Pace.millis() - beganMillis;
    }
}
