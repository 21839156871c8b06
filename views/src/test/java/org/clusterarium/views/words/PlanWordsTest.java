package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.plan.Balance;
import org.clusterarium.model.plan.Balance.MoveReason;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.preview.KubernetesRisk;
import org.clusterarium.model.preview.OperatorHabit;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a planner says has words in both languages, with names in the place of ids. */
class PlanWordsTest {
    private static final NodeId NODE = SampleDeployment.HOST01_6381;

    @ParameterizedTest
    @MethodSource("org.clusterarium.model.plan.ReasonCode#all")
    void everyObstacleHasATextInBothLanguagesAndNoId(ReasonCode obstacle) {
        RefusedException impossible = new RefusedException(obstacle, NODE, NODE, NODE, NODE, NODE);
        for (Locale language : new Locale[] {Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE}) {
            String words = new PlanWords(language, id -> "01:6381").reason(impossible.reason());
            assertThat(words).isNotBlank().doesNotContain(NODE.value(), "{");
        }
        assertThat(new PlanWords(Locale.ENGLISH, NodeId::value).reason(impossible.reason()))
                .isEqualTo(impossible.reason().text());
    }

    @ParameterizedTest
    @EnumSource(FailoverMode.class)
    void everyKindOfFailoverHasATextInBothLanguages(FailoverMode mode) {
        for (Locale language : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            PlanWords words = new PlanWords(language, id -> "01:6381");
            assertThat(List.of(
                            new PlanStep.Failover(NODE, NODE, mode),
                            new SentinelStep.FailOver("shop", NODE, NODE, mode, 100, true, List.of()),
                            new SentinelStep.FailOver("shop", NODE, NODE, mode, 100, false, List.of())))
                    .allSatisfy(step -> assertThat(words.step(step)).contains("01:6381"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void slotsAreCountedAndManyRangesAreCut(String language) {
        PlanWords words = new PlanWords(Locale.forLanguageTag(language), id -> "01:6381");
        SlotSet slots = SlotSet.of(
                new SlotRange(0, 999),
                new SlotRange(2_000, 2_000),
                new SlotRange(3_000, 3_001),
                new SlotRange(9, 9),
                new SlotRange(5_000, 5_000));
        assertThat(words.step(new PlanStep.AddSlots(NODE, slots)))
                .contains("1,004", "0–999, 2000, 3000–3001, …", "01:6381")
                .doesNotContain("5000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void everyReasonForAMoveHasATextWithItsFigures(String language) {
        NodeId other = SampleDeployment.HOST02_6381;
        SlotMove move = new SlotMove(NODE, other, SlotSet.of(new SlotRange(0, 999)));
        List<Balance.Load> loads = List.of(new Balance.Load(NODE, 52, 34, 33), new Balance.Load(other, 48, 66, 67));
        PlanWords words = new PlanWords(Locale.forLanguageTag(language), id -> "01:6381");
        for (Measure measure : Measure.values()) {
            for (MoveReason.Cause cause : MoveReason.Cause.values()) {
                boolean named = cause == MoveReason.Cause.HOT_SLOT || cause == MoveReason.Cause.HOT_SLOT_STAYS;
                if (measure == Measure.SLOTS && named) {
                    continue;
                }
                Plan plan = new Plan(
                        PlanKind.REBALANCE,
                        new DeploymentIdentity(List.of(), 0, 0),
                        List.of(),
                        List.of(new PlanStep.MoveSlots(move)),
                        Optional.of(new Balance(measure, loads, List.of(new MoveReason(NODE, other, cause, 866, 31)))),
                        List.of(),
                        List.of());
                String why = words.why(plan, move).orElseThrow();
                assertThat(why).contains("01:6381").doesNotContain("{", "why.");
                if (named) {
                    assertThat(why).contains("866", "31");
                } else if (cause == MoveReason.Cause.ABOVE_SHARE) {
                    assertThat(why).contains("52", "33");
                }
                assertThat(words.load(plan, NODE).isPresent()).isEqualTo(measure != Measure.SLOTS);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(OperatorHabit.class)
    void whatAnOperatorUndoesEndsWithTheCommandThatPausesIt(OperatorHabit habit) {
        for (Locale language : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            assertThat(new PlanWords(language, id -> "A")
                            .risk(new KubernetesRisk.OperatorUndoes("valkey-operator", habit, "kubectl annotate")))
                    .contains("valkey-operator")
                    .endsWith("kubectl annotate");
        }
    }

    @Test
    void theCauseOfAMissingReplyIsTranslated() {
        Reason cause = Reason.fromReply(new NodeReply.Unreachable("the process does not run", TroubleKind.REFUSED));

        assertThat(new ReasonWords(Locale.SIMPLIFIED_CHINESE, id -> "A")
                        .of(Reason.of(StepObstacle.GIVES_NO_ANSWER, NODE, cause)))
                .isEqualTo("节点 A 不应答：进程未运行");
    }

    @Test
    void aRiskCallsTheServerOfALabByItsName() {
        PlanWords words = new PlanWords(Locale.ENGLISH, new NodeNaming() {
            @Override
            public String of(NodeId node) {
                return "";
            }

            @Override
            public String ofAddress(NodeAddress address) {
                return address.port() == 6379 ? "A3" : "";
            }
        });

        assertThat(words.risk(new Risk.ServerForgotten("127.0.0.13:6379", "mymaster")))
                .contains("forget A3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void aCutOffSuccessorIsToldWithTheAgeOfItsData(String language) {
        PlanWords words = new PlanWords(Locale.forLanguageTag(language), id -> "A");

        assertThat(words.risk(new Risk.CutOffSuccessor(NODE, NODE, 30))).contains(" 30 ");
        assertThat(words.risk(new Risk.CutOffSuccessor(NODE, NODE, 0))).doesNotContain("0");
    }

    @Test
    void aSurplusBelowOnePercentIsNotGivenAsTwoEqualNumbers() {
        NodeId other = new NodeId("c".repeat(40));
        SlotMove move = new SlotMove(NODE, other, SlotSet.ofSlots(List.of(0)));
        Balance balance = new Balance(
                Measure.SLOTS,
                List.of(new Balance.Load(NODE, 8193, 8192, 8192), new Balance.Load(other, 8191, 8192, 8192)),
                List.of(new MoveReason(NODE, other, MoveReason.Cause.ABOVE_SHARE, 0, 0)));
        Plan plan = new Plan(
                PlanKind.REBALANCE,
                new DeploymentIdentity(List.of(), 0, 0),
                List.of(),
                List.of(new PlanStep.MoveSlots(move)),
                Optional.of(balance),
                List.of(),
                List.of());

        assertThat(PlanWords.forTerminal(ClusterTopology.EMPTY, Locale.ENGLISH)
                        .why(plan, move)
                        .orElseThrow())
                .endsWith("has slightly more than its share of 50 %");
    }
}
