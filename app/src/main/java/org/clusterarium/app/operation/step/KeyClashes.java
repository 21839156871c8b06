package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.NodeAddress;

/** Looks which keys of an import the cluster has already, and whether they are the same there. */
final class KeyClashes {
    /** Values are compared here, and some are large. */
    private static final int COMPARED_TOGETHER = 50;

    private final ClusterGateway gateway;
    private final PlanStep.ImportKeys step;
    private final Function<byte[], NodeAddress> ownerOf;

    /** @param ownerOf where the cluster keeps a key */
    KeyClashes(ClusterGateway gateway, PlanStep.ImportKeys step, Function<byte[], NodeAddress> ownerOf) {
        this.gateway = gateway;
        this.step = step;
        this.ownerOf = ownerOf;
    }

    /**
     * What was found.
     *
     * @param missing keys that the cluster does not have
     * @param same keys that it has with the same value
     * @param different why one of the others cannot come; empty if there is none
     * @param trouble of a server that could not be asked; then the rest means nothing
     */
    record Found(List<byte[]> missing, List<byte[]> same, Optional<Reason> different, Optional<NodeReply> trouble) {
        Found() {
            this(new ArrayList<>(), new ArrayList<>(), Optional.empty(), Optional.empty());
        }

        private Found with(Optional<Reason> isDifferent, Optional<NodeReply> inTrouble) {
            return new Found(missing, same, isDifferent, inTrouble);
        }

        private boolean goesOn() {
            return different.isEmpty() && trouble.isEmpty();
        }
    }

    CompletionStage<Found> among(List<byte[]> keys) {
        Found found = new Found();
        return askOwners(keys, List.of("EXISTS")).thenCompose(there -> {
            List<byte[]> both = new ArrayList<>();
            Optional<NodeReply> trouble = Optional.empty();
            for (int i = 0; i < keys.size(); i++) {
                NodeReply answer = there.get(i).get(0);
                if (answer instanceof NodeReply.Whole number) {
                    (number.value() == 0 ? found.missing() : both).add(keys.get(i));
                } else {
                    trouble = Optional.of(answer);
                }
            }
            return compare(both, 0, found.with(Optional.empty(), trouble));
        });
    }

    private CompletionStage<Found> compare(List<byte[]> keys, int from, Found found) {
        if (from >= keys.size() || !found.goesOn()) {
            return CompletableFuture.completedStage(found);
        }
        List<byte[]> some = keys.subList(from, Math.min(keys.size(), from + COMPARED_TOGETHER));
        // in this order, for DUMP counts as a use
        List<String> questions = List.of("OBJECT IDLETIME", "DUMP");
        CompletionStage<List<NodeReply>> atSource = gateway.sendAll(
                step.source(),
                step.database(),
                some.stream()
                        .flatMap(key -> questions.stream().map(question -> NodeCommand.ofKey(question, key)))
                        .toList());
        return askOwners(some, questions)
                .thenCombine(atSource, (theirs, ours) -> {
                    Optional<Reason> different = Optional.empty();
                    Optional<NodeReply> trouble = Optional.empty();
                    for (int i = 0; i < some.size(); i++) {
                        NodeReply age = ours.get(2 * i);
                        NodeReply value = ours.get(2 * i + 1);
                        NodeReply other = theirs.get(i).get(1);
                        if (isTrouble(value) || isTrouble(other)) {
                            trouble = Optional.of(isTrouble(value) ? value : other);
                        } else if (other instanceof NodeReply.Nothing) {
                            found.missing().add(some.get(i));
                        } else if (SameCopies.areSame(value, other)) {
                            found.same().add(some.get(i));
                        } else if (!(value instanceof NodeReply.Nothing)) {
                            different = Optional.of(Reason.of(
                                    PlanObstacle.KEY_EXISTS,
                                    KeyName.of(some.get(i)),
                                    ages(theirs.get(i).get(0), age)));
                        }
                    }
                    return found.with(different, trouble);
                })
                .thenCompose(next -> compare(keys, from + COMPARED_TOGETHER, next));
    }

    private static boolean isTrouble(NodeReply reply) {
        return !(reply instanceof NodeReply.Text) && !(reply instanceof NodeReply.Nothing);
    }

    private static Reason ages(NodeReply there, NodeReply atSource) {
        return there instanceof NodeReply.Whole one && atSource instanceof NodeReply.Whole other
                ? Reason.of(PlanObstacle.LAST_USED, one.value(), other.value())
                : Reason.of(PlanObstacle.NEWER_UNKNOWN);
    }

    /** Asks several things about each key where the cluster keeps it, all owners beside each other. The answers come in the order of the keys. */
    private CompletionStage<List<List<NodeReply>>> askOwners(List<byte[]> keys, List<String> questions) {
        Map<NodeAddress, List<Integer>> byOwner = new LinkedHashMap<>();
        List<List<NodeReply>> answers = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            byOwner.computeIfAbsent(ownerOf.apply(keys.get(i)), owner -> new ArrayList<>())
                    .add(i);
            answers.add(List.of());
        }
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        byOwner.forEach((owner, places) -> {
            List<NodeCommand> commands = places.stream()
                    .flatMap(place -> questions.stream().map(question -> NodeCommand.ofKey(question, keys.get(place))))
                    .toList();
            asked.add(gateway.sendAll(owner, step.into(), commands)
                    .thenAccept(replies -> {
                        for (int i = 0; i < places.size(); i++) {
                            int first = i * questions.size();
                            // different places of the list, whose length does not change
                            answers.set(places.get(i), replies.subList(first, first + questions.size()));
                        }
                    })
                    .toCompletableFuture());
        });
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenApply(done -> answers);
    }
}
