package org.clusterarium.views.wizard.addnode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.wizard.catalog.WizardRequests.make;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.wizard.WizardBench;
import org.clusterarium.views.wizard.catalog.WizardCatalog;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.junit.jupiter.api.Test;

class AddNodeViewModelTest {
    private static final EmptyNode NEWCOMER =
            new EmptyNode(new NodeId("0".repeat(39) + "f"), new NodeAddress("10.0.0.9", 7009, 0), "10.0.0.9");

    private final WizardBench bench = new WizardBench();

    @Test
    void aHealthyClusterIsOfferedAMasterButCanGetAReplica() {
        bench.operations().offering(NEWCOMER);
        AddNodeViewModel request = bench.open(make(WizardKind.ADD_NODE, Optional.empty(), AddNodeViewModel.class));
        request.source().set(AddNodeViewModel.Source.OWN_SERVER);
        request.address().set("10.0.0.9:7009");
        bench.frame().next();
        assertThat(bench.frame().page().get()).isEqualTo(1);
        assertThat(request.role().get()).isEqualTo(AddNodeViewModel.Role.MASTER);
        request.role().set(AddNodeViewModel.Role.REPLICA_OF_POOREST);
        assertThat(bench.plan().steps())
                .anyMatch(step -> step instanceof PlanStep.Replicate replicate
                        && replicate.node().equals(NEWCOMER.id()));
        request.role().set(AddNodeViewModel.Role.MASTER);
        assertThat(bench.plan().moves())
                .hasSize(3)
                .allMatch(move -> move.target().equals(NEWCOMER.id()));
        bench.frame().next();
        assertThat(bench.staged())
                .singleElement()
                .satisfies(plan -> assertThat(plan.kind()).isEqualTo(PlanKind.ADD_NODE));
    }

    @Test
    void aLabProposesAJavaNodeAndReportsWhyItCannotStartOne() {
        AddNodeViewModel request = bench.open(new AddNodeViewModel(Optional.empty(), Optional.empty(), Locale.ENGLISH));
        assertThat(request.source().get()).isEqualTo(AddNodeViewModel.Source.JAVA_NODE);
        assertThat(request.hosts().get())
                .contains("host01", "host03")
                .startsWith(request.host().get());

        bench.frame().next();

        assertThat(bench.problem()).isEqualTo("host: This lab starts no further nodes");
    }

    @Test
    void theHostThatThePersonPointedAtIsChosen() {
        assertThat(openAt("host02").host().get()).isEqualTo("host02");

        AddNodeViewModel request = openAt("host04");
        assertThat(request.hostLabel(request.host().get())).isEqualTo("A new host (host04)");
    }

    @Test
    void aClusterWithTooFewMastersIsOfferedAMaster() {
        AddNodeViewModel request = bench.open((AddNodeViewModel) WizardCatalog.newMaster(Locale.ENGLISH));

        assertThat(request.role().get()).isEqualTo(AddNodeViewModel.Role.MASTER);
    }

    private AddNodeViewModel openAt(String host) {
        return bench.open((AddNodeViewModel)
                WizardCatalog.request(WizardKind.ADD_NODE, Optional.empty(), Optional.of(host), Locale.ENGLISH));
    }

    @Test
    void aSilentAddressIsReportedBesideTheFieldAndThePageStays() {
        AddNodeViewModel request = bench.open(make(WizardKind.ADD_NODE, Optional.empty(), AddNodeViewModel.class));
        request.source().set(AddNodeViewModel.Source.OWN_SERVER);
        bench.frame().next();
        assertThat(bench.problem()).isEqualTo("address: Enter an address: host:port");
        request.address().set("10.0.0.9:70090");
        bench.frame().next();
        assertThat(bench.problem()).contains("70090");
        request.address().set("10.0.0.9:7009");
        bench.frame().next();
        assertThat(bench.problem()).isEqualTo("address: Nobody answers at 10.0.0.9:7009");
        assertThat(bench.frame().page().get()).isZero();
    }

    @Test
    void aMasterThatNeedsAReplicaGetsItOnAnotherHost() {
        Map.of(SampleDeployment.HOST01_6381, "host01", SampleDeployment.HOST02_6381, "host02")
                .forEach((master, ownHost) -> {
                    AddNodeViewModel request = bench.open((AddNodeViewModel) WizardCatalog.request(
                            WizardKind.ADD_NODE, Optional.of(master), Optional.empty(), Locale.ENGLISH));

                    assertThat(request.role().get()).isEqualTo(AddNodeViewModel.Role.REPLICA_OF_CHOSEN);
                    assertThat(request.master().chosen().orElseThrow().id()).isEqualTo(master);
                    assertThat(request.host().get()).isNotEqualTo(ownHost);
                });
    }
}
