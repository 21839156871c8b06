package org.clusterarium.app.engine.kubernetes;

import static org.clusterarium.app.engine.kubernetes.PodJson.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.model.kubernetes.SecretKey;
import org.clusterarium.model.kubernetes.SecretKey.Use;
import tools.jackson.databind.JsonNode;

/** Follows the references of a pod to the Secrets with its passwords and certificates. It reads none of them. */
final class SecretReferences {
    private static final Pattern PASSWORD = Pattern.compile("(?i)pass|auth");
    private static final Pattern OTHER_PASSWORD =
            Pattern.compile("(?i)tls|ssl|key_?file|exporter|metrics|user(name)?$");
    private static final Pattern OF_REPLICATION = Pattern.compile("(?i)master|primary|repl");
    private static final Pattern CERTIFICATES = Pattern.compile("(?i)tls|ssl|cert|crt");

    private SecretReferences() {}

    /** @param clue the name of the variable, or what the pod calls the volume */
    private record Reference(String clue, SecretKey place) {}

    /** A Secret as files in a container. */
    private record Mount(String volume, String path, String secret, JsonNode items) {
        String clue() {
            return volume + " " + path;
        }

        /** The key behind a file. */
        Optional<SecretKey> keyOf(String file) {
            if (!file.startsWith(path + "/")) {
                return Optional.empty();
            }
            String relative = file.substring(path.length() + 1);
            return (items.isEmpty()
                            ? Optional.of(relative)
                            : items.valueStream()
                                    .filter(item -> text(item, "path").equals(relative))
                                    .map(item -> text(item, "key"))
                                    .findFirst())
                    .map(key -> new SecretKey(secret, key));
        }
    }

    static Map<Use, SecretKey> of(JsonNode podSpec, List<ServerContainer> servers) {
        Map<Use, SecretKey> found = new EnumMap<>(Use.class);
        for (ServerContainer server : servers) {
            List<Reference> passwords = Stream.concat(
                            passwords(podSpec, server.json()),
                            // some charts write the configuration in a container that runs first
                            podSpec.path("initContainers").valueStream().flatMap(first -> passwords(podSpec, first)))
                    .sorted(Comparator.comparing(
                                    (Reference one) -> one.place().key().isEmpty())
                            .thenComparing(
                                    one -> OF_REPLICATION.matcher(one.clue()).find()))
                    .toList();
            for (Reference one : passwords) {
                boolean isOfSentinels = (one.clue() + one.place().key())
                        .toLowerCase(Locale.ROOT)
                        .contains("sentinel");
                found.putIfAbsent(isOfSentinels ? Use.SENTINEL_PASSWORD : Use.PASSWORD, one.place());
                if (server.isSentinel() && one.place().key().isEmpty()) {
                    found.putIfAbsent(Use.SENTINEL_PASSWORD, one.place());
                }
            }
            mounts(podSpec, server.json())
                    .filter(mount -> CERTIFICATES.matcher(mount.clue()).find())
                    .forEach(mount -> addCertificates(mount, found));
        }
        return found;
    }

    private static void addCertificates(Mount mount, Map<Use, SecretKey> found) {
        List<String> keys =
                mount.items().valueStream().map(item -> text(item, "key")).toList();
        boolean isOnlyAuthority = mount.volume().matches("(.*-)?ca(-.*)?");
        for (Use use :
                isOnlyAuthority ? List.of(Use.AUTHORITY) : List.of(Use.AUTHORITY, Use.CERTIFICATE, Use.PRIVATE_KEY)) {
            (keys.isEmpty() ? Optional.of("") : use.choose(keys))
                    .ifPresent(key -> found.merge(
                            use, new SecretKey(mount.secret(), key), (first, next) -> isOnlyAuthority ? next : first));
        }
    }

    /** Variables from a Secret, variables that name a file of one, and whole Secrets as variables or files. */
    private static Stream<Reference> passwords(JsonNode podSpec, JsonNode container) {
        List<Mount> mounts = mounts(podSpec, container).toList();
        List<Reference> all = new ArrayList<>();
        for (JsonNode variable : container.path("env")) {
            JsonNode source = variable.path("valueFrom").path("secretKeyRef");
            Stream<SecretKey> places = source.isObject()
                    ? Stream.of(new SecretKey(text(source, "name"), text(source, "key")))
                    : mounts.stream().flatMap(mount -> mount.keyOf(text(variable, "value")).stream());
            places.forEach(place -> all.add(new Reference(text(variable, "name"), place)));
        }
        container
                .path("envFrom")
                .valueStream()
                .filter(source -> source.has("secretRef"))
                .forEach(source ->
                        all.add(new Reference("password", new SecretKey(text(source.path("secretRef"), "name"), ""))));
        mounts.forEach(mount -> all.add(new Reference(
                mount.clue() + (PASSWORD.matcher(mount.secret()).find() ? " password" : ""),
                new SecretKey(mount.secret(), ""))));
        return all.stream()
                .filter(one -> PASSWORD.matcher(one.clue()).find()
                        && !OTHER_PASSWORD.matcher(one.clue()).find());
    }

    private static Stream<Mount> mounts(JsonNode podSpec, JsonNode container) {
        return container
                .path("volumeMounts")
                .valueStream()
                .flatMap(mount -> podSpec.path("volumes")
                        .valueStream()
                        .filter(volume -> text(volume, "name").equals(text(mount, "name")))
                        .flatMap(volume -> Stream.concat(
                                Stream.of(volume),
                                volume.path("projected").path("sources").valueStream()))
                        .map(source -> source.path("secret"))
                        .filter(JsonNode::isObject)
                        .map(secret -> new Mount(
                                text(mount, "name"),
                                text(mount, "mountPath").replaceFirst("/$", ""),
                                text(secret, secret.has("secretName") ? "secretName" : "name"),
                                secret.path("items"))));
    }
}
