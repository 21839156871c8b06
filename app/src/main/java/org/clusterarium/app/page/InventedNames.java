package org.clusterarium.app.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.twin.ReplicationTwin;

/** Replaces the names and addresses of real hosts everywhere in a scenario or a report, so that it can be published. */
public final class InventedNames {
    /** RFC 2544 keeps 198.18.0.0/15 for tests: it is no address of a real host. */
    private static final String ADDRESS = "198.18.%d.%d";

    /** Matches names and addresses that identify no real host: empty, invented or loopback. */
    private static final String INVENTED = "|host\\d+|127\\..*|::1|localhost|198\\.18\\..*";
    /** What may be a name or an address within a text. IPv6 comes first, because a colon ends any other name. */
    private static final Pattern WORD =
            Pattern.compile("\\p{XDigit}*(?::\\p{XDigit}*){2,7}|[\\p{L}\\p{N}_-]++(?:\\.[\\p{L}\\p{N}_-]++)*+");

    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final int BYTE = 256;

    private final Map<String, String> names = new HashMap<>();
    private final Set<String> hosts = new LinkedHashSet<>();
    private int hostCount;
    private int masterCount;

    private InventedNames() {}

    /** Invents names for all hosts in a record, at any depth. The record and all records in it must be public. */
    public static InventedNames of(Record whole) {
        InventedNames invented = new InventedNames();
        List<Record> parts = new ArrayList<>();
        copy(whole, UnaryOperator.identity(), parts::add);
        // first, so that name and address of a host get the same number
        parts.stream()
                .filter(Host.class::isInstance)
                .map(Host.class::cast)
                .forEach(host -> invented.add(host.name(), host.address()));
        parts.forEach(invented::inventNamesFor);
        return invented;
    }

    private void inventNamesFor(Record part) {
        switch (part) {
            case NodeAddress address -> add(address.host(), address.host());
            case ClusterNode node -> add(node.hostname(), node.address().host());
            case ReplicationTwin.Monitor monitor ->
                names.computeIfAbsent(monitor.name(), first -> "master" + ++masterCount);
            case MasterReport master -> names.computeIfAbsent(master.name(), first -> "master" + ++masterCount);
            default -> {}
        }
    }

    private void add(String name, String address) {
        if (!name.isEmpty() && hosts.add(name)) {
            hostCount++;
            names.put(name, String.format(Locale.ROOT, "host%02d", hostCount));
            if (!address.isEmpty() && hosts.add(address)) {
                names.put(address, ADDRESS.formatted(hostCount / BYTE, hostCount % BYTE));
            }
        }
    }

    /** Names and addresses that readers could recognise. */
    public List<String> realNames() {
        return hosts.stream().filter(name -> !name.matches(INVENTED)).toList();
    }

    /** Returns a copy of the record with the invented names, also within its texts. */
    @SuppressWarnings("unchecked")
    public <R extends Record> R in(R whole) {
        return (R) copy(whole, this::replaced, part -> {});
    }

    private String replaced(String text) {
        String whole = names.get(text);
        return whole != null
                ? whole
                : WORD.matcher(text).replaceAll(found -> {
                    String word = found.group();
                    if (IPV4.matcher(word).matches() && !word.matches(INVENTED)) {
                        add(word, word);
                    }
                    return Matcher.quoteReplacement(names.getOrDefault(word, word));
                });
    }

    /** Deep-copies a value with its strings mapped by {@code texts}, and visits each record. Unchanged parts stay the same object. */
    private static Object copy(Object value, UnaryOperator<String> texts, Consumer<Record> visitor) {
        UnaryOperator<Object> inner = part -> copy(part, texts, visitor);
        Object copy = switch (value) {
            case String text -> texts.apply(text);
            case Point figures -> figures;
            case NodeId id -> id;
            case Optional<?> maybe -> maybe.map(inner);
            case List<?> several -> several.stream().map(inner).toList();
            case Set<?> several -> several.stream().map(inner).collect(Collectors.toCollection(LinkedHashSet::new));
            case Map<?, ?> pairs -> {
                Map<Object, Object> other = new LinkedHashMap<>();
                pairs.forEach((key, content) -> other.put(inner.apply(key), inner.apply(content)));
                yield other;
            }
            case Record record -> {
                visitor.accept(record);
                List<Object> parts = Records.parts(record);
                List<Object> others = parts.stream().map(inner).toList();
                yield others.equals(parts) ? record : Records.make(record.getClass(), others);
            }
            default -> value;
        };
        return copy.equals(value) ? value : copy;
    }
}
