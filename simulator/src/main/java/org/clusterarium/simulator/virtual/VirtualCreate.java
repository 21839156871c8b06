package org.clusterarium.simulator.virtual;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.clusterarium.model.console.ReplyText;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.PlannedShard;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.scenario.ClusterLayout;

/** {@code redis-cli --cluster create} for the empty servers of a simulation: sends the commands of a {@link ClusterLayout}, one after the other. */
final class VirtualCreate {
    private static final String REPLICAS = "--cluster-replicas";
    private static final long RETRY_MICROS = 250_000;
    private static final int MAX_TRIES = 120;

    private final VirtualLab lab;
    private final List<LabNode> members = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final CompletableFuture<String> output = new CompletableFuture<>();
    private final ClusterLayout layout;

    /**
     * A command for one node, with a test of its reply.
     *
     * @param tries more than 1 for commands that succeed only after gossip has spread
     */
    private record Step(NodeAddress node, String[] words, Predicate<NodeReply> isDone, int tries) {}

    /**
     * Parses the arguments and plans the cluster.
     *
     * @throws IllegalArgumentException if a word names no server of the lab, or the servers are too few
     */
    VirtualCreate(VirtualLab lab, List<String> words) {
        this.lab = lab;
        int replicas = 0;
        for (int i = 2; i < words.size(); i++) {
            String word = words.get(i);
            if (word.equals(REPLICAS) && i + 1 < words.size()) {
                replicas = Integer.parseInt(words.get(++i));
            } else if (!word.equals("--yes") && !word.equals("--cluster-yes")) {
                members.add(member(word));
            }
        }
        List<Candidate> candidates = members.stream()
                .map(node -> new Candidate(node.address(), node.host().name()))
                .toList();
        try {
            layout = ClusterLayout.plan(candidates, replicas);
        } catch (RefusedException tooFew) {
            throw new IllegalArgumentException(tooFew.getMessage(), tooFew);
        }
    }

    /**
     * Whether the arguments ask for {@code cluster create}.
     *
     * @param words the arguments of this program
     */
    static boolean isCreateCommand(List<String> words) {
        return words.size() > 1 && words.subList(0, 2).equals(List.of("cluster", "create"));
    }

    private LabNode member(String address) {
        return lab.nodes().stream()
                .filter(node -> node.address().hostAndPort().equals(address))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(address + " is no server of this simulation"));
    }

    /** Sends the commands. Completes with the output when every server reports {@code cluster_state:ok}, or at the first unexpected reply. */
    CompletionStage<String> run() {
        String[] info = {"CLUSTER", "INFO"};
        for (int i = 0; i < members.size(); i++) {
            steps.add(new Step(address(i), info, replyContains("cluster_known_nodes:1\r"), 1));
        }
        for (int i = 0; i < members.size(); i++) {
            addSteps(i, layout.claims(i), 1);
        }
        for (int i = 0; i < members.size(); i++) {
            addSteps(i, layout.meets(i), 1);
        }
        for (int i = 0; i < members.size(); i++) {
            Optional<String[]> replicate = layout.masterOf(i).map(master -> new String[] {
                "CLUSTER", "REPLICATE", member(master.hostAndPort()).id().value()
            });
            addSteps(i, replicate.stream().toList(), MAX_TRIES);
            steps.add(new Step(address(i), info, replyContains("cluster_state:ok"), MAX_TRIES));
        }
        send(0, 1);
        return output;
    }

    private NodeAddress address(int member) {
        return members.get(member).address();
    }

    private void addSteps(int member, List<String[]> commands, int tries) {
        commands.forEach(words -> steps.add(new Step(address(member), words, replyContains("OK"), tries)));
    }

    private static Predicate<NodeReply> replyContains(String text) {
        return reply -> reply.text().orElse("").contains(text);
    }

    private void send(int next, int tried) {
        if (next == steps.size()) {
            output.complete(summary());
            return;
        }
        Step step = steps.get(next);
        List<String> words = List.of(step.words());
        NodeCommand command =
                NodeCommand.of(words.getFirst(), words.subList(1, words.size()).toArray(String[]::new));
        lab.gateway().send(step.node(), command).thenAccept(reply -> {
            if (step.isDone().test(reply)) {
                send(next + 1, 1);
            } else if (tried < step.tries()) {
                lab.after(RETRY_MICROS, () -> send(next, tried + 1));
            } else {
                // the first steps, one per member, check that it knows no other node
                boolean failedEmptyCheck = next < members.size() && reply.text().isPresent();
                output.complete("[ERR] Node " + step.node().hostAndPort() + " "
                        + (failedEmptyCheck ? "is not empty: it knows other nodes." : ReplyText.of(reply)));
            }
        });
    }

    private String summary() {
        StringBuilder text = new StringBuilder();
        for (PlannedShard shard : layout.shards()) {
            text.append("M: " + shard.master().address().hostAndPort() + " slots:[" + shard.slots() + "]\n");
            shard.replicas()
                    .forEach(replica -> text.append("   S: " + replica.address().hostAndPort() + "\n"));
        }
        return text + "[OK] All 16384 slots covered.";
    }
}
