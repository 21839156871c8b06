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
    void theResultOfATestAndTheAddressAreBothVisibleWithALongForm() {
        ConnectView view =
                FxStage.onFx(() -> new ConnectView(dialog, Messages.of(ConnectView.class, "Connect", Locale.ENGLISH)));
        Stage stage = FxStage.show(view, Theme.DARK, 1280, 660);
        FxStage.onFx(() -> {
            dialog.openNew();
            dialog.form().seeds().set("localhost:6380");
            dialog.unfolded().set(true);
            dialog.form().tls().set(true);
            dialog.form().ssh().set(true);
        });
        FxStage.settle(stage, () -> {});
        FxStage.onFx(dialog::test);
        FxStage.settle(stage, () -> {});

        Bounds said = bounds(view, "#connect-report");
        assertThat(said.getHeight()).isPositive();
        assertThat(said.getMaxY())
                .isLessThanOrEqualTo(bounds(view, "#connect-test").getMinY());
        assertThat(bounds(view, "#connect-seeds").getMinY())
                .isGreaterThan(bounds(view, ".dialog-title").getMaxY());
        FxStage.onFx(stage::close);
    }

    private static Bounds bounds(Node view, String selector) {
        return FxStage.onFx(() -> {
            Node part = view.lookup(selector);
            return part.localToScene(part.getLayoutBounds());
        });
    }
}
