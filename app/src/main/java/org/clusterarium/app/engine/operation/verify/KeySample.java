package org.clusterarium.app.engine.operation.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/** A sample of key names, taken before the keys move and looked up afterwards. Keys that will expire soon are left out. Blocks. */
record KeySample(List<Key> keys) {
    /** Minimum missing keys of one type that count as a loss. Clients rarely delete that many of just one type during a move. */
    private static final int MIN_LOST = 8;

    private static final long MIN_TTL_MILLIS = TimeUnit.MINUTES.toMillis(1);

    /** @param deadlineNanos by {@link System#nanoTime}; empty if the key does not expire */
    record Key(int database, byte[] name, String type, OptionalLong deadlineNanos) {
        boolean mayHaveExpired() {
            return deadlineNanos.isPresent() && System.nanoTime() - deadlineNanos.getAsLong() >= 0;
        }
    }

    /** Asks a server for type and expiry of these keys. */
    static List<Key> describe(ServerReader reader, NodeAddress server, int database, List<byte[]> names) {
        long asked = System.nanoTime();
        List<NodeReply> replies = reader.require(
                server,
                database,
                names.stream()
                        .flatMap(name -> Stream.of(NodeCommand.ofKey("TYPE", name), NodeCommand.ofKey("PTTL", name)))
                        .toList());
        List<Key> keys = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            long ttl = replies.get(2 * i + 1) instanceof NodeReply.Int millis ? millis.value() : 0;
            boolean isPersistent = ttl == -1;
            if (isPersistent || ttl >= MIN_TTL_MILLIS) {
                OptionalLong deadline = isPersistent
                        ? OptionalLong.empty()
                        : OptionalLong.of(asked + TimeUnit.MILLISECONDS.toNanos(ttl));
                keys.add(new Key(database, names.get(i), replies.get(2 * i).exact(), deadline));
            }
        }
        return keys;
    }

    /** Returns the part of this sample that lies in these slots. */
    KeySample in(SlotSet slots) {
        return new KeySample(keys.stream()
                .filter(key -> slots.contains(HashSlot.of(key.name())))
                .toList());
    }

    /**
     * Looks the keys up.
     *
     * @param database in which a key must be now
     * @return those that the server does not have, and that cannot have expired
     */
    List<Key> missingAt(ServerReader reader, NodeAddress server, Function<Key, Integer> database) {
        List<Key> missing = new ArrayList<>();
        keys.stream().collect(Collectors.groupingBy(database)).forEach((number, asked) -> {
            List<NodeReply> types = reader.require(
                    server,
                    number,
                    asked.stream()
                            .map(key -> NodeCommand.ofKey("TYPE", key.name()))
                            .toList());
            IntStream.range(0, asked.size())
                    .filter(i ->
                            types.get(i).exact().equals("none") && !asked.get(i).mayHaveExpired())
                    .forEach(i -> missing.add(asked.get(i)));
        });
        return missing;
    }

    /**
     * The verdict on the missing keys; empty if none is missing.
     *
     * @param hasShrunk whether there are fewer keys than before; if not, clients may just be replacing their keys
     */
    Optional<Verification> judge(List<Key> missing, boolean hasShrunk) {
        Map<String, List<Key>> byType = missing.stream().collect(Collectors.groupingBy(Key::type));
        for (List<Key> lost : byType.values()) {
            String type = lost.getFirst().type();
            boolean areAllOfTypeMissing = lost.size()
                    == keys.stream().filter(key -> key.type().equals(type)).count();
            if (hasShrunk && areAllOfTypeMissing && lost.size() >= MIN_LOST) {
                return Optional.of(Verification.failed(
                        CheckResult.KEYS_LOST,
                        type,
                        lost.size(),
                        KeyName.of(lost.getFirst().name())));
            }
        }
        return missing.stream()
                .findFirst()
                .map(first -> Verification.unverified(
                        CheckResult.CHECK_NAMES_MISSING, missing.size(), keys.size(), KeyName.of(first.name())));
    }
}
