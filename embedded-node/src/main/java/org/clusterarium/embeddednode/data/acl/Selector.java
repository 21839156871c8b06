package org.clusterarium.embeddednode.data.acl;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.Glob;
import org.clusterarium.embeddednode.data.command.KeyAccess;
import org.jspecify.annotations.Nullable;

/** One set of permissions of a user: commands with the keys and channels they may name (aclSelector, acl.c). */
final class Selector {
    static final int READ_AND_WRITE = KeyAccess.READ | KeyAccess.WRITE;

    private final CommandSet commands;
    /** Key patterns, each with the {@link KeyAccess} bits that it grants. */
    private final Map<String, Integer> keys = new LinkedHashMap<>();

    private final List<String> channels = new ArrayList<>();
    private boolean allKeys;
    private boolean allChannels;

    private Selector(CommandSet commands) {
        this.commands = commands;
    }

    Selector(CommandIndex index, boolean allChannels) {
        this(new CommandSet(index));
        this.allChannels = allChannels;
    }

    Selector copy() {
        Selector copy = new Selector(commands.copy());
        copy.keys.putAll(keys);
        copy.channels.addAll(channels);
        copy.allKeys = allKeys;
        copy.allChannels = allChannels;
        return copy;
    }

    CommandSet commands() {
        return commands;
    }

    boolean allowsAllKeys() {
        return allKeys;
    }

    boolean allowsAllChannels() {
        return allChannels;
    }

    /** The allowed channel patterns; empty if all channels are allowed. */
    List<String> channels() {
        return channels;
    }

    void allKeys(boolean allow) {
        allKeys = allow;
        keys.clear();
    }

    void allChannels(boolean allow) {
        allChannels = allow;
        channels.clear();
    }

    void addKeys(String pattern, int access) {
        keys.merge(pattern, access, (before, more) -> before | more);
    }

    void addChannel(String pattern) {
        if (!channels.contains(pattern)) {
            channels.add(pattern);
        }
    }

    /** Why this selector denies the call; null if it allows the call (ACLSelectorCheckCmd). */
    @Nullable
    Denial denial(Call call) {
        if (!allowsCommand(call)) {
            return Denial.OF_COMMAND;
        }
        if (!allKeys) {
            for (int at = 0; at < call.keys().size(); at++) {
                byte[] key = call.keys().get(at);
                if (!allowsKey(key, call.access(at))) {
                    return new Denial(Denial.Reason.KEY, at, key);
                }
            }
        }
        if (!allChannels) {
            for (int at = 1; at <= call.lastChannel(); at++) {
                byte[] channel = call.args()[at];
                if (!allowsChannel(channels, channel, call.hasPatterns())) {
                    return new Denial(Denial.Reason.CHANNEL, at, channel);
                }
            }
        }
        return null;
    }

    private boolean allowsCommand(Call call) {
        Command command = call.command();
        if (commands.allowsAll() || command.needsNoAuthentication) {
            return true;
        }
        int number = commands.index().number(command);
        return commands.allows(number)
                || commands.firstArguments(number).stream().anyMatch(call::beginsWith);
    }

    private boolean allowsKey(byte[] key, int access) {
        return keys.entrySet().stream()
                .anyMatch(pattern -> (pattern.getValue() & access) == access
                        && new Glob(Latin.bytes(pattern.getKey())).matches(key));
    }

    /** Whether this selector grants read access to all keys. */
    boolean allowsReadingAllKeys() {
        Integer star = keys.get("*");
        return allKeys || (star != null && (star & KeyAccess.READ) != 0);
    }

    /** Whether a channel matches one of the patterns. A subscription pattern must equal one of them literally (ACLCheckChannelAgainstList). */
    static boolean allowsChannel(List<String> patterns, byte[] channel, boolean isPattern) {
        String text = Latin.text(channel);
        return patterns.stream()
                .anyMatch(
                        pattern -> isPattern ? pattern.equals(text) : new Glob(Latin.bytes(pattern)).matches(channel));
    }

    String describeKeys() {
        if (allKeys) {
            return "~*";
        }
        List<String> words = new ArrayList<>();
        keys.forEach((pattern, access) ->
                words.add((access == READ_AND_WRITE ? "~" : access == KeyAccess.READ ? "%R~" : "%W~") + pattern));
        return String.join(" ", words);
    }

    String describeChannels() {
        List<String> words = new ArrayList<>();
        channels.forEach(pattern -> words.add("&" + pattern));
        return allChannels ? "&*" : String.join(" ", words);
    }

    /** This selector as a string of ACL rules (ACLDescribeSelector). */
    String describe() {
        String keyRules = describeKeys();
        String channelRules = describeChannels();
        return (keyRules.isEmpty() ? "" : keyRules + " ")
                + (allChannels ? "&* " : "resetchannels " + (channelRules.isEmpty() ? "" : channelRules + " "))
                + CommandRules.of(commands);
    }
}
