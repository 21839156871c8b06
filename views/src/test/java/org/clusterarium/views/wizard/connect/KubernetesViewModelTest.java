package org.clusterarium.views.wizard.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.stage.Stage;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.Kubeconfig;
import org.clusterarium.model.kubernetes.SecretKey;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SamplePods;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KubernetesViewModelTest {
    private static final String PROD = "arn:aws:eks:eu-central-1:123456789012:cluster/production-payments-blue";
    private static final Workload OPEN = new Workload("cache", List.of(SamplePods.pod("cache-0", Map.of())));
    private static final Workload SHOP = shop("shop-redis-cluster");

    private final ConnectViewModelTest.Desk desk = new ConnectViewModelTest.Desk();
    private final ConnectViewModel dialog = new ConnectViewModel(desk, Runnable::run, Locale.ENGLISH);
    private final KubernetesViewModel picker = dialog.kubernetes();
    private final List<String> contacted = new ArrayList<>();

    private static Workload shop(String secret) {
        return new Workload(
                "shop",
                List.of(SamplePods.pod("shop-0", Map.of(SecretKey.Use.PASSWORD, new SecretKey(secret, "password")))));
    }

    @BeforeEach
    void offerAKubeconfig() {
        desk.kubeconfig = Optional.of(new Kubeconfig() {
            @Override
            public CompletionStage<List<Context>> contexts() {
                return CompletableFuture.completedFuture(
                        List.of(new Context("lab", "default", false), new Context(PROD, "store", true)));
            }

            @Override
            public CompletionStage<List<String>> namespaces(String context) {
                contacted.add(context);
                return CompletableFuture.failedFuture(
                        new TroubleException(TroubleKind.KUBE_FORBIDDEN, "list namespaces"));
            }

            @Override
            public CompletionStage<List<Workload>> workloads(String context, String namespace) {
                contacted.add(context);
                return namespace.equals("store")
                        ? CompletableFuture.completedFuture(List.of(OPEN, SHOP))
                        : CompletableFuture.failedFuture(
                                new TroubleException(TroubleKind.KUBE_FORBIDDEN, "list pods --namespace " + namespace));
            }
        });
    }

    private void choose(String context, Workload workload) {
        dialog.openNew();
        picker.chooseContext(context);
        picker.chooseNamespace("store");
        picker.choose(workload);
    }

    private KubeTarget opened() {
        return desk.saved().getLast().kubernetes().orElseThrow();
    }

    @Test
    void noClusterIsContactedBeforeAContextIsChosenAndAMissingRightIsNamed() {
        dialog.openNew();
        assertThat(picker.contexts().get()).hasSize(2);
        assertThat(contacted).isEmpty();

        picker.chooseContext("lab");
        assertThat(picker.status().get()).contains("list pods --namespace default");
        dialog.connect();
        assertThat(dialog.lines().get().getFirst().text()).startsWith("Choose one of the deployments");

        picker.chooseNamespace(" store ");
        assertThat(picker.workloads().get()).containsExactly(OPEN, SHOP);
        picker.choose(OPEN);
        assertThat(opened()).isEqualTo(new KubeTarget("lab", "store", "cache", Map.of()));
        assertThat(dialog.open().get()).isFalse();
    }

    @Test
    void consentIsAskedOnceForEachSecret() {
        choose(PROD, SHOP);
        assertThat(desk.saved()).isEmpty();
        picker.answer(false);
        assertThat(opened().secrets()).isEmpty();

        choose(PROD, SHOP);
        picker.answer(true);
        assertThat(opened().secrets()).isEqualTo(SHOP.secrets());

        choose(PROD, SHOP);
        assertThat(desk.saved()).hasSize(3);
        choose(PROD, shop("another-secret"));
        assertThat(picker.asking().get()).isPresent();
        assertThat(desk.saved()).hasSize(3);
    }

    @Test
    void aSavedDeploymentKeepsItsLabelAndANamesakeDoesNotReplaceIt() {
        desk.open(
                ConnectionSettings.to("cache", List.of())
                        .withLabel(ConnectionLabel.PROD)
                        .through(PROD, "store", OPEN, false),
                Secrets.NONE,
                true);

        choose(PROD, OPEN);
        assertThat(desk.saved().getLast().label()).isEqualTo(ConnectionLabel.PROD);
        choose("lab", OPEN);
        assertThat(desk.saved().getLast().name()).isEqualTo("lab/store/cache");
        assertThat(desk.saved().getLast().label()).isEqualTo(ConnectionLabel.NONE);
    }

    @Test
    void theAddressesOfPodsAreNeverUsedWithoutKubernetes() {
        dialog.edit(ConnectionSettings.to("shop", List.of()).through(PROD, "store", SHOP, true));
        assertThat(dialog.settings().kubernetes()).contains(new KubeTarget(PROD, "store", "shop", SHOP.secrets()));

        picker.chooseContext("");
        assertThat(dialog.form().seeds().get()).isEmpty();
        dialog.form().seeds().set("localhost:6379");
        assertThat(dialog.settings().kubernetes()).isEmpty();
        assertThat(dialog.settings().lastKnown()).isEmpty();
    }

    @Test
    void theDialogConnectsByItsButtonsAndShowsNothingWithoutAKubeconfig() {
        for (Locale language : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            ConnectViewModel model = new ConnectViewModel(desk, Runnable::run, language);
            ConnectView view = FxStage.onFx(
                    () -> new ConnectView(model, Messages.of(ConnectView.class, "Connect", language), Optional::empty));
            Stage stage = FxStage.show(view, language.equals(Locale.ENGLISH) ? Theme.DARK : Theme.LIGHT, 1280, 720);
            FxStage.onFx(model::openNew);
            FxStage.settle(stage, () -> {});
            FxStage.onFx(() -> ((ComboBox<?>) view.lookup("#connect-context"))
                    .getSelectionModel()
                    .select(1));
            FxStage.settle(stage, () -> {});
            FxStage.picture(stage, "connect-kubernetes-" + language.getLanguage());
            FxStage.onFx(() -> ((Button) view.lookup("#connect-workload-shop")).fire());
            FxStage.settle(stage, () -> {});
            FxStage.picture(stage, "connect-secret-" + language.getLanguage());
            FxStage.onFx(() -> ((Button) view.lookup("#connect-secret-yes")).fire());
            assertThat(opened()).isEqualTo(new KubeTarget(PROD, "store", "shop", SHOP.secrets()));

            Optional<Kubeconfig> offered = desk.kubeconfig;
            desk.kubeconfig = Optional.empty();
            FxStage.onFx(model::openNew);
            assertThat(List.of("#connect-context", "#connect-namespace"))
                    .noneMatch(id -> view.lookup(id).isVisible());
            desk.kubeconfig = offered;
            desk.forget("shop");
            FxStage.onFx(stage::close);
        }
    }
}
