package org.clusterarium.test.operation;

import java.util.List;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;

/**
 * A rolling upgrade, and the operator's part of it.
 *
 * @param version of the newer server, as {@code --to-version} takes it
 */
record Upgrade(Kind newer, String version) {
    String[] words(String seed) {
        return new String[] {"cluster", "maintenance", seed, "--node-by-node", "--to-version", version, "--yes"};
    }

    /** Starts the servers that the question names with the newer version. */
    void answer(String question, List<CliNode> nodes) {
        for (CliNode node : nodes) {
            if (question.contains(node.address())) {
                synchronized (node) {
                    node.upgradeTo(newer);
                }
            }
        }
    }

    boolean isDone(List<CliNode> members) {
        return members.stream().allMatch(node -> node.kind() == newer);
    }
}
