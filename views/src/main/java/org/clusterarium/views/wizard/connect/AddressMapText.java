package org.clusterarium.views.wizard.connect;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.Messages;

/** An address map as the user types it: one line {@code announced = reachable} for each node. */
final class AddressMapText {
    private AddressMapText() {}

    static String of(AddressMap map) {
        return map.asText().entrySet().stream()
                .map(entry -> entry.getKey() + " = " + entry.getValue())
                .collect(Collectors.joining("\n"));
    }

    /**
     * Parses the lines.
     *
     * @param known lines that the user did not change keep their node ids from this map
     * @throws IllegalArgumentException with a message for the user, if a line cannot be parsed
     */
    static AddressMap parse(String text, AddressMap known, Messages texts) {
        return new AddressMap(text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .map(line -> entry(line, known, texts))
                .toList());
    }

    private static AddressMap.Entry entry(String line, AddressMap known, Messages texts) {
        List<NodeAddress> both =
                SeedText.parse(SeedText.plain(line).replace("=", " ")).seeds();
        if (both.size() != 2) {
            throw new IllegalArgumentException(texts.get("problem.map", line));
        }
        return known.entries().stream()
                .filter(entry -> entry.announced()
                                .hostAndPort()
                                .equals(both.get(0).hostAndPort())
                        && entry.reachable().hostAndPort().equals(both.get(1).hostAndPort()))
                .findFirst()
                .orElseGet(() -> new AddressMap.Entry(Optional.empty(), both.get(0), both.get(1)));
    }
}
