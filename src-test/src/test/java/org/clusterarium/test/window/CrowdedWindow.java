package org.clusterarium.test.window;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.clusterarium.testservers.Await;

/** A window that is connected to a server which invents a thousand members. */
final class CrowdedWindow {
    private static final int MEMBERS = 1_000;
    private static final List<String> PAGES =
            List.of("show.state", "show.nodes", "show.commands", "show.events", "show.beliefs", "show.connection");

    private CrowdedWindow() {}

    private static String answer(HostileServer self, boolean isCrowded, String command) {
        return switch (command) {
            case "CLUSTER NODES" -> nodes(self.port(), isCrowded ? MEMBERS : 0);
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

    /** Each is shown for some polls. */
    private static void visitPages(ConnectedWindow window) {
        for (String page : PAGES) {
            window.press(page);
            long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
            Await.until("the page was shown for a while", 60, () -> System.nanoTime() > until);
        }
    }

    /** Visits all pages with one member, and again once the window shows the crowd. */
    static void visit(Path folder, Consumer<ConnectedWindow> beforeCrowd, Consumer<ConnectedWindow> afterCrowd)
            throws IOException {
        AtomicBoolean isCrowded = new AtomicBoolean();
        List<HostileServer> self = new ArrayList<>();
        try (HostileServer server = new HostileServer(command -> answer(self.getFirst(), isCrowded.get(), command));
                ConnectedWindow window = new ConnectedWindow(folder)) {
            self.add(server);
            server.start();
            window.press("connect");
            window.type("connect-seeds", "127.0.0.1:" + server.port());
            window.click("connect-connect");
            Await.until("the server answers", 60, () -> window.answering() == 1);
            visitPages(window);
            beforeCrowd.accept(window);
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
            afterCrowd.accept(window);
        }
    }
}
