package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandError.refuseIf;

import java.util.Arrays;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.data.keyspace.StreamId;
import org.clusterarium.embeddednode.data.keyspace.StreamTrim;
import org.clusterarium.embeddednode.data.keyspace.StreamValue;
import org.jspecify.annotations.Nullable;

/** The options of XADD and XTRIM ({@code streamParseAddOrTrimArgsOrReply}, t_stream.c). */
final class TrimOptions {
    private static final byte[] EXACT = {'='};
    private static final int NODES_AT_ONCE = 100;
    private static final long LIMIT_WITHOUT_NODES = 10_000;
    private static final long MAX_LIMIT = 1_000_000;

    /** Position of what follows the options: the id of XADD. */
    int end;

    /** The id given to XADD; null for {@code *} and for XTRIM. */
    StreamArguments.@Nullable GivenId id;

    boolean onlyExisting;

    private boolean byLength;
    private boolean approximate;
    private long maxLen;
    private @Nullable StreamId minId;
    /** The argument index of the value of MAXLEN or MINID. */
    private int thresholdAt;
    /** The most entries to remove; 0 for no limit, -1 until LIMIT or {@link #resolveLimit} sets it. */
    private long limit = -1;

    private TrimOptions() {}

    /** Options of {@code XADD key … id field value …}. */
    static TrimOptions ofXadd(CommandCall call) {
        return new TrimOptions().read(call.args(), true).resolveLimit(call);
    }

    /** Options of {@code XTRIM key …}. */
    static TrimOptions ofXtrim(CommandCall call) {
        TrimOptions options = new TrimOptions().read(call.args(), false);
        if (options.limit <= 0 && !options.isTrimming()) {
            throw new CommandError("ERR syntax error, XTRIM must be called with a trimming strategy");
        }
        return options.resolveLimit(call);
    }

    boolean isTrimming() {
        return byLength || minId != null;
    }

    boolean isApproximate() {
        return approximate;
    }

    private TrimOptions read(byte[][] args, boolean xadd) {
        int at = 2;
        while (at < args.length && !(xadd && args[at].length == 1 && args[at][0] == '*')) {
            boolean more = at + 1 < args.length;
            if (Arguments.is(args[at], "maxlen") && more) {
                at = parseModifier(args, at);
                maxLen = Arguments.integer(args[at]);
                refuseIf(maxLen < 0, "ERR The MAXLEN argument must be >= 0.");
                byLength = true;
            } else if (Arguments.is(args[at], "minid") && more) {
                at = parseModifier(args, at);
                minId = StreamArguments.id(args[at]);
            } else if (Arguments.is(args[at], "limit") && more) {
                limit = Arguments.integer(args[++at]);
                refuseIf(limit < 0, "ERR The LIMIT argument must be >= 0.");
            } else if (xadd && Arguments.is(args[at], "nomkstream")) {
                onlyExisting = true;
            } else if (xadd) {
                id = StreamArguments.givenId(args[at]);
                break;
            } else {
                throw CommandError.syntax();
            }
            at++;
        }
        end = at;
        return this;
    }

    /** Parses an optional {@code ~} or {@code =}; returns the position of the threshold. */
    private int parseModifier(byte[][] args, int at) {
        refuseIf(isTrimming(), "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
        byte[] next = args[at + 1];
        boolean hasModifier = at + 2 < args.length && next.length == 1 && (next[0] == '~' || next[0] == '=');
        approximate = hasModifier && next[0] == '~';
        thresholdAt = hasModifier ? at + 2 : at + 1;
        return thresholdAt;
    }

    /** Validates LIMIT and sets its default. Commands from the master have no limit, because the master has made them exact. */
    private TrimOptions resolveLimit(CommandCall call) {
        refuseIf(
                limit > 0 && !isTrimming(),
                "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
        if (call.client().isMasterLink) {
            limit = 0;
        } else if (limit >= 0) {
            refuseIf(!approximate, "ERR syntax error, LIMIT cannot be used without the special ~ option");
        } else if (approximate) {
            long entries = call.keyspace().values().limits().get(Directives.STREAM_NODE_MAX_ENTRIES);
            limit = entries <= 0
                    ? LIMIT_WITHOUT_NODES
                    : Math.min(MAX_LIMIT, Math.min(entries, MAX_LIMIT) * NODES_AT_ONCE);
        } else {
            limit = 0;
        }
        return this;
    }

    StreamTrim trim() {
        return new StreamTrim(maxLen, minId, approximate, limit);
    }

    /** The command with approximate trimming replaced by its exact outcome, so that replicas and the AOF get the same result. */
    byte[][] exact(byte[][] args, StreamValue stream) {
        byte[][] exact = Arrays.copyOf(args, args.length);
        exact[thresholdAt - 1] = EXACT;
        exact[thresholdAt] = byLength
                ? Arguments.bytes(stream.length())
                : Arguments.bytes(stream.oldestId().toString());
        return exact;
    }
}
