package org.clusterarium.test.window;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SetupWindowTest {
    @TempDir
    private Path folder;

    @Test
    void theDialogWritesTheFilesWaitsForTheServersAndOpensTheWizard() throws IOException {
        String program = TestServer.REDIS_7.server();
        int port = FreePorts.next(6);
        Path out = folder.resolve("servers");
        List<Process> servers = new ArrayList<>();
        try (ConnectedWindow window = new ConnectedWindow(folder)) {
            window.press("setUpServers");
            window.type("setup-hosts", "127.0.0.1");
            window.type("setup-port", "" + port);
            window.type("setup-folder", out.toString());
            window.click("setup-write");
            window.awaitText("setup-status", "Name a product");
            window.picture("setup-dialog");

            window.type("setup-server", "Redis 7.0");
            window.click("setup-write");
            window.awaitText("setup-status", "Waiting for 6 of 6 servers");
            for (int i = 0; i < 6; i++) {
                Path home = out.resolve("hosts/127.0.0.1/redis-" + (port + i));
                servers.add(new ProcessBuilder(program, "redis.conf")
                        .directory(home.toFile())
                        .redirectOutput(home.resolve("log").toFile())
                        .start());
            }

            window.node("create-addresses");
            window.click("wizard-next");
            window.node("create-replicas-1");
            window.click("wizard-next");
            window.awaitText("staged-plan", "Create a cluster");
        } finally {
            servers.forEach(server -> server.destroyForcibly().onExit().join());
        }
    }
}
