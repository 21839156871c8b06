package org.clusterarium.views.wizard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.wizard.addnode.AddNodeViewModel;
import org.clusterarium.views.wizard.catalog.WizardForms;
import org.clusterarium.views.wizard.failover.FailoverViewModel;
import org.clusterarium.views.wizard.maintenance.MaintenanceViewModel;
import org.junit.jupiter.api.Test;

class FormPaneTest {
    @Test
    void anErrorAtOneFieldMovesNoOtherField() {
        FormPane form =
                FxStage.onFx(() -> WizardForms.of(new MaintenanceViewModel(Optional.empty(), Locale.ENGLISH), 0));
        FxStage.show(new StackPane(form), Theme.DARK, 400, 600);
        FxStage.onFx(() -> {
            List<Double> before = heights(form);
            form.show(new WizardDraft.Problem("hosts", "Nobody could take over"));
            form.getScene().getRoot().layout();
            assertThat(form.lookup("#maintenance-hosts-problem").isVisible()).isTrue();
            assertThat(heights(form)).isEqualTo(before);
        });
    }

    private static List<Double> heights(FormPane form) {
        return List.of("#maintenance-purpose", "#maintenance-failBack").stream()
                .map(form::lookup)
                .map(FormPaneTest::top)
                .toList();
    }

    private static double top(Node node) {
        return node.localToScene(node.getBoundsInLocal()).getMinY();
    }

    @Test
    void aHiddenFieldDoesNotTakeTheFocus() {
        FormPane form = FxStage.onFx(
                () -> WizardForms.of(new AddNodeViewModel(Optional.empty(), Optional.empty(), Locale.ENGLISH), 0));
        FxStage.show(new StackPane(form), Theme.DARK, 400, 600);
        FxStage.onFx(() -> {
            form.requestFocus();
            form.focusFirst();
            assertThat(form.getScene().getFocusOwner().getId()).isEqualTo("add-node-address");
        });
    }

    @Test
    void takeoverIsOfferedForADeadMasterAlsoAfterAGarbageCollection() {
        WizardBench bench = new WizardBench();
        bench.operations()
                .showing(SampleOperations.survey(new SampleDeployment(SampleDeployment.END)
                        .timeline()
                        .snapshotAt(SampleDeployment.PROMOTION - 1)));
        FailoverViewModel request = new FailoverViewModel(Optional.of(SampleDeployment.HOST02_6381), Locale.ENGLISH);
        FormPane form = FxStage.onFx(() -> WizardForms.of(request, 0));
        System.gc();
        FxStage.onFx(() -> {
            bench.open(request);
            assertThat(form.lookup("#failover-takeover").getParent().isVisible())
                    .isTrue();
        });
    }
}
