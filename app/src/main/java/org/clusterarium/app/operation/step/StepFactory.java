package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.clusterarium.app.operation.AwaitReplicaStep;
import org.clusterarium.app.operation.CommandStep;
import org.clusterarium.app.operation.NodeRoutes;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.ServerRole;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.app.operation.StepWork;
import org.clusterarium.app.operation.move.AtomicSlotMigrationStep;
import org.clusterarium.app.operation.move.MigrateQueues;
import org.clusterarium.app.operation.move.MigrateSlotsStep;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Begins steps: which class carries out which step. */
public final class StepFactory {
    private final StepContext context;
    private final Dialect dialect;
    private final MigrateQueues lanes;
    private final Map<NodeId, SlotSet> owners;
    /** The contact of each newcomer. */
    private final Map<NodeId, NodeId> contacts = new TreeMap<>();
    /** Nodes that had never been in a cluster before they met others. */
    private final Set<NodeId> fresh = new TreeSet<>();

    private final List<NodeId> givenUp;
    /** The deployment when the operation began. */
    private final ClusterTopology before;

    /**
     * @param dialect of the deployment
     * @param lanes of the keys of all moves
     */
    public StepFactory(StepContext context, Dialect dialect, MigrateQueues lanes, Operation operation) {
        Plan plan = operation.plan();
        this.before = operation.before();
        this.context = context;
        this.dialect = dialect;
        this.lanes = lanes;
        this.owners = owners(plan.moves());
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Meet meet) {
                contacts.put(meet.node(), meet.other());
            }
        }
        // a repair mends what it can, and has told before which nodes it leaves as they are
        boolean isRepair = plan.kind() == PlanKind.FIX;
        this.givenUp = isRepair || contacts.isEmpty() && owners.isEmpty()
                ? context.routes().dead()
                : List.of();
    }

    /** Who has the slots when all is done. */
    private static Map<NodeId, SlotSet> owners(List<SlotMove> moves) {
        Map<NodeId, SlotSet> owners = new TreeMap<>();
        for (SlotMove move : moves) {
            owners.replaceAll((node, slots) -> slots.minus(move.slots()));
            owners.merge(move.target(), move.slots(), SlotSet::plus);
        }
        return owners;
    }

    /**
     * Begins a step.
     *
     * @param departed nodes that steps before it have sent away: they have no say any more
     * @param notes of servers that were handed over
     */
    public StepWork begin(PlanStep step, List<NodeId> departed, List<OperationEvent.Noted> notes) {
        StepWork work = dialect.talk(step, departed)
                .<StepWork>map(talk -> talk.dialogue().apply(context))
                .orElseGet(() -> inCluster(step, departed, notes));
        if (work instanceof NodeStep dialogue) {
            dialogue.begin();
        }
        return work;
    }

    private StepWork move(SlotMove move) {
        MoveDriver driver = context.capabilities().driver(move);
        if (driver.isAtomic()) {
            return new AtomicSlotMigrationStep(context, move, driver);
        }
        MigrateSlotsStep run = new MigrateSlotsStep(move, context, lanes);
        run.start();
        return run;
    }

    private StepWork inCluster(PlanStep step, List<NodeId> departed, List<OperationEvent.Noted> notes) {
        return switch (step) {
            case PlanStep.MoveSlots moved -> move(moved.move());
            case PlanStep.AwaitAgreement wait -> new AgreementStep(context, departed, owners, contacts, fresh, givenUp);
            case PlanStep.HandOver handOver -> new HandOverStep(context, handOver, notes);
            case PlanStep.VerifyRestart verify -> new VerifyRestartStep(context, verify, notes);
            case PlanStep.Detach detach -> detach(detach);
            case PlanStep.AddSlots add -> new AddSlotsStep(context, add);
            case PlanStep.ClaimSlots claim -> new ClaimSlotsStep(context, claim);
            case PlanStep.YieldSlots yielded -> new YieldSlotsStep(context, yielded);
            case PlanStep.CloseSlots close -> new CloseSlotsStep(context, close);
            case PlanStep.DeleteSlots delete -> new DeleteSlotsStep(context, delete);
            case PlanStep.SetConfigEpoch epoch -> setEpoch(epoch);
            case PlanStep.Meet meet -> new MeetStep(context, meet, fresh);
            case PlanStep.CopyFunctions copy -> new CopyFunctionsStep(context, copy);
            case PlanStep.Replicate replicate -> new ReplicateStep(context, replicate);
            case PlanStep.AwaitReplica replica -> new AwaitReplicaStep(context, replica);
            case PlanStep.Failover failover -> new FailoverStep(context, failover, departed);
            case PlanStep.AwaitClients clients -> new AwaitClientsStep(context, clients);
            case PlanStep.Forget forget -> new ForgetStep(context, forget);
            case PlanStep.Reset reset -> new ResetStep(context, reset);
            case PlanStep.MoveKeys keys -> new MoveKeysStep(context, keys);
            case PlanStep.DeleteCopies copies -> new DeleteCopiesStep(context, copies);
            case PlanStep.DropCopies copies -> new DropCopiesStep(context, copies);
            case PlanStep.Configure configure -> new ConfigureStep(context, configure);
            case PlanStep.ImportKeys keys -> new ImportStep(context, keys, departed);
            case PlanStep.RestoreData restore -> new RestoreStep(context, restore, departed);
            case PlanStep.SaveData save -> saveData(save);
            case PlanStep.SaveTopology save ->
                new BackupStep(
                        context, context.routes().everybodyBut(departed), (files, views) -> files.save(unmoved(views)));
            case PlanStep.Shutdown shutdown -> new ShutdownStep(context, shutdown);
            case SentinelStep ofSentinels -> SentinelSteps.of(context, ofSentinels, notes);
            case PlanStep.AwaitReturn comeback -> new AwaitReturnStep(context, comeback, departed);
        };
    }

    /** A node that has an epoch already refuses, and needs no other. */
    private StepWork setEpoch(PlanStep.SetConfigEpoch step) {
        NodeCommand command = NodeCommand.of("CLUSTER", "SET-CONFIG-EPOCH", Long.toString(step.epoch()));
        return new CommandStep(
                context,
                context.routes().addressOf(step.node()),
                List.of(command),
                reply -> reply.isOk() || reply instanceof NodeReply.Failure,
                reply -> Reason.of(PlanObstacle.REFUSES, step.node(), command.words(), Reason.said(reply)));
    }

    private StepWork detach(PlanStep.Detach step) {
        return new CommandStep(
                context,
                context.routes().addressOf(step.node()),
                ServerRole.followNobody(),
                NodeReply::isOk,
                reply -> Reason.of(PlanObstacle.NOT_DETACHED, step.node(), Reason.said(reply)));
    }

    /** @throws RefusedException if slots have changed hands since the first copy was made, or are on their way: their keys may be in no copy */
    private ClusterTopology unmoved(List<NodeView> views) {
        ClusterTopology now = MergedView.of(views);
        boolean isOpen = now.nodes().stream().anyMatch(node -> !node.openSlots().isEmpty());
        // a slot that left and came back has given its master a new epoch
        boolean hasReturned = before.masters().stream()
                .filter(master -> !master.slots().isEmpty())
                .anyMatch(master -> now.node(master.id())
                        .filter(same -> same.isMaster() && same.configEpoch() != master.configEpoch())
                        .isPresent());
        if (isOpen || hasReturned || !shares(now).equals(shares(before))) {
            throw new RefusedException(PlanObstacle.BACKUP_TORN);
        }
        return now;
    }

    /** The sets of slots that masters own, without the names of the masters: a failover moves no slots. */
    private static Set<SlotSet> shares(ClusterTopology topology) {
        return topology.masters().stream()
                .map(ClusterNode::slots)
                .filter(slots -> !slots.isEmpty())
                .collect(Collectors.toSet());
    }

    /** The file has the id of the master, even if a replica is read. */
    private StepWork saveData(PlanStep.SaveData step) {
        NodeRoutes routes = context.routes();
        return new BackupStep(
                context,
                List.of(),
                (files, views) -> files.save(
                        context.context().data(),
                        routes.addressOf(step.node()),
                        routes.addressOf(step.master()),
                        step.master()));
    }
}
