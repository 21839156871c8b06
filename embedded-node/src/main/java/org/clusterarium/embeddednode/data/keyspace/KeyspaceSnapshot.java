package org.clusterarium.embeddednode.data.keyspace;

/**
 * An incremental point-in-time iteration over all keys, expired ones included, while the keyspace keeps changing. It replaces redis-server's fork. A key not yet
 * visited is visited just before it changes or is deleted; keys added later are skipped. Flushing or swapping databases finishes the snapshot immediately.
 */
public final class KeyspaceSnapshot {
    private final Databases all;
    private final KeyspaceVisitor visitor;
    private final int number;
    private int database;
    private long cursor;
    private boolean over;
    private long visited;

    KeyspaceSnapshot(Databases all, KeyspaceVisitor visitor, int number) {
        this.all = all;
        this.visitor = visitor;
        this.number = number;
    }

    /** Visits a few keys; false when all have been visited. */
    public boolean advance() {
        if (over) {
            return false;
        }
        Database current = all.existing(database);
        cursor = current == null ? 0 : current.scan(cursor, entry -> visitOnce(current, entry));
        if (cursor == 0) {
            database++;
        }
        if (database == all.databases()) {
            end();
        }
        return !over;
    }

    /** Visits all that is left. */
    public void finish() {
        while (!over) {
            advance();
        }
    }

    /** Ends the walk at any point. */
    public void end() {
        over = true;
        all.ended(this);
    }

    /** Keys visited so far. */
    public long visited() {
        return visited;
    }

    /** Passes the entry to the visitor, unless it was visited already or was added after the snapshot began. */
    void visitOnce(Database of, Entry entry) {
        if (entry.snapshot != number) {
            entry.snapshot = number;
            visited++;
            visitor.entry(of.number(), entry.key, entry.value(), of.expireAt(entry));
        }
    }
}
