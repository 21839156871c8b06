package org.clusterarium.test.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.clusterarium.app.engine.connect.AuditLog;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.operation.run.OperationListener;
import org.clusterarium.app.engine.operation.run.OperationRun;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.RebalancePlanner;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.test.server.RespClient;

/**
 * The runner in a process that does nothing else. Each line asks for a move: the port of a node, then the ids of source and target and a number of
 * slots, or nothing more for a rebalance. The answer is the seconds that it took, connecting, planning, journal and audit log included.
 */
final class RunnerMain {
    private final Path folder;

    private RunnerMain(Path folder) {
        this.folder = folder;
    }

    /** @param arguments the folder for journals and audit logs */
    public static void main(String[] arguments) throws IOException {
        RunnerMain runner = new RunnerMain(Path.of(arguments[0]));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.println(runner.move(line.split(" ")));
        }
        System.exit(0);
    }

    private double move(String[] words) throws IOException {
        int port = Integer.parseInt(words[0]);
        ClusterTopology now;
        try (RespClient client = new RespClient(port, "")) {
            now = ClusterNodesParser.parse((String) client.call("CLUSTER", "NODES"));
        }
        long begin = System.nanoTime();
        Plan plan = words.length == 1
                ? RebalancePlanner.plan(ClusterPicture.of(now), RebalanceRequest.bySlots())
                : ReshardPlanner.plan(
                        ClusterPicture.of(now),
                        new ReshardRequest.Number(
                                new NodeId(words[2]), Integer.parseInt(words[3]), List.of(new NodeId(words[1]))));
        OperationState end = carryOut(plan, now, port);
        if (end.phase() != OperationPhase.DONE) {
            throw new IllegalStateException("The move ended as " + end.phase() + ": "
                    + end.steps(StepStatus.FAILED).stream()
                            .map(step -> end.reason(step.number()))
                            .toList());
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    /** As the program does it. */
    private OperationState carryOut(Plan plan, ClusterTopology now, int port) throws IOException {
        ConnectionSettings settings = ConnectionSettings.to("bench", List.of(NodeAddress.of("127.0.0.1", port)));
        GatewayOptions options = new GatewayOptions(
                ConnectionMode.OPERATE,
                SecretSupplier.NONE,
                GatewayLimits.OPERATION,
                TlsSettings.OFF,
                AddressMap.EMPTY,
                Tunnel.NONE,
                new AuditLog(folder.resolve("audit"), settings, "bench", Clock.systemUTC()));
        try (ServerGateway gateway = ServerGateway.forCommandLine(options);
                OperationRun course = OperationRun.begin(
                        new OperationContext(gateway.forSteps(), SecretSupplier.NONE, gateway, folder),
                        new OperationJournals(folder.resolve("journals"), complaint -> {}),
                        plan,
                        now,
                        RunnerOptions.DEFAULT,
                        OperationPace.FULL,
                        OperationListener.NONE)) {
            return course.run(now);
        }
    }
}
