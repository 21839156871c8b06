package org.clusterarium.app.console;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterarium.app.operation.RunnerOptions;
import org.clusterarium.app.operation.run.JournalFile;
import org.clusterarium.app.operation.run.OperationRun;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.views.words.PlanWords;

/** {@code clusterarium cluster resume}: tells what an operation that was left needs, goes on with it, takes it back, or leaves it as it stands. */
public final class ResumeJob {
    private static final Set<ResumeRequest.Way> ONLY_TELL =
            EnumSet.of(ResumeRequest.Way.TELL, ResumeRequest.Way.TELL_WAY_BACK);

    private final ClusterJob cluster;
    private final Jobs.Console console;
    private final ConsoleRuns runs;

    public ResumeJob(ClusterJob cluster, Jobs.Console console, ConsoleRuns runs) {
        this.cluster = cluster;
        this.console = console;
        this.runs = runs;
    }

    /** Returns 1 if something is left to do. */
    public int resume(ConnectionRequest connection, ResumeRequest request) {
        ConnectionMode mode = ONLY_TELL.contains(request.way()) ? ConnectionMode.OBSERVE : ConnectionMode.OPERATE;
        return cluster.look(connection, mode, request.confirmation(), look -> resume(look, connection, request));
    }

    private int resume(ClusterJob.Connected look, ConnectionRequest connection, ResumeRequest request)
            throws IOException {
        runs.complainOf(look);
        List<NodeView> views = look.views();
        ClusterTopology now = MergedView.of(views);
        List<Path> open = runs.journals().unfinished(now);
        RecoveryReport recoveries = new RecoveryReport(console, now);
        if (open.isEmpty()) {
            List<Path> aside =
                    request.way() == ResumeRequest.Way.LEAVE ? runs.journals().leaveUnreadable() : List.of();
            return aside.isEmpty() ? recoveries.nothing(runs.journals().unreadable()) : recoveries.putAside(aside);
        }
        Path path = open.get(0);
        // a Sentinel may have to be logged in at differently
        look.sentinels();
        if (request.way() == ResumeRequest.Way.TELL) {
            return recoveries.tell(
                    RecoveryAdvisor.advise(OperationRun.left(path), views), path, JournalFile.isInUse(path));
        }
        if (request.way() == ResumeRequest.Way.TELL_WAY_BACK) {
            Recovery recovery = RecoveryAdvisor.advise(OperationRun.left(path), views);
            complainOfLasting(recovery, now);
            new PlanReport(console, recovery.wayBack(), now).steps();
            return recovery.wayBack().isEmpty() ? 0 : 1;
        }
        cluster.logInAtSources(
                look, connection, OperationRun.left(path).operation().plan());
        RunnerOptions usual = RunnerOptions.DEFAULT;
        RunnerOptions options = usual.withMove(usual.move().withReplace(request.replace()));
        OperationReport report = runs.report(now, List.of());
        try (OperationRun course = OperationRun.reopen(runs.context(look), path, options, request.pace(), report)) {
            return switch (request.way()) {
                case LEAVE -> leave(course, course.settle(views));
                case ROLL_BACK -> orLeave(() -> rollBack(look, course, course.settle(views)));
                default ->
                    orLeave(() -> runs.stoppable(
                            look, course, report, () -> ConsoleRuns.settled(course, course.resume(views))));
            };
        }
    }

    /** One way to end an operation that was left; returns the exit status. */
    private interface Way {
        int go() throws IOException;
    }

    /** A node that is gone for good closes both ways, and would keep the cluster from every other operation. */
    private static int orLeave(Way way) throws IOException {
        try {
            return way.go();
        } catch (RefusedException refused) {
            throw new RefusedException(
                    refused.getMessage() + (String.valueOf(refused.getMessage()).endsWith(".") ? "" : ".")
                            + " If that cannot be mended, cluster resume --leave ends the operation as it stands.",
                    refused.reason());
        }
    }

    private int leave(OperationRun course, List<NodeView> views) throws IOException {
        return new RecoveryReport(console, MergedView.of(views)).left(course.leave(views), course.journal());
    }

    private int rollBack(ClusterJob.Connected look, OperationRun course, List<NodeView> views) throws IOException {
        ClusterTopology now = MergedView.of(views);
        Recovery recovery = course.recovery(views);
        complainOfLasting(recovery, now);
        if (recovery.wayBack().isEmpty()) {
            return leave(course, views);
        }
        OperationReport report = runs.report(now, List.of());
        try (OperationRun back = course.wayBack(runs.journals(), recovery, now, report)) {
            int end = runs.stoppable(look, back, report, () -> back.run(now));
            if (end == 0 && course.state().operation().plan().kind() == PlanKind.MAINTENANCE && !console.json()) {
                new ServerVersions(look.again().answers()).afterRollBack().forEach(console.out()::println);
                console.out().flush();
            }
            return end;
        }
    }

    private void complainOfLasting(Recovery recovery, ClusterTopology now) {
        PlanWords words = PlanWords.ofAddresses(now, Locale.ENGLISH);
        recovery.irreversible().forEach(lost -> console.complain("no way back: " + words.step(lost)));
    }

    /** Which versions the servers of a deployment run. A plan changes roles, never versions. */
    record ServerVersions(List<NodeObservation> answers) {
        /** What a person must know who has taken an upgrade back. */
        List<String> afterRollBack() {
            Map<String, List<NodeObservation>> byVersion = answers.stream()
                    .filter(answer -> !answer.info().version().isEmpty())
                    .collect(Collectors.groupingBy(
                            answer -> answer.info().version(), TreeMap::new, Collectors.toList()));
            if (byVersion.size() < 2) {
                return List.of();
            }
            List<String> lines = new ArrayList<>();
            lines.add("[NOTE] The roles are as before. The versions stay: "
                    + byVersion.entrySet().stream()
                            .map(one -> ReportedVersion.words(one.getKey()) + " runs on "
                                    + one.getValue().stream()
                                            .map(answer -> answer.address().hostAndPort())
                                            .collect(Collectors.joining(", ")))
                            .collect(Collectors.joining("; "))
                    + ".");
            for (String old : byVersion.keySet()) {
                byVersion.forEach((other, servers) -> servers.stream()
                        .filter(server -> server.info().master() && !RdbVersions.canCopy(old, other))
                        .forEach(master ->
                                lines.add("[WARNING] " + master.address().hostAndPort() + " is a master with "
                                        + ReportedVersion.words(other) + ", whose data " + ReportedVersion.words(old)
                                        + " cannot read. There is no way back to the old version there.")));
            }
            return lines;
        }
    }
}
