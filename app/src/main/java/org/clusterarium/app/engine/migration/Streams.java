package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.StreamHead;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.slf4j.LoggerFactory;

/** Keeps a {@link Receiver} at every master of the source, through failovers and changes of the cluster. Any thread may use it. */
final class Streams implements AutoCloseable {
    private static final long POLL_MILLIS = 1_000;
    private static final long RETRY_MILLIS = 200;
    /** Upper limit of the delay after a broken full sync. The delay grows, because each attempt may make the source fork. */
    private static final long MAX_RETRY_MILLIS = 30_000;

    private static final int MAX_DOUBLINGS = 8;

    private final Side source;
    private final MigrationFolder folder;
    private final Path streamsFolder;
    private final Consumer<Notice> notes;
    private final NavigableMap<Integer, Spool> spools = new ConcurrentSkipListMap<>();
    private final Map<NodeAddress, Receiver> receivers = new ConcurrentHashMap<>();
    /** Spools that a receiver has taken for a partial sync. No second receiver may take them. */
    private final Set<Spool> resuming = ConcurrentHashMap.newKeySet();

    private final Map<NodeAddress, Notice> failures = new ConcurrentHashMap<>();
    private final Semaphore workSignal = new Semaphore(0);
    private final AtomicInteger brokenFullSyncs = new AtomicInteger();

    /** No receiver starts before this time. */
    private volatile long notBeforeMillis = Pace.millis();

    private volatile boolean isScanning;
    private volatile boolean isClosed;

    /**
     * The positions of all streams at one moment, which the target must catch up with.
     *
     * @param layout of the source just before
     */
    record Goal(Layout layout, Map<Spool, Long> positions) {
        boolean isReached() {
            return positions.entrySet().stream().allMatch(goal -> goal.getKey().confirmed() >= goal.getValue());
        }

        boolean isOnDisk() {
            return positions.entrySet().stream().allMatch(goal -> goal.getKey().end() >= goal.getValue());
        }
    }

    /** @param isScanning whether the source is known to refuse replicas */
    Streams(Side source, MigrationFolder folder, boolean isScanning, Consumer<Notice> notes) {
        this.source = source;
        this.folder = folder;
        this.streamsFolder = folder.streams(folder.record().switches());
        this.isScanning = isScanning;
        this.notes = notes;
        try {
            for (Path one : Folders.list(streamsFolder)) {
                Spool.open(one)
                        .filter(any -> !isScanning)
                        .ifPresentOrElse(spool -> spools.put(spool.number(), spool), () -> Folders.delete(one));
            }
        } catch (IOException e) {
            throw Folders.failed(streamsFolder, e);
        }
    }

    void start() {
        attach(source.lastLayout());
        Thread.ofPlatform().daemon().name("migration-source").start(() -> {
            while (!isClosed) {
                Pace.sleep(isFollowing() ? POLL_MILLIS : RETRY_MILLIS);
                try {
                    attach(source.poll());
                } catch (CompletionException | IllegalStateException gatewayClosed) {
                    LoggerFactory.getLogger(Streams.class).debug("No look at the source", gatewayClosed);
                }
            }
        });
    }

    /** Closes the receivers of processes that are no longer masters, and starts one for each master that has none. In scan mode, it closes all. */
    private synchronized void attach(Layout layout) {
        receivers.values().forEach(receiver -> {
            if (isScanning || layout.isComplete() && !receiver.followsMasterOf(layout)) {
                receiver.close();
            }
        });
        failures.keySet().retainAll(layout.addresses());
        if (receivers.values().stream().anyMatch(Receiver::isClosed)) {
            // its spool is not free yet, and the successor of its master would have to send a snapshot
            return;
        }
        for (Layout.Master master : layout.masters()) {
            if (!isClosed
                    && !isScanning
                    && !receivers.containsKey(master.address())
                    && Pace.millis() >= notBeforeMillis) {
                Optional<Spool> resumable = spools.descendingMap().values().stream()
                        .filter(spool -> spool.hasSnapshot() && spool.master().isEmpty() && !resuming.contains(spool))
                        .filter(spool ->
                                master.histories().contains(spool.head().replicationId()))
                        .findFirst();
                resumable.ifPresent(resuming::add);
                Receiver receiver = new Receiver(source, master, this);
                receivers.put(master.address(), receiver);
                Thread.ofPlatform()
                        .daemon()
                        .name("migration-replica")
                        .start(() -> receive(master.address(), receiver, resumable));
            }
        }
    }

    private void receive(NodeAddress master, Receiver receiver, Optional<Spool> resumable) {
        try {
            receiver.run(resumable);
        } catch (MigrationException e) {
            if (e.notice().kind() == Kind.NO_REPLICATION && !isScanning) {
                isScanning = true;
                notes.accept(e.notice());
            }
            failures.put(master, e.notice());
        } catch (RuntimeException e) {
            failures.put(master, Notice.of(Kind.FAILED, e.toString()));
        } finally {
            for (Spool spool : spools.values()) {
                boolean isBrokenFullSync =
                        !spool.hasSnapshot() && spool.master().isEmpty() && !resuming.contains(spool);
                if (isBrokenFullSync) {
                    discard(spool);
                    delayNextSync();
                }
            }
            resumable.ifPresent(resuming::remove);
            receivers.remove(master);
        }
    }

    private void delayNextSync() {
        int doublings = Math.min(brokenFullSyncs.incrementAndGet(), MAX_DOUBLINGS);
        notBeforeMillis = Pace.millis() + Math.min(MAX_RETRY_MILLIS, RETRY_MILLIS << doublings);
    }

    /** Creates the spool for a full sync that a master has started. */
    synchronized Spool begin(NodeAddress master, StreamHead head) {
        try {
            if (isClosed) {
                throw new IOException("The migration has stopped");
            }
            Spool spool = Spool.create(streamsFolder.resolve(Integer.toString(folder.nextStream())), head);
            boolean repeatsSlots = spools.values().stream()
                    .anyMatch(other -> other.hasSnapshot()
                            && !other.head().claimed().and(head.claimed()).isEmpty());
            if (repeatsSlots) {
                notes.accept(Notice.of(Kind.FULL_COPY, master.hostAndPort()));
            }
            spool.connected(master);
            spools.put(spool.number(), spool);
            return spool;
        } catch (IOException e) {
            delayNextSync();
            throw Folders.failed(streamsFolder, e);
        }
    }

    /** Whether the migration is in scan mode: the source refuses replicas, so only comparing finds its changes. */
    boolean isScanning() {
        return isScanning;
    }

    /** Returns all spools, the oldest first. */
    Collection<Spool> all() {
        return spools.values();
    }

    Optional<Spool> at(NodeAddress master) {
        return spools.descendingMap().values().stream()
                .filter(spool -> spool.master().equals(Optional.of(master)))
                .findFirst();
    }

    /** Whether every slot has a master that sends its stream. */
    boolean isFollowing() {
        Layout layout = source.lastLayout();
        return layout.isComplete()
                && (isScanning
                        || layout.addresses().stream()
                                .allMatch(master -> at(master).isPresent()));
    }

    /** Returns the reason why a stream is missing, if there is one. */
    Optional<Notice> trouble() {
        Layout layout = source.lastLayout();
        if (!layout.isComplete()) {
            return Optional.of(source.noMaster());
        }
        return layout.addresses().stream()
                .filter(master -> !isScanning && at(master).isEmpty())
                .map(failures::get)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns the streams that no master will continue. Returns none while a master has no stream, because it may still continue one. */
    List<Spool> ended() {
        // read each master's stream only once, because a connection can come and go meanwhile
        Layout layout = source.lastLayout();
        List<Spool> followed = layout.addresses().stream()
                .flatMap(master -> at(master).stream())
                .toList();
        if (!layout.isComplete()
                || !isScanning && followed.size() < layout.masters().size()) {
            return List.of();
        }
        return spools.values().stream()
                .filter(spool -> !followed.contains(spool) && spool.master().isEmpty())
                .toList();
    }

    /** Deletes a stream. If it has a master, that master will send a new snapshot. */
    void discard(Spool spool) {
        spools.remove(spool.number());
        spool.master().map(receivers::get).ifPresent(Receiver::close);
        Folders.delete(spool.folder());
    }

    /** Returns the slots for which this stream's snapshot is authoritative: those it claims, minus those that a later snapshot claims. */
    SlotSet claimedBy(Spool spool) {
        return spool.head().claimed().minus(claimedAfter(spool));
    }

    SlotSet claimedAfter(Spool spool) {
        return SlotSet.union(spools.tailMap(spool.number(), false).values().stream()
                .filter(Spool::hasSnapshot)
                .map(later -> later.head().claimed()));
    }

    /** Asks the masters for their current replication offsets. Returns empty unless all of them are followed. */
    Optional<Goal> goal(Links links) {
        Layout layout = source.lastLayout();
        Map<Spool, Long> positions = new HashMap<>();
        if (!isScanning) {
            links.exchange(Links.each(layout.addresses(), KeyValue.ROLE)).forEach((master, replies) -> {
                OptionalLong offset = KeyValue.offset(Links.required(master, KeyValue.ROLE, replies.getFirst()));
                at(master)
                        .filter(spool -> spool.hasSnapshot() && offset.isPresent() && isFollowed(master, layout))
                        .ifPresent(spool -> positions.put(spool, spool.positionOf(offset.orElseThrow())));
            });
        }
        boolean isWhole = layout.isComplete()
                && (isScanning || positions.size() == layout.masters().size());
        return isWhole ? Optional.of(new Goal(layout, positions)) : Optional.empty();
    }

    /** False if another process answers at this address by now. The connection to a dead host stays open, and the offsets of the two have nothing in common. */
    private boolean isFollowed(NodeAddress master, Layout layout) {
        Receiver receiver = receivers.get(master);
        return receiver != null && receiver.followsMasterOf(layout);
    }

    /** Wakes the thread that writes to the target. */
    void signalWork() {
        if (workSignal.availablePermits() == 0) {
            workSignal.release();
        }
    }

    void await(long millis) {
        try {
            if (workSignal.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
                workSignal.drainPermits();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when no thread appends any more, or after a second. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        long deadline = Pace.millis() + POLL_MILLIS;
        while (!receivers.isEmpty() && Pace.millis() < deadline) {
            receivers.values().forEach(Receiver::close);
            Pace.sleep(1);
        }
    }
}
