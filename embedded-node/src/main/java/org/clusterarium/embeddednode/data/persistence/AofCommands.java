package org.clusterarium.embeddednode.data.persistence;

import static org.clusterarium.embeddednode.data.command.Arguments.bytes;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.data.keyspace.HashValue;
import org.clusterarium.embeddednode.data.keyspace.ListValue;
import org.clusterarium.embeddednode.data.keyspace.SetValue;
import org.clusterarium.embeddednode.data.keyspace.SortedSetValue;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.clusterarium.embeddednode.data.keyspace.Value;
import org.clusterarium.embeddednode.data.rdb.DatasetParts;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.embeddednode.resp.CommandEncoder;

/**
 * Writes a dataset as the commands that recreate it ({@code rewriteAppendOnlyFileRio}), for {@code aof-use-rdb-preamble no}. Streams use RESTORE, because commands
 * cannot recreate the whole state of their groups. Arrays use RESTORE too.
 */
final class AofCommands implements DatasetParts {
    /** {@code AOF_REWRITE_ITEMS_PER_CMD}. */
    private static final int ITEMS_PER_COMMAND = 64;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final List<byte[]> command = new ArrayList<>();
    private int database = -1;

    @Override
    public void library(byte[] code) {
        write(bytes("FUNCTION"), bytes("LOAD"), code);
    }

    @Override
    public void entry(int db, byte[] key, Value value, long expireAtMillis) {
        if (db != database) {
            database = db;
            write(bytes("SELECT"), bytes(db));
        }
        if (value instanceof StringValue string) {
            write(bytes("SET"), key, string.bytes());
        } else if (value instanceof ListValue list) {
            list.forEach(element -> add("RPUSH", key, element));
        } else if (value instanceof SetValue set) {
            set.forEachMember(member -> add("SADD", key, member));
        } else if (value instanceof HashValue hash) {
            hash.forEachField((field, content) -> add("HMSET", key, field, content));
            send();
            expireFields(key, hash);
        } else if (value instanceof SortedSetValue sorted) {
            sorted.forEachMember(member -> add("ZADD", key, score(member.score()), member.key()));
        } else {
            write(bytes("RESTORE"), key, bytes("0"), DumpPayload.of(value, true));
        }
        send();
        if (expireAtMillis != NO_EXPIRY) {
            write(bytes("PEXPIREAT"), key, bytes(expireAtMillis));
        }
    }

    private void expireFields(byte[] key, HashValue hash) {
        if (hash.expiringFields() > 0) {
            hash.forEachField((field, content) -> {
                long expireAt = hash.expireAt(field);
                if (expireAt != NO_EXPIRY) {
                    write(bytes("HPEXPIREAT"), key, bytes(expireAt), bytes("FIELDS"), bytes("1"), field);
                }
            });
        }
    }

    private static byte[] score(double score) {
        return bytes(Double.isInfinite(score) ? (score > 0 ? "inf" : "-inf") : Double.toString(score));
    }

    private void add(String name, byte[] key, byte[]... item) {
        if (command.isEmpty()) {
            command.add(bytes(name));
            command.add(key);
        }
        command.addAll(List.of(item));
        if (command.size() >= 2 + ITEMS_PER_COMMAND * item.length) {
            send();
        }
    }

    private void send() {
        if (!command.isEmpty()) {
            write(command.toArray(byte[][]::new));
            command.clear();
        }
    }

    private void write(byte[]... words) {
        out.writeBytes(CommandEncoder.encode(words));
    }

    @Override
    public int pending() {
        return out.size();
    }

    @Override
    public byte[] take() {
        byte[] bytes = out.toByteArray();
        out.reset();
        return bytes;
    }

    @Override
    public void end() {
        // A file of commands has no trailer.
    }
}
