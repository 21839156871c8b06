package org.clusterarium.model.serverlog;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.NodeAddress;

/** Maps node ids, addresses and logs to servers. Logs name other servers by id, but by address for replication, and seldom name their own server. */
final class Identities {
    static final int HIGHEST_PORT = 0xffff;

    private static final Pattern ADDRESS = Pattern.compile("\\[?(.+?)]?:(\\d{1,5})");

    private final Map<LoggedServer, Identity> byLog = new LinkedHashMap<>();
    private final Map<String, Identity> byId = new LinkedHashMap<>();
    private final Map<String, Identity> byAddress = new LinkedHashMap<>();

    Identity of(LoggedServer server) {
        return byLog.computeIfAbsent(server, unseen -> {
            Identity identity = new Identity();
            identity.log = server;
            return identity;
        });
    }

    Identity withId(String id) {
        return byId.computeIfAbsent(id, unseen -> {
            Identity identity = new Identity();
            identity.id = id;
            return identity;
        });
    }

    Identity at(NodeAddress address) {
        return byAddress.computeIfAbsent(address.hostAndPort(), unseen -> {
            Identity identity = new Identity();
            identity.addresses.add(address);
            return identity;
        });
    }

    /** The server at {@code host:port}; empty if the text is no address. */
    Optional<Identity> at(String text) {
        return address(text).map(this::at);
    }

    /** The server or Sentinel that an event is about. */
    Optional<Identity> subjectOf(Remark event) {
        return event.event().subject().map(this::at);
    }

    static Optional<NodeAddress> address(String text) {
        Matcher parts = ADDRESS.matcher(text);
        return parts.matches() && Integer.parseInt(parts.group(2)) <= HIGHEST_PORT
                ? Optional.of(new NodeAddress(parts.group(1), Integer.parseInt(parts.group(2)), 0))
                : Optional.empty();
    }

    /** All servers that are known so far. */
    Set<Identity> all() {
        Set<Identity> all = new LinkedHashSet<>(byLog.values());
        all.addAll(byId.values());
        all.addAll(byAddress.values());
        return all;
    }

    /** Makes both one server, unless they have different ids or different logs. Afterwards only {@code one} may be used. */
    void link(Identity one, Identity other) {
        if (one == other || one.id != null && other.id != null || one.log != null && other.log != null) {
            return;
        }
        one.id = one.id == null ? other.id : one.id;
        one.log = one.log == null ? other.log : one.log;
        one.addresses.addAll(other.addresses);
        for (Map<?, Identity> index : List.<Map<?, Identity>>of(byLog, byId, byAddress)) {
            index.replaceAll((key, known) -> known == other ? one : known);
        }
    }

    /** Adds the process id to names that several servers share, as those in one file do. */
    void makeNamesUnique() {
        Map<String, Long> counts =
                byLog.values().stream().collect(Collectors.groupingBy(Identity::name, Collectors.counting()));
        byLog.forEach((log, identity) -> {
            if (counts.getOrDefault(identity.name(), 0L) > 1) {
                identity.suffix = " (pid " + log.runs.getLast().source.process() + ")";
            }
        });
    }
}
