package org.clusterarium.embeddednode.data.keyspace;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The keys of one database whose hashes have fields that expire, in the order of their next expiry. */
final class ExpiringHashes {
    /** A hash's next field expiry. It may be stale if that field was removed; the hash is then rescheduled when this time comes. */
    private record Noted(long millis, long number, Entry entry) {}

    private final Map<Entry, Noted> byEntry = new HashMap<>();
    private final TreeSet<Noted> byTime =
            new TreeSet<>(Comparator.comparingLong(Noted::millis).thenComparingLong(Noted::number));
    private long numbers;

    int size() {
        return byEntry.size();
    }

    /** Notes the next expiry of the hash that an entry has now. */
    void note(Entry entry, HashValue hash) {
        forget(entry);
        if (hash.expiringFields() > 0) {
            Noted noted = new Noted(hash.nextExpiry(), ++numbers, entry);
            byEntry.put(entry, noted);
            byTime.add(noted);
        }
    }

    void forget(Entry entry) {
        Noted noted = byEntry.isEmpty() ? null : byEntry.remove(entry);
        if (noted != null) {
            byTime.remove(noted);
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
