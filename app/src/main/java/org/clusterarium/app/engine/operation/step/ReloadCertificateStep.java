package org.clusterarium.app.engine.operation.step;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ServerCertificate;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeAddress;

/** {@link PlanStep.ReloadCertificate}. A server that gets the same path again reads all its TLS files, and keeps the old ones if they do not fit together. */
record ReloadCertificateStep(PlanStep.ReloadCertificate step) implements Step {
    private static final String FILE = "tls-cert-file";

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.node(), "config|get", "config|set");
    }

    @Override
    public void run(StepIo io) {
        NodeReply reply = io.ask(step.node(), NodeCommand.of("CONFIG", "GET", FILE));
        String file = ServerQuery.settings(List.of(reply)).getOrDefault(FILE, "");
        if (file.isEmpty()) {
            // as behind a proxy that ends TLS
            throw reply.isOk()
                    ? new RefusedException(ConfigObstacle.NO_SUCH_OPTION, FILE)
                    : new RefusedException(StepObstacle.TAKES_IT_NOT, step.node(), Reason.fromReply(reply));
        }
        Optional<String> before = handshake(io).map(ServerCertificate::identity);
        io.require(step.node(), StepObstacle.TAKES_IT_NOT, NodeCommand.of("CONFIG", "SET", FILE, file));
        ServerCertificate now =
                handshake(io).orElseThrow(() -> new RefusedException(ConfigObstacle.CERTIFICATE_REFUSED, step.node()));
        if (before.equals(Optional.of(now.identity()))) {
            Object[] facts = {step.node(), now.lastDay(), file};
            if (now.endsSoon()) {
                throw new RefusedException(ConfigObstacle.CERTIFICATE_NOT_RENEWED, facts);
            }
            io.progress().verifications =
                    List.of(Verification.unverified(ConfigObstacle.CERTIFICATE_NOT_RENEWED, facts));
        }
    }

    private Optional<ServerCertificate> handshake(StepIo io) {
        ClusterGateway gateway = io.context().servers().gateway();
        NodeAddress node = io.context().addressOf(step.node());
        return io.inBackground(() -> gateway.certificate(node, true));
    }
}
