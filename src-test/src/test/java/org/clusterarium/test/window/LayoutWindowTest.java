package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.clusterarium.app.window.OwnLabs;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole jobs in a lab, which starts the servers itself. Each takes a few clicks, and ends healthy. */
@Tag("nightly")
class LayoutWindowTest {
    private static final int TIMEOUT_SECONDS = 60;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER", "SENTINELS"})
    void aHostIsReplaced(NewLab.Kind kind) {
        boolean isCluster = kind == NewLab.Kind.CLUSTER;
        int members = isCluster ? 6 : 2;
        try (ConnectedWindow window = new ConnectedWindow(folder, 1280, 720);
                OwnLabs labs = new OwnLabs(window.window())) {
            window.onFx(labs::install);
            labs.start(new NewLab(kind, true, 3, isCluster ? 3 : 1, 1, isCluster ? 0 : 3, 15_000, 42));
            awaitHealthy(window, members);

            window.onFx(() -> window.window().selection().host().set(Optional.of("host01")));
            window.press("wizard.replace-host");
            window.awaitText("replace-host-host", "host01");
            window.picture("replace-host-" + kind);
            window.click("wizard-next");
            Await.until("the second page is shown", TIMEOUT_SECONDS, () -> !window.isShown("replace-host-host"));
            window.picture("replace-host-plan-" + kind);
            begin(window);
            finish(window, members);

            assertThat(window.get(() -> now(window).hosts()))
                    .noneMatch(host ->
                            host.host().name().equals("host01") && !host.nodes().isEmpty());
        }
    }

    private static DeploymentSnapshot now(ConnectedWindow window) {
        return window.window().moment().snapshot().get();
    }

    private static void awaitHealthy(ConnectedWindow window, int members) {
        Await.until(
                members + " nodes are shown",
                TIMEOUT_SECONDS,
                () -> window.get(() -> now(window).topology().memberCount() == members));
        window.awaitText("health-state", "Healthy");
    }

    private static void begin(ConnectedWindow window) {
        window.click("wizard-next");
        window.click("operation-apply");
    }

    private static void finish(ConnectedWindow window, int members) {
        Await.until(
                "the plan is done",
                TIMEOUT_SECONDS,
                () -> window.text("operation-phase").contains("DONE"));
        window.click("operation-close");
        awaitHealthy(window, members);
    }
}
