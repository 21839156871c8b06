package org.clusterarium.embeddednode.lua;

import java.nio.charset.StandardCharsets;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/**
 * Writes what a script returns as a reply (luaReplyToRedisReply, script_lua.c).
 *
 * @param protocol the version of RESP that the script chose for its own calls
 */
record Results(Meter meter, ReplyWriter reply, int protocol) {
    private static final int MAX_DEPTH = 200;
    private static final int BYTES_PER_VALUE = 16;

    void write(LuaValue value, int depth) {
        meter.allocate(BYTES_PER_VALUE);
        if (depth > MAX_DEPTH) {
            reply.error("ERR reached lua stack limit");
        } else if (value instanceof LuaString string) {
            meter.allocate(string.m_length);
            reply.bulk(string.m_bytes, string.m_offset, string.m_length);
        } else if (value instanceof LuaNumber) {
            reply.integer(Values.toLong(value.todouble()));
        } else if (value instanceof Table table) {
            writeTable(table, depth + 1);
        } else if (value.isboolean() && protocol == 3 && reply.protocol() == 3) {
            line('#', Values.string(value.toboolean() ? "t" : "f"));
        } else if (value.isboolean() && (protocol == 3 || value.toboolean())) {
            reply.integer(value.toboolean() ? 1 : 0);
        } else {
            reply.nullBulk();
        }
    }

    private void writeTable(Table table, int depth) {
        if (table.rawget(Replies.ERR) instanceof LuaString error) {
            line('-', error);
        } else if (table.rawget(Replies.OK) instanceof LuaString status) {
            line('+', status);
        } else if (table.rawget(Replies.DOUBLE) instanceof LuaNumber number) {
            reply.floating(number.todouble());
        } else if (table.rawget(Replies.BIG_NUMBER) instanceof LuaString digits) {
            if (reply.protocol() == 3) {
                line('(', digits);
            } else {
                write(Values.string(oneLine(digits)), depth);
            }
        } else if (table.rawget(Replies.VERBATIM) instanceof Table text
                && text.rawget(Replies.FORMAT) instanceof LuaString format
                && text.rawget(Replies.STRING) instanceof LuaString string) {
            writeVerbatim(format, string);
        } else {
            writeCollection(table, depth);
        }
    }

    private void writeCollection(Table table, int depth) {
        if (table.rawget(Replies.MAP) instanceof Table map) {
            reply.map(TableShape.of(map).entries());
            map.forEach((key, value) -> {
                write(key, depth);
                write(value, depth);
            });
        } else if (table.rawget(Replies.SET) instanceof Table set) {
            reply.set(TableShape.of(set).entries());
            set.forEach((key, value) -> write(key, depth));
        } else {
            int size = 0;
            while (!table.rawget(size + 1).isnil()) {
                size++;
            }
            reply.array(size);
            for (int i = 1; i <= size; i++) {
                write(table.rawget(i), depth);
            }
        }
    }

    private void writeVerbatim(LuaString format, LuaString string) {
        if (reply.protocol() == 2) {
            write(string, 0);
        } else {
            String content = (Values.text(format) + "   ").substring(0, 3) + ":" + Values.text(string);
            raw("=" + content.length() + "\r\n" + content);
        }
    }

    private void line(char type, LuaString text) {
        raw(type + oneLine(text));
    }

    private void raw(String line) {
        meter.allocate(line.length());
        reply.raw((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String oneLine(LuaString text) {
        return Values.text(text).replace('\r', ' ').replace('\n', ' ');
    }
}
