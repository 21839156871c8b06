package org.clusterarium.embeddednode.data.keyspace;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The keys of one database whose hashes have fields that expire, in the order of their next expiry. */
final class ExpiringHashes {
    /** A hash's next field expiry. It may be stale if that field was removed; the hash is then rescheduled when this time comes. */
    private record Scheduled(long millis, long number, Entry entry) {}

    private final Map<Entry, Scheduled> byEntry = new HashMap<>();
    private final TreeSet<Scheduled> byTime =
            new TreeSet<>(Comparator.comparingLong(Scheduled::millis).thenComparingLong(Scheduled::number));
    private long numbers;

    int size() {
        return byEntry.size();
    }

    /** Notes the next expiry of the hash that an entry has now. */
    void schedule(Entry entry, HashValue hash) {
        forget(entry);
        if (hash.expiringFields() > 0) {
            Scheduled scheduled = new Scheduled(hash.nextExpiry(), ++numbers, entry);
            byEntry.put(entry, scheduled);
            byTime.add(scheduled);
        }
    }

    void forget(Entry entry) {
        Scheduled scheduled = byEntry.isEmpty() ? null : byEntry.remove(entry);
        if (scheduled != null) {
            byTime.remove(scheduled);
        }
    }

    /** The entry whose fields expire first, if some do before that time. */
    @Nullable
    Entry dueBefore(long millis) {
        return byTime.isEmpty() || byTime.first().millis >= millis ? null : byTime.first().entry;
    }

    void clear() {
        byEntry.clear();
        byTime.clear();
    }
}
