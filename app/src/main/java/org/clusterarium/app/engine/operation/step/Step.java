package org.clusterarium.app.engine.operation.step;

import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelStep;

/**
 * Carries out one {@link PlanStep}. Each kind has a class in this package, with the rights that it needs and the commands that it sends.
 * A {@link RunningStep} runs it.
 */
public interface Step {
    /** Makes the step, and sends nothing yet. */
    static Step of(StepContext context, PlanStep planned) {
        return switch (planned) {
            case PlanStep.MoveSlots step -> new DrainingMoveStep(context, step);
            case PlanStep.Failover step when !context.isCluster() -> new PromoteStep(context, step);
            case PlanStep.AwaitAgreement step -> new AgreementStep(context);
            case PlanStep.Failover step -> new FailoverStep(context, step);
            case PlanStep.MoveKeys step -> new MoveKeysStep(step);
            case PlanStep.DeleteCopies step -> new DeleteCopiesStep(step);
            case PlanStep.DropCopies step -> new DropCopiesStep(step);
            case PlanStep.AddSlots step -> new AddSlotsStep(step);
            case PlanStep.ClaimSlots step -> new ClaimSlotsStep(step);
            case PlanStep.YieldSlots step -> new YieldSlotsStep(step);
            case PlanStep.CloseSlots step -> new CloseSlotsStep(step);
            case PlanStep.DeleteSlots step -> new DeleteSlotsStep(step);
            case PlanStep.Meet step -> new MeetStep(step);
            case PlanStep.CopyFunctions step -> new CopyFunctionsStep(step);
            case PlanStep.Replicate step -> new ReplicateStep(context, step);
            case PlanStep.AwaitReplica step -> new AwaitReplicaStep(context, step);
            case PlanStep.AwaitClients step -> new AwaitClientsStep(step);
            case PlanStep.Forget step -> new ForgetStep(step);
            case PlanStep.Reset step -> new ResetStep(step);
            case PlanStep.Configure step -> new ConfigureStep(step);
            case PlanStep.ChangePassword step -> new PasswordStep(context, step);
            case PlanStep.ReloadCertificate step -> new ReloadCertificateStep(step);
            case PlanStep.Shutdown step -> new ShutdownStep(step);
            case PlanStep.HandOver step -> new HandOverStep(step);
            case PlanStep.Evict step -> new EvictStep(context, step);
            case PlanStep.VerifyRestart step -> new VerifyRestartStep(context, step);
            case PlanStep.AwaitReturn step -> new AwaitReturnStep(context, step);
            case PlanStep.ImportKeys step -> new ImportStep(context, step);
            case PlanStep.RestoreData step -> new RestoreStep(context, step);
            case PlanStep.SaveData step -> new BackupStep.SaveData(step);
            case PlanStep.SaveTopology step -> new BackupStep.SaveTopology();
            case PlanStep.SetConfigEpoch step -> CommandStep.of(context, step);
            case PlanStep.Detach step -> CommandStep.of(context, step);
            case SentinelStep.FailOver step -> new SentinelFailoverStep(context, step);
            case SentinelStep.Prefer step -> new PreferStep(step);
            case SentinelStep.Reset step -> new SentinelResetStep(step);
            case SentinelStep.Restart step -> new SentinelRestartStep(context, step);
            case SentinelStep.Monitor step -> CommandStep.of(step);
            case SentinelStep.Remove step -> CommandStep.of(step);
            case SentinelStep.Set step -> CommandStep.of(step);
        };
    }

    /** Names the commands that it cannot do without, and where it sends them. They are checked before the first step of the plan. */
    void needs(RequiredRights rights);

    /**
     * Sends the commands of the step, and returns when it is done. It may run again after a failure or a stop, so it first reads what is done already.
     *
     * @throws RefusedException if the step fails
     */
    void run(StepIo io);
}
