package org.clusterarium.model.key;

import java.util.OptionalLong;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;

/** The commands for the mark by which Redis 8.12 protects a key from eviction. DUMP, RESTORE and MIGRATE do not carry it, and RESTORE REPLACE keeps an old one. */
public final class Bless {
    private static final String MARK = "NO-EVICT";

    private Bless() {}

    /** The number of marked keys by INFO stats; empty for a server without BLESS. */
    public static OptionalLong count(InfoReply info) {
        return info.number("blessed_keys");
    }

    /** Answers like SCAN. */
    public static NodeCommand scan(String cursor) {
        return NodeCommand.of("BLESS", "SCAN", cursor, MARK);
    }

    public static NodeCommand get(byte[] key) {
        return NodeCommand.of("BLESS", "GET", key);
    }

    public static NodeCommand set(byte[] key) {
        return NodeCommand.of("BLESS", "SET", key, MARK);
    }

    /** Whether a reply to {@link #get} shows the mark. */
    public static boolean isMarked(NodeReply reply) {
        return reply.items().contains(NodeReply.Text.of(MARK));
    }

    /** Whether {@link #get} or {@link #set} has failed only because the key does not exist. */
    public static boolean isKeyMissing(NodeReply reply) {
        return reply instanceof NodeReply.Error error && error.message().equals("ERR no such key");
    }
}
