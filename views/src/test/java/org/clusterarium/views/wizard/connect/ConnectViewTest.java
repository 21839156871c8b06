package org.clusterarium.views.wizard.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class ConnectViewTest {
    private final ConnectViewModel dialog =
            new ConnectViewModel(new ConnectViewModelTest.Desk(), Runnable::run, Locale.ENGLISH);

    @Test
    void aSavedConnectionThatNeedsAPasswordPutsTheCursorThere() {
        ConnectViewModel asking = new ConnectViewModel(
                new ConnectViewModelTest.Desk().refusing(TroubleKind.PASSWORD_NEEDED), Runnable::run, Locale.ENGLISH);
        StackPane window = new StackPane();
        Stage stage = FxStage.show(window, Theme.DARK, 1280, 800);
        FxStage.onFx(() -> {
            window.getChildren()
                    .add(new ConnectView(asking, Messages.of(ConnectView.class, "Connect", Locale.ENGLISH)));
            asking.openSaved(ConnectionSettings.to("shop", List.of(NodeAddress.of("localhost", 6380))));
        });
        FxStage.settle(stage, () -> {});

        assertThat(FxStage.onFx(() -> stage.getScene().getFocusOwner().getId())).isEqualTo("connect-password");
        FxStage.onFx(stage::close);
    }

    /** With TLS and a tunnel the form is higher than the window. */
    @Test
    void theResultOfATestIsVisibleBelowALongForm() {
        ConnectView view =
                FxStage.onFx(() -> new ConnectView(dialog, Messages.of(ConnectView.class, "Connect", Locale.ENGLISH)));
        Stage stage = FxStage.show(view, Theme.DARK, 1280, 660);
        FxStage.onFx(() -> {
            dialog.openNew();
            dialog.seeds().set("localhost:6380");
            dialog.tls().set(true);
            dialog.ssh().set(true);
        });
        FxStage.settle(stage, () -> {});
        FxStage.onFx(dialog::test);
        FxStage.settle(stage, () -> {});

        Node report = FxStage.onFx(() -> view.lookup("#connect-report"));
        Bounds said = FxStage.onFx(() -> report.localToScene(report.getLayoutBounds()));
        Bounds buttons = FxStage.onFx(() -> {
            Node test = view.lookup("#connect-test");
            return test.localToScene(test.getLayoutBounds());
        });
        assertThat(said.getHeight()).isPositive();
        assertThat(said.getMaxY()).isLessThanOrEqualTo(buttons.getMinY());
        FxStage.onFx(stage::close);
    }
}
