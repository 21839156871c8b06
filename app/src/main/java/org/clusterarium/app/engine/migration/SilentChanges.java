package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.SilentChange;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Finds the changes that the source has not replicated. If INFO commandstats has counted a {@link SilentChange} since the last search, it compares the keys of
 * that type again. Only {@link #explains} may be called by another thread than that of the migration.
 */
final class SilentChanges {
    private final Direction run;
    private final List<SilentChange> possible;

    /** The calls on each master before the last complete search. */
    private final Map<SilentChange, Map<NodeAddress, OptionalLong>> searched = new EnumMap<>(SilentChange.class);

    SilentChanges(Direction run) {
        this.run = run;
        possible = Stream.of(SilentChange.values())
                .filter(change -> change.affects(run.values.from().versions()))
                .toList();
    }

    /** The commands that may have run since their keys were searched, with their calls. A master that does not count may have run all. */
    private Map<SilentChange, Map<NodeAddress, OptionalLong>> due(Links source) {
        Map<SilentChange, Map<NodeAddress, OptionalLong>> due = counted(source);
        due.entrySet()
                .removeIf(calls -> calls.getValue().equals(searched.get(calls.getKey()))
                        && !calls.getValue().containsValue(OptionalLong.empty()));
        return due;
    }

    /** The commands that any master may have run at all. */
    private Map<SilentChange, Map<NodeAddress, OptionalLong>> counted(Links source) {
        Map<SilentChange, Map<NodeAddress, OptionalLong>> counted = new EnumMap<>(SilentChange.class);
        List<NodeAddress> masters =
                possible.isEmpty() ? List.of() : run.from.lastLayout().addresses();
        source.exchange(Links.each(masters, NodeCommand.of("INFO", "commandstats")))
                .forEach((master, replies) -> {
                    InfoReply statistics = InfoReply.of(replies.getFirst());
                    for (SilentChange change : possible) {
                        OptionalLong calls = change.calls(statistics);
                        if (!calls.equals(OptionalLong.of(0))) {
                            counted.computeIfAbsent(change, first -> new HashMap<>())
                                    .put(master, calls);
                        }
                    }
                });
        return counted;
    }

    /** Whether such a command explains why a key differs, so that no client need have written it to the target. */
    boolean explains(Key key, Links source, Links target) {
        return counted(source).entrySet().stream()
                .filter(calls -> calls.getValue().values().stream().anyMatch(OptionalLong::isPresent))
                .map(Map.Entry::getKey)
                .anyMatch(change ->
                        !changed(change, List.of(key), source, target, false).isEmpty());
    }

    /**
     * Compares the keys that may have changed, and has those copied again that have. While clients write, that includes some that only lag.
     *
     * @param goesOn is asked after each page, with its number of keys
     * @return the commands whose keys were not all compared
     */
    List<SilentChange> search(IntPredicate goesOn) {
        List<SilentChange> open = new ArrayList<>();
        due(run.source).forEach((change, calls) -> {
            KeySearch search = run.values.from().has(Ability.ACL) ? KeySearch.ofType(change.type()) : KeySearch.ALL;
            boolean isComplete = search.run(
                    run.source,
                    run.from.lastLayout(),
                    run.values.to().databases(),
                    Integer.MAX_VALUE,
                    keys -> run.copyAgain(changed(change, keys, run.source, run.target.links(), true))
                            && goesOn.test(keys.size()));
            if (isComplete) {
                searched.put(change, calls);
            } else {
                open.add(change);
            }
        });
        return open;
    }

    /** The commands that may have run since their keys were searched. */
    List<SilentChange> unsearched() {
        return List.copyOf(due(run.source).keySet());
    }

    /** Makes the next search compare again, because keys that it has found may not have been copied. */
    void forget() {
        searched.clear();
    }

    /** @param withUnanswered whether a key counts as changed if a side does not answer the question */
    private List<Key> changed(SilentChange change, List<Key> keys, Links source, Links target, boolean withUnanswered) {
        Map<Key, NodeReply> originals = source.askEachKey(run.from.lastLayout(), keys, change::question);
        Map<Key, NodeReply> copies = target.askEachKey(run.to.lastLayout(), keys, change::question);
        return keys.stream()
                .filter(key -> {
                    NodeReply original = originals.getOrDefault(key, NodeReply.Unreachable.CLOSED);
                    NodeReply copy = copies.getOrDefault(key, NodeReply.Unreachable.CLOSED);
                    boolean isOfOtherType = original instanceof NodeReply.Error error
                            && error.code().equals("WRONGTYPE");
                    return original.isOk() && copy.isOk()
                            ? change.isShownBy(original, copy)
                            : withUnanswered && !isOfOtherType;
                })
                .toList();
    }
}
