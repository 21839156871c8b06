package org.clusterarium.test.operation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.model.topology.HashSlot;

/** Three keys in one slot, which get the commands of one family. Not thread-safe. */
final class KeyGroup {
    /** Expiries are multiples of this, and are compared as such. A moved key keeps the time that it has left, not the exact moment. */
    private static final long EXPIRY_SECONDS = 1_000_000;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$[A-Z]+");

    /** Lists the type, expiry and content of each key that exists, in a form that is the same for all servers and encodings. */
    private static final String READ = """
            local function flat(x)
              if type(x) ~= 'table' then return tostring(x) end
              local all = {}
              for i, item in ipairs(x) do all[i] = flat(item) end
              return '(' .. table.concat(all, ' ') .. ')'
            end
            local function field(list, name)
              for i = 1, #list, 2 do if list[i] == name then return list[i + 1] end end
            end
            local function expiry(seconds) return math.floor(seconds / %d + 0.5) end
            local found = {}
            for _, key in ipairs(KEYS) do
              local kind, value = redis.call('TYPE', key).ok, {}
              if kind == 'string' then value = redis.call('GET', key)
              elseif kind == 'list' then value = redis.call('LRANGE', key, 0, -1)
              elseif kind == 'array' then value = redis.call('ARSCAN', key, 0, 100000000)
              elseif kind == 'set' then value = redis.call('SMEMBERS', key) table.sort(value)
              elseif kind == 'zset' then
                value = redis.call('ZRANGE', key, 0, -1, 'WITHSCORES')
                for i = 2, #value, 2 do value[i] = string.format('%%.17g', tonumber(value[i])) end
              elseif kind == 'hash' then
                for i, name in ipairs(redis.call('HKEYS', key)) do
                  local left = ARGV[1] == 'true' and redis.call('HTTL', key, 'FIELDS', 1, name)[1] or -1
                  value[i] = flat({name, redis.call('HGET', key, name), expiry(left)})
                end
                table.sort(value)
              elseif kind == 'stream' then
                value = {redis.call('XRANGE', key, '-', '+'), field(redis.call('XINFO', 'STREAM', key), 'last-generated-id')}
                for _, group in ipairs(redis.call('XINFO', 'GROUPS', key)) do
                  local name = field(group, 'name')
                  table.insert(value, {name, field(group, 'last-delivered-id'), redis.call('XPENDING', key, name)})
                end
              end
              if kind ~= 'none' then table.insert(found, flat({key, kind, expiry(redis.call('TTL', key)), value})) end
            end
            return found
            """.formatted(EXPIRY_SECONDS);

    private final String tag;
    private final WriteFamily family;
    private final int database;
    private final int slot;
    private final List<String> history = new ArrayList<>();
    private int number = 10;

    KeyGroup(int index, WriteFamily family, int database) {
        this.tag = "{" + index + "}";
        this.family = family;
        this.database = database;
        this.slot = HashSlot.of(tag.getBytes(StandardCharsets.US_ASCII));
    }

    /** A key of this group. */
    String key() {
        return tag + "a";
    }

    WriteFamily family() {
        return family;
    }

    int database() {
        return database;
    }

    int slot() {
        return slot;
    }

    /** Fills in a template. Several commands come between MULTI and EXEC. */
    List<List<String>> commands(String template, Random random, String payload) {
        number++;
        boolean isSwapped = random.nextInt(3) == 0;
        long seconds = EXPIRY_SECONDS * (1 + random.nextInt(9));
        long at = System.currentTimeMillis() / 1_000 + seconds;
        Map<String, Object> values = Map.ofEntries(
                Map.entry("$A", tag + (isSwapped ? "b" : "a")),
                Map.entry("$B", tag + (isSwapped ? "a" : "b")),
                Map.entry("$C", tag + "c"),
                Map.entry("$N", number),
                Map.entry("$OLD", number - 1 - random.nextInt(6)),
                Map.entry("$V", "v" + number + "x".repeat(random.nextInt(80))),
                Map.entry("$F", "f" + random.nextInt(3)),
                Map.entry("$I", random.nextInt(10)),
                Map.entry("$SECONDS", seconds),
                Map.entry("$MILLIS", seconds * 1_000),
                Map.entry("$AT", at),
                Map.entry("$MILLISAT", at * 1_000));
        List<List<String>> commands = new ArrayList<>();
        for (String command : template.split(";")) {
            commands.add(Stream.of(command.split(" "))
                    .map(word -> word.equals("$PAYLOAD")
                            ? payload
                            : PLACEHOLDER.matcher(word).replaceAll(name -> "" + values.get(name.group())))
                    .toList());
        }
        if (commands.size() > 1) {
            commands.addFirst(List.of("MULTI"));
            commands.add(List.of("EXEC"));
        }
        return commands;
    }

    /** The command that returns one text for each key that exists. */
    List<String> read(boolean hasFieldExpiry) {
        return List.of("EVAL", READ, "3", tag + "a", tag + "b", tag + "c", "" + hasFieldExpiry);
    }

    /** Notes a write for the message of a failure. */
    void note(List<List<String>> commands, Object reply) {
        if (history.size() == 12) {
            history.removeFirst();
        }
        history.add(commands + " -> " + reply);
    }

    @Override
    public String toString() {
        return tag + " in slot " + slot + ", database " + database + ", after\n" + String.join("\n", history);
    }
}
