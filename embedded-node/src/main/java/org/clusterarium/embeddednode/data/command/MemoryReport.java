package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.InfoSections.bytes;
import static org.clusterarium.embeddednode.data.command.InfoSections.field;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.data.keyspace.Keyspace;
import org.clusterarium.embeddednode.resp.DoubleText;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** INFO memory and MEMORY STATS. The figures are this node's own estimates, because it may share its process with others; "rss" is the process's heap. */
final class MemoryReport {
    /** Decoder, reply buffer and socket of a client without traffic. */
    private static final int CLIENT_BYTES = 2048;

    /** Used memory in bytes, by category. */
    private record Usage(long dataset, long backlog, long clients, long replicas) {
        long total() {
            return dataset + overhead();
        }

        long overhead() {
            return backlog + clients + replicas;
        }
    }

    /** A measurement of all keys, at a time in Unix milliseconds. */
    private record Sample(long millis, long keys, long bytes) {
        private static final int MIN_KEYS = 500;
        private static final long MAX_AGE_MILLIS = 1_000;

        /** Whether it still gives the average size of so many keys: it is recent, and their number has changed by a tenth at most. */
        boolean holdsFor(long presentKeys, long nowMillis) {
            return keys >= MIN_KEYS
                    && Math.abs(nowMillis - millis) < MAX_AGE_MILLIS
                    && Math.abs(presentKeys - keys) <= keys / 10;
        }
    }

    private final NodeEnvironment node;
    private final Databases keyspace;
    private final HostFacts host;
    private long peak;
    private Sample sample = new Sample(0, 0, 0);

    MemoryReport(NodeEnvironment node, Databases keyspace, HostFacts host) {
        this.node = node;
        this.keyspace = keyspace;
        this.host = host;
    }

    private Usage measure() {
        long replicas =
                node.clients().all().stream().filter(client -> client.isReplica).count();
        Usage use = new Usage(
                Math.max(Keyspace.EMPTY_BYTES, datasetBytes()),
                node.replication().backlogBytes(),
                (node.clients().all().size() - replicas) * CLIENT_BYTES,
                replicas * CLIENT_BYTES);
        peak = Math.max(peak, use.total());
        return use;
    }

    /** Labs ask five times a second. A new sample for each answer took a fifth of the time of a simulation. */
    private long datasetBytes() {
        long keys = keyspace.size();
        if (!sample.holdsFor(keys, node.nowMillis())) {
            sample = new Sample(node.nowMillis(), keys, keyspace.memoryBytes());
            return sample.bytes();
        }
        return Math.round((double) sample.bytes() / sample.keys() * keys);
    }

    private static double percent(long part, long whole) {
        return 100.0 * part / Math.max(1, whole);
    }

    void info(StringBuilder text) {
        Usage use = measure();
        bytes(text, "used_memory", use.total());
        bytes(text, "used_memory_rss", host.committedMemoryBytes());
        bytes(text, "used_memory_peak", peak);
        field(text, "used_memory_peak_perc", DoubleText.fixed(percent(use.total(), peak), 2) + "%");
        field(text, "used_memory_overhead", use.overhead());
        field(text, "used_memory_dataset", use.dataset());
        field(text, "used_memory_dataset_perc", DoubleText.fixed(percent(use.dataset(), use.total()), 2) + "%");
        field(text, "mem_not_counted_for_evict", use.overhead());
        field(text, "mem_clients_normal", use.clients());
        field(text, "mem_clients_slaves", use.replicas());
        field(text, "mem_replication_backlog", use.backlog());
        field(text, "mem_total_replication_buffers", use.backlog());
        bytes(text, "total_system_memory", host.systemMemoryBytes());
        bytes(text, "maxmemory", node.config().get(Directives.MAXMEMORY));
        field(text, "maxmemory_policy", node.config().get(Directives.MAXMEMORY_POLICY));
        field(text, "mem_allocator", "jvm");
        InfoSections.zeroFields(text, "active_defrag_running lazyfree_pending_objects lazyfreed_objects");
    }

    void stats(CommandCall call) {
        Usage use = measure();
        ReplyWriter reply = call.reply();
        reply.map(11);
        reply.field("peak.allocated", peak);
        reply.field("total.allocated", use.total());
        reply.field("replication.backlog", use.backlog());
        reply.field("clients.slaves", use.replicas());
        reply.field("clients.normal", use.clients());
        reply.field("overhead.total", use.overhead());
        reply.field("keys.count", keyspace.size());
        reply.field("keys.bytes-per-key", keyspace.size() == 0 ? 0 : use.total() / keyspace.size());
        reply.field("dataset.bytes", use.dataset());
        reply.bulk("dataset.percentage");
        reply.floating(percent(use.dataset(), use.total()));
        reply.bulk("peak.percentage");
        reply.floating(percent(use.total(), peak));
    }
}
