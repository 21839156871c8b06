package org.clusterarium.app.window;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.poll.ClusterSession;
import org.clusterarium.app.engine.monitor.poll.PollPlan;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.app.engine.monitor.poll.SentinelWatch;
import org.clusterarium.app.engine.monitor.survey.SentinelSurvey;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.ReplicationAssembler;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.simulator.workload.ProbeOptions;
import org.clusterarium.simulator.workload.ProbeWorkload;
import org.clusterarium.simulator.workload.WriteCheck;

/** Writes to a {@link RealServerLab} as to every lab, and watches it as the program watches the servers of its users. */
final class RealLabWatch implements AutoCloseable {
    private final ProbeWorkload probe;
    private final Optional<SentinelWatch> sentinels;
    private final ClusterSession session;

    RealLabWatch(RealServerLab lab, List<String> masterNames) {
        probe = masterNames.isEmpty()
                ? ProbeWorkload.start(
                        lab.seeds(), ProbeOptions.DEFAULT.onlyTo(any -> true, lab.password()), RealServerLab::nowMicros)
                : ProbeWorkload.start(lab.sentinels(), masterNames, ProbeOptions.DEFAULT, RealServerLab::nowMicros);
        SecretSupplier secrets = node -> lab.password().map(text -> NodeSecret.of("", text.toCharArray()));
        ServerGateway gateway =
                new ServerGateway(GatewayOptions.plain(ConnectionMode.LAB, secrets, GatewayLimits.DEFAULT));
        sentinels = masterNames.stream()
                .findFirst()
                .map(any -> new SentinelWatch(
                        new SentinelWatch.Sources(lab.sentinels(), Optional::empty),
                        gateway,
                        new SentinelSurvey(gateway, () -> AddressMap.EMPTY, Optional.empty(), Time.REAL),
                        () -> AddressMap.EMPTY,
                        Time.REAL,
                        lab.timeline()::append,
                        () -> {}));
        ReplicationAssembler lens = new ReplicationAssembler();
        session = new ClusterSession(
                new ClusterSession.Identity("real", DeploymentKind.REMOTE, Optional.of(lab), lab.timeline()),
                gateway.forPolling(),
                new PollPlan(
                        lab::seeds,
                        PollRhythm.LAB,
                        (id, announced) -> announced,
                        reachable -> reachable,
                        answers -> NodeObservation.inGroups(
                                lens.assembleWithout(MemberViews.withoutRemoved(answers), List.of()), told())),
                Time.REAL,
                () -> new Surroundings(List.of(), Map.of(), List.of(), Optional.empty(), probe.report()));
        session.watchedBy(this::told);
        WriteCheck check = new WriteCheck(probe::verify);
        session.onSnapshot(snapshot -> check.startIfDue(snapshot, lab.timeline()));
        sentinels.ifPresent(SentinelWatch::start);
        session.start();
    }

    private SentinelReports told() {
        return sentinels.map(SentinelWatch::latest).orElse(SentinelReports.EMPTY);
    }

    ClusterSession session() {
        return session;
    }

    @Override
    public void close() {
        sentinels.ifPresent(SentinelWatch::close);
        session.close();
        probe.close();
    }
}
