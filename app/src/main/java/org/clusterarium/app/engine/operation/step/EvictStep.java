package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.operation.RestartCheck;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.PodObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.Evict}. Roles can change while a disruption budget makes it wait, so it checks them before each attempt. */
record EvictStep(StepContext context, PlanStep.Evict step) implements Step {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    @Override
    public void needs(RequiredRights rights) {
        rights.atEach(step.nodes(), "info");
    }

    @Override
    public void run(StepIo io) {
        if (hasRestarted(io)) {
            return;
        }
        ServerNotes.beforeRestart(io, step.nodes());
        Deadline deadline = io.deadline(StepIo.LOADING_TIMEOUT);
        while (pod().isEmpty()) {
            deadline.retry(Reason.of(PodObstacle.POD_MISSING, step.pod()));
        }
        Pod old = pod().orElseThrow(() -> new RefusedException(PodObstacle.POD_MISSING, step.pod()));
        for (Optional<Reason> why = tryToEvict(io, old); why.isPresent(); why = tryToEvict(io, old)) {
            deadline.retry(RETRY_INTERVAL, why.get());
        }
        deadline.restart();
        while (pod().filter(now -> !now.uid().equals(old.uid()) && !now.ip().isEmpty())
                .isEmpty()) {
            deadline.retry(Reason.of(isThere(old) ? PodObstacle.POD_ENDING : PodObstacle.POD_NOT_STARTED, step.pod()));
        }
    }

    /** Returns why the pod must stay for now; empty if it ends. */
    private Optional<Reason> tryToEvict(StepIo io, Pod old) {
        if (!isThere(old)) {
            return Optional.empty();
        }
        PlannedRoles roles = new PlannedRoles(io);
        roles.requireNoMaster(step.nodes());
        Optional<NodeId> needed =
                step.nodes().stream().filter(roles::isLastResort).findFirst();
        if (needed.isPresent()) {
            return Optional.of(Reason.of(PodObstacle.POD_NEEDED, step.pod(), needed.get()));
        }
        io.checkStop();
        try {
            return io.await(access().evict(old))
                    ? Optional.empty()
                    : Optional.of(Reason.of(PodObstacle.BUDGET_FORBIDS, step.pod()));
        } catch (RefusedException failed) {
            throw new RefusedException(PodObstacle.EVICTION_FAILED, step.pod(), failed.reason());
        }
    }

    /** Whether an interrupted attempt has evicted the pod already: a server is another process than the noted one. */
    private boolean hasRestarted(StepIo io) {
        RestartCheck check = new RestartCheck(context.notes(), "");
        List<List<NodeReply>> replies = ServerNotes.ask(io, step.nodes(), List.of(StepIo.INFO));
        return IntStream.range(0, replies.size())
                .mapToObj(i -> ServerNotes.read(step.nodes().get(i), true, replies.get(i)))
                .flatMap(Optional::stream)
                .anyMatch(now -> check.before(now.node())
                        .filter(before -> !before.runId().equals(now.runId()))
                        .isPresent());
    }

    private boolean isThere(Pod old) {
        return pod().filter(now -> now.uid().equals(old.uid())).isPresent();
    }

    private Optional<Pod> pod() {
        return access().pods().stream()
                .filter(pod -> pod.name().equals(step.pod()))
                .findFirst();
    }

    private PodAccess access() {
        return context.servers()
                .gateway()
                .podAccess()
                .orElseThrow(() -> new RefusedException(PodObstacle.NOT_ON_KUBERNETES, step.pod()));
    }
}
