package org.clusterarium.views.wizard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.wizard.catalog.WizardForms;
import org.clusterarium.views.wizard.maintenance.MaintenanceViewModel;
import org.junit.jupiter.api.Test;

class FormPaneTest {
    @Test
    void whatIsWrongWithABoxMovesNoOtherBox() {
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
}
