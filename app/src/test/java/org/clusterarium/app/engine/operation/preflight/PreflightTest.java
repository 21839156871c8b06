package org.clusterarium.app.engine.operation.preflight;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class PreflightTest {
    private static final String SLOTS = "0-16383";

    @Test
    void slotsDoNotMoveToANodeThatAnotherStillBans() {
        NodeView owner = view(1, line(1, SLOTS), line(2, ""), line(3, ""));
        NodeView other = view(2, line(1, SLOTS), line(2, ""), line(3, ""));
        NodeView joined = view(3, line(1, SLOTS), line(2, ""), line(3, ""));
        NodeView refusing = view(2, line(1, SLOTS), line(2, ""));
        Plan plan = ReshardPlanner.plan(
                ClusterPicture.of(MergedView.of(List.of(owner, other, joined))),
                new ReshardRequest.Number(id(3), 10, List.of()));
        assertThatCode(() -> Preflight.require(plan, List.of(owner, other, joined)))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> Preflight.require(plan, List.of(owner, refusing, joined)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("node " + id(3) + " is not known to " + id(2));
    }

    @Test
    void aMasterThatHangsHandsNothingOver() {
        String replica = line(2, "").replace("master -", "slave " + id(1));
        NodeView master = view(1, line(1, SLOTS), replica);
        NodeView follower = view(2, line(1, SLOTS), replica);
        ClusterPicture picture = ClusterPicture.of(MergedView.of(List.of(master, follower)));
        Plan plan = FailoverPlanner.plan(picture, new FailoverRequest(id(1), Optional.of(id(2)), false));
        assertThatCode(() -> Preflight.require(plan, List.of(master, follower))).doesNotThrowAnyException();
        assertThatThrownBy(() -> Preflight.require(plan, List.of(follower)))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("Master " + id(1) + " does not answer");
    }

    private static NodeId id(int number) {
        return new NodeId(Integer.toString(number).repeat(NodeId.LENGTH));
    }

    private static NodeView view(int observer, String... lines) {
        return new NodeView(id(observer), ClusterNodesParser.parse(String.join("\n", lines)));
    }

    private static String line(int node, String slots) {
        return id(node) + " 127.0.0.1:700" + node + "@1700" + node + " master - 0 0 " + node + " connected " + slots;
    }
}
