package org.clusterarium.test.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Job queues, locks, sessions and rate limiters give the same results on the Java node and on redis 7.0. The scenarios are in src-test/applications. */
@Tag("nightly")
class ApplicationsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            bullmq         | npm     | order=1,2,3 sum=89700 delayed=true retried=8 failed=refused flow=6 repeats=3
            rate-limiter   | npm     | allowed=25 other=true waited=true
            redisson       | mvn     | counts=[60, 60, 60] renewed=true permits=2 allowed=3
            spring-session | mvn     | SessionCreatedEvent:lamp found=1 SessionDeletedEvent:lamp SessionCreatedEvent:desk SessionExpiredEvent:desk found=0
            sidekiq        | sidekiq | sum=39800 scheduled=42 delayed=true tries=2 dead=Bad processes=1
            celery         | python3 | group=9900 chord=90 chain=8 delayed=True retries=2 failed=refused
            php-sessions   | php     | visits=200 locks=0
            """)
    void theScenarioEndsAsOnRedis(String application, String tool, String results, @TempDir Path folder)
            throws IOException {
        Tools.need(tool);
        Path script = Repository.root().resolve("src-test/applications/run");
        for (Kind kind : List.of(Kind.REDIS_SERVER, Kind.JAVA_NODE)) {
            try (CliNode server = CliNode.launch(kind, FreePorts.next(1), folder, "save \"\"\n", "")) {
                server.awaitAnswer();
                String work = folder.resolve(kind.name()).toString();
                ScriptRun run = ScriptRun.of(
                        script, false, Map.of("WORK", work, "APPLICATION", application, "PORT", "" + server.port()));
                assertThat(run.output().lines()).as(kind.name()).contains(results);
            }
        }
    }
}
