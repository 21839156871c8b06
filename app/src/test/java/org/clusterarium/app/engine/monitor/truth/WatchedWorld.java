package org.clusterarium.app.engine.monitor.truth;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.connect.ExchangeListener.Listeners;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.RecentCommands;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.monitor.remote.RemoteSession.GatewayListeners;
import org.clusterarium.app.engine.monitor.remote.RemoteSession.Logins;
import org.clusterarium.app.engine.monitor.survey.NodeTroubles;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.health.NotificationPolicy;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.TempFolder;

/** The production monitor, put together as {@code watch} does it, but in the time of a {@link World}. It keeps all that the monitor says. */
final class WatchedWorld implements World.Observer, AutoCloseable {
    static final String NAME = "world";

    private final World world;
    private final VirtualTime time;
    private final TempFolder state;
    private final ObserverGateway gateway;
    private final GatewayListeners listeners;
    private final NotificationPolicy policy = new NotificationPolicy();
    private final List<Said<DeploymentStatus>> statuses = new ArrayList<>();
    private final List<Said<Notification>> notifications = new ArrayList<>();
    private Optional<RemoteSession> session = Optional.empty();

    /** @param atMicros by the clock of the simulation */
    record Said<T>(long atMicros, T what) {}

    /** The monitor begins at {@link #start}, which {@link World#play} calls. */
    WatchedWorld(World world) {
        this.world = world;
        long seed = world.script().seed();
        time = new VirtualTime(world.simulation(), seed);
        NodeTroubles troubles = new NodeTroubles(time::nowMicros);
        RecentCommands log = new RecentCommands(time::nowMicros, "");
        listeners = new GatewayListeners(troubles, log, () -> {});
        gateway = new ObserverGateway(world.simulation(), seed, time::after, new Listeners(List.of(log, troubles)));
        try {
            state = TempFolder.create();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Plays a script to its end. The result is closed, and stays readable. */
    static WatchedWorld play(World.Script script) {
        try (WatchedWorld watched = new WatchedWorld(new World(script))) {
            watched.world.play(watched);
            return watched;
        }
    }

    World world() {
        return world;
    }

    VirtualTime time() {
        return time;
    }

    /** @throws java.util.NoSuchElementException before the start */
    RemoteSession session() {
        return session.orElseThrow();
    }

    List<Said<DeploymentStatus>> statuses() {
        return List.copyOf(statuses);
    }

    List<Said<Notification>> notifications() {
        return List.copyOf(notifications);
    }

    @Override
    public void start() {
        // a program that is suspended starts late
        time.after(0, this::open);
    }

    private void open() {
        Path journals = state.path().resolve("operations");
        RemoteSession opened = new RemoteSession(
                ConnectionSettings.to(NAME, world.seeds()),
                gateway,
                new Logins(SecretSupplier.NONE, Optional.empty()),
                listeners,
                Optional.of(place -> OperationService.on(place, journals)),
                time);
        session = Optional.of(opened);
        opened.start();
        if (world.script().isHidden()) {
            opened.throttleWhileHidden();
        }
        FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE, false, time);
        fleet.onStatus(this::note);
        fleet.watch(List.of(opened));
    }

    private void note(DeploymentStatus status) {
        statuses.add(new Said<>(time.nowMicros(), status));
        policy.next(status).forEach(due -> notifications.add(new Said<>(time.nowMicros(), due)));
    }

    @Override
    public void delay(NodeAddress node, long micros) {
        gateway.delay(node, micros);
    }

    @Override
    public void loseRoute(NodeAddress node) {
        gateway.loseRoute(node);
    }

    @Override
    public void restoreRoute(NodeAddress node) {
        gateway.restoreRoute(node);
    }

    @Override
    public void closeConnections() {
        gateway.closeConnections();
    }

    @Override
    public void sleep(long micros) {
        time.sleep(micros);
    }

    @Override
    public void close() {
        time.close();
        try {
            state.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
