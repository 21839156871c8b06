package org.clusterarium.embeddednode.node;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.keyspace.Keyspace;
import org.clusterarium.model.topology.HashSlot;

/**
 * Translates writes that came with redis-server 8.4 and 8.6 into older commands with the same result. Masters and append-only files contain only
 * writes that took place, so no condition is checked again.
 */
final class NewerWrites {
    private static final List<String> CONDITIONS = List.of("ifeq", "ifne", "ifdeq", "ifdne");
    private static final List<String> EXISTENCE = List.of("nx", "xx");

    private NewerWrites() {}

    /** Returns the commands to execute instead: the command itself if it needs no translation, none if it changes no data that this node stores. */
    static List<byte[][]> translate(byte[][] args, Keyspace keyspace) {
        if (args.length < 2) {
            return List.<byte[][]>of(args);
        }
        return switch (word(args[0])) {
            case "set" -> List.<byte[][]>of(withoutCondition(args));
            case "delex" -> List.<byte[][]>of(new byte[][] {Arguments.bytes("DEL"), args[1]});
            case "msetex" -> setEach(args);
            case "xadd" -> add(args);
            case "xcfgset", "xidmprecord" -> List.of();
            case "trimslots" -> deleteSlots(args, keyspace);
            case "cluster" -> isMigrationNotice(args) ? List.of() : List.<byte[][]>of(args);
            default -> List.<byte[][]>of(args);
        };
    }

    private static String word(byte[] argument) {
        return Arguments.lowerCase(argument);
    }

    private static byte[][] withoutCondition(byte[][] args) {
        for (int at = 3; at + 1 < args.length; at++) {
            if (CONDITIONS.contains(word(args[at]))) {
                return without(args, at, at + 2);
            }
        }
        return args;
    }

    /** {@code MSETEX numkeys key value … [NX | XX] [PXAT time | KEEPTTL]}. */
    private static List<byte[][]> setEach(byte[][] args) {
        int end = 2 + 2 * Arguments.integer(args[1], 1, args.length / 2 - 1);
        List<byte[]> options = new ArrayList<>(List.of(args).subList(end, args.length));
        options.removeIf(option -> EXISTENCE.contains(word(option)));
        List<byte[][]> all = new ArrayList<>();
        for (int at = 2; at < end; at += 2) {
            List<byte[]> set = new ArrayList<>(List.of(Arguments.bytes("SET"), args[at], args[at + 1]));
            set.addAll(options);
            all.add(set.toArray(byte[][]::new));
        }
        return all;
    }

    /** Removes the idempotency options from XADD. A resent entry has {@code *} as its id and is dropped, because the stream already contains it. */
    private static List<byte[][]> add(byte[][] args) {
        int at = 2;
        while (at + 3 < args.length) {
            switch (word(args[at])) {
                case "nomkstream" -> at++;
                case "maxlen", "minid" -> at += Arguments.is(args[at + 1], "=") ? 3 : 2;
                case "idmpauto" -> {
                    return addOnce(args, at, at + 2);
                }
                case "idmp" -> {
                    return addOnce(args, at, at + 3);
                }
                default -> {
                    return List.<byte[][]>of(args);
                }
            }
        }
        return List.<byte[][]>of(args);
    }

    private static List<byte[][]> addOnce(byte[][] args, int producer, int id) {
        return Arguments.is(args[id], "*") ? List.of() : List.<byte[][]>of(without(args, producer, id));
    }

    private static byte[][] without(byte[][] args, int from, int to) {
        List<byte[]> words = new ArrayList<>(List.of(args));
        words.subList(from, to).clear();
        return words.toArray(byte[][]::new);
    }

    /** Translates {@code TRIMSLOTS RANGES number first last …} into a DEL for each key of these slots, which another master now owns. */
    private static List<byte[][]> deleteSlots(byte[][] args, Keyspace keyspace) {
        List<byte[][]> all = new ArrayList<>();
        for (int at = 3; at + 1 < args.length; at += 2) {
            int last = Arguments.integer(args[at + 1], 0, HashSlot.COUNT - 1);
            for (int slot = Arguments.integer(args[at], 0, last); slot <= last; slot++) {
                for (byte[] key : keyspace.keysInSlot(slot, Integer.MAX_VALUE)) {
                    all.add(new byte[][] {Arguments.bytes("DEL"), key});
                }
            }
        }
        return all;
    }

    /** Whether this is CLUSTER SYNCSLOTS CONF, which informs replicas about slot migrations. */
    private static boolean isMigrationNotice(byte[][] args) {
        return args.length > 2 && Arguments.is(args[1], "syncslots") && Arguments.is(args[2], "conf");
    }
}
