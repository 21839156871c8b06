package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Layout.Spot;
import org.junit.jupiter.api.Test;

class ColumnsTest {
    private static final List<NodeId> IDS = IntStream.range(0, 6)
            .mapToObj(i -> new NodeId(Integer.toString(i).repeat(40)))
            .toList();

    private static Columns.Column column(List<NodeId> sentinels, List<NodeId> servers) {
        HostStatus host = new SampleDeployment(SampleDeployment.START)
                .timeline()
                .snapshotAt(SampleDeployment.START)
                .hosts()
                .getFirst();
        return new Columns.Column(host, sentinels, servers, 0);
    }

    @Test
    void theTagOfAKeyNeverCoversTheCaptionOfItsNode() {
        List<Columns.Column> hosts = IntStream.range(0, 3)
                .mapToObj(i -> column(List.of(), IDS.subList(2 * i, 2 * i + 2)))
                .toList();
        for (int width = 300; width <= 1_300; width += 100) {
            for (int height = 200; height <= 600; height += 50) {
                assertThat(new Columns(hosts, new Box(0, 0, width, height), 30).spots())
                        .as("%d × %d", width, height)
                        .allMatch(spot -> spot.tag(150, 22).overlap(spot.caption()) < 0.01);
            }
        }
    }

    @Test
    void aGroupOnOneHostUsesTheWholeHeight() {
        Columns.Column column = column(IDS.subList(0, 3), IDS.subList(3, 6));

        List<Spot> spots = new Columns(List.of(column), new Box(0, 0, 880, 400), 30).spots();

        assertThat(spots)
                .filteredOn(spot -> column.servers().contains(spot.id()))
                .hasSize(3)
                .allMatch(spot -> spot.y() > 220);
    }
}
