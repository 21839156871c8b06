package org.clusterarium.model.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class ReplicationAssemblerTest {
    private static final NodeAddress MASTER = new NodeAddress("10.0.0.1", 6379, 0);
    private static final NodeAddress REPLICA = new NodeAddress("10.0.0.2", 6379, 0);
    private static final NodeAddress NAMED_REPLICA = new NodeAddress("replica.example", 6379, 0);
    private static final String ALONE = "run_id:a role:master";
    private static final String FOLLOWED =
            ALONE + " connected_slaves:1 slave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0";
    private static final String FOLLOWING = "run_id:b role:slave master_host:10.0.0.1 master_port:6379";

    private long nowMicros;
    private final ReplicationAssembler assembler =
            new ReplicationAssembler(names -> Map.of("db1", List.of("10.0.0.1"), "db9", List.of("10.0.0.9")));

    @Test
    void aReplicaKeepsItsAddressWhenItsMasterDies() {
        assertThat(members(answer(NAMED_REPLICA, FOLLOWING), answer(MASTER, FOLLOWED), answer(REPLICA, FOLLOWING)))
                .containsExactlyInAnyOrder(MASTER, REPLICA);
        assertThat(members(answer(NAMED_REPLICA, FOLLOWING), answer(REPLICA, FOLLOWING)))
                .containsExactlyInAnyOrder(MASTER, REPLICA);
    }

    @Test
    void aServerIsKnownByTheAddressThatItsSentinelsUse() {
        assembler.confirm(List.of(MASTER, NAMED_REPLICA));

        assertThat(members(answer(MASTER, FOLLOWED), answer(REPLICA, FOLLOWING), answer(NAMED_REPLICA, FOLLOWING)))
                .containsExactlyInAnyOrder(MASTER, NAMED_REPLICA);
        assertThat(members(answer(MASTER, FOLLOWED), answer(NAMED_REPLICA, FOLLOWING)))
                .containsExactlyInAnyOrder(MASTER, NAMED_REPLICA);
    }

    @Test
    void aDeadReplicaReturnsIfItsRemovalFails() {
        members(answer(MASTER, FOLLOWED));

        assembler.hide(List.of(REPLICA));
        assertThat(members(answer(MASTER, ALONE))).containsExactly(MASTER);

        assembler.hide(List.of());
        assertThat(members(answer(MASTER, ALONE))).containsExactlyInAnyOrder(MASTER, REPLICA);
    }

    @Test
    void aDeadMasterThatIsFollowedByTwoNamesIsOneServer() {
        NodeAddress second = new NodeAddress("10.0.0.3", 6379, 0);

        assertThat(members(
                        answer(second, "run_id:c role:slave master_host:db1 master_port:6379"),
                        answer(REPLICA, FOLLOWING)))
                .containsExactlyInAnyOrder(MASTER, REPLICA, second);
        assertThat(members(
                        answer(second, "run_id:c role:slave master_host:db9 master_port:6379"),
                        answer(REPLICA, FOLLOWING)))
                .contains(MASTER, new NodeAddress("db9", 6379, 0));
    }

    @Test
    void aNameThatAnswersFirstAfterARestartIsNoNewServerUnlessItStaysAlone() {
        NodeAddress name = new NodeAddress("db1", 6379, 0);
        members(answer(name, FOLLOWED), answer(MASTER, FOLLOWED), answer(REPLICA, FOLLOWING));

        assertThat(members(answer(name, ALONE), answer(REPLICA, FOLLOWING))).containsExactlyInAnyOrder(MASTER, REPLICA);
        nowMicros += 5_000_000;
        assertThat(members(answer(name, ALONE), answer(REPLICA, FOLLOWING))).contains(name);
    }

    @Test
    void aDeadMasterKeepsTheAddressOfItsSentinelsAlthoughItsReplicasUseAName() {
        assembler.confirm(List.of(MASTER, REPLICA));

        assertThat(members(answer(REPLICA, "run_id:b role:slave master_host:db1 master_port:6379")))
                .containsExactlyInAnyOrder(MASTER, REPLICA);
    }

    @Test
    void aMistypedMasterWithTwoNamesIsForgotten() {
        NodeAddress second = new NodeAddress("10.0.0.3", 6379, 0);
        members(answer(second, "run_id:c role:slave master_host:db1 master_port:6379"), answer(REPLICA, FOLLOWING));

        assertThat(members(answer(second, "run_id:c role:master"), answer(REPLICA, "run_id:b role:master")))
                .containsExactlyInAnyOrder(REPLICA, second);
    }

    private List<NodeAddress> members(NodeObservation... answers) {
        return assembler.assembleWithout(List.of(answers), List.of()).getFirst().view().nodes().stream()
                .map(ClusterNode::address)
                .toList();
    }

    private NodeObservation answer(NodeAddress address, String fields) {
        InfoReply reply = InfoReply.parse(fields.replace(" ", "\r\n"));
        NodeInfo info = NodeInfo.of(reply);
        return NodeObservation.ofServer(address, nowMicros, new ReplicationView(address, info, reply), info, 0);
    }

    @Test
    void aChainedReplicaLagsBehindTheFirstMasterAndOnlyWhileTheChainIsWhole() {
        NodeObservation master = answer(MASTER, FOLLOWED + " master_repl_offset:900");
        String middle = FOLLOWING + " slave_repl_offset:100 master_link_status:";

        assertThat(lagBelow(master, answer(REPLICA, middle + "up"))).hasValue(800);
        assertThat(lagBelow(master, answer(REPLICA, middle + "down"))).isEmpty();
        assertThat(lagBelow(master)).isEmpty();
    }

    private OptionalLong lagBelow(NodeObservation... above) {
        NodeAddress last = new NodeAddress("10.0.0.3", 6379, 0);
        List<NodeObservation> all = new ArrayList<>(List.of(above));
        all.add(
                answer(
                        last,
                        "run_id:c role:slave master_host:10.0.0.2 master_port:6379 master_link_status:up slave_repl_offset:100"));
        DeploymentSnapshot now = SnapshotAssembler.assemble(
                DeploymentSnapshot.EMPTY, assembler.assembleWithout(all, List.of()), Surroundings.REMOTE, 1);
        return Objects.requireNonNull(now.nodes().get(AddressId.of(last))).lagBytes();
    }

    @Test
    void aSurveyLearnsFromThePollsThatTheDeadMiddleOfAChainIsAReplica() {
        List<NodeObservation> last = List.of(answer(
                new NodeAddress("10.0.0.3", 6379, 0), "run_id:c role:slave master_host:10.0.0.2 master_port:6379"));
        List<NodeObservation> polled = assembler.assembleWithout(
                List.of(answer(MASTER, FOLLOWED), answer(REPLICA, FOLLOWING), last.getFirst()), List.of());
        ReplicationAssembler survey = new ReplicationAssembler();

        survey.recallChains(polled.getFirst().view(), last);

        assertThat(survey.assembleWithout(last, List.of()).getFirst().view().masters())
                .extracting(ClusterNode::address)
                .containsExactly(MASTER);
    }

    @Test
    void aDeadMasterThatOnlyItsHostNameStillLeadsToIsNotForgotten() {
        ReplicationAssembler polls = new ReplicationAssembler(names -> Map.of("db1", List.of(MASTER.host())));
        polls.assembleWithout(List.of(answer(MASTER, FOLLOWED), answer(REPLICA, FOLLOWING)), List.of());
        polls.assembleWithout(
                List.of(answer(REPLICA, "run_id:b role:slave master_host:db1 master_port:6379")), List.of());

        assertThat(polls.assembleWithout(List.of(answer(REPLICA, "run_id:b role:master")), List.of())
                        .getFirst()
                        .view()
                        .masters())
                .hasSize(2);
    }
}
