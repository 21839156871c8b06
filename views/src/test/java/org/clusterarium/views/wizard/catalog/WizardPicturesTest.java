package org.clusterarium.views.wizard.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.Parent;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.wizard.WizardBench;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardView;
import org.clusterarium.views.wizard.addnode.AddNodeViewModel;
import org.clusterarium.views.wizard.create.CreateViewModel;
import org.clusterarium.views.wizard.failover.FailoverViewModel;
import org.clusterarium.views.wizard.importing.ImportViewModel;
import org.clusterarium.views.wizard.maintenance.MaintenanceViewModel;
import org.clusterarium.views.wizard.rebalance.RebalanceViewModel;
import org.clusterarium.views.wizard.reshard.ReshardViewModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes pictures of every wizard to {@code target/renders} for people to look at. */
@Tag("slow")
class WizardPicturesTest {
    private static final EmptyNode NEWCOMER =
            new EmptyNode(new NodeId("0".repeat(39) + "f"), new NodeAddress("127.0.0.14", 6381, 0), "host04");
    /** Five on the first host, one on each of two others, so that not every replica finds another host. */
    private static final List<EmptyNode> SERVERS = IntStream.range(0, 7)
            .mapToObj(index -> {
                String host = "10.0.0." + (index < 5 ? 1 : index);
                return new EmptyNode(
                        new NodeId("%040x".formatted(index + 1)), new NodeAddress(host, 7000 + index, 0), host);
            })
            .toList();

    @ParameterizedTest
    @EnumSource(WizardKind.class)
    void everyWizardDarkAndLightInBothLanguages(WizardKind kind) {
        picture(kind, Theme.DARK, Locale.ENGLISH, 100, 1440, 900);
        picture(kind, Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, 100, 1440, 900);
    }

    @Test
    void twiceAsLargeAndInASmallWindow() {
        picture(WizardKind.REMOVE_NODE, Theme.DARK, Locale.ENGLISH, 200, 1440, 900);
        picture(WizardKind.REBALANCE, Theme.LIGHT, Locale.ENGLISH, 100, 800, 600);
    }

    @Test
    void theLoginOfAServerWhoseKeysAreImported() {
        BiConsumer<WizardBench, WizardRequest> typed = (bench, request) -> {
            ImportViewModel keys = (ImportViewModel) request;
            keys.source().set("10.0.0.9:6379");
            keys.password().set("secret");
        };
        picture(new Appearance(WizardKind.IMPORT, Theme.DARK, Locale.ENGLISH, 100, 1440, 900), "login", typed);
        picture(
                new Appearance(WizardKind.IMPORT, Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, 100, 1440, 900),
                "login",
                typed);
    }

    private static void picture(
            WizardKind kind, Theme theme, Locale language, int percent, double width, double height) {
        picture(new Appearance(kind, theme, language, percent, width, height), "wizard", WizardPicturesTest::choose);
    }

    /** How a wizard is shown. */
    private record Appearance(WizardKind kind, Theme theme, Locale language, int percent, double width, double height) {
        @Override
        public String toString() {
            String name = theme.name().toLowerCase(Locale.ROOT);
            return String.format("%s-%s-%s-%d-%d", kind.id(), name, language.getLanguage(), percent, (int) width);
        }
    }

    private static void picture(Appearance look, String page, BiConsumer<WizardBench, WizardRequest> choices) {
        Locale language = look.language();
        WizardBench bench = new WizardBench(language);
        bench.operations().offering(NEWCOMER);
        SERVERS.forEach(bench.operations()::offering);
        WizardRequest request = WizardCatalog.request(
                look.kind(), Optional.of(SampleDeployment.HOST02_6381), Optional.of("host02"), language);
        StackPane root = FxStage.onFx(() -> new StackPane(new WizardView(bench.frame(), WizardForms::of, language)));
        root.setStyle("-fx-font-size: " + 13 * look.percent() / 100 + "px");
        Stage stage = FxStage.show(root, look.theme(), look.width(), look.height());
        FxStage.onFx(() -> {
            bench.open(request);
            choices.accept(bench, request);
        });
        FxStage.settle(stage, () -> {});
        FxStage.picture(stage, page + "-" + look);
        Parent shown = FxStage.onFx(() -> stage.getScene().getRoot());
        assertThat(shown.lookup("#wizard-next")).isNotNull();
        FxStage.onFx(stage::close);
    }

    /** Choices that show the most of each. */
    private static void choose(WizardBench bench, WizardRequest request) {
        BiConsumer<String, Runnable> only = (name, choice) -> {
            if (request.name().equals(name)) {
                choice.run();
            }
        };
        only.accept("add-node", () -> {
            AddNodeViewModel add = (AddNodeViewModel) request;
            add.source().set(AddNodeViewModel.Source.OWN_SERVER);
            add.address().set("127.0.0.14:6381");
            bench.frame().next();
            add.role().set(AddNodeViewModel.Role.MASTER);
        });
        only.accept("create", () -> {
            ((CreateViewModel) request)
                    .addresses()
                    .set(SERVERS.stream()
                            .map(server -> server.address().hostAndPort())
                            .collect(Collectors.joining("\n")));
            bench.frame().next();
        });
        only.accept("reshard", () -> ((ReshardViewModel) request).number().set("20000"));
        only.accept("rebalance", () -> {
            RebalanceViewModel rebalance = (RebalanceViewModel) request;
            rebalance.measure().set(Measure.KEYS);
            rebalance.shares().get().get(0).weight().set("2");
        });
        only.accept("maintenance", () -> {
            MaintenanceViewModel maintenance = (MaintenanceViewModel) request;
            maintenance.purpose().set(MaintenanceViewModel.Purpose.VERSION);
            maintenance.version().set("8.6");
        });
        only.accept("failover", () -> ((FailoverViewModel) request).takeover().set(true));
        only.accept("import", () -> {
            ((ImportViewModel) request).source().set("10.0.0.9:6379");
            bench.frame().next();
        });
    }
}
