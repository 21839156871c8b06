package org.clusterarium.model.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.KeyPositions;

/** Which keys a command of the source changes, and whether the target knows the command. */
public final class CommandKeys {
    private static final int FLAGS = 2;
    private static final int FIRST = 3;
    private static final int LAST = 4;
    private static final int STEP = 5;

    /** Commands that carry values in the source's format, or read keys that they do not name. */
    private static final Set<String> NEVER_REPLAYED =
            Set.of("RESTORE", "RESTORE-ASKING", "SORT", "MOVE", "COPY", "EVAL", "EVALSHA");

    /** Commands that are not replayed, because the key would live longer by the delay of the migration. Servers before 7.0 replicate them unchanged. */
    private static final Set<String> RELATIVE_EXPIRY = Set.of("EXPIRE", "PEXPIRE", "SETEX", "PSETEX");

    /** Commands whose effect depends on which members of a set have expired. */
    private static final Set<String> READING_MEMBERS =
            Set.of("SUNIONSTORE", "SINTERSTORE", "SDIFFSTORE", "ZUNIONSTORE", "ZINTERSTORE", "ZDIFFSTORE", "SMOVE");

    /** Commands that Redis 8.12 sends to replicas, but neither lists nor accepts from a client. */
    private static final Map<String, Range> INTERNAL =
            Map.of("BITCONVERT", new Range(1, 1, 1), "BITROAROP", new Range(2, -1, 1));

    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]+(\\.[0-9]+)?");

    private final boolean hasKeepTtl;
    private final Map<String, Range> ranges = new HashMap<>(INTERNAL);
    private final KeyPositions keyPositions;
    private final Set<String> targetCommands = new HashSet<>();

    /** @param last counts from the end if it is negative */
    private record Range(int first, int last, int step) {}

    /** Creates the lookup from the COMMAND replies of source and target. */
    public CommandKeys(NodeReply source, NodeReply target) {
        // detect KEEPTTL by the ACL categories in COMMAND, because both came with Redis 6.0
        hasKeepTtl = source.items().stream().anyMatch(command -> command.items().size() > STEP + 1);
        keyPositions = KeyPositions.parse(source);
        for (NodeReply command : source.items()) {
            List<NodeReply> fields = command.items();
            boolean isMovable = fields.size() <= STEP
                    || fields.get(FLAGS).items().stream().anyMatch(NodeReply.Text.of("movablekeys")::equals);
            if (!isMovable && number(fields, FIRST) > 0 && number(fields, STEP) > 0) {
                ranges.put(name(command), new Range(number(fields, FIRST), number(fields, LAST), number(fields, STEP)));
            }
        }
        target.items().forEach(command -> targetCommands.add(name(command)));
    }

    private static String name(NodeReply command) {
        return command.items().stream()
                .findFirst()
                .flatMap(NodeReply::name)
                .orElse("")
                .toUpperCase(Locale.ROOT);
    }

    private static int number(List<NodeReply> fields, int position) {
        return fields.get(position) instanceof NodeReply.Int whole ? (int) whole.value() : 0;
    }

    /** Whether the command has the same effect in the target as it had in the source. */
    boolean canReplay(NodeCommand command, Replay.Expiring expiring) {
        String name = command.name();
        if (!targetCommands.contains(name) || NEVER_REPLAYED.contains(name) || RELATIVE_EXPIRY.contains(name)) {
            return false;
        } else if (expiring == Replay.Expiring.FIELDS && ranges.containsKey("SPEXPIREAT") && readsMembers(command)) {
            return false;
        } else if (name.equals("XADD")) {
            return !new StreamOptions(command).isIdempotent();
        } else if (!name.equals("SET")) {
            return true;
        } else if (command.size() == 3) {
            // do not replay a SET that may be an INCRBYFLOAT: before 6.0 it arrives so, and would remove the expiry
            return hasKeepTtl
                    || expiring == Replay.Expiring.NOTHING
                    || !DECIMAL.matcher(command.text(2)).matches();
        }
        return IntStream.range(3, command.size())
                .mapToObj(command::text)
                .noneMatch(option -> option.equalsIgnoreCase("EX") || option.equalsIgnoreCase("PX"));
    }

    private static boolean readsMembers(NodeCommand command) {
        // any other option of SADDEX is a condition, or keeps an expiry
        return command.name().equals("SADDEX")
                ? !command.text(command.text(2).equalsIgnoreCase("PXAT") ? 4 : 2)
                        .equalsIgnoreCase("MEMBERS")
                : READING_MEMBERS.contains(command.name());
    }

    /** Stops replaying a command that the target has refused, for example because of an option that is too new. */
    public void refused(String name) {
        targetCommands.remove(name);
    }

    /** Returns the keys that a command reads or writes; none for commands such as FLUSHALL. */
    public List<Key> of(int database, NodeCommand command) {
        String name = command.name();
        Range range = ranges.get(name);
        List<Key> keys = new ArrayList<>(2);
        if (range == null) {
            List<String> words =
                    IntStream.range(0, command.size()).mapToObj(command::text).toList();
            Set<Integer> found = new TreeSet<>(keyPositions.in(name, words));
            found.addAll(keyPositions.in(name + " " + command.text(1), words));
            if (name.equals("SORT")) {
                found.addAll(positionsAfter(command, "STORE"));
            }
            found.forEach(position -> keys.add(Key.of(database, command.word(position))));
            return keys;
        }
        int last = range.last() < 0 ? command.size() + range.last() : Math.min(range.last(), command.size() - 1);
        for (int position = range.first(); position <= last; position += range.step()) {
            keys.add(Key.of(database, command.word(position)));
        }
        if (name.equals("MOVE")) {
            keys.add(Key.of(Integer.parseInt(command.text(2)), command.word(1)));
        } else if (name.equals("COPY")) {
            positionsAfter(command, "DB")
                    .forEach(position -> keys.add(Key.of(Integer.parseInt(command.text(position)), command.word(2))));
        }
        return keys;
    }

    /** Positions of the words that follow an option. */
    private static List<Integer> positionsAfter(NodeCommand command, String option) {
        int firstOption = command.name().equals("COPY") ? 3 : 2;
        return IntStream.range(firstOption, command.size() - 1)
                .filter(position -> command.text(position).equalsIgnoreCase(option))
                .mapToObj(position -> position + 1)
                .toList();
    }

    /** The fields of a hash whose old value or expiry the effect of the command can depend on. */
    static List<byte[]> fields(NodeCommand command) {
        return switch (command.name()) {
            case "HINCRBY", "HINCRBYFLOAT" -> List.of(command.word(2));
            case "HSETEX" ->
                positionsAfter(command, "FIELDS").stream()
                        .limit(1)
                        .flatMapToInt(count -> IntStream.iterate(count + 1, at -> at < command.size(), at -> at + 2))
                        .mapToObj(command::word)
                        .toList();
            default -> List.of();
        };
    }

    /** The command in a form that a client may send, and as one command for each key where that has the same effect. */
    static List<NodeCommand> split(NodeCommand command) {
        List<NodeCommand> parts = new ArrayList<>();
        switch (command.name()) {
            case "DEL", "UNLINK" -> {
                for (int i = 1; i < command.size(); i++) {
                    parts.add(NodeCommand.of("UNLINK", command.word(i)));
                }
            }
            // a master only passes MSETNX on if it has set all keys
            case "MSET", "MSETNX" -> {
                for (int i = 1; i + 1 < command.size(); i += 2) {
                    parts.add(NodeCommand.of("SET", command.word(i), command.word(i + 1)));
                }
            }
            case "XADD", "XTRIM" -> parts.add(new StreamOptions(command).withoutLimit());
            default -> parts.add(command);
        }
        return parts;
    }
}
