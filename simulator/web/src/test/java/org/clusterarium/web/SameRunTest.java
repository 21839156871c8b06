package org.clusterarium.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.fault.ChaosPlan;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualRun;
import org.clusterarium.testservers.Browser;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compiled simulator does what it does here, event by event: the hash of the trace contains every message and every answer. */
@Tag("slow")
class SameRunTest {
    private static final int SEEDS = 24;
    private static final int SECONDS = 30;
    private static final long FAULTS_FOR_MICROS = 16_000_000;
    private static final LabOptions LAB = new LabOptions(3, 3, 1, 7000, 1_000);
    private static final List<String> SCENARIOS = new ArrayList<>();
    private static final List<String> HASHES = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeAll
    static void runHere() {
        LongStream.rangeClosed(1, SEEDS).mapToObj(SameRunTest::withFaults).forEach(scenario -> {
            SCENARIOS.add(ScenarioText.line(scenario));
            HASHES.add(VirtualRun.trace(scenario, TimeUnit.SECONDS.toMicros(SECONDS)));
        });
        assertThat(new HashSet<>(HASHES)).hasSize(SEEDS);
    }

    private static Scenario withFaults(long seed) {
        Scenario quiet = Scenario.of(LAB, seed).withWrites(50);
        VirtualRun formed = VirtualRun.of(quiet);
        formed.form();
        List<NodeId> nodes = formed.simulation().nodes().stream()
                .flatMap(node -> formed.idAt(node.address().hostAndPort()).stream())
                .toList();
        ChaosPlan plan = ChaosPlan.draw(
                new NodeRandom(seed),
                new ChaosPlan.Targets(List.of("host01", "host02", "host03"), nodes, 1),
                FAULTS_FOR_MICROS,
                TimeUnit.MILLISECONDS.toMicros(LAB.nodeTimeoutMillis()));
        return quiet.with(plan.steps().stream()
                .flatMap(step -> step.faults().stream()
                        .map(fault -> new Scenario.Moment(
                                formed.elapsedMicros() + step.atMicros(), new Happening.Injected(fault))))
                .toList());
    }

    private static String calls() {
        return SCENARIOS.stream()
                .map(scenario -> "simulator.trace('" + scenario + "', " + SECONDS + ")")
                .collect(Collectors.joining(",\n", "[", "].join('\\n')"));
    }

    @Test
    void javaScriptInNodeRunsAsTheJvm() throws IOException {
        Path script = Files.writeString(
                folder.resolve("run.mjs"),
                "import * as simulator from '" + PageFiles.script().toUri() + "';\nconsole.log(" + calls() + ");");
        Process node = new ProcessBuilder(Browser.requireProgram("node"), script.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        assertThat(new String(node.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                        .lines()
                        .toList())
                .isEqualTo(HASHES);
    }

    @Test
    void thePageCanShareARunWithAChineseValue() throws IOException {
        String calls = "simulator.open('" + ScenarioText.line(Scenario.of(LAB, 1))
                + "'); simulator.send('SET cart \\u679c'); return encodeURI(simulator.scenario())";

        assertThat(Browser.CHROMIUM.run(PageFiles.wasm(), calls, folder)).contains("cart", "%25u009e");
    }

    @Test
    void webAssemblyInChromiumRunsAsTheJvm() throws IOException {
        assertThat(Browser.CHROMIUM
                        .run(PageFiles.wasm(), "return " + calls(), folder)
                        .lines()
                        .toList())
                .isEqualTo(HASHES);
    }
}
