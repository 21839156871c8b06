package org.clusterarium.embeddednode.data.command;

import org.clusterarium.embeddednode.data.keyspace.ScoredMember;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** Members of sorted sets and fields of hashes in replies. With scores or values they are flat in RESP2 and pairs in RESP3. */
final class ScoreReplies {
    private ScoreReplies() {}

    /** Begins an array of that many members. */
    static void open(ReplyWriter reply, long members, boolean withScores) {
        long elements = withScores && reply.protocol() == 2 ? 2 * members : members;
        reply.array((int) Math.min(Integer.MAX_VALUE, elements));
    }

    static void member(ReplyWriter reply, ScoredMember member, boolean withScores) {
        if (withScores && reply.protocol() > 2) {
            reply.array(2);
        }
        reply.bulk(member.key());
        if (withScores) {
            reply.floating(member.score());
        }
    }

    static void field(ReplyWriter reply, byte[] field, byte[] value, boolean withValues) {
        if (withValues && reply.protocol() > 2) {
            reply.array(2);
        }
        reply.bulk(field);
        if (withValues) {
            reply.bulk(value);
        }
    }
}
