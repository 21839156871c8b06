package org.clusterarium.views.key;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeySearch.Match;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.PrefixNode;

/**
 * A row of the tree of keys: a key, or a prefix that several keys share.
 *
 * @param name of the key, or the whole prefix
 * @param keys how many of the listed keys it stands for
 * @param bytes of memory that they take; 0 if no server has reported it
 * @param found empty for a prefix
 * @param children the largest first
 */
record KeyRow(String name, long keys, long bytes, Optional<Match> found, List<KeyRow> children) {
    /** Longer names are cut: clients choose the names, and each separator in a name adds a level of recursion. */
    private static final int MAX_PREFIX_LENGTH = 200;

    /** The uppermost rows, the largest first. A prefix that has only one key gets no row. */
    static List<KeyRow> tree(List<Match> keys) {
        Map<String, Match> byPath = new HashMap<>();
        for (Match key : keys) {
            String name = key.key().name();
            boolean isLong = name.length() > MAX_PREFIX_LENGTH;
            // add a number to a name that is cut, so that it stays unique
            byPath.put(isLong ? name.substring(0, MAX_PREFIX_LENGTH) + " " + byPath.size() : name, key);
        }
        PrefixNode all = PrefixNode.of(byPath.entrySet().stream()
                .map(key ->
                        new KeyGroup(key.getKey(), 1, Math.max(0, key.getValue().bytes())))
                .toList());
        // "" is a valid key name; if it is the only key, the root itself is its row
        boolean hasOnlyEmptyName = all.children().isEmpty() && all.keys() > 0;
        return rows(hasOnlyEmptyName ? List.of(all) : all.children(), byPath);
    }

    private static List<KeyRow> rows(List<PrefixNode> nodes, Map<String, Match> byPath) {
        List<KeyRow> rows = new ArrayList<>();
        for (PrefixNode node : nodes) {
            Optional<Match> key = Optional.ofNullable(node.children().isEmpty() ? byPath.get(node.name()) : null);
            String name = key.map(one -> one.key().name()).orElse(node.name());
            rows.add(new KeyRow(name, node.keys(), node.bytes(), key, rows(node.children(), byPath)));
        }
        return rows;
    }

    Optional<KeyDetails.Facts> facts() {
        return found.flatMap(Match::facts);
    }

    /** Returns the row of this key as its server describes it now. */
    KeyRow with(KeyDetails details) {
        Match now = new Match(details.key(), details.node(), details.facts());
        return new KeyRow(name, keys, Math.max(0, now.bytes()), Optional.of(now), children);
    }
}
