package org.clusterarium.test.operation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.clusterarium.test.server.ServerProcess;
import org.clusterarium.test.server.ServerProcess.Kind;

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
    void answer(String question, List<ServerProcess> nodes) {
        for (ServerProcess node : nodes) {
            if (question.contains(node.address())) {
                synchronized (node) {
                    try {
                        node.upgradeTo(newer);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            }
        }
    }

    boolean isDone(List<ServerProcess> members) {
        return members.stream().allMatch(node -> node.kind() == newer);
    }
}
