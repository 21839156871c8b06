package org.clusterarium.views.wizard.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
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
            window.getChildren().add(view(asking));
            asking.openSaved(ConnectionSettings.to("shop", List.of(NodeAddress.of("localhost", 6380))));
        });
        FxStage.settle(stage, () -> {});

        assertThat(FxStage.onFx(() -> stage.getScene().getFocusOwner().getId())).isEqualTo("connect-password");
        FxStage.onFx(stage::close);
    }

    /** With TLS and a tunnel the form is higher than the window. */
    @Test
    void theResultOfATestAndTheAddressAreBothVisibleWithALongForm() {
        ConnectView view = FxStage.onFx(() -> view(dialog));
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

    @Test
    void eachFileFieldHasAButtonThatFillsIt() {
        ConnectView view = FxStage.onFx(() -> view(dialog));
        Stage stage = FxStage.show(view, Theme.DARK, 1280, 720);
        FxStage.onFx(dialog::openNew);
        FxStage.settle(stage, () -> {});

        for (String field : List.of(
                "#connect-ca", "#connect-certificate", "#connect-key", "#connect-sshKey", "#connect-knownHosts")) {
            FxStage.onFx(() -> ((Button) view.lookup(field + "-choose")).fire());
        }

        ConnectForm form = dialog.form();
        assertThat(List.of(
                        form.caFile().get(),
                        form.certificateFile().get(),
                        form.keyFile().get(),
                        form.sshKeyFile().get(),
                        form.knownHostsFile().get()))
                .containsOnly("chosen.pem");
        FxStage.onFx(stage::close);
    }

    private static ConnectView view(ConnectViewModel model) {
        return new ConnectView(
                model,
                Messages.of(ConnectView.class, "Connect", Locale.ENGLISH),
                () -> Optional.of(Path.of("chosen.pem")));
    }

    private static Bounds bounds(Node view, String selector) {
        return FxStage.onFx(() -> {
            Node part = view.lookup(selector);
            return part.localToScene(part.getLayoutBounds());
        });
    }
}
