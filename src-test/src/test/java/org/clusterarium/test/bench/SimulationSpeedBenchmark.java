package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.test.Repository;
import org.junit.jupiter.api.Test;

/**
 * How much processor time the simulator takes for a message, beside the build of {@link #EARLIER}, which is made from the history of the repository; and how that grows
 * with the cluster. It has no peer.
 */
class SimulationSpeedBenchmark {
    /** The last commit before simulations were made faster. */
    private static final String EARLIER = "748590c";

    private static final int ROUNDS = Integer.getInteger("bench.rounds", 3);
    /** Runs of a process: the first with its start and all compiling, the last when everything is compiled. */
    private static final int RUNS = 7;

    private static final int[] SIZES = {100, 300, 1000, 2000};

    /** One run of a simulation. */
    private record Run(long messages, long virtualMicros, long realMicros, long processorMicros) {
        static Run parse(String line) {
            long[] figures = figures(line);
            return new Run(figures[0], figures[1], figures[2], figures[3]);
        }

        double perMessage() {
            return (double) processorMicros / messages;
        }
    }

    @Test
    void besideTheEarlierBuild() throws IOException, InterruptedException {
        List<Path> builds = List.of(EarlierBuild.of(EARLIER), Repository.root().resolve("app/target/dist"));
        List<List<double[]>> figures = List.of(new ArrayList<>(), new ArrayList<>());
        for (int round = 0; round < ROUNDS; round++) {
            for (int build = 0; build < builds.size(); build++) {
                List<Run> runs = run(builds.get(build), 100, 30, 5_000, RUNS);
                figures.get(build).add(new double[] {
                    runs.getFirst().perMessage(), runs.getLast().perMessage()
                });
            }
        }
        BenchReport report = new BenchReport("simulation-speed");
        for (int which = 0; which < 2; which++) {
            double earlier = median(figures.get(0), which);
            double now = median(figures.get(1), which);
            String name = which == 0 ? "100 nodes, first run" : "100 nodes, compiled";
            report.put(name + ", us of processor per message, earlier", earlier);
            report.put(name + ", us of processor per message, now", now);
            report.put(name + ", ratio", earlier / now);
        }
        report.write();
    }

    /** What a virtual second of a cluster that is well costs, with its invariants and its trace. */
    @Test
    void bySize() throws IOException, InterruptedException {
        BenchReport report = new BenchReport("simulation-size");
        List<double[]> seconds = new ArrayList<>();
        List<double[]> entries = new ArrayList<>();
        for (int nodes : SIZES) {
            String told = program(Repository.root().resolve("app/target/dist"), HeartbeatCost.class, nodes);
            long[] figures = figures(told.strip());
            report.put(nodes + " nodes, s of processor per virtual s", figures[0] / 1e6);
            report.put(nodes + " nodes, messages per virtual s", figures[1]);
            report.put(nodes + " nodes, gossip entries per virtual s", figures[2]);
            seconds.add(new double[] {nodes, figures[0] / 1e6});
            entries.add(new double[] {nodes, figures[2] / 1e6});
        }
        report.write();
        new Chart(
                        "A virtual second of a cluster, node timeout 15 s",
                        "nodes",
                        "",
                        true,
                        List.of(
                                new Chart.Curve("processor seconds", seconds),
                                new Chart.Curve("million gossip entries", entries)))
                .write("simulation-size");
    }

    private static double median(List<double[]> rounds, int which) {
        return BenchReport.median(
                rounds.stream().mapToDouble(round -> round[which]).toArray());
    }

    private static List<Run> run(Path build, int nodes, int seconds, long nodeTimeoutMillis, int runs)
            throws IOException, InterruptedException {
        return program(build, SimulatorRuns.class, nodes, seconds, nodeTimeoutMillis, runs)
                .lines()
                .map(Run::parse)
                .toList();
    }

    /** What a program printed that had a build on its class path. */
    private static String program(Path build, Class<?> main, long... arguments)
            throws IOException, InterruptedException {
        String classes = Repository.root().resolve("src-test/target/test-classes") + java.io.File.pathSeparator
                + build.resolve("lib") + "/*";
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:+UseCompactObjectHeaders",
                "-XX:+UseTransparentHugePages",
                "-XX:NewSize=500m",
                "-XX:MaxNewSize=500m",
                "-XX:MaxRAMPercentage=60",
                "-cp",
                classes,
                main.getName()));
        LongStream.of(arguments).mapToObj(Long::toString).forEach(command::add);
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        assertThat(process.waitFor()).isZero();
        return printed;
    }

    private static long[] figures(String line) {
        return Stream.of(line.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    }
}
