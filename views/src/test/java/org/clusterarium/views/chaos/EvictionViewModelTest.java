package org.clusterarium.views.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.stage.Stage;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SamplePods;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class EvictionViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final SampleRemote remote = new SampleRemote(ConnectionLabel.NONE);
    private final ClusterTopology servers =
            remote.timeline().snapshotAt(remote.nowMicros()).topology();
    private final SamplePods pods =
            new SamplePods(servers.nodes().stream().map(ClusterNode::address).toList());
    private final String master =
            pods.podAt(servers.owners().getFirst().address()).orElseThrow().name();

    private EvictionViewModel panel(Locale language) {
        moment.deployment().set(Optional.of(remote.offering(pods)));
        return new EvictionViewModel(moment, Runnable::run, Messages.of(ChaosView.class, "Chaos", language));
    }

    @Test
    void aPodIsEvictedOnlyInOperateAndAfterTheQuestion() {
        EvictionViewModel panel = panel(Locale.ENGLISH);
        panel.ask(master);
        panel.confirm();
        assertThat(panel.obstacle().get()).contains("OPERATE");

        remote.switchMode(ConnectionMode.OPERATE, "");
        panel.confirm();
        panel.ask(master);
        panel.cancel();
        panel.confirm();
        panel.ask(master);
        remote.switchMode(ConnectionMode.OBSERVE, "");
        panel.confirm();
        assertThat(pods.evicted).isEmpty();

        remote.switchMode(ConnectionMode.OPERATE, "");
        panel.ask(master);
        assertThat(panel.question().get()).contains(master, "It runs a master");
        panel.confirm();
        panel.confirm();
        assertThat(pods.evicted).containsExactly(master);
        assertThat(panel.outcome().get()).contains("accepted");
    }

    @Test
    void aBudgetAndAMissingRightAreNamed() {
        remote.switchMode(ConnectionMode.OPERATE, "");
        EvictionViewModel panel = panel(Locale.ENGLISH);
        pods.answer = CompletableFuture.completedFuture(false);
        panel.ask(master);
        panel.confirm();
        assertThat(panel.outcome().get()).contains("disruption budget");

        pods.answer = CompletableFuture.failedFuture(
                new TroubleException(TroubleKind.KUBE_FORBIDDEN, "create pods/eviction"));
        panel.ask(master);
        panel.confirm();
        assertThat(panel.outcome().get()).contains("You lack a right", "create pods/eviction");
    }

    @Test
    void theButtonsEvictTheChosenPod() {
        remote.switchMode(ConnectionMode.OPERATE, "");
        EvictionView view = FxStage.onFx(
                () -> new EvictionView(panel(Locale.ENGLISH), Messages.of(ChaosView.class, "Chaos", Locale.ENGLISH)));
        Stage stage = FxStage.show(view, Theme.DARK, 320, 220);
        FxStage.onFx(() ->
                ((ComboBox<?>) view.lookup("#evict-pod")).getSelectionModel().select(2));
        FxStage.onFx(() -> ((Button) view.lookup("#evict")).fire());
        FxStage.settle(stage, () -> {});
        FxStage.picture(stage, "evict");
        assertThat(pods.evicted).isEmpty();

        FxStage.onFx(() -> ((Button) view.lookup("#evict-confirm")).fire());
        assertThat(pods.evicted).containsExactly("shop-redis-cluster-2");
        FxStage.onFx(stage::close);
    }
}
