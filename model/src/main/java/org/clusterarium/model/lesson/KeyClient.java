package org.clusterarium.model.lesson;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.text.QuotedWords;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.KeyTrail;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.KeyFollower;

/** The client drawn in a lab's diagram. Like {@code redis-cli -c}, it follows redirections, and stays with the node that it asked last. */
public final class KeyClient {
    private static final String KEY = "cart";
    private static final int FIRST_VALUE = 3;

    private KeyClient() {}

    /** The line that a click sends: a SET of the followed key with a new value. */
    public static String suggestion(Deployment lab) {
        Optional<KeyTrail> trail = KeyTrail.at(lab.timeline(), lab.timeline().endMicros());
        String key = trail.map(KeyTrail::key)
                .filter(name -> name.matches("[\\w{}:.-]+"))
                .orElse(KEY);
        long value = trail.flatMap(KeyTrail::write)
                .flatMap(KeyTrail.Write::value)
                .filter(text -> text.matches("[0-9]{1,9}"))
                .map(text -> Long.parseLong(text) + 1)
                .orElse((long) FIRST_VALUE);
        return "SET " + key + " " + value;
    }

    /** Whether {@link #send} accepts the line; see {@link KeyFollower#follows}. */
    public static boolean accepts(String line) {
        try {
            List<byte[]> words = QuotedWords.bytes(line);
            return !words.isEmpty() && KeyFollower.follows(NodeCommand.ofBytes(words));
        } catch (IllegalArgumentException openQuote) {
            return false;
        }
    }

    /**
     * Sends a line such as {@code SET cart 3}. The outcome appears in the lab's timeline. Nothing is sent to a deployment that follows no keys.
     *
     * @throws IllegalArgumentException if it does not {@link #accepts accept} the line
     */
    public static void send(Deployment lab, String line) {
        if (!accepts(line)) {
            throw new IllegalArgumentException("The client sends SET key value, GET key and DEL key");
        }
        List<byte[]> words = QuotedWords.bytes(line);
        lab.follower()
                .ifPresent(follower -> firstNode(lab, words.get(1)).ifPresent(node -> {
                    LabActions.of(lab).ifPresent(actions -> actions.sent(node, NodeCommand.ofBytes(words), true));
                    TypedLine typed =
                            TypedLine.of("redis-cli -c -h " + node.host() + " -p " + node.port() + " " + line);
                    new TypedCommand(typed, follower::send).send();
                }));
    }

    /**
     * Chooses the master to ask first, among those that answer if possible. The client stays with the node that it asked last.
     * Otherwise it prefers a master that does not own the key, so that the user sees MOVED, as with any new client.
     */
    private static Optional<NodeAddress> firstNode(Deployment lab, byte[] key) {
        DeploymentSnapshot now = ExperimentDriver.latest(lab);
        Optional<NodeId> last = KeyTrail.at(lab.timeline(), lab.timeline().endMicros())
                .map(trail -> trail.latest().node());
        return now.topology().masters().stream()
                .min(Comparator.comparing((ClusterNode master) -> !now.answers(master.id()))
                        .thenComparing(master -> !last.equals(Optional.of(master.id())))
                        .thenComparing(master -> master.slots().contains(HashSlot.of(key)))
                        .thenComparing(ClusterNode::address, NodeAddress.BY_HOST_AND_PORT))
                .map(ClusterNode::address);
    }
}
