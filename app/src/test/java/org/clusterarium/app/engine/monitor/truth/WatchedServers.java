package org.clusterarium.app.engine.monitor.truth;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.AuditLog;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.health.NotificationPolicy;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.DelayProxy;

/** The production monitor, put together as {@code watch} does it. It knows nothing of the plan, and keeps all that it says. */
final class WatchedServers implements AutoCloseable {
    final List<Said<DeploymentStatus>> statuses = new CopyOnWriteArrayList<>();
    final List<Said<Notification>> notifications = new CopyOnWriteArrayList<>();
    final NavigableMap<Long, DeploymentSnapshot> snapshots = new ConcurrentSkipListMap<>();

    private final NotificationPolicy policy = new NotificationPolicy();
    private final Map<Integer, DelayProxy> proxies = new ConcurrentHashMap<>();
    private final boolean hasProxies;
    private Runnable closing = () -> {};

    record Said<T>(long atMicros, T what) {}

    /** @param hasProxies whether its links can be delayed. Through a proxy, a killed server ends a connection instead of refusing it */
    WatchedServers(boolean hasProxies) {
        this.hasProxies = hasProxies;
    }

    void start(List<NodeAddress> seeds, boolean isHidden, Path state) {
        ConnectionSettings settings = ConnectionSettings.to("world", seeds);
        RemoteSession session = Sessions.watch(
                settings,
                SecretSupplier.NONE,
                Optional.empty(),
                node -> GatewayOptions.Tunnel.NONE.route(entrance(node)),
                new AuditLog(state.resolve("audit"), settings, "operator", Clock.systemUTC()),
                Optional.of(place -> OperationService.on(place, state.resolve("operations"))));
        if (isHidden) {
            session.throttleWhileHidden();
        }
        FleetWatch fleet = new FleetWatch(_ -> AlarmSuppression.NONE);
        fleet.onStatus(status -> note(status, session));
        fleet.watch(List.of(session));
        closing = () -> {
            fleet.close();
            session.close();
        };
    }

    private void note(DeploymentStatus status, RemoteSession session) {
        long nowMicros = RealPlay.nowMicros();
        statuses.add(new Said<>(nowMicros, status));
        policy.next(status).forEach(due -> notifications.add(new Said<>(nowMicros, due)));
        session.timeline()
                .snapshots(snapshots.isEmpty() ? 0 : snapshots.lastKey(), Long.MAX_VALUE)
                .forEach(snapshot -> snapshots.put(snapshot.timeMicros(), snapshot));
    }

    /** Where the monitor connects to reach a node. */
    NodeAddress entrance(NodeAddress node) {
        return hasProxies ? proxy(node).address() : node;
    }

    DelayProxy proxy(NodeAddress node) {
        return proxies.computeIfAbsent(node.port(), port -> DelayProxy.to(port, Duration.ZERO));
    }

    /** Whether it sees nothing wrong any more. */
    boolean isCalm() {
        return !statuses.isEmpty()
                && statuses.getLast().what().state() != HealthState.UNKNOWN
                && statuses.getLast().what().incidents().stream()
                        .allMatch(incident -> incident.endMicros().isPresent());
    }

    /** Finds a server by its id in the cluster, or by the id that stands for its address. */
    Optional<NodeAddress> addressOf(NodeId id) {
        return snapshots.values().stream()
                .flatMap(snapshot -> Stream.concat(
                        snapshot.topology().node(id).map(ClusterNode::address).stream(),
                        snapshot.sentinels().servers().stream()
                                .filter(server -> AddressId.of(server).equals(id))))
                .filter(address -> address.port() > 0)
                .map(NodeAddress::withoutBus)
                .findFirst();
    }

    @Override
    public void close() {
        closing.run();
        proxies.values().forEach(DelayProxy::close);
    }
}
