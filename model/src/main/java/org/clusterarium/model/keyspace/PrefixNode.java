package org.clusterarium.model.keyspace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A node in the tree of key name prefixes.
 *
 * @param name the prefix; empty for all keys
 * @param keys number of keys; like the bytes, it includes the children
 * @param children by longer prefixes, the largest first. Keys without a longer one are in a child of the same name.
 */
public record PrefixNode(String name, long keys, long bytes, List<PrefixNode> children) {
    /** The largest first. */
    private static final Comparator<PrefixNode> BY_MEMORY =
            Comparator.comparingLong(PrefixNode::bytes).reversed().thenComparing(PrefixNode::name);

    public PrefixNode {
        children = List.copyOf(children);
    }

    /** @param prefixes as a report lists them */
    public static PrefixNode of(List<KeyGroup> prefixes) {
        Map<String, Branch> branches = new LinkedHashMap<>();
        branches.put("", new Branch(""));
        for (KeyGroup group : prefixes) {
            Branch branch = branch(branches, group.name());
            branch.keys += group.keys();
            branch.bytes += group.bytes();
        }
        return branch(branches, "").node();
    }

    private static Branch branch(Map<String, Branch> branches, String name) {
        Branch known = branches.get(name);
        if (known != null) {
            return known;
        }
        Branch made = new Branch(name);
        branches.put(name, made);
        branch(branches, NamePrefix.parent(name)).longer.add(made);
        return made;
    }

    /** Whether these are the keys of the parent that have no longer prefix. */
    public boolean isRestOf(PrefixNode parent) {
        return name.equals(parent.name);
    }

    /** A mutable node, used while the tree is built. Its keys and bytes do not include those of longer prefixes. */
    private static final class Branch {
        private final String name;
        private final List<Branch> longer = new ArrayList<>();
        private long keys;
        private long bytes;

        Branch(String name) {
            this.name = name;
        }

        PrefixNode node() {
            boolean onlyLeadsToOneChild = keys == 0 && longer.size() == 1 && !name.isEmpty();
            if (onlyLeadsToOneChild) {
                return longer.getFirst().node();
            }
            if (longer.isEmpty()) {
                return new PrefixNode(name, keys, bytes, List.of());
            }
            List<PrefixNode> children =
                    new ArrayList<>(longer.stream().map(Branch::node).toList());
            if (keys > 0) {
                children.add(new PrefixNode(name, keys, bytes, List.of()));
            }
            children.sort(BY_MEMORY);
            return new PrefixNode(
                    name,
                    children.stream().mapToLong(PrefixNode::keys).sum(),
                    children.stream().mapToLong(PrefixNode::bytes).sum(),
                    children);
        }
    }
}
