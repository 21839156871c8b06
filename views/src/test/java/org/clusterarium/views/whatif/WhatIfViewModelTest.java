package org.clusterarium.views.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.SampleDeployment.HOST01_6381;
import static org.clusterarium.views.SampleDeployment.HOST02_6381;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.sentinel.SampleSentinels;
import org.clusterarium.views.whatif.Outlook.Damage;
import org.clusterarium.views.whatif.Outlook.HostChoice;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class WhatIfViewModelTest {
    private final SampleOperations port = new SampleOperations();
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.START).offering(port);
    private final MomentViewModel moment = new MomentViewModel();
    private final WhatIfViewModel whatIf =
            new WhatIfViewModel(moment, Messages.of(WhatIfView.class, "WhatIf", Locale.ENGLISH), Runnable::run);

    private Outlook outlook() {
        return whatIf.outlook().get().orElseThrow();
    }

    private List<String> lines() {
        return outlook().lines().stream().map(Outlook.Line::text).toList();
    }

    private void watch() {
        moment.deployment().set(Optional.of(sample));
        whatIf.pulse(16_667);
    }

    @Test
    void aHostThatDiesPausesItsSlotsAndTheReplicaElsewhereIsNamed() {
        watch();
        assertThat(whatIf.choices().get()).extracting(HostChoice::alone).containsOnly(Damage.PAUSE);
        assertThat(whatIf.outlook().get()).isEmpty();
        whatIf.toggleHost("host02");

        assertThat(outlook().damage()).isEqualTo(Damage.PAUSE);
        assertThat(outlook().headline()).startsWith("5,462 slots stop for a moment");
        assertThat(lines())
                .contains("2 of 3 masters that can vote still run. 2 are needed.")
                .anyMatch(line -> line.startsWith("host02:6381 (5,462 slots): replica host01:6382 is promoted."))
                .contains("Masters without a replica afterwards: host01:6382, host03:6381.");
        whatIf.toggleHost("host02");
        assertThat(whatIf.outlook().get()).isEmpty();
    }

    @Test
    void nodesAndHostsHaveTheNamesOfThePicture() {
        watch();

        assertThat(whatIf.choices().get()).extracting(HostChoice::label).containsExactly("host01", "host02", "host03");
        assertThat(whatIf.choices().get().getFirst().nodes())
                .extracting(Outlook.NodeChoice::name)
                .containsExactly("host01:6381", "host01:6382");
    }

    @Test
    void aClassMayGuessBeforeTheAnswerIsShown() {
        watch();
        assertThat(whatIf.showsHostDamage().get())
                .as("of servers of others")
                .isEqualTo(sample.lab().isEmpty());
        moment.deployment().set(Optional.empty());
        assertThat(whatIf.showsHostDamage().get()).isTrue();
    }

    @Test
    void twoMastersTakeTheMajorityWithThem() {
        watch();
        whatIf.toggleNode(HOST01_6381);
        whatIf.toggleNode(HOST02_6381);

        assertThat(outlook().damage()).isEqualTo(Damage.STOP);
        assertThat(outlook().headline()).contains("no majority");
    }

    @Test
    void whetherMissingSlotsStopTheClusterDependsOnTheConfigurationThatIsAskedForAndOnThePersonWhoKnowsBetter() {
        ClusterSurvey survey = port.survey(Set.of()).toCompletableFuture().join();
        ClusterObservation seen = survey.observation();
        port.showing(new ClusterSurvey(
                survey.timeMicros(),
                new ClusterObservation(
                        seen.views(),
                        seen.domains(),
                        seen.facts(),
                        Map.of(),
                        Map.of(HOST01_6381, Map.of("cluster-require-full-coverage", "no"))),
                survey.picture(),
                survey.holdings(),
                List.of()));
        watch();
        assertThat(whatIf.coverageSource().get()).isEqualTo(WhatIfViewModel.CoverageSource.CONFIGURED);
        whatIf.toggleNode(HOST02_6381);
        whatIf.toggleNode(SampleDeployment.HOST01_6382);

        assertThat(outlook().damage()).isEqualTo(Damage.GONE);
        whatIf.chooseFullCoverage(true);
        assertThat(outlook().damage()).isEqualTo(Damage.STOP);
        assertThat(outlook().headline()).contains("some slots have no master");
    }

    @Test
    void inThePastTheForecastIsThatOfTheMomentAndTheDeadStayDead() {
        sample.setNow(SampleDeployment.END);
        watch();
        moment.seek(SampleDeployment.KILL + 1_000_000);
        whatIf.pulse(WhatIfViewModel.MIN_INTERVAL_MICROS);
        whatIf.toggleNode(HOST01_6381);

        assertThat(outlook().headline()).contains("no majority");
        assertThat(whatIf.choices().get().get(1).nodes()).allMatch(Outlook.NodeChoice::isDead);
    }

    @Test
    void sentinelsReplaceAMasterUnlessTooFewOfThemAreLeft() {
        moment.deployment().set(Optional.of(SampleSentinels.recorded()));
        assertThat(whatIf.hasSlots().get()).isFalse();
        assertThat(whatIf.timeoutMillis().get()).as("down-after-milliseconds").isEqualTo(5_000);
        assertThat(whatIf.pauseSeconds().get()).hasValue(7);
        whatIf.toggleNode(AddressId.of(NodeAddress.of("10.0.0.1", 6379)));
        assertThat(outlook().damage()).isEqualTo(Damage.PAUSE);
        assertThat(outlook().headline())
                .isEqualTo("Writes to one master stop for a moment, then a replica takes over.");
        assertThat(lines()).singleElement().asString().contains("(shop). Would fail over: yes, to 10.0.0.2.");

        whatIf.toggleHost("10.0.0.1");
        whatIf.toggleHost("10.0.0.3");
        assertThat(outlook().damage()).isEqualTo(Damage.GONE);
        assertThat(lines()).singleElement().asString().contains("Would fail over: no");
    }

    @Test
    void noPromotionIsPromisedWhileTheRightsOfTheSentinelsAreUnknown() {
        moment.deployment()
                .set(Optional.of(SampleSentinels.with(new PromotionCheck("", Set.of(), Set.of(), false, true))));
        whatIf.toggleNode(AddressId.of(NodeAddress.of("10.0.0.1", 6379)));

        assertThat(outlook().headline())
                .isEqualTo("Writes to one master stop. Whether the Sentinels can promote a replica is unknown.");
        assertThat(whatIf.choices().get()).noneMatch(host -> host.alone() == Damage.PAUSE);
    }

    @Test
    void anEmptySuccessorMeansLostKeys() {
        moment.deployment()
                .set(Optional.of(SampleSentinels.with(new PromotionCheck("default", Set.of(), Set.of(), true))));
        whatIf.toggleNode(AddressId.of(NodeAddress.of("10.0.0.1", 6379)));

        assertThat(outlook().damage()).isEqualTo(Damage.LOST);
        assertThat(outlook().headline())
                .isEqualTo("A replica without the data takes over. The keys of one master are lost.");
    }
}
