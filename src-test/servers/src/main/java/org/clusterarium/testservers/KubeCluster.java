package org.clusterarium.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/**
 * The real Kubernetes cluster of {@code src-test/kubernetes}, with the nodes node1 to node3. Only its API server can be reached from here. It needs about 20 seconds
 * to start, so share one among the tests of a class.
 */
public final class KubeCluster implements AutoCloseable {
    /** The context that may do everything. */
    public static final String ADMIN = "admin";

    /** The context that logs in with an exec plugin, and has rights only in the namespaces of deployments. */
    public static final String DBA = "dba";

    private static final int CANNOT_RUN = 77;

    private final Path folder;
    private final Process process;

    /** The manifests in {@code src-test/kubernetes/charts}. */
    public enum Chart {
        BITNAMI_CLUSTER("bitnami-cluster", "password-of-the-shop"),
        OPSTREE_CLUSTER("opstree-cluster", "password-of-the-orders"),
        BITNAMI_SENTINEL("bitnami-sentinel", "password-of-the-cache"),
        SPOTAHOME_SENTINEL("spotahome-sentinel", "password-of-the-sessions");

        private final String file;
        private final String password;

        Chart(String file, String password) {
            this.file = file;
            this.password = password;
        }

        /** The namespace to which it is deployed. */
        public String namespace() {
            return file;
        }

        public String password() {
            return password;
        }
    }

    private KubeCluster(Path folder, Process process) {
        this.folder = folder;
        this.process = process;
    }

    /** Starts it with its logs in this folder. Where it cannot run, the test is skipped, even in CI: most containers do not allow it. */
    public static KubeCluster start(Path folder) throws IOException {
        Assumptions.assumeTrue(OS.LINUX.isCurrentOs(), "The test cluster of Kubernetes needs Linux.");
        Process process = new ProcessBuilder(script("cluster"), folder.toString(), "" + FreePorts.next(1))
                .redirectErrorStream(true)
                .start();
        StringBuilder said = new StringBuilder();
        for (String line;
                (line = process.inputReader().readLine()) != null;
                said.append(line).append('\n')) {
            if (line.equals("ready")) {
                return new KubeCluster(folder, process);
            }
        }
        Assumptions.assumeTrue(process.onExit().join().exitValue() != CANNOT_RUN, said::toString);
        throw new IOException(said.toString());
    }

    /** The value for the variable KUBECONFIG. */
    public Path kubeconfig() {
        return folder.resolve("kubeconfig");
    }

    /** Deploys these at once, and waits until their replicas have synced. In a cluster, each replica is on the node of its master. */
    public void deploy(Chart... charts) {
        List<Process> running = Stream.of(charts)
                .map(chart -> launch(List.of(script("deploy"), folder.toString(), chart.file, chart.namespace())))
                .toList();
        running.forEach(KubeCluster::outputOf);
    }

    /** The command line of kubectl as {@link #ADMIN}, in the namespace of a chart. */
    public List<String> kubectlCommand(Chart chart, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                folder.resolve("kubectl").toString(),
                "--kubeconfig=" + kubeconfig(),
                "--cache-dir=" + folder.resolve("cache"),
                "--namespace=" + chart.namespace()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Runs kubectl, which must succeed, and returns its output. */
    public String kubectl(Chart chart, String... arguments) {
        return outputOf(launch(kubectlCommand(chart, arguments)));
    }

    /** Runs a script in the first container of a pod, where redis-cli has the chart's password. */
    public String shell(Chart chart, String pod, String script) {
        return kubectl(
                chart,
                "exec",
                "--quiet",
                pod,
                "--",
                "sh",
                "-c",
                "export REDISCLI_AUTH=" + chart.password + "\n" + script);
    }

    /** Cuts the power of a node, such as node1. It does not come back. Kubernetes notices that after about 50 seconds. */
    public void killNode(String node) throws IOException {
        process.outputWriter().write("kill " + node + "\n");
        process.outputWriter().flush();
        String answer = process.inputReader().readLine();
        if (!"done".equals(answer)) {
            throw new IOException("The test cluster did not kill " + node + ": " + answer);
        }
    }

    /** Ends all its processes. So does the end of this JVM. */
    @Override
    public void close() throws IOException {
        process.outputWriter().close();
        process.onExit().join();
    }

    private static String script(String name) {
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .map(parent -> parent.resolve("src-test/kubernetes").resolve(name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow()
                .toString();
    }

    private static Process launch(List<String> command) {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String outputOf(Process process) {
        try {
            String output = process.inputReader().readAllAsString().strip();
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(
                        "A command on the test cluster ended with " + process.exitValue() + ": " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
