package org.clusterarium.model.kubernetes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The pods of a namespace that make one deployment of Redis or Valkey, with its Sentinels.
 *
 * @param pods in the order of their names
 */
public record Workload(String name, List<Pod> pods) {
    private static final String COMMON = "app.kubernetes.io/";
    private static final String ROLE = "-(masters?|primary|replicas?|slaves?|leader|follower|node|server|sentinels?)$";

    public Workload {
        pods = pods.stream().sorted(Comparator.comparing(Pod::name)).toList();
    }

    /** Groups the pods of a namespace, in the order of the names of the groups. */
    public static List<Workload> of(Collection<Pod> pods) {
        Map<String, List<Pod>> releases = pods.stream().collect(Collectors.groupingBy(Workload::release));
        List<Workload> all = new ArrayList<>();
        releases.forEach((release, members) -> {
            // the chart of an application can have several charts of servers in it
            Map<String, List<Pod>> charts = members.stream()
                    .collect(Collectors.groupingBy(pod -> label(pod, COMMON + "instance")
                            .filter(release::equals)
                            .flatMap(_ -> label(pod, COMMON + "name"))
                            .orElse("")
                            .replaceFirst(ROLE, "")));
            charts.forEach((chart, own) -> all.add(
                    new Workload(charts.size() == 1 || chart.isEmpty() ? release : release + "-" + chart, own)));
        });
        return all.stream().sorted(Comparator.comparing(Workload::name)).toList();
    }

    /** What the user has installed: the resource of an operator, a release of Helm, or else what has made the pod. */
    private static String release(Pod pod) {
        return pod.labels().keySet().stream()
                .filter(key -> key.matches("(.*(redis|valkey).*/)cluster"))
                .sorted()
                .findFirst()
                .flatMap(key -> label(pod, key))
                .or(() -> label(pod, COMMON + "instance"))
                .or(() -> label(pod, "release"))
                .or(() -> label(pod, COMMON + "component").flatMap(_ -> label(pod, COMMON + "name")))
                .orElseGet(() -> maker(pod).replaceFirst(ROLE, ""));
    }

    private static String maker(Pod pod) {
        String hash = label(pod, "pod-template-hash").map(text -> "-" + text).orElse("");
        return pod.owners().stream()
                .findFirst()
                .map(owner -> owner.name().replace(hash, ""))
                .or(() -> label(pod, "app"))
                .orElse(pod.name());
    }

    private static Optional<String> label(Pod pod, String key) {
        return Optional.ofNullable(pod.labels().get(key)).filter(value -> !value.isEmpty());
    }

    /** Finds a workload by its name, or else by the name of one of its StatefulSets or Deployments. */
    public static Optional<Workload> named(String name, List<Workload> all) {
        return Stream.concat(
                        all.stream().filter(one -> one.name().equals(name)),
                        all.stream()
                                .filter(one -> one.pods().stream()
                                        .anyMatch(pod -> maker(pod).equals(name))))
                .findFirst();
    }

    public List<NodeAddress> servers() {
        return addresses(false);
    }

    public List<NodeAddress> sentinels() {
        return addresses(true);
    }

    private List<NodeAddress> addresses(boolean ofSentinels) {
        return pods.stream()
                .flatMap(pod -> pod.containers().stream()
                        .filter(one -> one.isSentinel() == ofSentinels)
                        .map(pod::address))
                .toList();
    }

    /** The Secrets that a connection needs. The user must agree before they are read. */
    public Map<SecretKey.Use, SecretKey> secrets() {
        Map<SecretKey.Use, SecretKey> all = new TreeMap<>();
        pods.forEach(pod -> pod.secrets().forEach(all::putIfAbsent));
        // Sentinels get the password of the servers anyway
        all.remove(SecretKey.Use.SENTINEL_PASSWORD, all.get(SecretKey.Use.PASSWORD));
        return all;
    }

    /** The names of the {@link #secrets}, each once. */
    public List<String> secretNames() {
        return secrets().values().stream().map(SecretKey::secret).distinct().toList();
    }

    /** Whether its servers have a certificate. */
    public boolean usesTls() {
        return secrets().containsKey(SecretKey.Use.CERTIFICATE);
    }
}
