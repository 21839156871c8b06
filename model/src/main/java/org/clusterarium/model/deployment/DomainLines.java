package org.clusterarium.model.deployment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.NodeAddress;

/** The lines in which users give the machines or the zones of {@link FailureDomains}: {@code NAME = ADDRESS, ADDRESS}. An address may lack its port. */
public final class DomainLines {
    private DomainLines() {}

    /**
     * Returns the name for each address. Blank lines do not count.
     *
     * @param malformed words the error for the number of a line, from 1. The line itself could hold a password
     * @param twice words the error for an address with two names
     * @throws IllegalArgumentException with one of these texts
     */
    public static Map<String, String> parse(
            List<String> lines, IntFunction<String> malformed, UnaryOperator<String> twice) {
        Map<String, String> names = new TreeMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = SeedText.plain(lines.get(i));
            if (line.isBlank()) {
                continue;
            }
            int number = i + 1;
            int equals = line.indexOf('=');
            String name = line.substring(0, Math.max(0, equals)).strip();
            if (name.isEmpty() || !NodeAddress.isHost(name) || SeedText.hasPassword(line)) {
                throw new IllegalArgumentException(malformed.apply(number));
            }
            for (String word : line.substring(equals + 1).strip().split("[\\s,]+", -1)) {
                String key = key(word).orElseThrow(() -> new IllegalArgumentException(malformed.apply(number)));
                if (!names.computeIfAbsent(key, _ -> name).equals(name)) {
                    throw new IllegalArgumentException(twice.apply(key));
                }
            }
        }
        return names;
    }

    /** The text that {@link #parse} reads, with one line for each name. */
    public static String text(Map<String, String> names) {
        Map<String, List<String>> byName = new TreeMap<>();
        names.forEach((key, name) ->
                byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(key));
        return byName.entrySet().stream()
                .map(line -> line.getKey() + " = " + String.join(", ", line.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private static Optional<String> key(String word) {
        String host = word.startsWith("[") && word.endsWith("]") ? word.substring(1, word.length() - 1) : word;
        if (NodeAddress.isHost(host)) {
            return Optional.of(new NodeAddress(host, 0, 0).machine()).filter(key -> !key.isEmpty());
        }
        try {
            return SeedText.parse(word).seeds().stream().findFirst().map(NodeAddress::hostAndPort);
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }
}
