package org.clusterarium.app.cli.operation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.base.SourceLogin;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.backup.DataRestore;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.MasterRestarts;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.operation.run.OperationRun;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.PlainNames;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.operation.Rollbacks;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.operation.Confirmation;
import org.clusterarium.views.words.PlanWords;
import org.clusterarium.views.words.TroubleWords;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code cluster resume}. */
@Command(
        name = "resume",
        description = "Continues an interrupted operation. First it compares the journal with the cluster.")
public final class ResumeCommand extends ServerCommand {
    @Mixin
    private final Seeds seeds = new Seeds();

    @ArgGroup(exclusive = true)
    private @Nullable EndingOptions ending;

    @Option(
            names = "--dry-run",
            description = "Only show what is left to do, or with --roll-back what would be undone.")
    private boolean dryRun;

    @Option(
            names = {"--replace", "--cluster-replace"},
            description = {
                "After BUSYKEY: overwrite keys that the target already has.",
                "Keys that only the target has become visible again."
            })
    private boolean replace;

    @Option(
            names = "--keep-target",
            description = {
                "After BUSYKEY in a move of slots: keep the keys that the target has, and delete them at the source.",
                "For a source that has restarted with older data.",
                "In an import: keep the keys that the cluster has. They stay in the source too."
            })
    private boolean keepTarget;

    @Option(
            names = {"--yes", "--cluster-yes"},
            description = "Accepted for scripts. This command never asks.")
    @SuppressWarnings("UnusedVariable")
    private boolean yes;

    @Mixin
    private final PaceOption pace = new PaceOption();

    @Mixin
    private final RiskOptions.OfMoves risks = new RiskOptions.OfMoves();

    @Mixin
    private final LockOption lockOption = new LockOption();

    @Mixin
    private final SourceLogin login = new SourceLogin();

    @Mixin
    private final NewPassword password = new NewPassword();

    @Option(
            names = "--old-pass-file",
            paramLabel = "FILE",
            description = "To roll back the change of a password of another user: file with the old one.")
    private Optional<Path> oldPasswordFile = Optional.empty();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    /** Returns 1 if something is left to do. */
    @Override
    protected int run() throws IOException {
        RunnerOptions options = options();
        ConnectionRequest request = request(seeds.all).with(login.withoutAddress(this));
        Session session = connect(request, dryRun ? ConnectionMode.OBSERVE : ConnectionMode.OPERATE, confirmation.name);
        session.troubles().stream().map(TroubleWords::inEnglish).forEach(console::warn);
        OperationJournals journals = environment.journals(console::warn);
        List<Path> open = journals.unfinished(session.topology());
        if (open.isEmpty()) {
            RecoveryReport recoveries = new RecoveryReport(console, session.views(), List.of());
            List<Path> aside = leaves() ? journals.archiveUnreadable() : List.of();
            return aside.isEmpty() ? recoveries.printNothingLeft(journals.unreadable()) : recoveries.putAside(aside);
        }
        Path path = open.getFirst();
        List<NodeAddress> unlisted = RecoveryAdvisor.unlistedServers(OperationRun.left(path), session.topology());
        return end(unlisted.isEmpty() ? session : session.with(unlisted), request, path, options);
    }

    private boolean leaves() {
        return ending != null && ending.leave && !dryRun;
    }

    /** Continues, rolls back or leaves the operation of this journal. */
    private int end(Session session, ConnectionRequest request, Path path, RunnerOptions options) throws IOException {
        Plan plan = OperationRun.left(path).operation().plan();
        if (keepTarget
                && plan.steps().stream().anyMatch(step -> step instanceof PlanStep.ImportKeys keys && keys.replace())) {
            throw usageError("--keep-target cannot continue an import that began with --replace.");
        }
        // a user who repeats an interrupted --roll-back wants it to go on, and not the first operation again
        boolean rollsBack = ending != null && ending.rollBack && plan.kind() != PlanKind.UNDO;
        // discover the Sentinels first, because they may need a different login
        session.sentinels();
        PlainNames names = new PlainNames(session.topology(), plan.nodes());
        if (dryRun && !rollsBack) {
            return withLeaveHint(names, () -> printRemaining(path, session.views(), plan));
        }
        if (dryRun) {
            return withLeaveHint(names, () -> printRollback(session, path, session.views()));
        }

        environment.logInAtSource(session, request, plan);
        if (!leaves()) {
            password.giveTo(session, plan, oldPasswordFile, console::warn);
        }

        OperationReport report = new OperationReport(console, environment, names);
        try (OperationRun run =
                        OperationRun.reopen(session.context(environment.backups()), path, options, pace.pace, report);
                ClusterLock lock = lockOption.take(session, plan)) {
            run.guardBy(lock);
            // another program may have finished between the survey and the lock
            List<NodeView> views = (LockClaim.isNeededFor(plan) ? session.refreshAnswering() : session).views();
            if (spec.commandLine().getParseResult().hasMatchedOption("--throttle")) {
                run.setPace(pace.pace);
            }
            Supplier<List<NodeView>> newerViews = () -> session.refresh().views();
            if (leaves()) {
                return leave(run, run.settle(views, newerViews));
            }
            warnAboutOlderShards(run.state());
            return withLeaveHint(
                    names,
                    () -> rollsBack
                            ? rollBack(session, run, run.settle(views, newerViews))
                            : report.follow(
                                    session,
                                    run,
                                    () -> OperationReport.cancelIfNothingChanged(run, run.resume(views))));
        }
    }

    private int printRemaining(Path path, List<NodeView> views, Plan plan) throws IOException {
        OperationState state = OperationRun.left(path);
        Recovery recovery = RecoveryAdvisor.advise(state, views);
        recovery.requireNoFurtherLoss(state);
        for (Recovery.StepAdvice advice : recovery.steps()) {
            if (advice.verdict() != Recovery.StepAdvice.Verdict.ALREADY_DONE
                    && advice.resumeAs() instanceof PlanStep.RestoreData restore) {
                DataRestore.requirePlannedBackup(restore);
            }
        }
        return new RecoveryReport(console, views, plan.nodes())
                .printRemaining(recovery, path, JournalFile.isInUse(path));
    }

    private RunnerOptions options() {
        // in a rollback the target is the former source, whose older values would win
        if (keepTarget && (replace || ending != null)) {
            throw new ParameterException(
                    spec.commandLine(), "--keep-target cannot be combined with --replace, --roll-back or --leave.");
        }
        RunnerOptions usual = RunnerOptions.DEFAULT.accepting(risks.accepted());
        return usual.withMove(usual.move().withReplace(replace)).withKeepTarget(keepTarget);
    }

    /** Continues or rolls back an unfinished operation, and returns the exit code. */
    private interface Ending {
        int go() throws IOException;
    }

    /** Runs the action and adds a hint at {@code --leave} if it is refused. A permanently lost node blocks resume and rollback, and so all later operations. */
    private static int withLeaveHint(PlainNames names, Ending action) throws IOException {
        try {
            return action.go();
        } catch (RefusedException refused) {
            String why = names.in(String.valueOf(refused.getMessage()));
            throw new RefusedException(
                    why + (why.endsWith(".") ? "" : ".")
                            + " If that cannot be mended, cluster resume --leave ends the operation as it stands.",
                    refused.reason());
        }
    }

    private void warnAboutOlderShards(OperationState state) {
        if (ending == null
                && state.operation().plan().kind() == PlanKind.BACKUP
                && !state.steps(StepStatus.DONE).isEmpty()) {
            console.warn(
                    "Shards that were saved before the interruption are not read again. For current data, make a new backup afterwards.");
        }
    }

    private int leave(OperationRun run, List<NodeView> views) throws IOException {
        return new RecoveryReport(console, views, run.state().operation().plan().nodes())
                .left(run.abandon(views), run.journal());
    }

    /** Prints the steps of the rollback, or refuses it as the real one would. */
    private int printRollback(Session session, Path journal, List<NodeView> views) throws IOException {
        OperationState state = OperationRun.left(journal);
        ClusterTopology now = MergedView.of(views);
        Recovery recovery = RecoveryAdvisor.advise(state, views);
        warnAboutIrreversibleSteps(recovery, state, now);
        Plan back = Rollbacks.reversed(recovery, views);
        if (!back.isEmpty()) {
            new MasterRestarts(session.gateway(), JournalFile.startedMillis(journal)).requireNoOldCopies(state, now);
        }
        if (back.isEmpty() && !recovery.left().isEmpty() && !console.json()) {
            return new RecoveryReport(console, views, state.operation().plan().nodes()).printIrreversible(recovery);
        }
        new PlanReport(console, back, now).steps(Optional.empty());
        return back.isEmpty() && recovery.left().isEmpty() ? 0 : 1;
    }

    private int rollBack(Session session, OperationRun run, List<NodeView> views) throws IOException {
        ClusterTopology now = MergedView.of(views);
        Recovery recovery = run.recovery(views);
        warnAboutIrreversibleSteps(recovery, run.state(), now);
        if (Rollbacks.reversed(recovery, views).isEmpty()) {
            return leave(run, views);
        }
        OperationReport report = new OperationReport(
                console, environment, new PlainNames(now, recovery.rollBack().nodes()));

        try (OperationRun back = run.beginRollback(environment.journals(console::warn), recovery, now, report)) {
            int end = report.follow(session, back, () -> back.run(now));
            boolean isDone = back.state().phase() == OperationPhase.DONE;

            if (isDone && run.state().operation().plan().kind() == PlanKind.MAINTENANCE && !console.json()) {
                new ServerVersions(session.refresh().answers()).afterRollBack().forEach(console::println);
            }
            return end;
        }
    }

    private void warnAboutIrreversibleSteps(Recovery recovery, OperationState state, ClusterTopology now) {
        // the plan also knows the addresses of servers that are gone
        PlainNames names = new PlainNames(now, state.operation().plan().nodes());
        PlanWords words = new PlanWords(Locale.ENGLISH, id -> names.in(id.value()));
        for (PlanStep step : recovery.irreversible()) {
            boolean isOfOperation = state.operation().steps().stream()
                    .anyMatch(own -> own.step().equals(step));
            console.warn((isOfOperation ? "no way back: " : "the rollback cannot do this now: ") + words.step(step));
        }
    }

    /** Which versions the servers of a deployment run. A plan changes roles, never versions. */
    record ServerVersions(List<NodeObservation> answers) {
        /** Returns notes on mixed server versions after the rollback of an upgrade. Warns about masters whose data another version cannot read. */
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
                            .map(one -> ReportedVersion.displayText(one.getKey()) + " runs on "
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
                                        + ReportedVersion.displayText(other) + ", whose data "
                                        + ReportedVersion.displayText(old)
                                        + " cannot read. There is no way back to the old version there.")));
            }
            return lines;
        }
    }

    /** The mutually exclusive options {@code --roll-back} and {@code --leave}. */
    static final class EndingOptions {
        @Option(names = "--roll-back", description = "Undo the operation instead.")
        private boolean rollBack;

        @Option(
                names = "--leave",
                description = "Mark the operation as cancelled. Only copies of keys that did not move are deleted.")
        private boolean leave;
    }
}
