package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javafx.application.Platform;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server can invent members. The window, which shows other clusters too, must go on answering its user. */
@Tag("slow")
class CrowdedWindowTest {
    private static final int MEMBERS = 1_000;
    /** On a busy machine it is less than 200. */
    private static final long LONGEST_MILLIS = 400;

    private static final List<String> PAGES =
            List.of("show.state", "show.nodes", "show.commands", "show.events", "show.beliefs", "show.connection");

    @TempDir
    private Path folder;

    private final AtomicLong longestNanos = new AtomicLong();
    private final AtomicBoolean isCrowded = new AtomicBoolean();
    private final AtomicBoolean isOver = new AtomicBoolean();

    private String answer(HostileServer self, String command) {
        return switch (command) {
            case "CLUSTER NODES" -> nodes(self.port(), isCrowded.get() ? MEMBERS : 0);
            case "CLUSTER INFO" -> "cluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_known_nodes:1001\r\n";
            case "CLUSTER MYID" -> id(0);
            case "PING" -> "PONG";
            default ->
                command.startsWith("INFO")
                        ? "redis_version:7.0.15\r\nredis_mode:cluster\r\nrole:master\r\nconnected_slaves:0\r\n"
                        : "-ERR unknown command";
        };
    }

    private static String id(int number) {
        return String.format(Locale.ROOT, "%040x", number + 1);
    }

    /** Itself, and a thousand masters and replicas at loopback addresses at which nobody listens. */
    private static String nodes(int port, int others) {
        StringBuilder text = new StringBuilder(
                id(0) + " 127.0.0.1:" + port + "@" + (port + 10_000) + " myself,master - 0 0 1 connected 0-15383\n");
        for (int i = 1; i <= others; i++) {
            text.append(String.format(
                    Locale.ROOT,
                    "%s 127.1.%d.%d:9@10009 %s 0 0 %d connected%s%n",
                    id(i),
                    i / 250,
                    1 + i % 250,
                    i % 2 == 0 ? "master -" : "slave " + id(i - 1),
                    i + 1,
                    i % 2 == 0 ? " " + (15_383 + i) : ""));
        }
        return text.toString();
    }

    /** How long the window's thread works at one piece. Its own time counts, because the machine may have others to serve. */
    private void measure(long beforeNanos) {
        long now = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        longestNanos.accumulateAndGet(now - beforeNanos, Math::max);
        if (!isOver.get()) {
            Platform.runLater(() -> measure(now));
        }
    }

    /** Each is shown for some polls. */
    private void visitPages(ConnectedWindow window) {
        for (String page : PAGES) {
            window.press(page);
            long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
            Await.until("the page was shown for a while", 60, () -> System.nanoTime() > until);
        }
    }

    @Test
    void aThousandMembersThatDoNotAnswerDoNotStopTheWindow() throws IOException {
        List<HostileServer> self = new ArrayList<>();
        try (HostileServer server = new HostileServer(command -> answer(self.getFirst(), command));
                ConnectedWindow window = new ConnectedWindow(folder)) {
            self.add(server);
            server.start();
            window.press("connect");
            window.type("connect-seeds", "127.0.0.1:" + server.port());
            window.click("connect-connect");
            Await.until("the server answers", 60, () -> window.answering() == 1);
            visitPages(window);
            window.onFx(() -> measure(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()));
            isCrowded.set(true);
            Await.until(
                    "all members are shown",
                    120,
                    () -> window.get(() -> window.window()
                                    .moment()
                                    .snapshot()
                                    .get()
                                    .topology()
                                    .nodes()
                                    .size())
                            > MEMBERS);
            visitPages(window);
            isOver.set(true);
            assertThat(TimeUnit.NANOSECONDS.toMillis(longestNanos.get())).isLessThan(LONGEST_MILLIS);
        }
    }
}
