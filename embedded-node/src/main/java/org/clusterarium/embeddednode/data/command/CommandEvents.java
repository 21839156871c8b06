package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.config.EventClass.GENERIC;
import static org.clusterarium.embeddednode.config.EventClass.HASH;
import static org.clusterarium.embeddednode.config.EventClass.LIST;
import static org.clusterarium.embeddednode.config.EventClass.SET;
import static org.clusterarium.embeddednode.config.EventClass.SORTED_SET;
import static org.clusterarium.embeddednode.config.EventClass.STREAM;
import static org.clusterarium.embeddednode.config.EventClass.STRING;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.data.keyspace.Databases;

/**
 * Emits the keyspace events of a write command, derived from its arguments or from the commands propagated in its place. Where the arguments are not enough, as for
 * DEL with several keys, the command calls {@link Databases#event} itself.
 */
public record CommandEvents(Databases keyspace, int db) {
    /** Commands whose events keep the original command name, although other commands are propagated to replicas. */
    private static final Set<String> AS_SENT = Set.of("incrbyfloat", "hincrbyfloat", "spop");

    private static final Set<String> OWN_EVENTS = Set.of("del", "unlink", "xreadgroup", "xclaim", "xautoclaim");
    private static final Set<String> EXPIRY_OPTIONS = Set.of("ex", "px", "exat", "pxat");

    /**
     * Emits the events of an executed command.
     *
     * @param propagated the commands propagated to replicas in its place; empty if the call itself is propagated
     */
    public void executed(Command command, byte[][] args, List<byte[][]> propagated) {
        String name = command.spec().name();
        if (name.equals("sort") || name.startsWith("georadius")) {
            List<byte[]> keys = command.keys(args);
            boolean sorts = name.equals("sort");
            stored(sorts ? LIST : SORTED_SET, sorts ? "sortstore" : "georadiusstore", keys.get(keys.size() - 1));
        } else if (args.length > 1 && !OWN_EVENTS.contains(name)) {
            if (propagated.isEmpty() || AS_SENT.contains(name)) {
                of(name, args);
            } else {
                propagated.forEach(words -> of(word(words[0]), words));
            }
        }
    }

    private static String word(byte[] argument) {
        return Arguments.printable(argument, 32).toLowerCase(Locale.ROOT);
    }

    private void of(String name, byte[][] args) {
        byte[] key = args[1];
        switch (name) {
            case "del", "persist", "restore" -> emit(GENERIC, name, key);
            case "restore-asking" -> emit(GENERIC, "restore", key);
            case "pexpireat" -> emit(GENERIC, "expire", key);
            case "set", "setnx" -> set(args);
            case "mset", "msetnx" -> {
                for (int at = 1; at < args.length; at += 2) {
                    emit(STRING, "set", args[at]);
                }
            }
            case "append", "setrange", "incrbyfloat", "setbit", "pfadd" -> emit(STRING, name, key);
            case "incr", "decr", "incrby", "decrby" -> emit(STRING, "incrby", key);
            case "bitfield" -> emit(STRING, "setbit", key);
            case "pfmerge" -> emit(STRING, "pfadd", key);
            case "bitop" -> stored(STRING, "set", args[2]);
            case "xdel", "xtrim", "xsetid" -> emit(STREAM, name, key);
            case "xgroup|create", "xgroup|setid", "xgroup|destroy", "xgroup|createconsumer", "xgroup|delconsumer" ->
                emit(STREAM, name.replace('|', '-'), args[2]);
            default -> ofCollection(name, args, key);
        }
    }

    private void ofCollection(String name, byte[][] args, byte[] key) {
        switch (name) {
            case "lpush", "rpush", "lpushx", "rpushx" -> emit(LIST, name.replace("x", ""), key);
            case "linsert", "lset" -> emit(LIST, name, key);
            case "lpop", "rpop", "lrem", "ltrim" -> removed(LIST, name, key);
            case "rpoplpush" -> moved(args, false, true);
            case "lmove" -> moved(args, Arguments.is(args[3], "left"), Arguments.is(args[4], "left"));
            case "hset", "hsetnx", "hmset" -> emit(HASH, "hset", key);
            case "hincrby", "hincrbyfloat", "hpersist" -> emit(HASH, name, key);
            case "hsetex" -> {
                emit(HASH, "hset", key);
                if (Arrays.stream(args, 2, 5).anyMatch(option -> Arguments.is(option, "pxat"))) {
                    emit(HASH, "hexpire", key);
                }
            }
            case "hpexpireat" -> emit(HASH, "hexpire", key);
            case "hdel" -> removed(HASH, name, key);
            case "sadd" -> emit(SET, name, key);
            case "srem", "spop" -> removed(SET, name, key);
            case "sinterstore", "sunionstore", "sdiffstore" -> stored(SET, name, key);
            case "zrem", "zpopmin", "zpopmax", "zremrangebyrank", "zremrangebyscore", "zremrangebylex" ->
                removed(SORTED_SET, name, key);
            case "zinterstore", "zunionstore", "zdiffstore", "zrangestore", "geosearchstore" ->
                stored(SORTED_SET, name, key);
            default -> {}
        }
    }

    private void set(byte[][] args) {
        emit(STRING, "set", args[1]);
        if (Arrays.stream(args, 3, args.length).anyMatch(option -> EXPIRY_OPTIONS.contains(word(option)))) {
            emit(GENERIC, "expire", args[1]);
        }
    }

    private void moved(byte[][] args, boolean fromLeft, boolean toLeft) {
        emit(LIST, toLeft ? "lpush" : "rpush", args[2]);
        removed(LIST, fromLeft ? "lpop" : "rpop", args[1]);
    }

    /** Emits the event for removed elements, followed by {@code del} if the key is now gone. */
    public void removed(EventClass kind, String event, byte[] key) {
        emit(kind, event, key);
        if (!keyspace.db(db).isStored(key)) {
            emit(GENERIC, "del", key);
        }
    }

    /** Emits the event for a stored result, or {@code del} if an empty result deleted the key. */
    private void stored(EventClass kind, String event, byte[] key) {
        boolean exists = keyspace.db(db).isStored(key);
        emit(exists ? kind : GENERIC, exists ? event : "del", key);
    }

    private void emit(EventClass kind, String event, byte[] key) {
        keyspace.event(db, kind, event, key);
    }
}
