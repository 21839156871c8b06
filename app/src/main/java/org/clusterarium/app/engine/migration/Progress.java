package org.clusterarium.app.engine.migration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotSet;

/** The state that the threads of a migration share and report to the user: counters, notes, pause and stop. Thread-safe. */
final class Progress {
    private static final int MAX_EXAMPLES = 100;
    private static final int MAX_NOTES = 1_000;

    final Pace pace = new Pace();
    final AtomicLong comparedKeys = new AtomicLong();

    private final AtomicLong copiedKeys = new AtomicLong();
    private final AtomicLongArray copiedBySlot = new AtomicLongArray(HashSlot.COUNT);
    private final AtomicLong writtenBytes = new AtomicLong();
    private final AtomicLong differences = new AtomicLong();
    private final List<MigrationStatus.Difference> examples = new CopyOnWriteArrayList<>();
    private final List<Notice> notes = new CopyOnWriteArrayList<>();
    private volatile Optional<Notice> awaited = Optional.empty();
    private volatile boolean isStopping;
    private volatile boolean isPaused;
    private volatile boolean isHurried;

    void countCopy(int slot) {
        copiedBySlot.incrementAndGet(slot);
        copiedKeys.incrementAndGet();
    }

    /** Takes the keys of these slots out of the count, because they are copied again. */
    void forgetCopies(SlotSet slots) {
        slots.stream().forEach(slot -> copiedKeys.addAndGet(-copiedBySlot.getAndSet(slot, 0)));
    }

    long copiedKeys() {
        return copiedKeys.get();
    }

    void wrote(long bytes) {
        writtenBytes.addAndGet(bytes);
    }

    long writtenBytes() {
        return writtenBytes.get();
    }

    void differs(Key key, MigrationStatus.Difference.Kind kind) {
        if (differences.incrementAndGet() <= MAX_EXAMPLES) {
            examples.add(new MigrationStatus.Difference(key.id(), kind));
        }
    }

    MigrationStatus.Comparison comparison() {
        return new MigrationStatus.Comparison(comparedKeys.get(), differences.get(), List.copyOf(examples));
    }

    void note(Notice notice) {
        if (notes.size() < MAX_NOTES) {
            notes.add(notice);
        }
    }

    /** Removes the notes that no longer hold. */
    void withdraw(Set<Notice.Kind> kinds) {
        notes.removeIf(note -> kinds.contains(note.kind()));
    }

    /** Replaces the notes of a kind if they are out of date. Does nothing if there are none. */
    void renew(Notice.Kind kind, List<Notice> present) {
        Set<Notice> noted = notes.stream().filter(note -> note.kind() == kind).collect(Collectors.toSet());
        if (!noted.isEmpty() && !noted.equals(Set.copyOf(present))) {
            withdraw(Set.of(kind));
            present.forEach(this::note);
        }
    }

    List<Notice> notes() {
        return List.copyOf(notes);
    }

    /**
     * Sets the problem that the migration is waiting on.
     *
     * @param trouble empty if it has passed
     */
    void waitsFor(Optional<Notice> trouble) {
        awaited = trouble;
    }

    Optional<Notice> awaited() {
        return awaited;
    }

    void stop() {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }

    void pause(boolean paused) {
        isPaused = paused;
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Turns retries off while the applications wait during a switch, and on again afterwards. */
    void hurry(boolean hurried) {
        isHurried = hurried;
    }

    boolean isHurried() {
        return isHurried;
    }
}
