package org.clusterarium.screenshots.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Diagnosis;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.StatusLog;
import org.clusterarium.model.incident.IncidentTracker;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.shell.Page;
import org.clusterarium.views.shell.WindowViewModel;

/** A scene with a fleet of deployments, one in each state. Each is a simulation whose health the real {@code HealthJudge} rates. */
public final class FleetScene implements Scene {
    private static final long SECOND = 1_000_000;

    private static final LabOptions TWO_MASTERS =
            new LabOptions(3, 2, 2, 6_379, 5_000, LabOptions.SENTINELS.answerAs(), 3);

    private final List<Deployment> deployments = new ArrayList<>();
    private final List<DeploymentStatus> statuses = new ArrayList<>();

    /** A cluster of this shape, some seconds after one of its masters was replaced. */
    public static Scene afterFailover(LabOptions shape) {
        return (seed, language) -> {
            VirtualLab lab = VirtualLab.form(new VirtualLab.Options("search", shape, seed));
            lab.runFor(5 * SECOND);
            lab.inject(
                    new Fault.KillNode(lab.latest().topology().masters().get(1).id()));
            lab.runFor(12 * SECOND);
            return PicturedLab.of(lab);
        };
    }

    @Override
    public Deployment play(long seed, Locale language) {
        deployments.clear();
        statuses.clear();
        add("search", LabOptions.DEFAULT, seed, AlarmSuppression.NONE, 12, "host02");
        add("checkout", LabOptions.DEFAULT, seed + 1, AlarmSuppression.NONE, 5, "host03");
        add("inventory", LabOptions.SENTINELS, seed, AlarmSuppression.NONE, 4, "host01", "host02", "host03");
        add(
                "pricing",
                LabOptions.DEFAULT,
                seed + 2,
                AlarmSuppression.NONE.withWorkUntil(deployments.getFirst().nowMicros() + 3_600 * SECOND),
                12,
                "host01");
        add("sessions", TWO_MASTERS, seed + 1, AlarmSuppression.NONE, 2);
        add("catalog", LabOptions.DEFAULT, seed + 3, AlarmSuppression.NONE, 2);
        return deployments.getFirst();
    }

    /** Kills some hosts, and judges the deployment once a second from then on. */
    private void add(
            String name, LabOptions shape, long seed, AlarmSuppression suppression, int seconds, String... killed) {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options(name, shape, seed));
        Deployment servers = new PicturedServers(lab);
        HealthJudge judge = new HealthJudge();
        IncidentTracker tracker = new IncidentTracker();
        StatusLog log = new StatusLog();
        Optional<DeploymentStatus> status = Optional.empty();
        lab.runFor(10 * SECOND);
        for (int second = 0; second <= seconds; second++) {
            DeploymentSnapshot now = lab.latest();
            Diagnosis made = judge.diagnose(now, servers, true, Map.of());
            HealthVerdict verdict = HealthJudge.verdict(made, now, Optional.empty(), suppression);
            tracker.note(now, verdict.health());
            status = Optional.of(log.note(name, now, made.observation(), verdict, tracker.incidents()));
            if (second == 0) {
                Stream.of(killed).forEach(host -> lab.inject(new Fault.KillHost(host)));
            }
            lab.runFor(second < seconds ? SECOND : 0);
        }
        deployments.add(servers);
        statuses.add(status.orElseThrow());
    }

    @Override
    public void prepare(WindowViewModel window, Deployment shown) {
        connect(window);
        window.show(new Page.All());
    }

    private void connect(WindowViewModel window) {
        List<ConnectionSettings> saved = Stream.concat(
                        deployments.stream().map(one -> saved(one.name(), ConnectionLabel.PROD)),
                        Stream.of(saved("load-test", ConnectionLabel.DEV)))
                .toList();
        window.connections().set(Optional.of(new OfferedConnections(DeploymentSnapshot.EMPTY, saved)));
        deployments.forEach(window::add);
        window.fleet().fleet().set(() -> statuses);
        window.fleet().refresh();
    }

    private static ConnectionSettings saved(String name, ConnectionLabel label) {
        return ConnectionSettings.to(name, List.of(NodeAddress.of(name + ".example.com", 7000)))
                .withLabel(label);
    }

    /** A virtual lab that stands for the servers of a user: the window may read them, but it cannot break them. */
    record PicturedServers(VirtualLab played) implements Deployment {
        @Override
        public String name() {
            return played.name();
        }

        @Override
        public DeploymentKind kind() {
            return DeploymentKind.REMOTE;
        }

        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OBSERVE;
        }

        @Override
        public long nowMicros() {
            return played.nowMicros();
        }

        @Override
        public Timeline timeline() {
            return played.timeline();
        }

        @Override
        public Optional<Operations> operations() {
            return Optional.of(new FrozenOperations(played));
        }
    }
}
