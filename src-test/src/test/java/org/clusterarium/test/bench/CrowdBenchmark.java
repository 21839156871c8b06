package org.clusterarium.test.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.image.WritableImage;
import javafx.stage.Stage;
import org.clusterarium.app.engine.connect.AuditLog;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.Tools;
import org.clusterarium.test.window.LabWindow;
import org.clusterarium.test.window.Pictures;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What it costs to watch 300 real servers in the window, how old the picture gets, and how soon a death is seen; beside one look by redis-cli. */
class CrowdBenchmark {
    private static final int MASTERS = Integer.getInteger("crowd.masters", 150);
    private static final int SECONDS = 10;
    /** Until then most of what the window does all the time has been compiled. */
    private static final int WARMING_SECONDS = 60;

    private static final int FRAMES = 200;

    @TempDir
    private Path folder;

    private final BenchReport report = new BenchReport("crowd");

    @Test
    void threeHundredServersAreWatched() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        LabWindow.startToolkit();
        try (CrowdCluster crowd = new CrowdCluster(MASTERS, folder)) {
            report.put("servers", crowd.size());
            report.put("processors that the servers use by themselves", processors(CrowdCluster::cpu, 3));
            long start = System.nanoTime();
            crowd.server(0).cli("--cluster", "check", crowd.server(0).address());
            report.put("redis-cli --cluster check, s", seconds(start));
            watch(crowd);
        } finally {
            report.write();
        }
    }

    private void watch(CrowdCluster crowd) throws IOException {
        WindowView view = open();
        pause(3);
        long start = System.nanoTime();
        try (RemoteSession session = connect(crowd)) {
            change(() -> view.viewModel().watch(session));
            Await.until("all are drawn", 60, () -> drawn(view) == crowd.size());
            report.put("connect to a picture of all servers, s", seconds(start));
            Await.until("all have answered", 60, () -> reachable(session) == crowd.size());
            report.put("until all servers have answered, s", seconds(start));
            pause(10);
            steady(session, "at first");
            pause(WARMING_SECONDS);
            steady(session, "later");
            for (String page : List.of("topology", "beliefs")) {
                change(() -> view.run("show." + page));
                frames(view, page);
                for (Theme theme : Theme.values()) {
                    change(() -> view.viewModel().appearance().theme().set(theme));
                    frames(view, 20);
                    WritableImage image = LabWindow.onFx(() -> view.getScene().snapshot(null));
                    Pictures.write(image, "crowd-" + page + "-" + theme);
                }
            }
            long killed = System.nanoTime();
            crowd.server(MASTERS / 2).kill();
            awaitLost(session, MASTERS / 2);
            report.put("killed server is shown as lost after, s", seconds(killed));
            CliNode hanging = crowd.server(MASTERS / 3);
            long stopped = System.nanoTime();
            hanging.suspend();
            awaitLost(session, MASTERS / 3);
            report.put("hanging server is shown as lost after, s", seconds(stopped));
            hanging.proceed();
            change(() -> {
                view.getScene().getWindow().hide();
                view.dispose();
            });
        }
    }

    private static void change(Runnable change) {
        LabWindow.onFx(() -> {
            change.run();
            return true;
        });
    }

    private RemoteSession connect(CrowdCluster crowd) {
        ConnectionSettings settings = ConnectionSettings.to(
                "crowd", List.of(new NodeAddress("127.0.0.1", crowd.server(0).port(), 0)));
        return Sessions.watch(
                settings,
                SecretSupplier.NONE,
                Tunnel.NONE,
                new AuditLog(folder, settings, "benchmark", Clock.systemUTC()));
    }

    private static WindowView open() {
        return LabWindow.onFx(() -> {
            WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Platform::runLater);
            WindowView view = new WindowView(window);
            Stage stage = new Stage();
            stage.setScene(new Scene(view, 1440, 900));
            stage.show();
            return view;
        });
    }

    private static int drawn(WindowView view) {
        return LabWindow.onFx(() ->
                view.viewModel().moment().snapshot().get().topology().nodes().size());
    }

    private static long reachable(RemoteSession session) {
        return session.latest().nodes().values().stream()
                .filter(NodeStatus::reachable)
                .count();
    }

    private static void awaitLost(RemoteSession session, int server) {
        NodeId id = new NodeId(CrowdCluster.id(server));
        Await.until("the loss is shown", 60, () -> {
            NodeStatus status = session.latest().nodes().get(id);
            return status != null && !status.reachable();
        });
    }

    /** The open window, which nobody touches. */
    private void steady(RemoteSession session, String when) {
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long own = system.getProcessCpuTime();
        long oldest = 0;
        long servers = CrowdCluster.cpu().toNanos();
        long start = System.nanoTime();
        while (seconds(start) < SECONDS) {
            pause(0.1);
            long now = session.nowMicros();
            for (NodeStatus status : session.latest().nodes().values()) {
                oldest = Math.max(oldest, now - status.asOfMicros());
            }
        }
        double nanos = System.nanoTime() - start;
        report.put("processors in use by the window " + when, (system.getProcessCpuTime() - own) / nanos);
        report.put(
                "processors in use by the servers " + when, (CrowdCluster.cpu().toNanos() - servers) / nanos);
        report.put("oldest figures shown of any server " + when + ", s", oldest / 1e6);
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        report.put(
                "heap in use after a collection " + when + ", MB",
                (runtime.totalMemory() - runtime.freeMemory()) >> 20);
    }

    private static double processors(Supplier<Duration> cpu, int seconds) {
        long before = cpu.get().toNanos();
        long start = System.nanoTime();
        pause(seconds);
        return (cpu.get().toNanos() - before) / (double) (System.nanoTime() - start);
    }

    private void frames(WindowView view, String page) {
        frames(view, FRAMES / 2);
        long[] nanos = frames(view, FRAMES);
        report.put(page + ": building a frame, median, ms", nanos[nanos.length / 2] / 1e6);
        report.put(page + ": building a frame, p95, ms", nanos[nanos.length * 95 / 100] / 1e6);
        report.put(page + ": building a frame, slowest, ms", nanos[nanos.length - 1] / 1e6);
    }

    /** Each frame's time on the window's thread, sorted. */
    private static long[] frames(WindowView view, int count) {
        long[] nanos = new long[count];
        for (int frame = 0; frame < count; frame++) {
            nanos[frame] = LabWindow.onFx(() -> {
                long begun = System.nanoTime();
                view.renderFrame(16_667);
                return System.nanoTime() - begun;
            });
            pause(0.005);
        }
        Arrays.sort(nanos);
        return nanos;
    }

    private static double seconds(long sinceNanos) {
        return (System.nanoTime() - sinceNanos) / 1e9;
    }

    private static void pause(double seconds) {
        long end = System.nanoTime() + (long) (seconds * 1e9);
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}
