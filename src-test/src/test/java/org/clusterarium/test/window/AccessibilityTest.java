package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.Tools;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Walks through every page, dialog and wizard at 150 % zoom on a screen of 1280×800. Everywhere each control must have role, name and value, and no
 * text may be cut off. {@code -Dpictures} saves what it sees, and {@code -Dzoom=200} zooms further.
 */
@Tag("nightly")
class AccessibilityTest {
    private static final int TIMEOUT_SECONDS = 60;
    private static final long SECOND = 1_000_000;
    /** Those that a deployment does not have are left out by the window. */
    private static final List<String> PAGES = List.of(
            "chaos",
            "state",
            "whatif",
            "experiment",
            "futures",
            "slotmap",
            "nodes",
            "sentinels",
            "charts",
            "slowlog",
            "latency",
            "clients",
            "hotkeys",
            "keysearch",
            "keyspace",
            "history",
            "events",
            "commands",
            "configuration",
            "connection",
            "console");

    /** Each fault, and where it was seen first. */
    private final Map<String, String> faults = new LinkedHashMap<>();

    @TempDir
    private Path folder;

    private ConnectedWindow window;
    private String part = "";

    @Test
    void everyControlSpeaksAndNoTextIsCutOff() throws IOException {
        Tools.need("redis-server");
        Tools.need("redis-cli");
        try (CliCluster cluster = new CliCluster(folder, "", "slowlog-log-slower-than 500\n");
                ConnectedWindow opened = new ConnectedWindow(folder, 1280, 800);
                OwnLabs labs = new OwnLabs(opened.window());
                FleetWatch fleet = new FleetWatch(name -> AlarmSuppression.NONE)) {
            window = opened;
            cluster.startOn("127.0.1.1", "127.0.1.2", "127.0.1.3", "127.0.1.1", "127.0.1.2", "127.0.1.3");
            cluster.create(1);
            cluster.node(0).cli("-c", "HSET", "user:1", "name", "Ada");
            window.onFx(() -> {
                labs.install();
                window.window().fleet().fleet().set(fleet);
                window.window().appearance().zoomPercent().set(Integer.getInteger("zoom", 150));
            });
            examine("start");
            window.operate("127.0.1.1:" + cluster.node(0).port(), 6);
            fleet.watch(window.get(() -> List.copyOf(window.window().deployments())));
            Deployment servers = window.get(() -> window.window().deployments().getFirst());
            for (String language : List.of("en", "zh")) {
                walk(language + "-servers", servers);
                wizards();
                dialogs();
                walk(language + "-simulation", simulated("cluster", LabOptions.DEFAULT));
                walk(language + "-sentinels", simulated("sentinels", LabOptions.SENTINELS));
                window.press("language");
            }
        }

        assertThat(faults).isEmpty();
    }

    private static Deployment simulated(String name, LabOptions options) {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options(name, options, 42));
        lab.runFor(5 * SECOND);
        return lab;
    }

    private void walk(String name, Deployment deployment) {
        part = name + "-";
        window.onFx(() -> window.window().watch(deployment));
        window.settle();
        for (String page : PAGES) {
            window.press("show." + page);
            examine(page);
        }
        window.onFx(() -> ((ToggleButton) window.find("#console-toggle").getFirst()).setSelected(false));
        window.press("show.topology");
        window.press("show.state");
        window.onFx(() -> window.window()
                .selection()
                .node()
                .set(Optional.of(window.window()
                        .moment()
                        .snapshot()
                        .get()
                        .topology()
                        .nodes()
                        .getFirst()
                        .id())));
        examine("node");
        window.key(KeyCode.ESCAPE);
        window.press("show.beliefs");
        examine("beliefs");
        window.press("show.topology");
    }

    private void wizards() {
        MenuButton menu = (MenuButton) window.node("operate-menu");
        for (MenuItem item :
                window.get(() -> List.copyOf(menu.getItems().filtered(one -> !(one instanceof SeparatorMenuItem))))) {
            window.onFx(item::fire);
            Await.until(
                    item.getId() + " has its form",
                    TIMEOUT_SECONDS,
                    () -> window.get(() -> !window.find(".wizard-form").isEmpty()));
            examine(item.getId());
            window.key(KeyCode.ESCAPE);
        }
        window.press("wizard.failover");
        Button stage = (Button) window.node("wizard-next");
        Await.until("a plan is made", TIMEOUT_SECONDS, () -> window.get(() -> !stage.isDisabled()));
        window.onFx(stage::fire);
        window.node("operation-apply");
        examine("staged-plan");
        window.press("plan.discard");
    }

    private void dialogs() {
        for (String action : List.of("connect", "newLab", "palette", "fleet")) {
            window.press(action);
            examine(action);
            window.key(KeyCode.ESCAPE);
        }
    }

    private void examine(String place) {
        window.settle();
        window.onFx(() -> {
            Parent root = (Parent) window.find("#window").getFirst();
            Stream.concat(SilentControls.in(root).stream(), CutTexts.in(root).stream())
                    .filter(fault -> faults.putIfAbsent(fault, part + place) == null)
                    .forEach(fault -> System.out.println(part + place + ": " + fault));
        });
        if (System.getProperty("pictures") != null) {
            window.picture("access-" + part + place);
        }
    }
}
