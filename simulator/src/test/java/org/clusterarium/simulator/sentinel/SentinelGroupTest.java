package org.clusterarium.simulator.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.simulator.engine.CoreFactory;
import org.clusterarium.simulator.fault.ChaosPlan;
import org.clusterarium.simulator.fault.FaultInjector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SentinelGroupTest {
    private static final long SECOND = 1_000_000;
    private static final int SECONDS_OF_FAULTS = 30;
    /** So many times the usual number of seeds. */
    private static final int MORE = Integer.getInteger("sentinel.seeds", 1);

    /** Kills the host of the first master, for good as long as the run lasts. */
    private static final ChaosPlan MASTER_DIES =
            new ChaosPlan(List.of(new ChaosPlan.Step(SECOND, List.of(new Fault.KillHost("host01")))));

    @ParameterizedTest
    @CsvSource({"3, 1, 2, 2, 150", "5, 1, 2, 3, 40", "17, 1, 2, 9, 16", "3, 5, 2, 2, 6"})
    void sentinelsAgreeAgainWithAnySeed(int sentinels, int masters, int replicas, int quorum, int seeds) {
        int promotions = IntStream.rangeClosed(1, seeds * MORE)
                .parallel()
                .map(seed -> SentinelGroupRun.run(new SentinelGroupOptions(
                                sentinels, masters, replicas, quorum, seed, SECONDS_OF_FAULTS, 0.34))
                        .orThrow()
                        .promotions())
                .sum();
        assertThat(promotions).isPositive();
    }

    /** In this run one partition takes the place of another, while answers are on their way that belong to different masters. */
    @Test
    void messagesThatAPartitionHeldBackAreNotOvertaken() {
        SentinelGroupRun.run(new SentinelGroupOptions(3, 5, 2, 2, 186, SECONDS_OF_FAULTS, 0.34))
                .orThrow();
    }

    @Test
    void aMinorityPromotesNoReplicaEvenIfItIsAQuorum() {
        // three of five hosts are gone, the master's too: two Sentinels are the quorum, but no majority
        List<Fault> faults = Stream.of("host01", "host04", "host05")
                .<Fault>map(Fault.KillHost::new)
                .toList();
        ChaosPlan plan = new ChaosPlan(List.of(new ChaosPlan.Step(SECOND, faults)));
        assertThat(runWith(5, 2, plan).orThrow().promotions()).isZero();
    }

    @Test
    void aMasterThatDiesWhileAllSentinelsAreInTiltIsReplacedLater() {
        List<ChaosPlan.Step> steps = new ArrayList<>();
        for (int sentinel : List.of(1, 3, 5)) {
            steps.add(new ChaosPlan.Step(SECOND, List.of(new Fault.PauseNode(FaultInjector.numbered(sentinel)))));
            steps.add(new ChaosPlan.Step(4 * SECOND, List.of(new Fault.ResumeNode(FaultInjector.numbered(sentinel)))));
        }
        steps.add(new ChaosPlan.Step(2 * SECOND, List.of(new Fault.KillNode(FaultInjector.numbered(0)))));
        SentinelGroupOptions options = new SentinelGroupOptions(3, 1, 2, 2, 3, 50, 0.34);
        SentinelVerdict verdict = new SentinelGroupRun(options, SentinelGroup.cores(options)).run(new ChaosPlan(steps));
        assertThat(verdict.orThrow().promotions()).isEqualTo(1);
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        SentinelGroupOptions options = new SentinelGroupOptions(3, 1, 2, 2, 7, 30, 0.34);
        assertThat(SentinelGroupRun.run(options).traceHash())
                .isEqualTo(SentinelGroupRun.run(options).traceHash());
    }

    /** Sentinels that promise their vote and don't give it: whoever leads has no majority. */
    @Test
    void aVoteThatIsNotWrittenDownIsCaught() {
        SentinelVerdict verdict = runWithFault((question, answer) -> question.equals("*")
                ? answer
                : answer.replaceFirst("\\$1\r\n\\*\r\n:\\d+", "\\$40\r\n" + question + "\r\n:1"));
        assertThat(verdict.violatedInvariant()).hasValue("LeaderNeedsMajorityOfSentinels");
    }

    /** Sentinels that call every master down that they are asked about. */
    @Test
    void anOpinionThatNoSentinelHasIsCaught() {
        SentinelVerdict verdict = runWithFault((question, answer) -> answer.replaceFirst(":0", ":1"));
        assertThat(verdict.violatedInvariant()).hasValue("ObjectiveDownNeedsQuorum");
    }

    private static SentinelVerdict runWith(int sentinels, int quorum, ChaosPlan plan) {
        SentinelGroupOptions options = new SentinelGroupOptions(sentinels, 1, 2, quorum, 3, 20, 0.34);
        return new SentinelGroupRun(options, SentinelGroup.cores(options)).run(plan);
    }

    /** @param answering from the candidate of a question (or {@code *}) and the right answer to the one that is sent */
    private static SentinelVerdict runWithFault(BinaryOperator<String> answering) {
        SentinelGroupOptions options = new SentinelGroupOptions(3, 1, 2, 2, 3, 20, 0.34);
        CoreFactory sound = SentinelGroup.cores(options);
        return new SentinelGroupRun(options, request -> liar(sound.boot(request), answering)).run(MASTER_DIES);
    }

    /** Does not hear who asks for its vote, and answers as it likes. */
    private static NodeCore liar(NodeCore sound, BinaryOperator<String> answering) {
        return (input, nowMicros) -> {
            if (!(input instanceof Input.ClientCommands commands) || !isQuestion(commands)) {
                return sound.step(input, nowMicros);
            }
            byte[][] question = commands.commands().getFirst();
            String candidate = new String(question[5], StandardCharsets.UTF_8);
            byte[][] deaf = question.clone();
            deaf[5] = "*".getBytes(StandardCharsets.UTF_8);
            return sound.step(new Input.ClientCommands(commands.client(), List.<byte[][]>of(deaf)), nowMicros).stream()
                    .map(effect -> effect instanceof Effect.Reply reply ? changed(reply, candidate, answering) : effect)
                    .toList();
        };
    }

    private static boolean isQuestion(Input.ClientCommands commands) {
        byte[][] command = commands.commands().getFirst();
        return commands.commands().size() == 1
                && command.length == 6
                && new String(command[1], StandardCharsets.UTF_8).equals("is-master-down-by-addr");
    }

    private static Effect changed(Effect.Reply reply, String candidate, BinaryOperator<String> answering) {
        String right = new String(reply.bytes(), reply.offset(), reply.length(), StandardCharsets.UTF_8);
        byte[] told = answering.apply(candidate, right).getBytes(StandardCharsets.UTF_8);
        return new Effect.Reply(reply.client(), told, 0, told.length);
    }
}
