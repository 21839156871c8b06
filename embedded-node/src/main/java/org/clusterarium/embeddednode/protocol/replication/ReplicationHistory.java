package org.clusterarium.embeddednode.protocol.replication;

import org.clusterarium.embeddednode.core.NodeRandom;
import org.jspecify.annotations.Nullable;

/** The replication ids, offset and backlog: which stream of writes produced this dataset, and up to where (fact sheet section 4). */
final class ReplicationHistory {
    static final String NO_ID = "0".repeat(40);
    private static final int ID_LENGTH = 40;

    private final NodeRandom random;
    private String id;
    private String secondId = NO_ID;
    private long offset;
    private long secondOffset = -1;
    private @Nullable Backlog backlog;

    ReplicationHistory(NodeRandom random) {
        this.random = random;
        this.id = random.nextHex(ID_LENGTH);
    }

    String id() {
        return id;
    }

    String secondId() {
        return secondId;
    }

    /** Bytes of the stream that are part of the dataset. */
    long offset() {
        return offset;
    }

    /** First byte that the second id does not cover, -1 when there is no second id. */
    long secondOffset() {
        return secondOffset;
    }

    @Nullable
    Backlog backlog() {
        return backlog;
    }

    void append(byte[] bytes, int from, int count) {
        offset += count;
        if (backlog != null) {
            backlog.append(bytes, from, count);
        }
    }

    /** Begins to keep the stream from here on. */
    void createBacklog(int size) {
        backlog = new Backlog(size, offset + 1);
    }

    /** Follows a {@code CONFIG SET repl-backlog-size}. */
    void resizeBacklog(int size) {
        if (backlog != null) {
            backlog = backlog.resized(size);
        }
    }

    void dropBacklog() {
        backlog = null;
    }

    /** Starts a new history: generates a new replication id and clears the second one ({@code changeReplicationId}, {@code clearReplicationId2}). */
    void begin() {
        id = random.nextHex(ID_LENGTH);
        secondId = NO_ID;
        secondOffset = -1;
    }

    /** A new id from here on, the old one staying valid up to here ({@code shiftReplicationId}). */
    void shift() {
        continueAs(random.nextHex(ID_LENGTH));
    }

    /** Switches to a new replication id. The old one becomes the second id and stays valid up to the current offset. */
    void continueAs(String newId) {
        secondId = id;
        secondOffset = offset + 1;
        id = newId;
    }

    /** Takes over a master's history at a full synchronisation. */
    void adopt(String masterId, long masterOffset) {
        id = masterId;
        offset = masterOffset;
        secondId = NO_ID;
        secondOffset = -1;
        backlog = null;
    }

    /** Restores id and offset from a file of an earlier run as master, so that its replicas can resync partially. */
    void resumeAsMaster(String formerId, long formerOffset) {
        offset = formerOffset;
        secondId = formerId;
        secondOffset = formerOffset + 1;
    }

    /** Whether the id names our history up to the byte before {@code from}. */
    boolean matches(String wantedId, long from) {
        return wantedId.equals(id) || wantedId.equals(secondId) && !secondId.equals(NO_ID) && from <= secondOffset;
    }
}
