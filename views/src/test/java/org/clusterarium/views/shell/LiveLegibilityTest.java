package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import javafx.geometry.Bounds;
import javafx.scene.control.Labeled;
import javafx.scene.image.PixelReader;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.SampleShapes;
import org.clusterarium.views.scene.Scenes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a small window, nothing hides what the user must read or press. */
class LiveLegibilityTest extends LiveTabFixture {
    @Test
    void aMoveUnderWayStaysInThePictureBesideTheNextPlan() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(4_461, 5_460)), SampleDeployment.HOST02_6381));
        act(() -> window.operations().apply());
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(10_923, 12_222)), SampleDeployment.HOST01_6381));
        assertTwoMoves("sends 1,000", "gets 1,000", "5,461 → 4,161");

        act(() -> port.happens(new OperationEvent.Pause()));
        act(() -> window.operations().running().pulse(1_000_000));
        FxStage.picture(stage, "live-next-plan");
        assertTwoMoves("5,461 → 5,761", "5,462 → 6,462", "5,461 → 4,161");

        act(() -> window.staged().clear());
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(4_361, 4_560)), SampleDeployment.HOST03_6381));
        // a slot that is in both plans leaves only once
        assertTwoMoves("5,461 → 4,361");
    }

    private void assertTwoMoves(String... notes) {
        LiveScene scene = FxStage.onFx(topology()::scene);
        assertThat(String.join("; ", Scenes.texts(scene))).contains(notes);
        assertThat(scene.figures())
                .filteredOn(figure ->
                        figure instanceof Figure.Band band && band.style().dash() > 0)
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"10, 5, 5, false", "7, 3, 4, true", "6, 3, 1, true"})
    void noArrowShowsBetweenTheLettersOfALabel(int nodes, int masters, int hosts, boolean hasMap) {
        open(1280, 720, Locale.ENGLISH, new SampleShapes(nodes, masters, hosts, true));
        act(() -> {
            window.moment().seek(SampleShapes.START);
            window.navigation().slotMap().set(hasMap);
        });
        FxStage.picture(stage, "live-labels-" + nodes);
        Bounds canvas = place("#picture .canvas-view");
        PixelReader pixels = FxStage.onFx(() -> stage.getScene().snapshot(null).getPixelReader());

        for (Figure.Text label : FxStage.onFx(topology()::scene).labels()) {
            for (double x = label.box().left(); x < label.box().right(); x++) {
                for (double y = label.box().top(); y < label.box().bottom(); y++) {
                    // letters are grey and ribbons are pale, so only an arrow has a strong colour
                    var colour = pixels.getColor((int) (canvas.getMinX() + x), (int) (canvas.getMinY() + y));
                    assertThat(colour.getSaturation() * colour.getBrightness())
                            .as(label.text())
                            .isLessThan(0.3);
                }
            }
        }
    }

    @Test
    void theFrameOfAPlanCrossesNoLabelOfTheBar() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        act(() -> window.staged().stageSlots(SlotSet.of(new SlotRange(10_923, 12_222)), SampleDeployment.HOST01_6381));

        LiveScene scene = FxStage.onFx(topology()::scene);
        assertThat(Scenes.words(scene))
                .filteredOn(label -> label.text().equals("10923–16383"))
                .singleElement()
                .matches(label -> scene.slotAt(label.box().left(), label.box().middleY()) > 12_222);
    }

    @Test
    void aNoticeCoversNoButtonOfAWizard() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        act(() -> view.run("wizard.reshard"));
        act(() -> window.showNotice(
                new Notice(Notice.Severity.WARNING, "The desktop did not show a notification. ".repeat(3))));
        FxStage.picture(stage, "live-wizard-notice");

        assertThat(isShown("#notice")).isTrue();
        assertThat(place("#notice").getMinY()).isNotNegative();
        assertThat(place("#notice").intersects(place("#wizard-cancel"))).isFalse();
    }

    @Test
    void theSlotMapTakesTheRoomOfTheTimelineUntilThatIsNeeded() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        press("#slot-map-toggle");
        FxStage.picture(stage, "live-slot-map");
        Bounds map = place(".slot-map .canvas-view");
        assertThat(map.getWidth() * map.getHeight() / (1280 * 720)).isGreaterThan(0.2);
        assertThat(FxStage.onFx(topology()::scene).labels()).hasSize(12);

        act(() -> window.moment().seek(SampleDeployment.START));
        assertThat(isShown(".timeline-view")).isTrue();
    }

    @Test
    void theSlotMapTellsWhatToDoWithASelection() {
        open(1280, 720, Locale.ENGLISH, new SampleDeployment(SampleDeployment.START).offering(port));
        press("#slot-map-toggle");

        act(() -> window.selection().slots().set(SlotSet.of(new SlotRange(0, 9))));

        assertThat(FxStage.onFx(() -> ((Labeled) view.lookup("#slot-readout")).getText()))
                .isEqualTo("10 slots selected. Drag the selection to a master.");
    }
}
