package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Database;
import org.clusterarium.embeddednode.data.keyspace.Entry;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/** LCS: the longest common subsequence of two strings (lcsCommand, t_string.c). */
final class LcsCommand {
    private static final int CELL_BYTES = 4;

    private LcsCommand() {}

    static List<CommandSpec> specs() {
        return List.of(command("lcs", LcsCommand::lcs));
    }

    /** The options LEN, IDX, MINMATCHLEN and WITHMATCHLEN. */
    private record Options(boolean length, boolean index, long minMatchLength, boolean matchLengths) {
        static Options of(byte[][] args) {
            boolean length = false;
            boolean index = false;
            boolean matchLengths = false;
            long minLength = 0;
            for (int at = 3; at < args.length; at++) {
                if (Arguments.is(args[at], "idx")) {
                    index = true;
                } else if (Arguments.is(args[at], "len")) {
                    length = true;
                } else if (Arguments.is(args[at], "withmatchlen")) {
                    matchLengths = true;
                } else if (Arguments.is(args[at], "minmatchlen") && at + 1 < args.length) {
                    minLength = Math.max(0, Arguments.integer(args[++at]));
                } else {
                    throw CommandError.syntax();
                }
            }
            if (index && length) {
                throw new CommandError("ERR If you want both the length and indexes, please just use IDX.");
            }
            return new Options(length, index, minLength, matchLengths);
        }
    }

    /** A run of equal bytes: its start in the first and in the second string, and its length. */
    private record Match(int first, int second, int length) {}

    private static void lcs(CommandCall call) {
        Database db = call.db();
        Entry first = db.read(call.args()[1]);
        Entry second = db.read(call.args()[2]);
        byte[] a = text(first);
        byte[] b = text(second);
        Options options = Options.of(call.args());
        if ((a.length + 1L) * (b.length + 1L) * CELL_BYTES > Strings.MAX_LENGTH) {
            throw new CommandError("ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");
        }
        int[][] lengths = lengths(a, b);
        if (options.length()) {
            call.reply().integer(lengths[a.length][b.length]);
            return;
        }
        byte[] common = new byte[lengths[a.length][b.length]];
        List<Match> matches = matches(a, b, lengths, common);
        if (options.index()) {
            answerIndex(call.reply(), matches, common.length, options);
        } else {
            call.reply().bulk(common);
        }
    }

    private static byte[] text(@Nullable Entry entry) {
        if (entry == null) {
            return new byte[0];
        }
        if (entry.value() instanceof StringValue text) {
            return text.bytes();
        }
        throw new CommandError("ERR The specified keys must contain string values");
    }

    /** The dynamic programming table: the LCS length for each pair of prefixes. */
    private static int[][] lengths(byte[] a, byte[] b) {
        int[][] lengths = new int[a.length + 1][b.length + 1];
        for (int i = 1; i <= a.length; i++) {
            for (int j = 1; j <= b.length; j++) {
                lengths[i][j] = a[i - 1] == b[j - 1]
                        ? lengths[i - 1][j - 1] + 1
                        : Math.max(lengths[i - 1][j], lengths[i][j - 1]);
            }
        }
        return lengths;
    }

    /** Walks back from the ends, collecting the common string and its contiguous pieces, last one first. */
    private static List<Match> matches(byte[] a, byte[] b, int[][] lengths, byte[] common) {
        List<Match> matches = new ArrayList<>();
        int left = common.length;
        int length = 0;
        int i = a.length;
        int j = b.length;
        while (i > 0 && j > 0) {
            if (a[i - 1] == b[j - 1]) {
                common[--left] = a[--i];
                j--;
                length++;
                if (i > 0 && j > 0) {
                    continue;
                }
                matches.add(new Match(i, j, length));
                break;
            }
            if (length > 0) {
                matches.add(new Match(i, j, length));
                length = 0;
            }
            if (lengths[i - 1][j] > lengths[i][j - 1]) {
                i--;
            } else {
                j--;
            }
        }
        return matches;
    }

    private static void answerIndex(ReplyWriter reply, List<Match> matches, int length, Options options) {
        List<Match> shown = matches.stream()
                .filter(match -> match.length() >= options.minMatchLength())
                .toList();
        reply.map(2);
        reply.bulk("matches");
        reply.array(shown.size());
        for (Match match : shown) {
            reply.array(options.matchLengths() ? 3 : 2);
            range(reply, match.first(), match.length());
            range(reply, match.second(), match.length());
            if (options.matchLengths()) {
                reply.integer(match.length());
            }
        }
        reply.field("len", length);
    }

    private static void range(ReplyWriter reply, int from, int length) {
        reply.array(2);
        reply.integer(from);
        reply.integer(from + length - 1L);
    }
}
