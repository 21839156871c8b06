package org.clusterarium.test.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.clusterarium.app.page.WebPage;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.testservers.Browser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web page in a real browser: time to the first picture, then frames and speed while a host fails over at normal speed. */
class PageBenchmark {
    private static final List<LabOptions> LABS = List.of(LabOptions.DEFAULT, new LabOptions(10, 30, 1, 7000, 5_000));
    private static final List<String> FIGURES =
            List.of("first picture, s", "frames per second", "simulated seconds per second");

    /** A reader's browser is already running. This one has just been started, so the page waits for it. */
    private static final String BROWSER_FIRST = """
            <head><script>
            if (!location.search) {
              stop();
              setTimeout(() => (location.search = 'again'), 3000);
            }
            </script>
            """;

    private static final String READER = """
            await new Promise(requestAnimationFrame);
            const firstPicture = performance.now() / 1000;
            $('speed').value = '1';
            simulator.still(1200, 600, 'en', true, true);
            press('power-host01');
            const from = {real: performance.now(), simulated: simulator.now()};
            let frames = 0;
            // a slow machine simulates less than a second in a second, and needs longer to reach the failover
            for (let until = 10000; until === 10000 || !simulator.events().includes('Promoted'); until += 2000) {
              const seconds = (simulator.now() - from.simulated) / 1e6;
              if (seconds > 30 || until > 180000) throw new Error(`no failover in ${seconds} simulated seconds`);
              for (; performance.now() - from.real < until; frames++) await new Promise(requestAnimationFrame);
            }
            const passed = (performance.now() - from.real) / 1000;
            return [firstPicture, frames / passed, (simulator.now() - from.simulated) / 1e6 / passed].join(' ');
            """;

    @Test
    void framesThroughAFailover(@TempDir Path folder) throws IOException {
        Browser browser = Browser.valueOf(System.getProperty("bench.browser", "CHROMIUM"));
        BenchReport report = new BenchReport("page-" + browser.name().toLowerCase(Locale.ROOT));
        for (LabOptions lab : LABS) {
            byte[] page = WebPage.of(Scenario.of(lab, 7).withWrites(50), WebPage.Kind.WASM);
            report.put(lab.nodes() + " nodes: size, MB", page.length / 1e6);
            double[][] rounds = new double[Integer.getInteger("bench.rounds", 3)][];
            for (int round = 0; round < rounds.length; round++) {
                String told = browser.run(
                        new String(page, StandardCharsets.UTF_8).replace("<head>", BROWSER_FIRST),
                        READER,
                        Files.createTempDirectory(folder, "page"));
                rounds[round] = Arrays.stream(told.split(" "))
                        .mapToDouble(Double::parseDouble)
                        .toArray();
            }
            for (String figure : FIGURES) {
                double[] values = Arrays.stream(rounds)
                        .mapToDouble(round -> round[FIGURES.indexOf(figure)])
                        .toArray();
                report.put(lab.nodes() + " nodes: " + figure, BenchReport.median(values));
            }
        }
        report.write();
    }
}
