package org.clusterarium.embeddednode.data.command;

import java.util.List;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;

/**
 * Where a command's keys are and how it accesses them (keySpec, server.h; addReplyCommandKeySpecs, server.c).
 *
 * @param flags as in COMMAND INFO, e.g. {@code RW access delete}
 * @param notes the notes in COMMAND INFO; null for none
 * @param begin where the search begins: an index, {@code WORD:from} or {@code ?}; null to use the key positions of the command table
 * @param find {@code lastkey,keystep,limit}, {@code #keynumidx,firstkey,keystep} or {@code ?}; empty if begin is null
 */
record KeySpecification(
        List<String> flags,
        @Nullable String notes,
        @Nullable String begin,
        String find) {
    private static final String UNKNOWN = "?";
    private static final List<String> RANGE = List.of("lastkey", "keystep", "limit");
    private static final List<String> NUMBER = List.of("keynumidx", "firstkey", "keystep");

    /** Reads {@code flag … [@begin find] [(notes)]}. */
    static KeySpecification of(String text) {
        int open = text.indexOf('(');
        String notes = open < 0 ? null : text.substring(open + 1, text.indexOf(')'));
        String use = (open < 0 ? text : text.substring(0, open)).trim();
        int at = use.indexOf('@');
        if (at < 0) {
            return new KeySpecification(List.of(use.split(" ")), notes, null, "");
        }
        String[] place = use.substring(at + 1).split(" ");
        return new KeySpecification(List.of(use.substring(0, at).trim().split(" ")), notes, place[0], place[1]);
    }

    /** Whether the arguments are shard channels, which hash to a slot as keys do. */
    boolean isNotKey() {
        return flags.contains("not_key");
    }

    /** Whether this specification may miss keys. redis-server then calls the command's own key finder, which reports the first specification's flags. */
    boolean isIncomplete() {
        return flags.contains("incomplete");
    }

    /** Whether the arguments of a call decide what happens to its keys. */
    boolean hasVariableFlags() {
        return flags.contains("variable_flags");
    }

    void write(ReplyWriter reply, CommandSpec row) {
        reply.map(notes == null ? 3 : 4);
        if (notes != null) {
            reply.field("notes", notes);
        }
        reply.bulk("flags");
        reply.set(flags, reply::simple);
        writeBegin(reply, begin == null ? Integer.toString(row.keys().first()) : begin);
        if (begin == null) {
            int last = row.keys().last() < 0
                    ? row.keys().last()
                    : row.keys().last() - row.keys().first();
            writeFind(reply, last + "," + row.keys().step() + ",0");
        } else {
            writeFind(reply, find);
        }
    }

    private static void writeBegin(ReplyWriter reply, String begin) {
        int colon = begin.indexOf(':');
        if (begin.equals(UNKNOWN)) {
            search(reply, "begin_search", "unknown", 0);
        } else if (colon < 0) {
            search(reply, "begin_search", "index", 1);
            reply.field("index", Integer.parseInt(begin));
        } else {
            search(reply, "begin_search", "keyword", 2);
            reply.field("keyword", begin.substring(0, colon));
            reply.field("startfrom", Integer.parseInt(begin.substring(colon + 1)));
        }
    }

    private static void writeFind(ReplyWriter reply, String find) {
        if (find.equals(UNKNOWN)) {
            search(reply, "find_keys", "unknown", 0);
            return;
        }
        boolean counted = find.startsWith("#");
        List<String> names = counted ? NUMBER : RANGE;
        String[] numbers = (counted ? find.substring(1) : find).split(",");
        search(reply, "find_keys", counted ? "keynum" : "range", names.size());
        for (int i = 0; i < names.size(); i++) {
            reply.field(names.get(i), Integer.parseInt(numbers[i]));
        }
    }

    private static void search(ReplyWriter reply, String step, String type, int fields) {
        reply.bulk(step);
        reply.map(2);
        reply.field("type", type);
        reply.bulk("spec");
        reply.map(fields);
    }
}
