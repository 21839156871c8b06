package org.clusterarium.app.engine.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.app.engine.kubernetes.PodAddresses.Place;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.SecretKey;
import org.clusterarium.model.kubernetes.SecretKey.Use;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The general rules, on pods with the habits of the common charts and operators. */
class PodRulesTest {
    private static final String SERVER = "containers: [{name: redis, image: redis, ports: [{containerPort: 6379}]}]";

    private static JsonNode yaml(String text) {
        return YAMLMapper.shared().readTree(text.replace("~/", "app.kubernetes.io/"));
    }

    /** A pod of the StatefulSet that its name begins with. */
    private static String pod(String name, String labels, String spec) {
        return "{metadata: {name: %s, labels: {%s}, ownerReferences: [{kind: StatefulSet, name: %s}]}, spec: {%s}, status: {podIP: 10.0.0.%s}}"
                .formatted(name, labels, name.replaceFirst("-\\d+$", ""), spec, name.replaceFirst(".*-", ""));
    }

    private static List<Workload> workloads(String... pods) {
        return Workload.of(PodJson.withServers(yaml("{items: [" + String.join(", ", pods) + "]}")));
    }

    private static Workload only(String spec) {
        return workloads(pod("a-1", "", spec)).getFirst();
    }

    private static NodeAddress at(String host, int port) {
        return new NodeAddress(host, port, 0);
    }

    @Test
    void podsAreGroupedByWhatTheUserHasInstalled() {
        List<Workload> all = workloads(
                pod("cache-redis-master-0", "~/instance: cache, ~/name: redis, ~/component: master", SERVER),
                pod("cache-redis-replicas-1", "~/instance: cache, ~/name: redis, ~/component: replica", SERVER),
                pod("orders-leader-0", "app: orders-leader, role: leader", SERVER),
                pod("orders-follower-1", "app: orders-follower, role: follower", SERVER),
                pod("rfr-sessions-0", "~/name: sessions, ~/component: redis", SERVER),
                pod("rfs-sessions-1", "~/name: sessions, ~/component: sentinel", SERVER),
                pod("valkey-users-0-0", "valkey.io/cluster: users, ~/instance: users-0", SERVER),
                pod("valkey-users-1-1", "valkey.io/cluster: users, ~/instance: users-1", SERVER),
                pod("ha-redis-ha-server-0", "app: redis-ha, release: ha", SERVER),
                pod("shop-jobs-0", "~/instance: shop, ~/name: jobs", SERVER),
                pod("shop-carts-0", "~/instance: shop, ~/name: carts", SERVER));

        assertThat(all)
                .map(one -> one.name() + " " + one.pods().size())
                .containsExactly("cache 2", "ha 1", "orders 2", "sessions 2", "shop-carts 1", "shop-jobs 1", "users 2");
        assertThat(Workload.named("rfr-sessions", all)).map(Workload::name).contains("sessions");
        assertThat(Workload.named("order", all)).isEmpty();
    }

    @Test
    void proxiesExportersAndSidecarsAreNoServers() {
        assertThat(workloads(
                        pod("a-0", "", "containers: [{name: lb, image: 'haproxy:3', ports: [{containerPort: 6379}]}]"),
                        pod("b-0", "", "containers: [{name: manager, image: ot/redis-operator}]"),
                        pod("c-0", "", "containers: [{name: web, image: redis.example/shop}]")))
                .isEmpty();
        Workload withSidecars = only("""
                containers: [{name: redis, image: redis, ports: [{containerPort: 6379}]},
                  {name: sentinel, image: redis, ports: [{containerPort: 26379}]},
                  {name: split-brain-fix, image: redis, command: [sh, fix.sh]},
                  {name: metrics, image: redis_exporter, ports: [{name: redis-exporter, containerPort: 9121}]}]""");
        assertThat(withSidecars.servers()).containsExactly(at("10.0.0.1", 6379));
        assertThat(withSidecars.sentinels()).containsExactly(at("10.0.0.1", 26_379));
    }

    @Test
    void thePortComesFromTheCommandTheDeclarationOrTheDefault() {
        Map.of(
                        "image: 'quay.io/ot/redis:v7'", 6379,
                        "image: own, command: [valkey-server, --port, '0', --tls-port, '6380']", 6380,
                        "image: valkey, ports: [{name: cluster-bus, containerPort: 17000}, {containerPort: 7000}]",
                                7000)
                .forEach((container, port) -> assertThat(only("containers: [{name: x, " + container + "}]")
                                .servers())
                        .containsExactly(at("10.0.0.1", port)));
    }

    @Test
    void passwordsAreFoundInVariablesAndInFiles() {
        assertThat(only("""
                containers: [{name: x, image: redis, env: [
                  {name: REDIS_MASTER_PASSWORD, valueFrom: {secretKeyRef: {name: other, key: p}}},
                  {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: login, key: p}}},
                  {name: SENTINELAUTH, valueFrom: {secretKeyRef: {name: login, key: s}}},
                  {name: LICENCE, valueFrom: {secretKeyRef: {name: licence, key: l}}}]}]""").secrets())
                .isEqualTo(Map.of(
                        Use.PASSWORD, new SecretKey("login", "p"), Use.SENTINEL_PASSWORD, new SecretKey("login", "s")));
        assertThat(only("""
                containers: [{name: x, image: redis, env: [{name: REDIS_PASSWORD_FILE, value: /secrets/file}],
                  volumeMounts: [{name: redis-password, mountPath: /secrets/}]}],
                volumes: [{name: redis-password, secret: {secretName: login, items: [{key: p, path: file}]}}]""").secrets()).isEqualTo(Map.of(Use.PASSWORD, new SecretKey("login", "p")));
    }

    @Test
    void theKeysOfAWholeSecretAreChosenByTheirNames() {
        Workload encrypted = only("""
                containers: [{name: x, image: redis, volumeMounts: [{name: redis-certificates, mountPath: /certs}]}],
                volumes: [{name: redis-certificates, secret: {secretName: a-crt}}]""");
        assertThat(encrypted.usesTls()).isTrue();
        assertThat(encrypted.secretNames()).containsExactly("a-crt");

        List<String> files = List.of("ca.crt", "ca.key", "redis.crt", "redis.key");
        assertThat(List.of(Use.AUTHORITY, Use.CERTIFICATE, Use.PRIVATE_KEY))
                .map(use -> use.choose(files).orElseThrow())
                .containsExactly("ca.crt", "redis.crt", "redis.key");
        assertThat(Use.PASSWORD.choose(List.of("ann-password", "default-password", "sentinel-password")))
                .contains("default-password");
        assertThat(Use.PASSWORD.choose(List.of("ann-password", "bob-password"))).isEmpty();
    }

    @Test
    void announcedAddressesLeadToPodsOfTheOwnNamespace() {
        List<Pod> pods = workloads(pod("a-1", "app: a, pod: a-1", SERVER), pod("a-2", "app: a, pod: a-2", SERVER))
                .getFirst()
                .pods();
        JsonNode services = yaml("""
                {items: [{metadata: {name: all}, spec: {selector: {app: a}, clusterIPs: [10.9.0.1], ports: [{port: 6379}]}},
                  {metadata: {name: announce-2}, spec: {selector: {pod: a-2}, clusterIPs: [10.9.0.2],
                    ports: [{port: 7000, nodePort: 30002, targetPort: redis}]}}]}""");
        Optional<Place> second = Optional.of(new Place("a-2", 6379));

        assertThat(List.of("10.0.0.2", "a-2", "a-2.headless.shop.svc.cluster.local"))
                .map(host -> PodAddresses.direct(at(host, 6379), "shop", pods))
                .containsOnly(second);
        assertThat(PodAddresses.direct(at("a-2.headless.other.svc", 6379), "shop", pods))
                .isEmpty();
        assertThat(List.of(at("10.9.0.2", 7000), at("announce-2.shop", 7000), at("192.0.2.1", 30_002)))
                .map(address -> PodAddresses.throughService(address, "shop", pods, services))
                .containsOnly(second);
        assertThat(PodAddresses.throughService(at("10.9.0.1", 6379), "shop", pods, services))
                .isEmpty();
    }

    @Test
    void aPodThatHasEndedHasItsReasonsAndNoAddress() {
        Pod pod = PodJson.read(yaml("""
                {metadata: {name: a}, spec: {%s}, status: {phase: Failed, reason: Evicted, podIP: 10.0.0.1, containerStatuses: [{name: redis,
                  restartCount: 2, lastState: {terminated: {reason: OOMKilled, exitCode: 137, finishedAt: '1970-01-01T00:00:05Z'}}}]}}""".formatted(SERVER))).orElseThrow();

        assertThat(pod.ip()).isEmpty();
        assertThat(pod.status().disruption()).isEqualTo("Evicted");
        assertThat(pod.containers().getFirst().lastTermination()).contains(new Pod.Termination("OOMKilled", 137, 5000));
    }
}
