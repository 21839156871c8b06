package org.clusterarium.views.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.NodeVitals;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.ReplyLatencies;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.SampleShapes;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class NodesViewTest {
    private static final NodeVitals VITALS = new NodeVitals(
            OptionalLong.of(7),
            OptionalDouble.of(0.5),
            OptionalDouble.of(1.2),
            OptionalLong.of(60),
            OptionalLong.of(148_724),
            false,
            OptionalLong.of(3));

    @Test
    void figuresThatArriveLaterStandInLineWithTheOthers() {
        AtomicReference<Map<NodeId, NodeVitals>> told = new AtomicReference<>(Map.of());
        MomentViewModel moment = new MomentViewModel();
        moment.deployment()
                .set(Optional.of(new SampleDeployment(SampleDeployment.START + 1_000_000).toldBy(told::get)));
        NodesView view = FxStage.onFx(() -> new NodesView(
                new NodesViewModel(moment, new ReplyLatencies(moment)),
                new SelectionViewModel(),
                Messages.of(NodesView.class, "Nodes", Locale.ENGLISH)));
        Stage stage = FxStage.show(view, Theme.DARK, 1_600, 300);
        look(view);
        told.set(Map.of(SampleDeployment.HOST01_6381, VITALS));
        look(view);

        List<Double> heights = FxStage.onFx(() -> view.lookupAll(".table-cell").stream()
                .map(cell -> (TableCell<?, ?>) cell)
                .filter(cell -> cell.getIndex() == 0 && !cell.getText().isEmpty())
                .map(NodesViewTest::middle)
                .toList());
        assertThat(heights).hasSizeGreaterThan(10).containsOnly(heights.getFirst());
        FxStage.onFx(stage::close);
    }

    @Test
    void noColumnIsBeyondTheEdgeUnlessTheUserAsksForIt() {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment()
                .set(Optional.of(new SampleDeployment(SampleDeployment.START + 1_000_000)
                        .toldBy(() -> Map.of(SampleDeployment.HOST01_6381, VITALS))));
        NodesView view = FxStage.onFx(() -> new NodesView(
                new NodesViewModel(moment, new ReplyLatencies(moment)),
                new SelectionViewModel(),
                Messages.of(NodesView.class, "Nodes", Locale.ENGLISH)));
        Stage stage = FxStage.show(view, Theme.DARK, 600, 300);
        look(view);
        TableView<?> table = FxStage.onFx(() -> (TableView<?>) view.lookup("#nodes-table"));
        Supplier<List<String>> shown = () -> FxStage.onFx(() -> table.getVisibleLeafColumns().stream()
                .map(column -> column.getText())
                .toList());
        assertThat(shown.get()).contains("Node", "Role", "Memory").doesNotContain("Fragmentation");

        FxStage.onFx(() -> table.getColumns().getLast().setVisible(true));
        look(view);
        assertThat(shown.get()).contains("Node", "Fragmentation");
        assertThat(FxStage.onFx(() -> table.getVisibleLeafColumns().stream()
                        .mapToDouble(column -> column.getWidth())
                        .sum()))
                .isBetween(550.0, 600.0);
        FxStage.onFx(stage::close);
    }

    private static void look(NodesView view) {
        FxStage.onFx(() -> {
            view.pulse(10_000_000);
            view.applyCss();
            view.layout();
        });
    }

    private static double middle(Node cell) {
        Text text = (Text) cell.lookup(".text");
        return Math.rint(text.localToScene(text.getLayoutBounds()).getCenterY());
    }

    @Test
    void memoryIsAlsoShownAsAShareOfItsLimit() {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(new SampleShapes(6, 3, 3, false)));
        NodesView view = FxStage.onFx(() -> new NodesView(
                new NodesViewModel(moment, new ReplyLatencies(moment)),
                new SelectionViewModel(),
                Messages.of(NodesView.class, "Nodes", Locale.ENGLISH)));
        view.setMemoryLimits(node -> node.equals(SampleShapes.id(0)) ? 20_000_000 : 0);
        Stage stage = FxStage.show(view, Theme.DARK, 900, 300);
        look(view);

        List<String> cells = FxStage.onFx(() -> view.lookupAll(".table-cell").stream()
                .map(cell -> ((TableCell<?, ?>) cell).getText())
                .toList());
        assertThat(cells).contains("4.8 MiB (25 % of limit)", "4.8 MiB");
        FxStage.onFx(stage::close);
    }
}
