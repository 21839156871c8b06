package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nothing overlaps and nothing is cut off, for few nodes and many, on small screens and large ones, in both languages. */
class SceneLayoutTest {
    /** The canvas at 1280 × 720, at 1920 × 1080, and in a presentation beside a lesson; in the pixels of a scene. */
    private static final double[][] SIZES = {{920, 420}, {1_240, 610}, {520, 290}};

    static List<SampleShapes> deployments() {
        return List.of(
                new SampleShapes(3, 3, 3, true),
                new SampleShapes(6, 3, 3, true),
                new SampleShapes(6, 3, 1, false),
                new SampleShapes(6, 3, 6, false),
                new SampleShapes(9, 3, 3, true),
                new SampleShapes(12, 6, 4, true),
                new SampleShapes(12, 4, 12, false),
                new SampleShapes(18, 6, 3, false),
                new SampleShapes(60, 20, 6, true),
                new SampleShapes(60, 30, 60, false),
                new SampleShapes(200, 100, 20, true),
                new SampleShapes(200, 100, 200, false));
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void everyNodeAndEveryTextHasAPlaceOfItsOwn(SampleShapes deployment) {
        for (long at : new long[] {SampleShapes.START, SampleShapes.END}) {
            for (double[] size : SIZES) {
                for (Locale language : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
                    Viewport viewport = Scenes.viewport(size[0], size[1], language);
                    LiveScene scene = Scenes.at(deployment, at).scene(viewport);
                    assertThat(scene.actors())
                            .hasSameSizeAs(
                                    deployment.timeline().snapshotAt(at).nodes().keySet());
                    assertApart(scene, viewport);
                }
            }
        }
    }

    static void assertApart(LiveScene scene, Viewport viewport) {
        List<Box> taken = new ArrayList<>();
        scene.layout()
                .spots()
                .forEach(spot -> taken.add(Box.around(spot.x(), spot.y(), 2 * spot.radius(), 2 * spot.radius())));
        scene.switches().forEach(one -> taken.add(one.box()));
        for (Figure.Text words : Scenes.words(scene)) {
            assertThat(words.box().width()).isGreaterThanOrEqualTo(Scenes.measure(words.text(), words.face()) - 0.5);
            boolean isName = scene.layout().spots().stream()
                    .anyMatch(spot -> Math.hypot(
                                            spot.x() - words.box().middleX(),
                                            spot.y() - words.box().middleY())
                                    < 0.01
                            && words.box().width() < 2 * spot.radius());
            if (!isName) {
                taken.add(words.box());
            }
        }
        Box all = new Box(0, 0, viewport.width(), viewport.height());
        assertThat(taken)
                .as("inside " + all)
                .allMatch(box -> all.contains(box.left(), box.top()) && all.contains(box.right(), box.bottom()));
        for (int i = 0; i < taken.size(); i++) {
            Box box = taken.get(i);
            assertThat(taken.subList(0, i))
                    .as("over " + box + " in " + all)
                    .noneMatch(other -> other.overlap(box) > 0.01);
        }
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void upToTwelveNodesHaveTheirNameAndBothLinesOnASmallScreen(SampleShapes deployment) {
        for (Locale language : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            LiveScene scene = Scenes.at(deployment, SampleShapes.START).scene(Scenes.small(language));
            int nodes = scene.actors().size();
            assertThat(scene.layout().grouping()).isEqualTo(nodes <= 12 ? Layout.Grouping.HOSTS : Layout.Grouping.ROWS);
            if (nodes <= 12) {
                assertThat(scene.layout().spots())
                        .hasSize(nodes)
                        .allMatch(spot -> scene.labels().stream()
                                        .filter(label -> label.box().overlap(spot.caption()) > 1)
                                        .count()
                                == 2);
                assertThat(scene.actors())
                        .allMatch(actor ->
                                Scenes.texts(scene).contains(scene.words().mark(actor)));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void noNodeMovesWhenAHostDies(SampleShapes deployment) {
        Layout before = Scenes.at(deployment, SampleShapes.START)
                .scene(Scenes.small(Locale.ENGLISH))
                .layout();
        Layout after = Scenes.at(deployment, SampleShapes.END)
                .scene(Scenes.small(Locale.ENGLISH))
                .layout();
        // rows that scroll make room for those in trouble
        if (before.spots().size()
                == deployment.timeline().snapshotAt(SampleShapes.START).nodes().size()) {
            assertThat(after.spots()).isEqualTo(before.spots());
        }
        assertThat(after.groups())
                .map(Layout.Group::box)
                .isEqualTo(before.groups().stream().map(Layout.Group::box).toList());
    }

    @Test
    void amongFewNodesNoArrowAndNoMessageRunsThroughAThirdNode() {
        for (SampleShapes deployment : deployments().subList(0, 5)) {
            LiveScene scene = Scenes.at(deployment, SampleShapes.START).scene(Scenes.small(Locale.ENGLISH));
            Collection<Layout.Spot> spots = scene.layout().spots();
            for (Layout.Spot from : spots) {
                spots.stream().filter(to -> !to.equals(from)).forEach(to -> {
                    List<Layout.Spot> others = spots.stream()
                            .filter(one -> !one.equals(from) && !one.equals(to))
                            .toList();
                    assertClear(scene.routes().lane(from, to), others, deployment);
                    assertClear(scene.routes().arrow(from, to), others, deployment);
                });
            }
        }
    }

    private static void assertClear(Curve curve, List<Layout.Spot> others, SampleShapes deployment) {
        for (int step = 0; step <= 40; step++) {
            double x = curve.xAt(step / 40.0);
            double y = curve.yAt(step / 40.0);
            assertThat(others)
                    .as(deployment + ": " + curve)
                    .noneMatch(spot -> Math.hypot(spot.x() - x, spot.y() - y) < spot.radius());
        }
    }

    @Test
    void noHostMovesWhenAFirstMasterIsRemoved() {
        SampleShapes cluster = new SampleShapes(6, 3, 3, false);
        DeploymentSnapshot first = cluster.timeline().snapshotAt(SampleShapes.START);
        ClusterTopology rest = first.topology().with(first.topology().nodes().subList(1, 6));
        ((RecordedTimeline) cluster.timeline())
                .append(new DeploymentSnapshot(
                        SampleShapes.END, rest, first.hosts(), first.nodes(), first.health(), first.probe()));

        Layout after = Scenes.at(cluster, SampleShapes.END)
                .scene(Scenes.small(Locale.ENGLISH))
                .layout();

        assertThat(after.groups())
                .map(group -> group.host().host().address())
                .containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
    }

    @Test
    void noBackingHidesTheHeadOfAnArrow() {
        LiveScene scene = Scenes.at(new SampleDeployment(SampleDeployment.START), SampleDeployment.START)
                .scene(Scenes.viewport(920, 235, Locale.ENGLISH));

        assertThat(scene.labels().stream().flatMap(label -> scene.backing(label).stream()))
                .isNotEmpty()
                .allSatisfy(backing -> assertThat(scene.figures())
                        .noneMatch(figure -> figure instanceof Figure.Stroke line
                                && line.hasHead()
                                && backing.box().contains(line.endX(), line.endY())));
    }
}
