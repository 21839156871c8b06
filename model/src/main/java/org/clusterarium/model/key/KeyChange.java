package org.clusterarium.model.key;

import java.util.Optional;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.keyspace.KeyType;

/** A change that the user can make to a key. The undo of a change is also a change. */
public sealed interface KeyChange {
    /** The expiry time of keys that never expire. */
    long NEVER = 0;

    /** @param inMillis from now on, or {@link #NEVER} */
    record Expire(long inMillis) implements KeyChange {}

    /** @param atMillis Unix time of the server, whose clock need not be ours */
    record ExpireAt(long atMillis) implements KeyChange {}

    /** @param name as in {@link KeyId}; no other key may have it */
    record Rename(String name) implements KeyChange {}

    /** @param isFinal whether to delete the key even if it is too large for undo */
    record Delete(boolean isFinal) implements KeyChange {}

    /**
     * Brings a deleted key back.
     *
     * @param dump as the server has serialised it
     * @param expiresAtMillis Unix time of the server, or {@link #NEVER}
     * @param isBlessed whether BLESS protected it from eviction, which the dump does not say
     */
    record Restore(NodeReply.Text dump, long expiresAtMillis, boolean isBlessed) implements KeyChange {}

    /**
     * Adds, replaces or removes an element. Refused if another client has changed it first. Items of a list can only be replaced, members of a set only added and
     * removed.
     *
     * @param type of the key
     * @param name as in {@link KeyContent.Element}
     * @param before what the person saw; empty if there was none
     * @param after empty to remove it
     * @param expiresAtMillis of a new field of a hash or member of a set, or {@link #NEVER}; others keep their time
     */
    record Put(
            KeyType type,
            String name,
            Optional<NodeReply.Text> before,
            Optional<NodeReply.Text> after,
            long expiresAtMillis)
            implements KeyChange {}

    /**
     * A completed change.
     *
     * @param key the key's current name
     * @param undo the change that reverses it; empty if it cannot be undone
     */
    record Done(KeyId key, Optional<KeyChange> undo) {}
}
