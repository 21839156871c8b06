package org.clusterarium.app.cli.operation;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.base.SourceLogin;
import org.clusterarium.app.engine.operation.preflight.Preflight;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.preview.SavedPlan;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.views.words.CoverWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands for saved plans. */
public final class PlanCommands {
    private PlanCommands() {}

    /** {@code cluster plan}. */
    @Command(
            name = "plan",
            description = "Shows a saved plan. If you name a cluster, it also shows what the plan would do there now.")
    public static final class Show extends ServerCommand {
        @Parameters(index = "0", paramLabel = "FILE", description = "The plan.")
        private Path plan = Path.of("");

        @Parameters(
                index = "1..*",
                paramLabel = "HOST:PORT",
                arity = "0..*",
                description = "Nodes of the cluster, or redis:// URIs. One is enough.")
        private List<String> seeds = List.of();

        @Override
        protected int run() throws IOException {
            Optional<ConnectionRequest> request = requestIfNamed(seeds);
            SavedPlan file = PlanStore.read(plan);
            Plan saved = file.plan();
            if (!console.json()) {
                file.cover().map(new CoverWords(saved, Locale.ENGLISH)::heading).ifPresent(console::println);
            }
            if (request.isEmpty()) {
                new PlanReport(console, saved, ClusterTopology.EMPTY).steps(file.cover());
                return 0;
            }
            Session session = connect(request.get(), ConnectionMode.OBSERVE, "");
            Preflight.require(saved, session.views());
            PlanReport.print(
                    console,
                    PreviewedPlan.ofSaved(saved, session.survey(Set.of()))
                            .measured(session.context(environment.backups()), console));
            return 0;
        }
    }

    /** {@code cluster apply}. */
    @Command(name = "apply", description = "Runs a saved plan, if it still fits the cluster.")
    public static final class Apply extends SlotMoveCommand {
        @Parameters(
                paramLabel = "FILE [HOST:PORT]",
                arity = "1..*",
                description = "The plan, and a node of the cluster.")
        private List<String> words = List.of();

        @Mixin
        private final SourceLogin login = new SourceLogin();

        @Mixin
        private final NewPassword password = new NewPassword();

        /** The file may also come last, because the other commands take the node first. It avoids Path.of, which throws for HOST:PORT on Windows. */
        private String file() {
            return words.stream()
                    .filter(word -> new File(word).isFile())
                    .findFirst()
                    .orElse(words.getFirst());
        }

        @Override
        protected ConnectionRequest servers() {
            List<String> seeds = new ArrayList<>(words);
            seeds.remove(file());
            return request(seeds).with(login.withoutAddress(this));
        }

        @Override
        protected PreviewedPlan plan(Surveyed cluster) throws IOException {
            return PreviewedPlan.ofSaved(
                    requireServersUnchanged(cluster, PlanStore.load(Path.of(file()))), cluster.survey());
        }

        @Override
        protected int perform(Session session, PreviewedPlan planned) throws IOException {
            environment.logInAtSource(session, servers(), planned.plan());
            if (!dryRun) {
                password.giveTo(session, planned.plan(), Optional.empty(), console::warn);
            }
            return super.perform(session, planned);
        }

        /** Returns the plan. For a create plan, first checks that each server is still empty and has the planned node id, as there is no cluster to compare with. */
        private static Plan requireServersUnchanged(Surveyed cluster, Plan plan) {
            if (plan.kind() == PlanKind.CREATE) {
                cluster.candidates().requireEmpty(plan);
            }
            return plan;
        }
    }
}
