package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.GrowingStringValue;
import org.clusterarium.embeddednode.data.keyspace.HyperLogLog;
import org.jspecify.annotations.Nullable;

/** PFADD, PFCOUNT and PFMERGE (hyperloglog.c). */
final class HyperLogLogCommands {

    private final NodeEnvironment node;

    HyperLogLogCommands(NodeEnvironment node) {
        this.node = node;
    }

    List<CommandSpec> specs() {
        return List.of(command("pfadd", this::add), command("pfcount", this::count), command("pfmerge", this::merge));
    }

    private long sparseBytes() {
        return node.config().get(Directives.HLL_SPARSE_MAX_BYTES);
    }

    /** The HyperLogLog of an entry, null for no entry; an error reply for anything else. */
    private static @Nullable HyperLogLog of(@Nullable Entry entry) {
        byte[] bytes = Strings.bytesOrNull(entry);
        HyperLogLog found = bytes == null ? null : HyperLogLog.of(bytes);
        if (bytes != null && found == null) {
            throw new CommandError("WRONGTYPE Key is not a valid HyperLogLog string value.");
        }
        return found;
    }

    private static HyperLogLog requireValid(HyperLogLog hll) {
        if (!hll.isValid()) {
            throw new CommandError("INVALIDOBJ Corrupted HLL object detected");
        }
        return hll;
    }

    private void store(CommandCall call, byte[] key, HyperLogLog hll) {
        byte[] bytes = hll.bytes();
        call.db().put(key, new GrowingStringValue(bytes, bytes.length));
    }

    private void add(CommandCall call) {
        byte[][] args = call.args();
        HyperLogLog found = of(call.db().find(args[1]));
        HyperLogLog hll = found == null ? HyperLogLog.empty() : requireValid(found);
        int changes = found == null ? 1 : 0;
        long sparseBytes = sparseBytes();
        for (int at = 2; at < args.length; at++) {
            if (hll.add(args[at], sparseBytes)) {
                changes++;
            }
        }
        if (changes > 0) {
            hll.invalidateCardinality();
            store(call, args[1], hll);
            call.changed(changes);
        }
        call.reply().integer(changes > 0 ? 1 : 0);
    }

    /** PFCOUNT. For a single key it caches the estimate in the value, which is a change that must be replicated. */
    private void count(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 2) {
            byte[] registers = HyperLogLog.emptyRegisters();
            mergeRegisters(call, registers);
            call.reply().integer(HyperLogLog.cardinality(registers));
            return;
        }
        HyperLogLog hll = of(call.db().read(args[1]));
        long cardinality = hll == null ? 0 : hll.cachedCardinality();
        if (hll != null && cardinality < 0) {
            cardinality = requireValid(hll).cardinality();
            hll.cacheCardinality(cardinality);
            store(call, args[1], hll);
            call.changed(1);
        }
        call.reply().integer(cardinality);
    }

    /** Merges the registers of all keys of the call into the array. Returns whether any key uses the dense encoding. */
    private boolean mergeRegisters(CommandCall call, byte[] registers) {
        byte[][] args = call.args();
        boolean dense = false;
        for (int at = 1; at < args.length; at++) {
            HyperLogLog hll = of(call.db().read(args[at]));
            if (hll != null) {
                requireValid(hll).mergeInto(registers);
                dense |= hll.isDense();
            }
        }
        return dense;
    }

    private void merge(CommandCall call) {
        byte[] key = call.args()[1];
        byte[] registers = HyperLogLog.emptyRegisters();
        boolean dense = mergeRegisters(call, registers);
        HyperLogLog found = of(call.db().find(key));
        HyperLogLog merged = found == null ? HyperLogLog.empty() : found;
        merged.mergeFrom(registers, dense, sparseBytes());
        merged.invalidateCardinality();
        store(call, key, merged);
        call.changed(1);
        call.reply().ok();
    }
}
