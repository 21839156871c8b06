package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SideColumnTest extends LiveTabFixture {
    private void key(KeyCode code) {
        act(() -> view.lookup("#column-grip")
                .fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, false, false, false)));
    }

    private long scrollBars() {
        return FxStage.onFx(() -> view.lookupAll("#side-column .scroll-bar").stream()
                .filter(bar ->
                        Stream.iterate(bar, Objects::nonNull, Node::getParent).allMatch(Node::isVisible))
                .count());
    }

    @Test
    void theColumnGetsWiderRemembersThatAndLeavesRoomForThePicture() {
        openLab(1280, 720);
        double before = place("#side-column").getWidth();
        key(KeyCode.LEFT);
        assertThat(place("#side-column").getWidth()).isGreaterThan(before + 20);
        assertThat(window.appearance().settings().columnEm()).isEqualTo(26);

        act(() -> window.appearance().columnEm().set(WindowSettings.MAX_COLUMN_EM));
        assertThat(picture().getWidth()).isGreaterThan(480);
        assertThat(place("#side-column").getMaxX()).isLessThan(1280);
    }

    @Test
    void findingsAndStoryShareOneScrollBarAndRealServersShowTheTimeOfDay() {
        open(1280, 720, Locale.ENGLISH, new SampleRemote(ConnectionLabel.NONE).offering(port));
        act(() -> window.moment().seek(SampleDeployment.COVERED));
        FxStage.picture(stage, "column-story");
        assertThat(scrollBars()).isEqualTo(1);
        assertThat(place("#story .story-line").getMaxY())
                .isLessThan(place("#side-column").getMaxY());
        assertThat(FxStage.onFx(() -> ((Labeled) view.lookup("#story .story-time")).getText()))
                .matches("\\d\\d:\\d\\d:\\d\\d");
    }

    @Test
    void aPlanBeginsWithItsFactsThenItsResultThenCautions() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(0, 9)), SampleDeployment.HOST02_6381));
        FxStage.picture(stage, "column-plan");
        assertThat(Stream.of("#staged-summary", "#staged-nodes", "#staged-risks", "#staged-steps")
                        .map(id -> place(id).getMinY())
                        .toList())
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void aFigureOfOneDigitIsNotShortened() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(0, 9)), SampleDeployment.HOST02_6381));
        Label digit = Parts.value("3");
        act(() -> ((Pane) view.lookup(".plan-fact")).getChildren().add(digit));
        assertThat(FxStage.onFx(digit::isTextTruncated)).isFalse();
    }

    @Test
    void productionHasARedFrameOnlyWhileItCanBeChanged() {
        SampleRemote shop = new SampleRemote(ConnectionLabel.PROD);
        open(1280, 720, Locale.SIMPLIFIED_CHINESE, shop.offering(port));
        assertThat(isShown("#production-frame")).isFalse();
        act(() -> shop.remote().orElseThrow().switchMode(ConnectionMode.OPERATE, "shop"));
        act(() -> {
            window.appearance().theme().set(Theme.LIGHT);
            window.navigation().show("connection");
        });
        FxStage.picture(stage, "column-production");
        assertThat(isShown("#production-frame")).isTrue();
    }
}
