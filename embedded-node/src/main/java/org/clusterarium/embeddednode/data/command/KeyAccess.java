package org.clusterarium.embeddednode.data.command;

import java.util.List;

/**
 * Determines whether a call reads a key's content, writes it, or both, for ACL checks. EXISTS and OBJECT do neither: the user only needs a pattern that matches the
 * key. A command's first key uses its first key specification; all other keys use the last.
 */
public final class KeyAccess {
    /** The content of the key goes into the reply or to another key. */
    public static final int READ = 1;

    /** The key is made, changed or deleted. */
    public static final int WRITE = 2;

    private static final List<String> READS = List.of("RO", "access");
    private static final List<String> CHANGES = List.of("RW", "access", "update");
    private static final List<String> REPLACES = List.of("OW", "update");

    private KeyAccess() {}

    /**
     * {@link #READ} and {@link #WRITE} for one key of a call (ACLSelectorCheckKey, acl.c).
     *
     * @param index of the key among {@link Command#keys}
     */
    public static int of(Command command, byte[][] args, int index) {
        int access = 0;
        for (String flag : flags(command, args, index)) {
            access |= switch (flag) {
                case "access" -> READ;
                case "insert", "update", "delete" -> WRITE;
                default -> 0;
            };
        }
        return access;
    }

    /** The flags that COMMAND GETKEYSANDFLAGS reports for one key of a call; parameters as in {@link #of}. */
    static List<String> flags(Command command, byte[][] args, int index) {
        List<KeySpecification> known = command.keySpecifications();
        KeySpecification first = known.get(0);
        if (first.hasVariableFlags()) {
            return command.spec().name().equals("set")
                    ? answersOldValue(args) ? CHANGES : REPLACES
                    : onlyReads(args) ? READS : CHANGES;
        }
        KeySpecification last = known.get(known.size() - 1);
        return index == 0 || last.isIncomplete() ? first.flags() : last.flags();
    }

    /** Whether a SET has the GET option (setGetKeys, db.c). */
    private static boolean answersOldValue(byte[][] args) {
        for (int at = 3; at < args.length; at++) {
            if (Arguments.is(args[at], "get")) {
                return true;
            }
        }
        return false;
    }

    /** Whether a BITFIELD has only GET operations; invalid arguments count as a write (bitfieldGetKeys, db.c). */
    private static boolean onlyReads(byte[][] args) {
        int at = 2;
        while (at < args.length) {
            int left = args.length - at - 1;
            if (Arguments.is(args[at], "get") && left >= 2) {
                at += 3;
            } else if (Arguments.is(args[at], "overflow") && left >= 1) {
                at += 2;
            } else {
                return false;
            }
        }
        return true;
    }
}
