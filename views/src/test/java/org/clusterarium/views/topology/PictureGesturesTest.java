package org.clusterarium.views.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST01_6381;
import static org.clusterarium.views.SampleDeployment.HOST02_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6381;
import static org.clusterarium.views.SampleDeployment.HOST03_6382;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.geometry.Point2D;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.operation.OperationsViewModel;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Scenes;
import org.clusterarium.views.scene.SlotBar;
import org.junit.jupiter.api.Test;

/** Each gesture of the picture, in one movement. */
class PictureGesturesTest {
    private static final SlotMove QUARTER =
            new SlotMove(HOST01_6381, HOST03_6381, SlotSet.of(new SlotRange(4_095, 5_460)));

    private final MomentViewModel moment = new MomentViewModel();
    private final SelectionViewModel selection = new SelectionViewModel();
    private final OperationsViewModel operations = new OperationsViewModel(moment, selection, Runnable::run);
    private final PictureGestures hand = new PictureGestures(new WindowHand(selection, operations.drag()));
    private final LiveScene scene;

    PictureGesturesTest() {
        moment.deployment()
                .set(Optional.of(new SampleDeployment(SampleDeployment.START).offering(new SampleOperations())));
        scene = new TopologyViewModel(moment, selection).scene(Scenes.small(Locale.ENGLISH));
    }

    private Point2D node(NodeId id) {
        Layout.Spot spot = scene.layout().spot(id).orElseThrow();
        return new Point2D(spot.x(), spot.y());
    }

    private Point2D slot(int slot) {
        SlotBar bar = scene.bar().orElseThrow();
        return new Point2D(
                (bar.position(slot) + bar.position(slot + 1)) / 2, bar.box().middleY());
    }

    private void drag(Point2D... way) {
        hand.press(scene, way[0].getX(), way[0].getY(), false);
        for (int leg = 1; leg < way.length; leg++) {
            for (int step = 1; step <= 50; step++) {
                Point2D at = way[leg - 1].interpolate(way[leg], step / 50.0);
                hand.move(scene, at.getX(), at.getY());
            }
        }
        operations.drag().drop();
    }

    private List<SlotMove> planned() {
        return operations
                .staged()
                .staged()
                .get()
                .map(staged -> staged.plan().moves())
                .orElse(List.of());
    }

    @Test
    void theBarARibbonAndAMasterAllPickUpAShare() {
        for (Point2D from : List.of(slot(2_000), slot(2_000).add(0, 35), node(HOST01_6381))) {
            drag(from, node(HOST03_6381));
            assertThat(planned()).containsExactly(QUARTER);
            operations.staged().clear();
        }
    }

    @Test
    void theLabelTheRibbonAndTheHostOfAMasterCountAsThatMaster() {
        for (Point2D to : List.of(
                node(HOST03_6381).add(65, -8),
                slot(14_000).add(0, 35),
                node(HOST03_6382).add(-90, 30))) {
            drag(node(HOST01_6381), to);
            assertThat(planned()).containsExactly(QUARTER);
            operations.staged().clear();
        }
    }

    @Test
    void aShareEvensOutMastersAndDoesNotSplitRanges() {
        operations.staged().stageSlots(SlotSet.of(new SlotRange(0, 1_999)), HOST02_6381);
        drag(node(HOST03_6381), node(HOST01_6381));

        assertThat(planned())
                .contains(new SlotMove(HOST03_6381, HOST01_6381, SlotSet.of(new SlotRange(10_923, 11_922))));
    }

    @Test
    void aDragAlongTheBarSelectsAndAHandleChangesTheRange() {
        drag(slot(1_000), slot(3_000));
        assertThat(selection.slots().get()).isEqualTo(SlotSet.of(new SlotRange(1_000, 3_000)));
        assertThat(planned()).isEmpty();

        drag(slot(3_000), slot(2_500));
        assertThat(selection.slots().get()).isEqualTo(SlotSet.of(new SlotRange(1_000, 2_500)));

        drag(slot(1_700), node(HOST02_6381));
        assertThat(planned())
                .containsExactly(new SlotMove(HOST01_6381, HOST02_6381, SlotSet.of(new SlotRange(1_000, 2_500))));
    }

    @Test
    void oneMovementSelectsSlotsAndCarriesExactlyThoseToAMaster() {
        drag(slot(1_000), slot(3_000), node(HOST03_6381));

        assertThat(planned())
                .containsExactly(new SlotMove(HOST01_6381, HOST03_6381, SlotSet.of(new SlotRange(1_000, 3_000))));
    }

    @Test
    void aReplicaFollowsTheMasterThatItIsDroppedOn() {
        drag(node(HOST03_6382), node(HOST02_6381));

        assertThat(operations.staged().staged().get().orElseThrow().plan().steps())
                .contains(new PlanStep.Replicate(HOST03_6382, HOST02_6381));
    }

    @Test
    void aWayAlongTheBarToAMasterKeepsTheSelectedSlots() {
        drag(slot(1_000), slot(4_000));
        drag(slot(2_000), slot(7_000), node(HOST03_6381));

        assertThat(planned())
                .containsExactly(new SlotMove(HOST01_6381, HOST03_6381, SlotSet.of(new SlotRange(1_000, 4_000))));
    }
}
