package org.clusterarium.app.console;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.app.operation.OperationContext;
import org.clusterarium.app.operation.RunnerOptions;
import org.clusterarium.app.operation.preflight.MoveRisks;
import org.clusterarium.app.operation.preflight.Preflight;
import org.clusterarium.app.operation.preflight.Rights;
import org.clusterarium.app.operation.run.CreateRollback;
import org.clusterarium.app.operation.run.JournalFile;
import org.clusterarium.app.operation.run.OperationJournals;
import org.clusterarium.app.operation.run.OperationRun;
import org.clusterarium.app.operation.run.OperationRunner.OperationListener;
import org.clusterarium.app.servers.GatewayOptions.GatewayLimits;
import org.clusterarium.app.storage.OwnerOnly;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.words.PlanWords;

/** Commands of {@code clusterarium cluster} that plan work and carry it out. */
public final class OperationJob {
    private final ClusterJob cluster;
    private final Jobs.Console console;
    private final ConsoleRuns runs;

    public OperationJob(ClusterJob cluster, Jobs.Console console, ConsoleRuns runs) {
        this.cluster = cluster;
        this.console = console;
        this.runs = runs;
    }

    /** Returns 1 if the work was not brought to its end. */
    public int operate(ConnectionRequest connection, OperationRequest request) {
        ConnectionMode mode = request.dryRun() ? ConnectionMode.OBSERVE : ConnectionMode.OPERATE;
        GatewayLimits limits = request.dryRun()
                ? GatewayLimits.REMOTE
                : GatewayLimits.OPERATION.withCommandTimeout(Duration.ofMillis(request.timeoutMillis()));
        boolean needsServers = !(request.wish() instanceof OperationRequest.OfSentinels);
        ClusterJob.ConnectOptions connectOptions =
                new ClusterJob.ConnectOptions(mode, limits, request.confirmation(), needsServers);
        if (request.wish() instanceof OperationRequest.Create && !request.dryRun()) {
            int cleared = cluster.look(connection, connectOptions, this::clearFailedCreate);
            if (cleared != 0) {
                return cleared;
            }
        }
        return cluster.look(connection, connectOptions, look -> operate(look, connection, request));
    }

    /** A cluster that was begun and not made must not be in the way of the next try. */
    private int clearFailedCreate(ClusterJob.Connected look) throws IOException {
        for (Path path : runs.journals().unfinished(MergedView.of(look.views()))) {
            if (!JournalFile.isInUse(path)
                    && OperationRun.left(path).operation().plan().kind() == PlanKind.CREATE) {
                try (OperationRun left = OperationRun.reopen(
                        runs.context(look), path, RunnerOptions.DEFAULT, OperationPace.FULL, OperationListener.NONE)) {
                    clear(look, left);
                }
            }
        }
        return 0;
    }

    private OperationState clear(ClusterJob.Connected look, OperationRun create) throws IOException {
        if (new CreateRollback(runs.context(look), create.state().operation().plan()).reset()) {
            create.cancel();
        }
        return create.state();
    }

    private int operate(ClusterJob.Connected look, ConnectionRequest connection, OperationRequest request)
            throws IOException {
        runs.complainOf(look);
        if (request.wish() instanceof OperationRequest.OfSentinels) {
            look.watching().ofSeeds();
        }
        // a repair takes single nodes back that lost their nodes.conf
        boolean takesStrangers = request.wish() instanceof OperationRequest.Fix
                && look.strangers().stream()
                        .allMatch(stranger -> stranger.shape().has(Capability.BUS)
                                && stranger.view().nodes().size() == 1);
        if (!(request.wish() instanceof OperationRequest.Create) && !takesStrangers) {
            look.requireOneCluster();
        }
        if (request.wish() instanceof OperationRequest.SentinelMonitor monitor
                && look.views().isEmpty()) {
            // Sentinels that watch nothing know no server
            ClusterJob.Connected atMaster = look.at(monitor.server());
            if (atMaster.views().isEmpty()) {
                NodeReply silence = look.gateway().watcher().ask(monitor.server(), NodeCommand.of("PING"));
                throw new RefusedException(PlanObstacle.SILENT, monitor.server().hostAndPort(), silence.complaint());
            }
            return plan(atMaster, connection, request);
        }
        return plan(look, connection, request);
    }

    private int plan(ClusterJob.Connected first, ConnectionRequest connection, OperationRequest request)
            throws IOException {
        if (first.views().isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_NODE_ANSWERS);
        }
        requireNothingLeft(request, MergedView.of(first.views()));
        Planned ready = whenReady(first, request);
        ClusterJob.Connected look = ready.look();
        if (movesSlots(request, MergedView.of(look.views()))) {
            complainOfDead(MergedView.of(look.views()));
        }
        PreviewedPlan draft = isSeen(request) ? closer(look, ready.draft()) : paced(look, ready.draft());
        if (request.wish() instanceof OperationRequest.Apply) {
            cluster.logInAtSources(look, connection, draft.plan());
        }
        if (request.save().isPresent()) {
            OperationPlanner.save(draft.plan(), request.save().get());
        }
        boolean leavesDamage =
                request.wish() instanceof OperationRequest.Fix && !draft.notes().isEmpty();
        if (request.dryRun() || draft.plan().isEmpty()) {
            report(draft).whole(draft);
            return leavesDamage || !draft.plan().isEmpty() && !mayBegin(look, draft) ? 1 : 0;
        }
        int end = beginOrTell(look, request, draft);
        if (end == 0 && request.wish() instanceof OperationRequest.RemoveNode) {
            cluster.forget(look, draft.plan());
        }
        if (leavesDamage && end == 0 && !console.json()) {
            draft.notes().forEach(note -> console.out().println("[NOTE] Still to do: " + note));
            console.out().flush();
        }
        return leavesDamage ? 1 : end;
    }

    /** A plan, and the look that it was made from. */
    private record Planned(ClusterJob.Connected look, PreviewedPlan draft) {}

    /** Plans. Shortly after another change not all nodes know of it yet, so a refusal counts only if it lasts. */
    private static Planned whenReady(ClusterJob.Connected first, OperationRequest request) throws IOException {
        long enough = System.nanoTime() + ClusterJob.WORD_GOES_ROUND_NANOS;
        ClusterJob.Connected look = first;
        while (true) {
            try {
                return new Planned(look, draft(look, request));
            } catch (RefusedException refused) {
                boolean mayPass = refused.reason().what() == PlanObstacle.NOT_WHOLE
                        || refused.reason().what() == PlanObstacle.NO_MEMBER_YET;
                if (!mayPass || System.nanoTime() > enough) {
                    throw refused;
                }
            }
            LockSupport.parkNanos(ClusterJob.BETWEEN_LOOKS_NANOS);
            look = look.again();
        }
    }

    private static PreviewedPlan draft(ClusterJob.Connected look, OperationRequest request) throws IOException {
        List<NodeView> views = look.views();
        if (movesSlots(request, MergedView.of(views))) {
            Preflight.requireWhole(views);
        }
        PreviewedPlan draft =
                new OperationPlanner(look, request.wish()).draft(request.wish()).at(request.pace());
        if (draft.plan().kind() != PlanKind.CREATE) {
            Preflight.require(draft.plan(), views);
        }
        return draft;
    }

    private static boolean movesSlots(OperationRequest request, ClusterTopology now) {
        return now.has(Capability.SLOTS)
                && (request.wish() instanceof OperationRequest.Reshard
                        || request.wish() instanceof OperationRequest.Rebalance);
    }

    private static boolean isSeen(OperationRequest request) {
        return request.dryRun() || !request.yes();
    }

    /** With what the slots hold that move. */
    private PreviewedPlan closer(ClusterJob.Connected look, PreviewedPlan draft) {
        ClusterTopology now = draft.survey().picture().topology();
        return draft.with(MoveRisks.of(runs.context(look), draft.plan(), now, new KeyProgress(console)));
    }

    /** For users who do not wait for a look at the keys, but have chosen a pace that may not hold. */
    private PreviewedPlan paced(ClusterJob.Connected look, PreviewedPlan draft) {
        if (!draft.pace().isLimited() || draft.plan().moves().isEmpty()) {
            return draft;
        }
        ClusterTopology now = draft.survey().picture().topology();
        return draft.with(MoveContents.ofRisks(
                MoveRisks.ofPace(runs.context(look), draft.plan(), now).stream().toList()));
    }

    /** Tells what would keep the plan from its beginning; false if it cannot be carried out. A plan may be for another user than this one. */
    private boolean mayBegin(ClusterJob.Connected look, PreviewedPlan draft) {
        try {
            Rights.require(
                    runs.context(look), draft.plan(), draft.survey().picture().topology());
            return true;
        } catch (RefusedException refused) {
            console.complain("it could not begin now: " + refused.getMessage());
            return refused.reason().what() != PlanObstacle.NO_COMMAND;
        }
    }

    private PlanReport report(PreviewedPlan draft) {
        return new PlanReport(console, draft.plan(), draft.survey().picture().topology());
    }

    /** After Ctrl-C, the user wants to know whether the plan had begun. */
    private int beginOrTell(ClusterJob.Connected look, OperationRequest request, PreviewedPlan draft)
            throws IOException {
        try (SafeStop untilThen = new SafeStop(() -> {}, "nothing was changed.", Duration.ZERO)) {
            return begin(look, request, draft, untilThen::close);
        }
    }

    private int begin(ClusterJob.Connected look, OperationRequest request, PreviewedPlan draft, Runnable begins)
            throws IOException {
        ClusterTopology now = draft.survey().picture().topology();
        if (request.yes() && !request.accepted().contains(PlanObstacle.WRITES_STOP)) {
            requireWrites(draft);
        }
        if (request.yes() && !request.accepted().contains(PlanObstacle.TARGET_EVICTS)) {
            requireRoomOfHeirs(draft);
        }
        if (!request.yes()) {
            Rights.require(runs.context(look), draft.plan(), now);
        }
        if (!console.json()) {
            report(draft).whole(draft);
        }
        // a backup changes nothing
        boolean asks = !request.yes() && !(request.wish() instanceof OperationRequest.Backup);
        if (asks && !console.isConfirmed("Begin? Type yes: ")) {
            return console.failed("nothing was changed; --yes begins without asking.");
        }
        OperationContext context = runs.context(look);
        if (request.wish() instanceof OperationRequest.Backup backup) {
            makeFolder(backup.folder());
            context = ConsoleRuns.context(look, backup.folder());
        }
        return carryOut(look, context, draft, request, begins);
    }

    /** Now, and not by the first step: what cannot begin should leave nothing behind that has to be resumed. */
    private static void makeFolder(Path folder) throws IOException {
        try {
            OwnerOnly.folder(folder);
        } catch (IOException e) {
            throw new IOException("The folder " + folder + " cannot be made: " + reason(e), e);
        }
    }

    private static String reason(IOException refused) {
        return switch (refused) {
            case FileAlreadyExistsException there -> "a file has this name.";
            case AccessDeniedException denied -> "this user may not write there.";
            case FileSystemException other when other.getReason() != null -> other.getReason() + ".";
            default -> "the system does not allow it.";
        };
    }

    private void requireNothingLeft(OperationRequest request, ClusterTopology now) throws IOException {
        List<Path> open = request.dryRun() ? List.of() : runs.journals().unfinished(now);
        for (Path path : open) {
            if (!(request.wish() instanceof OperationRequest.AddNode)
                    || !OperationJournals.waitsFor(path, PlanKind.ADD_NODE)) {
                throw new IllegalStateException(inTheWay(path));
            }
        }
    }

    private static String inTheWay(Path journal) {
        return JournalFile.holder(journal)
                .map(holder ->
                        new RefusedException(PlanObstacle.OTHER_PROCESS, journal.getFileName(), holder).getMessage())
                .orElse("An earlier operation on this cluster is unfinished (" + journal.getFileName()
                        + "): cluster resume continues it, and with --roll-back or --leave ends it.");
    }

    /** Returns 1 if the plan does not fit the cluster that is named. */
    public int show(Optional<ConnectionRequest> connection, Path file) {
        try {
            Plan plan = OperationPlanner.saved(file);
            if (connection.isEmpty()) {
                new PlanReport(console, plan, ClusterTopology.EMPTY).steps();
                return 0;
            }
            return cluster.look(connection.get(), ConnectionMode.OBSERVE, "", look -> {
                Preflight.require(plan, look.views());
                PreviewedPlan draft = closer(look, PreviewedPlan.ofSaved(plan, look.closer(Set.of())));
                report(draft).whole(draft);
                return 0;
            });
        } catch (IOException e) {
            return console.failed(ClusterJob.words(e));
        } catch (MalformedTextException e) {
            return console.failed(file + ": " + e.getMessage());
        }
    }

    private int carryOut(
            ClusterJob.Connected look,
            OperationContext context,
            PreviewedPlan draft,
            OperationRequest request,
            Runnable begins)
            throws IOException {
        Plan plan = draft.plan();
        ClusterTopology now = draft.survey().picture().topology();
        RunnerOptions options = RunnerOptions.DEFAULT.with(
                request.openSlots(), request.yes() ? request.accepted() : RunnerOptions.HARM);
        OperationReport report = runs.report(now, plan.nodes());
        try (OperationRun course =
                OperationRun.begin(context, runs.journals(), plan, now, options, request.pace(), report)) {
            begins.run();
            if (request.yes()) {
                PlanWords words = PlanWords.ofAddresses(now, Locale.ENGLISH);
                course.slowerWay().map(words::risk).ifPresent(console::complain);
            }
            return runs.stoppable(look, course, report, () -> {
                OperationState end = course.run(now);
                boolean isUnmade = plan.kind() == PlanKind.CREATE && end.phase() == OperationPhase.FAILED;
                return isUnmade ? clear(look, course) : ConsoleRuns.settled(course, end);
            });
        } catch (RefusedException refused) {
            String wayOut = switch (refused.reason().what()) {
                case KEY_STALLS -> " Nothing was changed; --big-keys moves it all the same.";
                case TARGET_EVICTS, TARGET_FILLS -> " Nothing was changed; --evict moves them all the same.";
                case SERVER_FORGOTTEN ->
                    " Nothing was changed; if it is gone for good, --forget-servers resets all the same.";
                default -> "";
            };
            String words = new PlainNames(now, plan.nodes()).in(String.valueOf(refused.getMessage()));
            throw new RefusedException(words + wayOut, refused.reason());
        }
    }

    /** A user who reads the plan first sees this among its risks. */
    private static void requireWrites(PreviewedPlan draft) {
        for (Risk risk : draft.preview().risks()) {
            if (risk instanceof Risk.WritesStop stop) {
                throw refused("--stop-writes", PlanObstacle.WRITES_STOP, stop.master(), stop.wanted());
            }
        }
    }

    /** The same of replicas that are too small for the data of their masters. If a master is dead, any heir is better than none. */
    private static void requireRoomOfHeirs(PreviewedPlan draft) {
        ClusterTopology now = draft.survey().picture().topology();
        for (Risk risk : draft.preview().risks()) {
            if (risk instanceof Risk.Memory(var heir, var used, var most, var guess)
                    && draft.plan().moves().isEmpty()
                    && now.node(heir)
                            .flatMap(ClusterNode::masterId)
                            .flatMap(now::node)
                            .filter(ClusterNode::isUsable)
                            .isPresent()) {
                throw refused("--evict", PlanObstacle.HEIR_TOO_SMALL, heir, most >> 20, used >> 20);
            }
        }
    }

    /** @param option that does it all the same */
    private static RefusedException refused(String option, PlanObstacle what, Object... facts) {
        RefusedException refused = new RefusedException(what, facts);
        String message = String.valueOf(refused.getMessage());
        return new RefusedException(
                message + (message.endsWith(".") ? "" : ".") + " Nothing was changed; " + option
                        + " does it all the same.",
                refused.reason());
    }

    /** They do no harm, but a person should know, and what to do if they are gone for good. */
    private void complainOfDead(ClusterTopology now) {
        PlainNames names = new PlainNames(now, List.of());
        String seed = now.masters().stream()
                .filter(ClusterNode::isUsable)
                .map(master -> master.address().hostAndPort())
                .findFirst()
                .orElse("");
        for (NodeId dead : Preflight.deadAside(now)) {
            console.complain("node " + names.in(dead.value())
                    + " has failed. Slots can be moved without it; if it does not come back, remove it: clusterarium"
                    + " cluster del-node " + seed + " " + dead.value());
        }
    }
}
