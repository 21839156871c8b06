package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.ProductionCluster.Naming;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.topology.TopologyViewModel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The picture of clusters as production has them. */
class RowsTest {
    private static final Viewport SCREEN = Scenes.small(Locale.ENGLISH);

    private static Moment cluster(int count, int masters) {
        return ProductionCluster.of(count, masters, Naming.HOSTS, 3, 0, new Random(1));
    }

    private static LiveScene scene(Moment moment, RowChoice choice) {
        return new LiveScene(moment, Focus.NONE.withRows(choice), SCREEN);
    }

    @ParameterizedTest
    @EnumSource
    void fromOneToAThousandNodesEachHasANameOfItsOwnAndNoTextOverlaps(Naming naming) {
        Random random = new Random(naming.ordinal());
        for (int count : new int[] {
            1, 2, 6, 12, 13, 30, 3 + random.nextInt(9), 14 + random.nextInt(50), 60 + random.nextInt(400), 1_000
        }) {
            int masters = Math.max(1, count / (random.nextInt(5) == 0 ? 40 : 2 + random.nextInt(2)));
            Moment moment = ProductionCluster.of(
                    count, masters, naming, random.nextInt(3) * 3, random.nextInt(2) * 0.1, random);
            Viewport viewport = random.nextBoolean()
                    ? SCREEN
                    : Scenes.viewport(920 + random.nextInt(700), 420 + random.nextInt(400), Locale.SIMPLIFIED_CHINESE);
            LiveScene scene =
                    new LiveScene(moment, Focus.NONE.withRows(RowChoice.DEFAULT.from(random.nextInt(count))), viewport);

            SceneLayoutTest.assertApart(scene, viewport);
            assertThat(scene.actors()).hasSize(count).map(Actor::name).doesNotHaveDuplicates();
            assertThat(scene.layout().spots())
                    .as("%d nodes in %s", count, viewport)
                    .map(spot -> shownName(scene, spot))
                    .doesNotContain("")
                    .doesNotHaveDuplicates();
        }
    }

    /** The first word in the node's shape, or else in its caption, if that is a form of its name. */
    private static String shownName(LiveScene scene, Layout.Spot spot) {
        List<String> forms = scene.words()
                .serverNames()
                .of(scene.actor(spot.id()).orElseThrow().name());
        return Scenes.words(scene).stream()
                .filter(text ->
                        text.box().contains(spot.x(), spot.y()) || text.box().overlap(spot.caption()) > 1)
                .map(text -> text.text().split(" ", -1)[0])
                .filter(forms::contains)
                .findFirst()
                .orElse("");
    }

    @Test
    void onlyTheLargeAndTheBusyShardHaveColouredFiguresAndStayInView() {
        LiveScene scene = scene(cluster(1_000, 500), RowChoice.DEFAULT.from(250));

        assertThat(scene.labels())
                .filteredOn(label -> label.ink().token() == Token.WARN)
                .map(Figure.Text::text)
                .containsExactly("1.7 GiB", "1,238,200");
        assertThat(Scenes.texts(scene))
                .contains(
                        "redis-02", "redis-251", "redis-500", "zone eu-west-1a", "Names end in .prod.example.org:6379")
                .doesNotContain("redis-01");
    }

    @Test
    void scrollingReachesEveryNode() {
        Moment moment = ProductionCluster.of(200, 70, Naming.PODS, 0, 0.2, new Random(2));
        Set<NodeId> seen = new HashSet<>();
        RowChoice choice = RowChoice.DEFAULT;
        for (int page = 0; page < 60; page++) {
            LiveScene scene = scene(moment, choice);
            seen.addAll(scene.layout().byId().keySet());
            choice = scene.rows().orElseThrow().scrolledBy(4);
        }

        assertThat(seen).hasSize(200);
    }

    @Test
    void aClickOnAHeadingSorts() {
        Moment moment = cluster(30, 15);
        LiveScene scene = scene(moment, RowChoice.DEFAULT);
        Box heading = scene.labels().stream()
                .filter(label -> label.text().equals("commands/s"))
                .findFirst()
                .orElseThrow()
                .box();

        LiveScene sorted = scene(
                moment, scene.choiceAt(heading.middleX(), heading.middleY()).orElseThrow());

        assertThat(sorted.rows()
                        .orElseThrow()
                        .shown()
                        .getFirst()
                        .line()
                        .row()
                        .lead()
                        .name())
                .isEqualTo("redis-15");
    }

    @Test
    void aKilledHostOfALabKeepsItsMastersInViewAndCanBeBooted() {
        LiveScene scene = Scenes.at(new SampleShapes(200, 100, 20, true), SampleShapes.END)
                .scene(SCREEN);

        assertThat(scene.ribbons())
                .map(Ribbons.Ribbon::master)
                .contains(SampleShapes.id(1), SampleShapes.id(41), SampleShapes.id(81));
        assertThat(scene.switches())
                .filteredOn(one -> one.kind().isPower())
                .hasSize(20)
                .filteredOn(one -> one.kind() == Switch.Kind.BOOT)
                .map(Switch::host)
                .containsExactly("host02");
    }

    @Test
    void theRowsScrollToTheSelectionAndFollowTheArrowKeys() {
        TopologyViewModel picture = Scenes.at(new SampleShapes(200, 100, 20, false), SampleShapes.START);
        assertThat(picture.scene(SCREEN).layout().spot(SampleShapes.id(50))).isEmpty();

        picture.selection().node().set(Optional.of(SampleShapes.id(50)));
        for (int master = 50; master < 80; master++) {
            assertThat(picture.scene(SCREEN).layout().spot(SampleShapes.id(master)))
                    .isPresent();
            picture.moveSelection(0, 1);
        }
        picture.scroll(-100);

        assertThat(picture.scene(SCREEN).layout().spot(SampleShapes.id(0))).isPresent();
    }

    @Test
    void aPlanIsDrawnWhateverItChanges() {
        for (int count : new int[] {6, 200}) {
            SampleShapes cluster = new SampleShapes(count, count / 2, 3, false);
            TopologyViewModel picture = Scenes.at(cluster, SampleShapes.START);
            Moment moment = picture.scene(SCREEN).moment();
            NodeId first = SampleShapes.id(0);
            NodeId master = SampleShapes.id(count / 2 - 1);
            NodeId replica = SampleShapes.id(count - 1);
            Map<PlanStep, String> notes = Map.of(
                    new PlanStep.Replicate(replica, first), "will follow",
                    new PlanStep.Failover(replica, master, FailoverMode.values()[0]), "will be master",
                    new PlanStep.Shutdown(replica), "will be removed",
                    new PlanStep.Configure(replica, "maxmemory", "1", "2"), "new maxmemory");
            notes.forEach((step, note) -> {
                Plan plan = new Plan(
                        Plan.PlanKind.FIX,
                        DeploymentIdentity.of(moment.snapshot().topology()),
                        List.of(),
                        List.of(step));
                Focus none = Focus.NONE;
                LiveScene scene = new LiveScene(
                        moment,
                        new Focus(
                                none.selected(),
                                none.hovered(),
                                none.host(),
                                Set.of(),
                                none.slots(),
                                -1,
                                none.zoomed(),
                                Optional.of(plan),
                                List.of(),
                                false,
                                none.rows(),
                                none.heat(),
                                false,
                                none.picture(),
                                1),
                        SCREEN);

                assertThat(scene.layout().spot(replica)).isPresent();
                assertThat(scene.actor(replica).orElseThrow().note().text()).startsWith(note);
                assertThat(scene.figures().stream()
                                .anyMatch(figure -> figure instanceof Figure.Stroke line
                                        && line.hasHead()
                                        && line.style().dash() > 0))
                        .as("a dashed arrow for %s", step)
                        .isEqualTo(step instanceof PlanStep.Replicate || step instanceof PlanStep.Failover);
            });
        }
    }
}
