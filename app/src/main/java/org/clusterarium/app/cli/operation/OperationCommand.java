package org.clusterarium.app.cli.operation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.base.Verdicts;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.monitor.survey.JoinCandidates;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.preflight.Preflight;
import org.clusterarium.app.engine.operation.run.CreateRollback;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.OperationRun;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.PlainNames;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.app.launch.SafeStop;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.ProviderCheck;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.operation.Confirmation;
import org.clusterarium.views.words.TroubleWords;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Base of the commands that change a deployment: they plan, print the plan, ask, and run it. The verdict on the result decides the exit code. */
public abstract class OperationCommand extends ServerCommand {
    private static final String DEFAULT_PIPELINE = "64";
    private static final int MIN_TIMEOUT_MILLIS = 100;
    protected static final Set<String> OF_SLOT_MOVES = Set.of("--pipeline", "--big-keys");

    @Option(
            names = {"--yes", "--cluster-yes"},
            description = "Start without asking.")
    private boolean yes;

    @Mixin
    private final RiskOptions risks = new RiskOptions();

    @Option(
            names = {"--dry-run", "--cluster-simulate"},
            description = "Only show the plan.")
    protected boolean dryRun;

    @Option(
            names = {"--save", "--plan"},
            paramLabel = "FILE",
            description = "Save the plan, for 'cluster apply' or the window. Without --yes, nothing is changed.")
    private Optional<Path> planFile = Optional.empty();

    @Option(
            names = {"--pipeline", "--cluster-pipeline"},
            paramLabel = "SLOTS",
            defaultValue = DEFAULT_PIPELINE,
            description = "Number of slots that are open at the same time (default ${DEFAULT-VALUE}).")
    private int openSlots;

    @Option(
            names = {"--timeout", "--cluster-timeout"},
            paramLabel = "MILLIS",
            defaultValue = "15000",
            description = "Timeout for an answer, in milliseconds (default ${DEFAULT-VALUE}).")
    private int timeoutMillis;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final LockOption lockOption = new LockOption();

    private String deployment = "";

    /**
     * Checks the arguments and returns the request to connect to the servers that they name.
     *
     * @throws ParameterException if the arguments are invalid
     */
    protected abstract ConnectionRequest servers();

    /**
     * Calls the planner.
     *
     * @throws RefusedException if there is no such plan
     */
    protected abstract PreviewedPlan plan(Surveyed cluster) throws IOException;

    /** Returns the per-slot measures, such as key counts, that the planner needs. */
    protected Set<Measure> measures() {
        return Set.of();
    }

    /** Connects to the deployment for which the plan is made. */
    protected Session open(ConnectionRequest request) throws IOException {
        Session session = connect(request, true);
        session.requireOneCluster();
        return session;
    }

    /** Whether this command moves slots, and therefore requires a healthy cluster. */
    protected boolean movesSlots() {
        return false;
    }

    /** Whether this command may start although the operation in this journal is unfinished. */
    protected boolean mayRunBeside(Path journal) throws IOException {
        return false;
    }

    PreviewedPlan withOptions(PreviewedPlan planned) {
        return planned;
    }

    /** Returns the harms that the user has accepted with options such as {@code --evict}. */
    protected Set<Harm> accepted() {
        return risks.accepted();
    }

    /** Options that this command accepts like all operations, but that have no effect on it. Its help leaves them out. */
    public Set<String> unusedOptions() {
        return OF_SLOT_MOVES;
    }

    /** Hides the {@link #unusedOptions} of an operation. Scripts can still pass them. */
    public static CommandLine hideUnusedOptions(CommandLine line) {
        CommandLine.Model.CommandSpec command = line.getCommandSpec();
        if (command.userObject() instanceof OperationCommand operation) {
            for (String name : operation.unusedOptions()) {
                CommandLine.Model.OptionSpec option = command.findOption(name);
                command.remove(option).addOption(option.toBuilder().hidden(true).build());
            }
        }
        return line;
    }

    private boolean onlySaves() {
        return planFile.isPresent() && !yes;
    }

    @Override
    protected final int run() throws IOException {
        dryRun |= onlySaves();
        ConnectionRequest request = servers();
        deployment = request.saved().orElseGet(request.settings()::name);
        if (timeoutMillis < MIN_TIMEOUT_MILLIS) {
            throw usageError("--timeout needs at least " + MIN_TIMEOUT_MILLIS + " ms.");
        } else if (openSlots < 1) {
            throw usageError("--pipeline needs at least one slot.");
        }
        Session session = open(request);
        if (session.views().isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_NODE_ANSWERS);
        }
        requireNoUnfinishedOperation(session.topology());
        // a recent change takes time to reach all nodes, so retry a refused plan until the deadline
        long deadline = System.nanoTime() + Session.SETTLING_NANOS;
        PreviewedPlan planned = tryToPlan(session, deadline);
        while (planned == null) {
            LockSupport.parkNanos(Session.POLL_NANOS);
            session = session.refresh();
            planned = tryToPlan(session, deadline);
        }
        if (movesSlots() && session.topology().has(Capability.SLOTS)) {
            warnAboutFailedNodes(session.topology());
        }
        // --yes skips the scan of keys, but the logins of new replicas take only a few questions
        boolean isQuick = planned.plan().moves().isEmpty()
                && !planned.plan().newReplicas(planned.topology()).isEmpty();
        return perform(
                session,
                dryRun || !yes || isQuick
                        ? planned.measured(context(session), console)
                        : planned.withoutScan(context(session)));
    }

    /** @param needsServers false if it is enough that Sentinels answer */
    protected final Session connect(ConnectionRequest request, boolean needsServers) throws IOException {
        Session session = connect(request, options(needsServers));
        session.troubles().stream().map(TroubleWords::inEnglish).forEach(console::warn);
        return session;
    }

    protected final Sessions.Options options(boolean needsServers) {
        GatewayLimits limits = dryRun
                ? GatewayLimits.REMOTE
                : GatewayLimits.OPERATION.withCommandTimeout(Duration.ofMillis(timeoutMillis));
        return new Sessions.Options(
                dryRun ? ConnectionMode.OBSERVE : ConnectionMode.OPERATE, limits, confirmation.name, needsServers);
    }

    protected final OperationContext context(Session session) {
        return session.context(environment.backups());
    }

    private void requireNoUnfinishedOperation(ClusterTopology now) throws IOException {
        List<Path> open =
                dryRun ? List.of() : environment.journals(console::warn).unfinished(now);
        for (Path path : open) {
            if (!mayRunBeside(path)) {
                throw new IllegalStateException(blockedMessage(path));
            }
        }
    }

    private static String blockedMessage(Path journal) {
        return JournalFile.holder(journal)
                .map(holder ->
                        new RefusedException(LockObstacle.OTHER_PROCESS, journal.getFileName(), holder).getMessage())
                .orElse("An earlier operation on this cluster is unfinished (" + journal.getFileName()
                        + "): cluster resume continues it, and with --roll-back or --leave ends it.");
    }

    /** Makes the plan. Returns null before the deadline if the refusal may go away once all nodes know of a recent change. */
    private @Nullable PreviewedPlan tryToPlan(Session session, long deadlineNanos) throws IOException {
        List<NodeView> views = session.views();
        try {
            if (movesSlots() && MergedView.of(views).has(Capability.SLOTS)) {
                Preflight.requireHealthy(views);
            }
            PreviewedPlan planned = withOptions(planOrNameProvider(new Surveyed(session, session.survey(measures()))));
            if (planned.plan().kind() != PlanKind.CREATE) {
                Preflight.require(planned.plan(), views);
            }
            return planned;
        } catch (RefusedException refused) {
            boolean isTransient = refused.reason().what() == PlanObstacle.NOT_WHOLE
                    || refused.reason().what() == PlanObstacle.NO_MEMBER_YET;
            if (isTransient && movesSlots()) {
                // the open slots of a running move are no damage
                requireNoOtherProgram(session);
            }
            if (!isTransient || System.nanoTime() > deadlineNanos) {
                throw refused;
            }
            return null;
        }
    }

    /** Calls the planner. If it refuses and the servers look like a managed service, prints a hint at the provider's console. */
    private PreviewedPlan planOrNameProvider(Surveyed cluster) throws IOException {
        try {
            return plan(cluster);
        } catch (RefusedException refused) {
            if (cluster.survey().picture().watching().reports().isEmpty()
                    && ProviderCheck.isManaged(cluster.survey().observation())) {
                console.note(
                        "These servers answer as those of a managed service do. Use the provider's console for failovers, upgrades and replicas.");
            }
            throw refused;
        }
    }

    /** Saves and prints the plan, and runs it unless this is a dry run. Returns the exit code. */
    protected int perform(Session session, PreviewedPlan planned) throws IOException {
        if (planFile.isPresent()) {
            PlanStore.save(planned.asDocument(deployment, session), planFile.get());
        }
        if (!dryRun && planned.plan().isEmpty() && planned.plan().kind() == PlanKind.FIX) {
            lockOption.takeAndRelease(session, PlanKind.FIX);
        }
        if (dryRun || planned.plan().isEmpty()) {
            PlanReport.print(console, planned);
            if (onlySaves() && !console.json()) {
                console.println("Nothing was changed. The plan is saved in " + planFile.orElseThrow() + ".");
            }
            return planned.plan().isEmpty() || mayBegin(session, planned) ? 0 : 1;
        }
        // until the plan begins, Ctrl-C prints that nothing was changed
        try (SafeStop untilBegun = new SafeStop(() -> {}, "nothing was changed.", Duration.ZERO)) {
            if (!yes && !console.json()) {
                // a refusal then follows the risk that causes it
                PlanReport.print(console, planned);
            }
            planned.requireNoHarmBut(accepted(), context(session).gateway());
            if (!yes) {
                requireAccess(session, planned);
            } else if (!console.json()) {
                PlanReport.print(console, planned);
            }
            if (!yes && !isConfirmed()) {
                return console.failed("nothing was changed; --yes begins without asking.");
            }
            try (ClusterLock lock = lockOption.take(session, planned.plan())) {
                if (!yes) {
                    requireUnchanged(session, planned);
                } else if (LockClaim.isNeededFor(planned.plan())) {
                    requireStillFitting(session, planned);
                }
                return execute(session, planned, lock, untilBegun);
            }
        }
    }

    /** Takes the servers that a plan has removed out of the saved connections, and returns the exit code of that plan. */
    protected final int dropSeeds(int exit, Session session, PreviewedPlan planned) {
        if (Verdicts.isOk(exit) && !dryRun) {
            try {
                RemovedSeeds.drop(environment, environment.settings(servers()).ssh(), session, planned);
            } catch (IOException e) {
                console.warn("the node is removed, but a saved connection still names it: " + Failures.message(e));
            }
        }
        return exit;
    }

    /** Refuses if another program is changing slots or members. */
    protected final void requireNoOtherProgram(Session session) {
        lockOption.requireFree(session);
    }

    /** Another program may have finished between the survey and the lock. */
    private void requireStillFitting(Session session, PreviewedPlan planned) {
        if (planned.plan().kind() == PlanKind.CREATE) {
            requireUnchanged(session, planned);
        } else if (!session.answers().isEmpty()) {
            Preflight.require(planned.plan(), session.refreshAnswering().views());
        }
    }

    /** The question may have waited for long, and the answer holds only for what the preview showed. */
    private void requireUnchanged(Session session, PreviewedPlan planned) {
        if (planned.plan().kind() == PlanKind.CREATE) {
            new Surveyed(session, planned.survey()).candidates().requireEmpty(planned.plan());
        } else if (planned.plan().kind() != PlanKind.BACKUP) {
            Session now = session.refresh();
            // the connection to a server that has restarted needs a moment
            long deadline = System.nanoTime() + Session.SETTLING_NANOS;
            while (!now.addresses().containsAll(session.addresses()) && System.nanoTime() < deadline) {
                LockSupport.parkNanos(Session.POLL_NANOS);
                now = session.refresh();
            }
            Preflight.require(planned.plan(), now.views());
            planned.requireNoWorse(now.survey(measures()));
        }
    }

    protected boolean isConfirmed() {
        return console.isConfirmed("Begin? Type yes: ");
    }

    /** The JSON answer of a command that documents one of its own for this result; empty for that of all operations. */
    protected Optional<Object> ownDocument(OperationState end) {
        return Optional.empty();
    }

    /** Returns the context for running the plan. Called after the user has confirmed it. */
    protected OperationContext prepare(Session session) throws IOException {
        return context(session);
    }

    private void requireAccess(Session session, PreviewedPlan planned) {
        if (LockClaim.isNeededFor(planned.plan())) {
            requireNoOtherProgram(session);
        }
        try {
            Preflight.requireAccess(context(session), planned.plan(), planned.topology(), planned.method());
        } catch (RefusedException refused) {
            throw planned.withAddresses(refused, "");
        }
    }

    /** Warns about anything that would stop the plan from starting. Returns false only if a server lacks a command, because another user may run the plan. */
    private boolean mayBegin(Session session, PreviewedPlan planned) {
        try {
            requireAccess(session, planned);
            return true;
        } catch (RefusedException refused) {
            console.warn("it could not begin now: " + refused.getMessage());
            return refused.reason().what() != PlanObstacle.NO_COMMAND
                    && refused.reason().what() != PlanObstacle.OTHER_BUS;
        }
    }

    private int execute(Session session, PreviewedPlan planned, ClusterLock lock, SafeStop untilBegun)
            throws IOException {
        OperationContext context = prepare(session);
        Plan plan = planned.plan();
        ClusterTopology now = planned.topology();
        RunnerOptions options = RunnerOptions.DEFAULT
                .withMethod(planned.method())
                .withOpenSlots(openSlots)
                .accepting(accepted());
        OperationReport report =
                new OperationReport(console, environment, new PlainNames(now, plan.nodes()), this::ownDocument);
        try (OperationRun run = OperationRun.begin(
                context, environment.journals(console::warn), plan, now, options, planned.pace(), report)) {
            untilBegun.close();
            run.guardBy(lock);
            return report.follow(session, run, () -> {
                OperationState end = run.run(now);
                boolean isFailedCreate = plan.kind() == PlanKind.CREATE && end.phase() == OperationPhase.FAILED;
                return isFailedCreate ? clear(session, run) : OperationReport.cancelIfNothingChanged(run, end);
            });
        } catch (RefusedException refused) {
            throw planned.withAddresses(refused, RiskOptions.hint(refused));
        }
    }

    /** Empties the nodes of a cluster that could not be created. */
    protected final OperationState clear(Session session, OperationRun create) throws IOException {
        if (new CreateRollback(context(session), create.state().operation().plan()).reset()) {
            create.cancel();
        }
        return create.state();
    }

    /** Warns about failed nodes that do not block moving slots, and prints the command that removes them. */
    private void warnAboutFailedNodes(ClusterTopology now) {
        PlainNames names = new PlainNames(now, List.of());
        String seed = now.masters().stream()
                .filter(ClusterNode::isUsable)
                .map(master -> master.address().hostAndPort())
                .findFirst()
                .orElse("");
        for (NodeId dead : Preflight.failedWithoutSlots(now)) {
            console.warn("node " + names.in(dead.value())
                    + " has failed. Slots can be moved without it; if it does not come back, remove it: clusterarium"
                    + " cluster del-node " + seed + " " + dead.value());
        }
    }

    /** The input of the planners: a connection and a fresh survey of the deployment. */
    public record Surveyed(Session session, ClusterSurvey survey) {
        public ClusterPicture picture() {
            return survey.picture();
        }

        public ClusterTopology topology() {
            return picture().topology();
        }

        /** The node that the user names by id or address. */
        public NodeId node(String text) {
            return session.node(text, topology());
        }

        /** Returns the helper that checks servers which are not cluster members yet. */
        public JoinCandidates candidates() {
            return new JoinCandidates(
                    session.gateway().forPolling(),
                    session.gateway().routes(),
                    route -> session.gateway().routes(session.gateway().routes().with(List.of(route))));
        }

        public PreviewedPlan with(Plan plan) {
            return with(plan, List.of());
        }

        public PreviewedPlan with(Plan plan, List<String> notes) {
            return new PreviewedPlan(plan, survey, notes);
        }
    }

    /** A command that may move keys, and therefore has {@code --throttle}. */
    public abstract static class Throttled extends OperationCommand {
        @Mixin
        private final PaceOption throttle = new PaceOption();

        @Override
        public Set<String> unusedOptions() {
            return Set.of();
        }

        @Override
        PreviewedPlan withOptions(PreviewedPlan planned) {
            return planned.at(throttle.pace);
        }
    }
}
