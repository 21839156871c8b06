package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.util.Optional;
import org.clusterarium.app.cli.operation.NewPassword;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.plan.CredentialPlanner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for passwords and certificates. */
public final class CredentialCommands {
    private CredentialCommands() {}

    /** {@code cluster change-password}. */
    @Command(
            name = "change-password",
            description = {
                "Changes the password of a user without an outage, also for replicas and Sentinels.",
                "Both passwords work until you confirm that your applications have the new one."
            })
    public static final class ChangePassword extends OperationCommand {
        @Mixin
        private final Seeds seeds = new Seeds();

        @Mixin
        private final NewPassword password = new NewPassword();

        @Option(
                names = "--of",
                paramLabel = "USER",
                description = "Whose password changes (default: the user that logs in).")
        private Optional<String> user = Optional.empty();

        @Override
        protected ConnectionRequest servers() {
            return request(seeds.all);
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            String own = environment.settings(servers()).user();
            return cluster.with(
                    CredentialPlanner.changePassword(cluster.picture(), user.orElse(own.isEmpty() ? "default" : own)));
        }

        @Override
        protected OperationContext prepare(Session session) throws IOException {
            password.giveTo(session, Optional.empty(), console::warn);
            return context(session);
        }
    }

    /** {@code cluster reload-certificates}. */
    @Command(
            name = "reload-certificates",
            description =
                    "Makes the servers read their renewed TLS files, one by one, and checks each in a new handshake.")
    public static final class ReloadCertificates extends OperationCommand {
        @Mixin
        private final Seeds seeds = new Seeds();

        @Override
        protected ConnectionRequest servers() {
            return request(seeds.all);
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) {
            return cluster.with(CredentialPlanner.reloadCertificates(cluster.picture()));
        }
    }
}
