package org.clusterarium.app.engine.kubernetes;

import static org.clusterarium.app.engine.kubernetes.PodJson.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A container that runs a server or a Sentinel. Charts agree on no label, so it is known by its ports, its command and its image.
 *
 * @param json its description in the pod
 * @param port where clients connect; the port with TLS if it has two
 */
record ServerContainer(JsonNode json, int port, boolean isSentinel) {
    private static final int SERVER_PORT = 6379;
    private static final int SENTINEL_PORT = 26_379;
    private static final int MAX_PORT = 65_535;
    private static final Pattern PRODUCT = Pattern.compile("redis|valkey");
    private static final Pattern COMPANION = Pattern.compile("exporter|proxy|predixy|envoy|operator|insight|commander");
    private static final Pattern PROGRAM = Pattern.compile("(redis|valkey)-(server|sentinel)(\\s|$)");
    private static final Pattern AS_SENTINEL = Pattern.compile("(redis|valkey)-sentinel(\\s|$)|--sentinel(\\s|$)");
    private static final List<Pattern> PORT_OPTIONS = Stream.of("--tls-port", "_TLS_PORT(?:_NUMBER)?", "--port")
            .map(option -> Pattern.compile(option + "[\\s=\"']+([1-9][0-9]{0,4})\\b"))
            .toList();

    /** @param isStateful whether a StatefulSet has made the pod. Its first container needs no other sign than its image */
    static List<ServerContainer> of(JsonNode podSpec, boolean isStateful) {
        List<JsonNode> all = podSpec.path("containers").valueStream().toList();
        Map<Integer, ServerContainer> byPort = new LinkedHashMap<>();
        for (JsonNode container : all) {
            read(container, isStateful && container.equals(all.getFirst()))
                    .ifPresent(one -> byPort.putIfAbsent(one.port(), one));
        }
        return List.copyOf(byPort.values());
    }

    private static Optional<ServerContainer> read(JsonNode container, boolean isMain) {
        String image = text(container, "image")
                .replaceFirst("@.*", "")
                .replaceFirst(".*/", "")
                .replaceFirst(":.*", "");
        String name = text(container, "name");
        String command = Stream.of("command", "args")
                .flatMap(field -> container.path(field).valueStream())
                .map(word -> word.asString(""))
                .collect(Collectors.joining(" "));
        List<Integer> ports = container
                .path("ports")
                .valueStream()
                .filter(port -> !text(port, "name").matches(".*(bus|metrics|exporter).*"))
                .map(port -> port.path("containerPort").asInt(0))
                .toList();
        boolean runsServer = PROGRAM.matcher(command).find();
        boolean isServer = runsServer
                || ports.contains(SERVER_PORT)
                || ports.contains(SENTINEL_PORT)
                || PRODUCT.matcher(image).find()
                        && (isMain
                                || !ports.isEmpty()
                                        && PRODUCT.matcher(name + container.path("ports"))
                                                .find());
        if (!isServer
                || !runsServer && (COMPANION.matcher(image).find() || name.matches(".*(exporter|proxy|metrics)"))) {
            return Optional.empty();
        }
        boolean isSentinel = ports.contains(SENTINEL_PORT)
                || AS_SENTINEL.matcher(command).find()
                || !ports.contains(SERVER_PORT) && (name.endsWith("sentinel") || image.contains("sentinel"));
        int usual = isSentinel ? SENTINEL_PORT : SERVER_PORT;
        int port = givenPort(command + " " + variables(container, isSentinel))
                .orElse(ports.isEmpty() || ports.contains(usual) ? usual : ports.getFirst());
        return Optional.of(new ServerContainer(container, port, isSentinel));
    }

    /** The container of a Sentinel also has variables about its server, and the other way round. */
    private static String variables(JsonNode container, boolean isSentinel) {
        return container
                .path("env")
                .valueStream()
                .filter(variable -> text(variable, "name").contains("SENTINEL") == isSentinel)
                .map(variable -> text(variable, "name") + "=" + text(variable, "value"))
                .collect(Collectors.joining(" "));
    }

    private static Optional<Integer> givenPort(String text) {
        return PORT_OPTIONS.stream()
                .flatMap(option -> option.matcher(text).results())
                .map(found -> Integer.parseInt(found.group(1)))
                .filter(port -> port <= MAX_PORT)
                .findFirst();
    }

    String name() {
        return text(json, "name");
    }
}
