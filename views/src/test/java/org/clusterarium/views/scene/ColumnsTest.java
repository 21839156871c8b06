package org.clusterarium.views.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Layout.Spot;
import org.junit.jupiter.api.Test;

class ColumnsTest {
    @Test
    void aGroupOnOneHostUsesTheWholeHeight() {
        List<NodeId> ids = IntStream.range(0, 6)
                .mapToObj(i -> new NodeId(Integer.toString(i).repeat(40)))
                .toList();
        HostStatus host = new SampleDeployment(SampleDeployment.START)
                .timeline()
                .snapshotAt(SampleDeployment.START)
                .hosts()
                .getFirst();
        Columns.Column column = new Columns.Column(Optional.of(host), ids.subList(0, 3), ids.subList(3, 6));

        List<Spot> spots = new Columns(List.of(column), new Box(0, 0, 880, 400), 30).spots();

        assertThat(spots)
                .filteredOn(spot -> column.servers().contains(spot.id()))
                .hasSize(3)
                .allMatch(spot -> spot.y() > 220);
    }
}
