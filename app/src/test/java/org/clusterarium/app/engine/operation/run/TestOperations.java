package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.connect.AuditLog;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;

/** What the window does with operations, for tests. */
final class TestOperations {
    private TestOperations() {}

    /** @param folder of journals, audit and backups */
    static RemoteSession open(Path folder, List<NodeAddress> seeds) {
        ConnectionSettings settings = ConnectionSettings.to("test", seeds);
        AuditLog audit = new AuditLog(folder.resolve("audit"), settings, "tester", Clock.systemUTC());
        return Sessions.watch(
                settings, SecretSupplier.NONE, Optional.empty(), Tunnel.NONE, audit, Optional.of(place -> {
                    OperationContext context = new OperationContext(
                            place.gateway().forSteps(), place.secrets(), place.gateway(), folder.resolve("backups"));
                    return new OperationService(place, context, journals(folder));
                }));
    }

    static OperationJournals journals(Path folder) {
        return new OperationJournals(folder.resolve("operations"), problem -> {});
    }

    static void run(Operations operations, Plan plan) {
        done(operations.start(plan, OperationPace.FULL));
        awaitPhase(operations, OperationPhase.DONE);
    }

    /** Fails at once if a step does. */
    static void awaitPhase(Operations operations, OperationPhase phase) {
        Await.until("the operation is " + phase, () -> {
            OperationProgress now = now(operations);
            assertThat(now.problem()).isEmpty();
            assertThat(now.state().steps(StepStatus.FAILED))
                    .extracting(step -> step.step() + ": " + now.state().reason(step.number()))
                    .isEmpty();
            return now.state().phase() == phase;
        });
    }

    static OperationProgress now(Operations operations) {
        return operations.current().orElseThrow();
    }

    static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
