package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.remote.ConnectionTester;
import org.clusterarium.app.engine.monitor.survey.JoinCandidates;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.OperationListener;
import org.clusterarium.app.engine.operation.run.OperationRun;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.CreatePlanner;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.NodeAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster create}. */
@Command(
        name = "create",
        description =
                "Creates a cluster of empty servers. Replicas are placed on other hosts and in other zones than their masters.")
public final class CreateCommand extends OperationCommand {
    @Parameters(paramLabel = "HOST:PORT", arity = "1..*", description = "The empty servers.")
    private List<String> nodes = List.of();

    @Option(
            names = {"--replicas", "--cluster-replicas"},
            paramLabel = "NUMBER",
            defaultValue = "0",
            description = "Replicas per master (default ${DEFAULT-VALUE}).")
    private int replicas;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            defaultValue = "1",
            description = "Another number can place the replicas differently.")
    private long seed;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "Wait up to this long for servers that do not run yet.")
    private int waitSeconds;

    @Override
    public Set<String> unusedOptions() {
        return Set.of("--pipeline", "--big-keys", "--evict", "--lose-writes");
    }

    @Override
    protected ConnectionRequest servers() {
        if (Set.copyOf(nodes).size() < nodes.size()) {
            throw usageError("A node is named twice.");
        }
        return request(nodes);
    }

    @Override
    protected Session open(ConnectionRequest request) throws IOException {
        if (waitSeconds > 0) {
            awaitServers(request);
        }
        if (!dryRun) {
            clearFailedCreate(connect(request, options(true)));
            close();
        }
        return connect(request, true);
    }

    private void awaitServers(ConnectionRequest request) throws IOException {
        ConnectionSettings settings = environment.settings(request);
        SecretSupplier secrets = environment.secrets(request, settings);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
        String told = "";
        while (true) {
            String silent = ConnectionTester.test(
                            settings, secrets, Optional.empty(), environment.tunnel(settings), ExchangeListener.NONE)
                    .silentSeeds()
                    .stream()
                    .map(NodeAddress::hostAndPort)
                    .collect(Collectors.joining(", "));
            if (silent.isEmpty()) {
                return;
            } else if (System.nanoTime() > deadline) {
                throw new IOException(
                        "No answer from " + silent + " after " + waitSeconds + " s. Nothing was changed.");
            } else if (!silent.equals(told)) {
                console.progress("Waiting for " + silent);
                told = silent;
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
    }

    /** Clears up after an unfinished {@code cluster create}, so that it does not block the next attempt. */
    private void clearFailedCreate(Session session) throws IOException {
        for (Path path : environment.journals(console::warn).unfinished(session.topology())) {
            if (!JournalFile.isInUse(path)
                    && OperationRun.left(path).operation().plan().kind() == PlanKind.CREATE) {
                try (OperationRun left = OperationRun.reopen(
                        context(session), path, RunnerOptions.DEFAULT, OperationPace.FULL, OperationListener.NONE)) {
                    clear(session, left);
                }
            }
        }
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        JoinCandidates candidates = cluster.candidates();
        List<EmptyNode> empty = request(nodes).seeds().stream()
                .map(node -> candidates.ask(node, environment.domainsOfNewcomers(cluster.session())))
                .toList();
        return cluster.with(CreatePlanner.plan(empty, replicas, seed));
    }
}
