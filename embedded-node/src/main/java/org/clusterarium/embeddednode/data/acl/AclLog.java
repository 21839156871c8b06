package org.clusterarium.embeddednode.data.acl;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayDeque;
import java.util.Deque;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.data.command.ClientListing;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** The ACL LOG: recent denials, newest first. Repeats within a minute are counted in one entry (addACLLogEntry, acl.c). */
final class AclLog {
    private static final long GROUPING_MILLIS = 60_000;
    private static final int COMPARED = 10;
    private static final double MILLIS_PER_SECOND = 1000;
    /** The precision of C's {@code %.17g}. */
    private static final MathContext DIGITS = new MathContext(17);

    private static final class Entry {
        final Denial.Reason reason;
        final String context;
        final String object;
        final String user;
        String client;
        long atMillis;
        long count = 1;

        Entry(Denial.Reason reason, String context, String object, String user, String client, long atMillis) {
            this.reason = reason;
            this.context = context;
            this.object = object;
            this.user = user;
            this.client = client;
            this.atMillis = atMillis;
        }

        boolean isLike(Entry other) {
            return reason == other.reason
                    && context.equals(other.context)
                    && Math.abs(atMillis - other.atMillis) <= GROUPING_MILLIS
                    && object.equals(other.object)
                    && user.equals(other.user);
        }
    }

    private final ServerEnvironment node;
    private final ClientListing listing;
    private final Deque<Entry> entries = new ArrayDeque<>();

    AclLog(ServerEnvironment node) {
        this.node = node;
        this.listing = new ClientListing(node);
    }

    /** Notes a denial; object and user have one character for each byte. */
    void add(Client client, Denial.Reason reason, String context, String object, String user) {
        Entry added = new Entry(reason, context, object, user, Latin.ofUnicode(listing.line(client)), node.nowMillis());
        Entry known = like(added);
        if (known != null) {
            known.client = added.client;
            known.atMillis = added.atMillis;
            known.count++;
            entries.remove(known);
            entries.addFirst(known);
            return;
        }
        entries.addFirst(added);
        while (entries.size() > node.config().get(Directives.ACLLOG_MAX_LEN)) {
            entries.removeLast();
        }
    }

    private @Nullable Entry like(Entry added) {
        return entries.stream()
                .limit(COMPARED)
                .filter(added::isLike)
                .findFirst()
                .orElse(null);
    }

    void reset() {
        entries.clear();
    }

    void write(ReplyWriter reply, long count) {
        int shown = (int) Math.max(0, Math.min(count, entries.size()));
        reply.array(shown);
        entries.stream().limit(shown).forEach(entry -> write(reply, entry));
    }

    private void write(ReplyWriter reply, Entry entry) {
        reply.map(7);
        reply.field("count", entry.count);
        reply.field("reason", entry.reason.shown);
        reply.field("context", entry.context);
        reply.field("object", Latin.bytes(entry.object));
        reply.field("username", Latin.bytes(entry.user));
        reply.bulk("age-seconds");
        reply.floating(new BigDecimal((node.nowMillis() - entry.atMillis) / MILLIS_PER_SECOND)
                .round(DIGITS)
                .stripTrailingZeros()
                .toPlainString());
        reply.field("client-info", Latin.bytes(entry.client));
    }
}
