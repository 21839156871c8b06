package org.clusterarium.app.engine.storage;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings.Listing;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.HistorySource;
import org.clusterarium.model.deployment.Login;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.SecretKey;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import tools.jackson.databind.JsonNode;

/**
 * A saved connection in the settings file, without secrets. Reading is lenient: what cannot be understood is left out.
 *
 * @param passwords which passwords it needs
 * @param machines the name of the machine for each address that has one
 * @param zones the name of the zone for each address or machine that has one
 * @param lastKnown the addresses of its nodes when it was last connected
 * @param connects whether the program connects to it at startup
 * @param history the address of the source of its history
 * @param workUntil the end of planned maintenance, in microseconds since 1970; 0 for none
 */
record ConnectionJson(
        String name,
        ConnectionLabel label,
        String user,
        @JsonInclude(NON_EMPTY) String sentinelUser,
        List<Secrets.Purpose> passwords,
        @JsonInclude(NON_EMPTY) String passwordCommand,
        List<NodeAddress> seeds,
        Tls tls,
        Ssh ssh,
        @JsonInclude(NON_EMPTY) String socks5,
        @JsonInclude(NON_EMPTY) Optional<Kubernetes> kubernetes,
        List<Route> addressMap,
        @JsonInclude(NON_EMPTY) Map<String, String> machines,
        @JsonInclude(NON_EMPTY) Map<String, String> zones,
        @JsonInclude(NON_EMPTY) List<NodeAddress> lastKnown,
        @JsonInclude(NON_EMPTY) Map<String, String> acceptedRisks,
        String group,
        boolean connects,
        String history,
        @JsonInclude(NON_DEFAULT) long workUntil) {
    private static final int MAX_CONNECTIONS = 500;
    private static final int MAX_ADDRESSES = 1_000;

    record Tls(
            boolean enabled,
            String ca,
            String certificate,
            String key,
            String serverName,
            TlsSettings.Verification verification) {}

    record Ssh(String host, int port, String user, String key, String knownHosts) {}

    /** Has the seeds of its connection. Earlier releases then leave it alone, instead of sending a password to the addresses of pods in the user's own network. */
    record Kubernetes(String context, String namespace, String name, List<NodeAddress> seeds, List<Agreed> secrets) {}

    record Agreed(String use, String secret, String key) {}

    record Route(NodeAddress announced, NodeAddress reachable, Optional<NodeId> node) {}

    static ConnectionJson of(ConnectionSettings saved) {
        TlsSettings tls = saved.tls();
        SshSettings ssh = saved.ssh().isProxy() ? SshSettings.NONE : saved.ssh();
        return new ConnectionJson(
                saved.name(),
                saved.label(),
                saved.user(),
                saved.sentinelUser(),
                saved.login().passwords().stream().sorted().toList(),
                saved.login().command(),
                saved.kubernetes().isEmpty() ? saved.seeds() : List.of(),
                new Tls(
                        tls.enabled(),
                        tls.caFile(),
                        tls.certificateFile(),
                        tls.keyFile(),
                        tls.serverName(),
                        tls.verification()),
                new Ssh(ssh.host(), ssh.port(), ssh.user(), ssh.keyFile(), ssh.knownHostsFile()),
                saved.ssh().isProxy() ? saved.ssh().server() : "",
                saved.kubernetes()
                        .map(target -> new Kubernetes(
                                target.context(),
                                target.namespace(),
                                target.name(),
                                saved.seeds(),
                                target.secrets().entrySet().stream()
                                        .map(one -> new Agreed(
                                                one.getKey().name(),
                                                one.getValue().secret(),
                                                one.getValue().key()))
                                        .toList())),
                saved.addressMap().entries().stream()
                        .map(one -> new Route(one.announced(), one.reachable(), one.node()))
                        .toList(),
                saved.domains().machines(),
                saved.domains().zones(),
                saved.lastKnown(),
                saved.suppression().risks(),
                saved.listing().group(),
                saved.listing().connects(),
                saved.listing().history().text(),
                saved.suppression().workUntilMicros());
    }

    static List<ConnectionSettings> read(JsonNode json) {
        List<ConnectionSettings> connections = new ArrayList<>();
        for (JsonNode one : json) {
            String name = one.path("name").asString("");
            List<NodeAddress> seeds = seeds(one);
            boolean known = connections.stream().anyMatch(other -> other.name().equals(name));
            if (isUsable(one) && !known && connections.size() < MAX_CONNECTIONS) {
                connections.add(new ConnectionSettings(
                        name,
                        value(ConnectionLabel.values(), one.path("label"), ConnectionLabel.NONE),
                        seeds,
                        one.path("user").asString(""),
                        tls(one.path("tls")),
                        proxy(one).orElseGet(() -> ssh(one.path("ssh"))),
                        map(one.path("addressMap")),
                        addresses(one.path("lastKnown")),
                        suppression(one.path("acceptedRisks"), one.path("workUntil")),
                        new Listing(
                                one.path("group").asString(""),
                                one.path("connects").asBoolean(true),
                                new HistorySource(one.path("history").asString(""))),
                        one.path("sentinelUser").asString(""),
                        login(one),
                        new FailureDomains(names(one.path("machines")), names(one.path("zones"))),
                        kubernetes(one.path("kubernetes"))));
            }
        }
        return connections;
    }

    /** The entries that {@link #read} leaves out for lack of a name or a valid address. The user can still correct them. */
    static List<JsonNode> unusable(JsonNode json) {
        return json.valueStream().filter(one -> !isUsable(one)).toList();
    }

    private static boolean isUsable(JsonNode one) {
        return !one.path("name").asString("").isBlank()
                && !seeds(one).isEmpty()
                && (!one.has("kubernetes") || kubernetes(one.path("kubernetes")).isPresent())
                && (one.path("socks5").asString("").isEmpty() || proxy(one).isPresent());
    }

    private static List<NodeAddress> seeds(JsonNode one) {
        return addresses((one.has("kubernetes") ? one.path("kubernetes") : one).path("seeds"));
    }

    private static Optional<KubeTarget> kubernetes(JsonNode json) {
        Map<SecretKey.Use, SecretKey> secrets = new TreeMap<>();
        for (JsonNode one : json.path("secrets")) {
            Stream.of(SecretKey.Use.values())
                    .filter(use -> use.name().equals(one.path("use").asString("")))
                    .forEach(use -> secrets.put(
                            use,
                            new SecretKey(
                                    one.path("secret").asString(""),
                                    one.path("key").asString(""))));
        }
        List<String> names = Stream.of("context", "namespace", "name")
                .map(key -> json.path(key).asString(""))
                .toList();
        return names.contains("")
                ? Optional.empty()
                : Optional.of(new KubeTarget(names.get(0), names.get(1), names.get(2), secrets));
    }

    private static Optional<SshSettings> proxy(JsonNode one) {
        return SshSettings.parseProxy(one.path("socks5").asString(""));
    }

    /** Earlier releases did not note the passwords. A user name then counts as a sign of one. */
    private static Login login(JsonNode one) {
        Set<Secrets.Purpose> passwords = new HashSet<>();
        one.path("passwords")
                .forEach(name -> passwords.add(value(Secrets.Purpose.values(), name, Secrets.Purpose.SERVERS)));
        if (!one.has("passwords")) {
            Map.of("user", Secrets.Purpose.SERVERS, "sentinelUser", Secrets.Purpose.SENTINELS)
                    .forEach((user, purpose) -> {
                        if (!one.path(user).asString("").isEmpty()) {
                            passwords.add(purpose);
                        }
                    });
        }
        return new Login(one.path("passwordCommand").asString(""), passwords);
    }

    private static AlarmSuppression suppression(JsonNode risks, JsonNode workUntil) {
        SortedMap<String, String> reasons = new TreeMap<>();
        risks.properties()
                .forEach(risk -> reasons.put(risk.getKey(), risk.getValue().asString("")));
        return new AlarmSuppression(reasons, workUntil.asLong(0));
    }

    private static Map<String, String> names(JsonNode byAddress) {
        Map<String, String> names = new TreeMap<>();
        byAddress
                .properties()
                .forEach(entry -> names.put(entry.getKey(), entry.getValue().asString("")));
        names.values().removeIf(name -> name.isEmpty() || !NodeAddress.isHost(name));
        return names;
    }

    private static TlsSettings tls(JsonNode json) {
        return new TlsSettings(
                json.path("enabled").asBoolean(false),
                json.path("ca").asString(""),
                json.path("certificate").asString(""),
                json.path("key").asString(""),
                json.path("serverName").asString(""),
                value(TlsSettings.Verification.values(), json.path("verification"), TlsSettings.Verification.FULL));
    }

    private static SshSettings ssh(JsonNode json) {
        return new SshSettings(
                json.path("host").asString(""),
                json.path("port").asInt(SshSettings.DEFAULT_PORT),
                json.path("user").asString(""),
                json.path("key").asString(""),
                json.path("knownHosts").asString(""));
    }

    private static AddressMap map(JsonNode json) {
        List<AddressMap.Entry> entries = new ArrayList<>();
        for (JsonNode line : json) {
            List<NodeAddress> announced = parsed(line.path("announced").asString(""));
            List<NodeAddress> reachable = parsed(line.path("reachable").asString(""));
            if (announced.size() == 1 && reachable.size() == 1 && entries.size() < MAX_ADDRESSES) {
                String id = line.path("node").asString("");
                Optional<NodeId> node = NodeId.isValid(id) ? Optional.of(new NodeId(id)) : Optional.empty();
                entries.add(new AddressMap.Entry(node, announced.get(0), reachable.get(0)));
            }
        }
        return new AddressMap(entries);
    }

    private static List<NodeAddress> addresses(JsonNode json) {
        List<NodeAddress> addresses = new ArrayList<>();
        for (JsonNode one : json) {
            if (addresses.size() < MAX_ADDRESSES) {
                addresses.addAll(parsed(one.asString("")));
            }
        }
        return addresses;
    }

    private static List<NodeAddress> parsed(String text) {
        try {
            return SeedText.parse(text).seeds();
        } catch (IllegalArgumentException notAnAddress) {
            return List.of();
        }
    }

    private static <E extends Enum<E>> E value(E[] values, JsonNode json, E otherwise) {
        for (E value : values) {
            if (value.name().equals(json.asString(""))) {
                return value;
            }
        }
        return otherwise;
    }
}
