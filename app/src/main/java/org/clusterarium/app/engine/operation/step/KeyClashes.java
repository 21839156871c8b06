package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Distance;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Which keys of an import the cluster has already, and whether they are the same there.
 *
 * @param missing keys that the cluster does not have
 * @param same keys that it has with the same value and expiry
 * @param kept keys that it has with another value or expiry, which the user wants to keep
 * @param trouble the reply of a server that could not be queried; if present, the lists are not valid
 */
record KeyClashes(List<byte[]> missing, List<byte[]> same, List<byte[]> kept, Optional<NodeReply> trouble) {
    /** Keys compared in the first batch. Kept small, because their values are fetched and some are large. */
    private static final int COMPARED_TOGETHER = 50;

    private static final int MAX_COMPARED_TOGETHER = 5_000;

    /** OBJECT IDLETIME must come first, because DUMP counts as an access. */
    private static final List<String> AGE_AND_VALUE = List.of("OBJECT IDLETIME", "DUMP", "PTTL");

    /** MIGRATE sends the time that a key has left, and the two servers answer at different moments. So a copy expires at a slightly different time. */
    private static final long EXPIRY_TOLERANCE_MILLIS = 5_000;

    /** Asks the source and the cluster about the keys of one import. */
    record Finder(StepIo io, PlanStep.ImportKeys step, Distance distance, Function<byte[], NodeAddress> ownerOf) {
        /** Throws {@link RefusedException} if the cluster has one of the keys with another value or expiry, unless the user keeps those. */
        KeyClashes among(List<byte[]> keys) {
            KeyClashes found =
                    new KeyClashes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), Optional.empty());
            List<byte[]> keysAtBoth = new ArrayList<>();
            List<List<NodeReply>> exists = askOwners(keys, List.of("EXISTS"));
            for (int i = 0; i < keys.size(); i++) {
                if (!(exists.get(i).getFirst() instanceof NodeReply.Int number)) {
                    return ofTrouble(exists.get(i).getFirst());
                }
                (number.value() == 0 ? found.missing() : keysAtBoth).add(keys.get(i));
            }
            int together = COMPARED_TOGETHER;
            for (int from = 0; from < keysAtBoth.size(); ) {
                List<byte[]> batch = keysAtBoth.subList(from, Math.min(keysAtBoth.size(), from + together));
                long began = System.nanoTime();
                Optional<NodeReply> trouble = compare(batch, found);
                from += batch.size();
                together = Math.clamp(
                        distance.keysAfter(batch.size(), System.nanoTime() - began),
                        COMPARED_TOGETHER,
                        MAX_COMPARED_TOGETHER);
                if (trouble.isPresent()) {
                    return ofTrouble(trouble.get());
                }
            }
            return found;
        }

        /** Compares the keys' values and adds each key to the matching list. Returns the reply of a server that failed to return a value. */
        private Optional<NodeReply> compare(List<byte[]> keys, KeyClashes found) {
            CompletableFuture<List<NodeReply>> asked =
                    io.sendIn(step.database(), step.source(), commands(keys, AGE_AND_VALUE));
            List<List<NodeReply>> atOwners = askOwners(keys, AGE_AND_VALUE);
            List<NodeReply> atSource = io.await(asked);
            for (int i = 0; i < keys.size(); i++) {
                Copy source = Copy.of(atSource.subList(i * AGE_AND_VALUE.size(), atSource.size()));
                Copy owner = Copy.of(atOwners.get(i));
                Optional<NodeReply> trouble = source.trouble().or(owner::trouble);
                if (trouble.isPresent()) {
                    return trouble;
                } else if (owner.isGone()) {
                    found.missing().add(keys.get(i));
                } else if (source.isSameAs(owner)) {
                    found.same().add(keys.get(i));
                } else if (!source.isGone() && io.context().options().keepsTarget()) {
                    found.kept().add(keys.get(i));
                } else if (!source.isGone()) {
                    Reason ages = idleTimes(owner.idleSeconds(), source.idleSeconds());
                    throw new RefusedException(CopyObstacle.KEY_EXISTS, KeyName.of(keys.get(i)), ages);
                }
            }
            return Optional.empty();
        }

        /** Sends these commands for each key to its owner, to all owners in parallel. The replies are in the order of the keys. */
        private List<List<NodeReply>> askOwners(List<byte[]> keys, List<String> questions) {
            Map<NodeAddress, List<byte[]>> byOwner =
                    keys.stream().collect(Collectors.groupingBy(ownerOf, LinkedHashMap::new, Collectors.toList()));
            Map<NodeAddress, CompletableFuture<List<NodeReply>>> asked = new LinkedHashMap<>();
            byOwner.forEach((owner, own) -> asked.put(owner, io.sendIn(step.into(), owner, commands(own, questions))));
            Map<NodeAddress, Iterator<NodeReply>> replies = new HashMap<>();
            asked.forEach((owner, stage) -> replies.put(
                    owner,
                    io.await(stage).stream()
                            .map(reply -> withName(owner, reply))
                            .iterator()));
            return keys.stream()
                    .map(key -> Objects.requireNonNull(replies.get(ownerOf.apply(key))))
                    .map(ofOwner ->
                            questions.stream().map(question -> ofOwner.next()).toList())
                    .toList();
        }
    }

    private static KeyClashes ofTrouble(NodeReply trouble) {
        return new KeyClashes(List.of(), List.of(), List.of(), Optional.of(trouble));
    }

    /** The error of a connection does not say which master is meant. */
    private static NodeReply withName(NodeAddress owner, NodeReply reply) {
        return reply instanceof NodeReply.Unreachable(var reason, var kind)
                ? new NodeReply.Unreachable(owner.hostAndPort() + ": " + reason, kind)
                : reply;
    }

    private static List<NodeCommand> commands(List<byte[]> keys, List<String> questions) {
        return keys.stream()
                .flatMap(key -> questions.stream().map(question -> NodeCommand.ofKey(question, key)))
                .toList();
    }

    /** The replies of one server to {@link #AGE_AND_VALUE}. */
    private record Copy(NodeReply idleSeconds, NodeReply value, NodeReply millisLeft) {
        private static final NodeReply NO_KEY = new NodeReply.Int(-2);

        static Copy of(List<NodeReply> replies) {
            NodeReply value = replies.get(1);
            return new Copy(mayBeShared(value) ? new NodeReply.Nil() : replies.get(0), value, replies.get(2));
        }

        /** Whether a payload is a string with a number of 16 bits at most. Keys share such values, and their idle time: findings/fresh-counter-has-been-idle-for-weeks.sh. */
        private static boolean mayBeShared(NodeReply dump) {
            return dump instanceof NodeReply.Text(byte[] bytes)
                    && bytes.length > 1
                    && bytes[0] == 0
                    && (bytes[1] & 0xFE) == 0xC0;
        }

        Optional<NodeReply> trouble() {
            return value instanceof NodeReply.Text || value instanceof NodeReply.Nil
                    ? Optional.of(millisLeft).filter(reply -> !(reply instanceof NodeReply.Int))
                    : Optional.of(value);
        }

        boolean isGone() {
            return value instanceof NodeReply.Nil || millisLeft.equals(NO_KEY);
        }

        /** A move gives the cluster's key the expiry of the source, so that must be the same too. */
        boolean isSameAs(Copy other) {
            return DuplicateKeys.areSame(value, other.value)
                    && millisLeft instanceof NodeReply.Int(long own)
                    && other.millisLeft instanceof NodeReply.Int(long theirs)
                    && (own < 0 || theirs < 0 ? own == theirs : Math.abs(own - theirs) <= EXPIRY_TOLERANCE_MILLIS);
        }
    }

    private static Reason idleTimes(NodeReply there, NodeReply atSource) {
        return there instanceof NodeReply.Int ownerIdle && atSource instanceof NodeReply.Int sourceIdle
                ? Reason.of(CopyObstacle.LAST_USED, ownerIdle.value(), sourceIdle.value())
                : Reason.of(CopyObstacle.NEWER_UNKNOWN);
    }
}
