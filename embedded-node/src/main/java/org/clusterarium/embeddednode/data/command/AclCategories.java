package org.clusterarium.embeddednode.data.command;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;

/** Computes a command's ACL categories from its flags and group, plus the per-command exceptions of redis-server 7.0 (commands/*.json). */
public final class AclCategories {
    /** All categories in the order of ACL CAT. */
    public static final List<String> ALL = List.of(
            ("keyspace read write set sortedset list hash string bitmap hyperloglog geo stream pubsub admin fast slow "
                            + "blocking dangerous connection transaction scripting")
                    .split(" "));

    /** Further categories of a container command and all its sub-commands. */
    private static final Map<String, List<String>> ADDED = CommandTips.byName(List.of(
            "@list = sort sort_ro",
            "@set = sort sort_ro",
            "@sortedset = sort sort_ro",
            "@connection = asking readonly readwrite command wait",
            "@keyspace = dbsize flushall flushdb restore-asking swapdb",
            "@admin = lastsave role",
            "@dangerous = flushall flushdb info keys lastsave migrate restore restore-asking role swapdb",
            "@dangerous = sort sort_ro"));

    private static final Map<String, List<String>> REMOVED = CommandTips.byName(List.of(
            "@connection = client",
            "@keyspace = object wait sort sort_ro",
            "@read = eval_ro evalsha_ro fcall_ro",
            "@scripting = script function",
            "@stream = xgroup xinfo"));

    private AclCategories() {}

    /** The command's ACL categories, sorted and prefixed with {@code @}. */
    public static Set<String> of(CommandSpec spec) {
        Set<String> categories = ofFlags(spec);
        String group = spec.doc().group().replace("-", "");
        if (group.equals("generic")) {
            categories.add("@keyspace");
        } else if (group.equals("transactions")) {
            categories.add("@transaction");
        } else if (ALL.contains(group) && !group.equals("pubsub")) {
            categories.add("@" + group);
        }
        categories.addAll(ADDED.getOrDefault(spec.name().split("\\|")[0], List.of()));
        categories.removeAll(REMOVED.getOrDefault(spec.name(), List.of()));
        return categories;
    }

    private static Set<String> ofFlags(CommandSpec spec) {
        Set<String> categories = new TreeSet<>();
        categories.add(spec.is(CommandFlag.FAST) ? "@fast" : "@slow");
        if (spec.is(CommandFlag.WRITE)) {
            categories.add("@write");
        }
        if (spec.is(CommandFlag.READONLY)) {
            categories.add("@read");
        }
        if (spec.is(CommandFlag.ADMIN)) {
            categories.add("@admin");
            categories.add("@dangerous");
        }
        if (spec.is(CommandFlag.BLOCKING)) {
            categories.add("@blocking");
        }
        if (spec.is(CommandFlag.PUBSUB)) {
            categories.add("@pubsub");
        }
        return categories;
    }
}
