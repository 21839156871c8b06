package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.app.support.CrowdedNode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.Test;

class DeadMembersTest {
    private static final int MEMBERS = 1_000;

    /** Each control costs the window's thread time, once to make it and again with every change: a card for each host stopped it for half a minute. */
    @Test
    void aServerThatNamesAThousandDeadMembersDoesNotFillTheWindow() throws IOException {
        Display.useHeadlessPlatform();
        CompletableFuture<WindowView> shown = new CompletableFuture<>();
        Platform.startup(() -> shown.complete(open()));
        WindowView view = shown.orTimeout(60, TimeUnit.SECONDS).join();
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getByName("0.0.0.0"));
                CrowdedNode node = new CrowdedNode(MEMBERS, silent.getLocalPort())) {
            ConnectionSettings settings = ConnectionSettings.to("crowd", List.of(node.address()));
            try (RemoteSession session =
                    Sessions.watch(settings, SecretSupplier.NONE, Tunnel.NONE, Audits.inTemporaryFolder(settings))) {
                onWindowThread(() -> {
                    view.viewModel().watch(session);
                    return true;
                });
                Await.until(
                        "all members are shown",
                        () -> onWindowThread(() -> view.viewModel()
                                        .moment()
                                        .snapshot()
                                        .get()
                                        .topology()
                                        .nodes()
                                        .size())
                                > MEMBERS);
                assertThat(onWindowThread(() -> view.lookupAll("*").size())).isLessThan(2 * MEMBERS);
            }
        }
    }

    private static WindowView open() {
        WindowSettings settings = WindowSettings.DEFAULT;
        settings.theme().install();
        WindowView view = new WindowView(new WindowViewModel(settings, Platform::runLater));
        Stage stage = new Stage();
        stage.setScene(new Scene(view, 1_400, 900));
        stage.show();
        return view;
    }

    private static <T> T onWindowThread(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        Platform.runLater(() -> answer.complete(question.get()));
        return answer.orTimeout(60, TimeUnit.SECONDS).join();
    }
}
