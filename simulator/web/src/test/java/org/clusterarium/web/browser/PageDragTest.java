package org.clusterarium.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;

class PageDragTest {
    private final PageLab lab = new PageLab(ScenarioText.write(
            Scenario.of(new LabOptions(3, 3, 1, 7000, 2_000), 5).withWrites(200)));
    private final PagePlayer player = new PagePlayer(lab);
    private final PagePicture picture = new PagePicture(lab, player);

    private NodeId node(String name) {
        DeploymentSnapshot now = lab.deployment().latest();
        return now.topology().nodes().stream()
                .map(ClusterNode::id)
                .filter(id -> NodeNames.of(now).of(id).equals(name))
                .findFirst()
                .orElseThrow();
    }

    private PageDrag.Drop drag(String from, String to) {
        picture.still(new Viewport(900, 450, Locale.ENGLISH, true, false), true);
        LiveScene scene = picture.scene();
        Layout.Spot start = scene.layout().spot(node(from)).orElseThrow();
        Layout.Spot end = scene.layout().spot(node(to)).orElseThrow();
        picture.drag().press(scene, start.x(), start.y());
        picture.drag().move(scene, end.x(), end.y() + 8);
        return picture.drag().drop();
    }

    private int slotsOf(VirtualLab deployment, String master) {
        return deployment.latest().topology().slotsOf(node(master)).size();
    }

    @Test
    void aQuarterOfTheSlotsMovesWithItsKeysAndTheScenarioRepeatsThat() {
        player.play(2_000_000, 1);
        assertThat(drag("A", "C")).isEqualTo(PageDrag.Drop.MOVED);
        player.play(1_000_000, 1);
        assertThat(lab.moment(lab.nowMicros()).moving()).hasSize(1);
        assertThat(drag("B", "C")).isEqualTo(PageDrag.Drop.BUSY);
        player.play(9_000_000, 1);

        assertThat(slotsOf(lab.deployment(), "A")).isEqualTo(5_461 - 1_366);
        assertThat(lab.moment(lab.nowMicros()).moving()).isEmpty();
        CompletableFuture<ProbeReport> writes = lab.deployment().verifyWrites().toCompletableFuture();
        player.play(2_000_000, 1);
        assertThat(writes.getNow(ProbeReport.NONE).lost()).hasValue(0);

        String shared = ScenarioText.line(lab.deployment().scenario());
        assertThat(shared).contains("IMPORTING", "MIGRATING", "MIGRATE");
        VirtualLab repeated = VirtualLab.form(new VirtualLab.Options("window", ScenarioText.read(shared)));
        repeated.runFor(lab.nowMicros() - lab.startMicros());
        assertThat(repeated.latest().topology().slotsOf(node("C")))
                .isEqualTo(lab.deployment().latest().topology().slotsOf(node("C")));
    }

    @Test
    void slotsThatAllHaveKeysMoveWithoutAnOutage() {
        PageLab busy = new PageLab(ScenarioText.write(lab.scenario().withWrites(8_000)));
        busy.runTo(busy.nowMicros() + 1_500_000);
        busy.act(PageMove.Kind.SLOTS, PageMove.detailsOf(SlotSet.of(new SlotRange(0, 2_999)), node("C")));
        busy.runTo(busy.nowMicros() + 1_000_000);

        assertThat(ScenarioText.line(busy.deployment().scenario())).contains("MIGRATE");
        assertThat(busy.timeline().snapshots(0, Long.MAX_VALUE))
                .flatMap(DeploymentSnapshot::services)
                .noneMatch(Service.Refused.class::isInstance);
    }

    @Test
    void slotsGoOnlyToAnotherMaster() {
        assertThat(drag("A", "B2")).isEqualTo(PageDrag.Drop.REFUSED);
        assertThat(drag("A", "A")).isEqualTo(PageDrag.Drop.REFUSED);
        assertThat(drag("A2", "B")).isEqualTo(PageDrag.Drop.NOTHING);
        assertThat(lab.moves()).isEmpty();
    }

    @Test
    void theStorySaysWhenAMoveStops() {
        drag("A", "C");
        player.play(700_000, 1);
        player.act(PageMove.Kind.FAULT, PageMove.detailsOf(new Fault.KillHost("host03")));
        player.play(8_000_000, 1);

        assertThat(new PageStory(lab, Locale.ENGLISH).lines())
                .anyMatch(line -> line.text().matches("The move stopped after \\d+ of 1,366 slots"));
    }
}
