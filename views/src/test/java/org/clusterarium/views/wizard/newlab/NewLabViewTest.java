package org.clusterarium.views.wizard.newlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.stage.Stage;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class NewLabViewTest {
    private final NewLabViewModel lab = new NewLabViewModel(started -> {});
    private final NewLabView view =
            FxStage.onFx(() -> new NewLabView(lab, Messages.of(NewLabView.class, "NewLab", Locale.ENGLISH)));

    @Test
    void theTimeAfterWhichANodeCountsAsDownHasTheNameOfItsSetting() {
        assertThat(labels()).contains("Node timeout (ms)").doesNotContain("Down after (ms)");
        FxStage.onFx(() -> lab.kind().set(NewLab.Kind.SENTINELS));
        assertThat(labels()).contains("Down after (ms)").doesNotContain("Node timeout (ms)");
    }

    @Test
    void theUsualNumbersOfAKindReachTheFieldsAndStayThere() {
        for (NewLab.Kind kind :
                List.of(NewLab.Kind.SENTINELS, NewLab.Kind.CLUSTER, NewLab.Kind.SENTINELS, NewLab.Kind.REPLICATION)) {
            FxStage.onFx(() -> lab.kind().set(kind));
            assertThat(lab.masters().get()).isEqualTo(kind.defaults().masters());
            assertThat(FxStage.onFx(() -> ((Spinner<?>) view.lookup("#new-lab-masters")).getValue()))
                    .isEqualTo(kind.defaults().masters());
        }
    }

    @Test
    void aNumberThatIsTypedTakesThePlaceOfTheOneBefore() {
        Stage stage = FxStage.show(view, Theme.DARK, 800, 600);
        FxStage.onFx(() -> {
            lab.open();
            lab.simulated().set(true);
        });
        FxStage.settle(stage, () -> {});
        FxStage.picture(stage, "new-lab");
        Spinner<?> seed = (Spinner<?>) FxStage.onFx(() -> view.lookup("#new-lab-seed"));
        FxStage.onFx(seed::requestFocus);
        FxStage.settle(stage, () -> {});
        FxStage.onFx(() -> {
            seed.getEditor().replaceSelection("42");
            seed.commitValue();
        });
        assertThat(lab.seed().get()).isEqualTo(42);
        FxStage.onFx(stage::close);
    }

    private List<String> labels() {
        return FxStage.onFx(() -> view.lookupAll(".dialog-label").stream()
                .map(label -> ((Label) label).getText())
                .toList());
    }

    @Test
    void theFieldsTakeTheLargestLabAndNoGroupWithoutSentinels() {
        FxStage.onFx(() -> {
            lab.open();
            lab.masters().set(100);
            assertThat(lab.nodes()).isEqualTo(NewLab.MAX_NODES);
            lab.replicas().set(2);
            lab.start();
            assertThat(lab.isOpen().get()).as("too many nodes").isTrue();

            lab.kind().set(NewLab.Kind.SENTINELS);
            assertThat(view.lookupAll(".muted"))
                    .extracting(range -> ((Label) range).getText())
                    .contains("1–100", "1–21");
        });
    }
}
