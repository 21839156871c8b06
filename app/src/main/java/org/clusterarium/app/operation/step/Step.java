package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.operation.verify.MoveCheck;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;

/**
 * Carries out one {@link PlanStep}. Each kind has a class in this package, with the rights that it needs and the commands that it sends. All methods belong
 * to the thread of the runner.
 */
public interface Step {
    /** Makes the step, and sends nothing yet. */
    static Step of(StepContext context, PlanStep planned) {
        return switch (planned) {
            case PlanStep.MoveSlots step -> new VerifiedMoveStep(context, step);
            case PlanStep.Failover step when !context.isCluster() -> new PromoteStep(context, step);
            case PlanStep.AwaitAgreement step -> new AgreementStep(context);
            case PlanStep.Failover step -> new FailoverStep(context, step);
            case PlanStep.MoveKeys step -> new MoveKeysStep(context, step);
            case PlanStep.DeleteCopies step -> new DeleteCopiesStep(context, step);
            case PlanStep.DropCopies step -> new DropCopiesStep(context, step);
            case PlanStep.AddSlots step -> new AddSlotsStep(context, step);
            case PlanStep.ClaimSlots step -> new ClaimSlotsStep(context, step);
            case PlanStep.YieldSlots step -> new YieldSlotsStep(context, step);
            case PlanStep.CloseSlots step -> new CloseSlotsStep(context, step);
            case PlanStep.DeleteSlots step -> new DeleteSlotsStep(context, step);
            case PlanStep.Meet step -> new MeetStep(context, step);
            case PlanStep.CopyFunctions step -> new CopyFunctionsStep(context, step);
            case PlanStep.Replicate step -> new ReplicateStep(context, step);
            case PlanStep.AwaitReplica step -> new AwaitReplicaStep(context, step);
            case PlanStep.AwaitClients step -> new AwaitClientsStep(context, step);
            case PlanStep.Forget step -> new ForgetStep(context, step);
            case PlanStep.Reset step -> new ResetStep(context, step);
            case PlanStep.Configure step -> new ConfigureStep(context, step);
            case PlanStep.Shutdown step -> new ShutdownStep(context, step);
            case PlanStep.HandOver step -> new HandOverStep(context, step);
            case PlanStep.VerifyRestart step -> new VerifyRestartStep(context, step);
            case PlanStep.AwaitReturn step -> new AwaitReturnStep(context, step);
            case PlanStep.ImportKeys step -> new ImportStep(context, step);
            case PlanStep.RestoreData step -> new RestoreStep(context, step);
            case PlanStep.SaveData step -> new BackupStep.SaveData(context, step);
            case PlanStep.SaveTopology step -> new BackupStep.SaveTopology(context);
            case PlanStep.SetConfigEpoch step -> CommandStep.of(context, step);
            case PlanStep.Detach step -> CommandStep.of(context, step);
            case SentinelStep.FailOver step -> new SentinelFailoverStep(context, step);
            case SentinelStep.Prefer step -> new PreferStep(context, step);
            case SentinelStep.Reset step -> new SentinelResetStep(context, step);
            case SentinelStep.Restart step -> new SentinelRestartStep(context, step);
            case SentinelStep.Monitor step -> CommandStep.of(context, step);
            case SentinelStep.Remove step -> CommandStep.of(context, step);
            case SentinelStep.Set step -> CommandStep.of(context, step);
        };
    }

    /** Names the commands that it cannot do without, and where it sends them. They are checked before the first step of the plan. */
    void needs(RequiredRights rights);

    /** Asks the first question. */
    void begin();

    /** Comes to the next safe point and begins nothing more. */
    void stop();

    /** Sends what can be sent now; for steps that do not ask at their own pace. */
    default void send() {}

    /** Whether nothing is under way any more. */
    boolean isFinished();

    boolean isComplete();

    /** Why it failed, empty if it did not. */
    Optional<Reason> failure();

    default int doneSlots() {
        return 0;
    }

    default long movedKeys() {
        return 0;
    }

    /** How many keys {@link #movedKeys} will be in the end; 0 where slots tell how far it is. */
    default long expectedKeys() {
        return 0;
    }

    /** Keys that were where they should go, so that they did not have to be moved. */
    default long foundKeys() {
        return 0;
    }

    /** How many slots' worth of keys have travelled while no slot has moved, where only an estimate can be had; then the keys are one too. */
    default double travelling() {
        return 0;
    }

    /** What keeps it waiting for longer than usual; empty while nothing does. */
    default Optional<Reason> awaited() {
        return Optional.empty();
    }

    /** What it has found out since the last call, for the journal. */
    default List<OperationEvent.Noted> takeNotes() {
        return List.of();
    }

    /** Its checks that a later attempt should repeat, when it has ended. */
    default List<MoveCheck> openChecks() {
        return List.of();
    }

    /** What it has checked itself, when it has ended. The runner also reads back the result of each step that moves no slots. */
    default List<Verification> verifications() {
        return List.of();
    }

    /** Whether it goes on only when a person says so. */
    default boolean waitsForPerson() {
        return false;
    }

    /** The person has said so. */
    default void proceed() {}
}
