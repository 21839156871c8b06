package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.news.ChangeHistory;
import org.clusterarium.model.news.ChangeStep;
import org.clusterarium.model.news.ChangeStory;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.Narrator;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The story, the large sentence and <i>Explain steps</i> during joins, moves and removals. */
@Tag("slow")
class ChangeStoryTest {

    private static final long SECOND = 1_000_000;

    private final Narrator narrator = new Narrator(Locale.ENGLISH);
    private final VirtualLab lab = form(3);

    private static VirtualLab form(long seed) {
        VirtualLab formed = VirtualLab.form(new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7000, 2_000), seed));
        formed.setProbePaused(true);
        formed.runFor(SECOND);
        return formed;
    }

    private ClusterNode node(String name) {
        NodeNames names = NodeNames.of(lab.latest());
        return lab.latest().topology().nodes().stream()
                .filter(node -> names.of(node.id()).equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void send(ClusterNode to, String command) {
        lab.gateway().send(to.address(), NodeCommand.of(command.split(" ")));
        lab.runFor(SECOND / 2);
    }

    private List<String> rests(long sinceMicros) {
        return narrator.explained(lab.timeline(), sinceMicros).stream()
                .map(line -> line.sentence().text())
                .toList();
    }

    private String said(long micros) {
        return narrator.say(lab.timeline(), micros, Optional.empty()).now();
    }

    private ClusterNode join() {
        CompletionStage<NodeAddress> started = lab.startNode("host03");
        lab.runFor(SECOND);
        NodeAddress address = started.toCompletableFuture().join();
        send(node("A"), "CLUSTER MEET " + address.host() + " " + address.port());
        lab.runFor(4 * SECOND);
        return lab.latest().topology().nodes().stream()
                .filter(node -> node.address().port() == address.port())
                .findFirst()
                .orElseThrow();
    }

    private void move(int slot) {
        send(
                node("A"),
                "CLUSTER SETSLOT " + slot + " IMPORTING " + node("C").id().value());
        send(
                node("C"),
                "CLUSTER SETSLOT " + slot + " MIGRATING " + node("A").id().value());
        send(
                node("C"),
                "MIGRATE " + node("A").address().host() + " "
                        + node("A").address().port() + " foo 0 5000");
        send(node("A"), "CLUSTER SETSLOT " + slot + " NODE " + node("A").id().value());
        send(node("C"), "CLUSTER SETSLOT " + slot + " NODE " + node("A").id().value());
    }

    @Test
    void aJoinHasALineForEachArrow() {
        assertThat(rests(0)).isEmpty();
        join();

        List<String> lines = rests(0);
        assertThat(lines.getFirst()).endsWith("joins the cluster");
        assertThat(lines.subList(1, lines.size() - 1))
                .hasSizeBetween(5, 6)
                .allMatch(line -> line.matches(".+ tells .+ by \\w+: there is a node .+"));
        assertThat(lines.getLast()).startsWith("All nodes know");
        assertThat(said(narrator.lines(lab.timeline(), 0).getLast().timeMicros()))
                .isEqualTo(lines.getLast() + ".");
        lab.runFor(6 * SECOND);
        assertThat(said(lab.nowMicros())).isEqualTo("All slots are served.");
    }

    @Test
    void marksThatAreSeenAfterTheFirstNewOwnerBelongToTheNextSlots() {
        send(node("C"), "SET foo bar");
        send(node("A"), "CLUSTER SETSLOT 12181 NODE " + node("A").id().value());
        send(node("C"), "CLUSTER SETSLOT 12181 NODE " + node("A").id().value());
        send(node("A"), "CLUSTER BUMPEPOCH");
        move(12182);

        assertThat(rests(0))
                .containsSubsequence(
                        "A is the new owner of slot 12181",
                        "The next slots follow. IMPORTING: A expects slot 12182 from C",
                        "Keys have gone from C to A");
    }

    @Test
    void aMoveHasOneSetOfLinesForAllItsSlots() {
        send(node("C"), "SET foo bar");
        move(12182);
        move(12183);
        lab.runFor(5 * SECOND);

        assertThat(rests(0)).filteredOn(line -> line.contains(" tells ")).isNotEmpty();
        assertThat(rests(0))
                .filteredOn(line -> !line.contains(" tells "))
                .containsExactly(
                        "IMPORTING: A expects slot 12182 from C",
                        "MIGRATING: C hands slot 12182 over to A",
                        "Keys move from C to A",
                        "SETSLOT NODE: A is the new owner of slot 12182",
                        "All nodes know that A owns slot 12182",
                        "The move is over: C has given 2 slots (12182-12183) to A");
    }

    @Test
    void aRemovalNamesTheNodeThatIsGone() {
        ClusterNode added = join();
        send(added, "CLUSTER REPLICATE " + node("C").id().value());
        assertThat(rests(0).getLast()).isEqualTo("C3 is now a replica of C");
        long since = lab.nowMicros();
        for (String name : List.of("A", "B", "C", "A2", "B2", "C2")) {
            send(node(name), "CLUSTER FORGET " + added.id().value());
        }

        assertThat(rests(since)).containsExactly("A forgets C3", "C3 is removed: no answering node knows it any more");
    }

    @Test
    void aChangeReplacesTheStoryOfTheLastFailoverUntilTheNextFault() {
        lab.inject(new Fault.KillHost("host02"));
        lab.runFor(8 * SECOND);
        assertThat(told()).isEmpty();

        send(node("A"), "CLUSTER SETSLOT 12182 IMPORTING " + node("C").id().value());
        assertThat(told().orElseThrow().steps())
                .extracting(ChangeStep::kind)
                .containsExactly(ChangeStep.Kind.IMPORTING);
        assertThat(said(lab.nowMicros())).startsWith("IMPORTING");
        lab.runFor(6 * SECOND);
        assertThat(said(lab.nowMicros())).isEqualTo("A move of slots from C to A is open.");

        lab.inject(new Fault.KillHost("host01"));
        lab.runFor(8 * SECOND);
        assertThat(told()).isEmpty();
    }

    private Optional<ChangeStory> told() {
        return ChangeStory.latest(
                new ChangeHistory(lab.timeline()).until(lab.nowMicros()),
                FailoverStory.whole(lab.timeline(), lab.nowMicros()));
    }

    @Test
    void pollsAloneTellOfAJoinAndAMove() {
        join();
        send(node("C"), "SET foo bar");
        move(12182);
        lab.runFor(5 * SECOND);
        RecordedTimeline polls = new RecordedTimeline();
        lab.timeline().snapshots(0, Long.MAX_VALUE).forEach(polls::append);

        assertThat(new ChangeHistory(polls).until(Long.MAX_VALUE))
                .extracting(step -> step.kind().name())
                .containsExactly("JOINS", "KNOWN", "IMPORTING", "MIGRATING", "KEYS", "OWNS", "KNOWN", "MOVED");
    }

    @Test
    void failoversAndCutsAreNoChanges() {
        for (Fault fault : List.of(new Fault.Partition(List.of("host01")), new Fault.KillHost("host02"))) {
            lab.inject(fault);
            lab.runFor(8 * SECOND);
            lab.inject(fault.healedBy().orElseThrow());
            lab.runFor(8 * SECOND);
        }

        assertThat(narrator.changeCount(lab.timeline())).isZero();
    }

    @Test
    void twoMastersMaySuspectANodeBeforeTheyTellEachOther() {
        lab.inject(new Fault.KillHost("host02"));
        lab.runFor(8 * SECOND);

        Narrator.Line second = narrator.explained(lab.timeline(), 0).stream()
                .filter(line -> line.sentence().why().contains("not told each other"))
                .findFirst()
                .orElseThrow();
        assertThat(said(second.timeMicros())).matches("[AC], [AC] suspect B, but have not told each other yet.");
        assertThat(said(second.timeMicros() - 1)).doesNotContain("each other");
    }
}
