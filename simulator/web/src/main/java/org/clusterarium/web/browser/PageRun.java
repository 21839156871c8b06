package org.clusterarium.web.browser;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.KeyClient;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualTerminal;
import org.clusterarium.simulator.workload.WriteCheck;

/**
 * One run of a page's lab, with the experiments and slot moves in it. Equal moves at equal times give an equal run, however the frames of the browser slice the
 * time. Times are microseconds of the lab's clock.
 */
final class PageRun {
    private final VirtualLab lab;
    private final IntFunction<Experiment> experimentOfPage;
    private final WriteCheck writes;
    private final Map<Integer, VirtualExperiment> experiments = new HashMap<>();
    private final List<SlotTransfer> transfers = new ArrayList<>();
    private int latestPage = -1;
    private long experimentEndMicros;

    PageRun(Scenario scenario, IntFunction<Experiment> experimentOfPage) {
        lab = VirtualLab.form(new VirtualLab.Options("page", scenario));
        this.experimentOfPage = experimentOfPage;
        writes = new WriteCheck(lab::verifyWrites);
        experimentEndMicros = lab.nowMicros();
    }

    VirtualLab lab() {
        return lab;
    }

    /** Simulates up to the given time, or a few microseconds further if a step was due at its end. */
    void runTo(long micros) {
        while (lab.nowMicros() < micros) {
            long seenMicros = lab.latest().timeMicros();
            long until = transfers.stream().mapToLong(SlotTransfer::dueMicros).reduce(micros, Math::min);
            if (lab.tryRunUntil(
                    watched -> watched.latest().timeMicros() > seenMicros, Math.max(0, until - lab.nowMicros()))) {
                writes.startIfDue(lab.latest(), lab.timeline());
                drive(VirtualExperiment::advance);
                experiment(latestPage).ifPresent(VirtualExperiment::updateResult);
            }
            transfers.stream().filter(one -> one.dueMicros() <= lab.nowMicros()).forEach(SlotTransfer::advance);
        }
    }

    private void drive(Consumer<VirtualExperiment> step) {
        experiment(latestPage).filter(VirtualExperiment::isRunning).ifPresent(running -> {
            step.accept(running);
            experimentEndMicros = lab.nowMicros();
        });
    }

    /** Carries out a move now. */
    void carryOut(PageMove move) {
        // the events of this microsecond come first, as they will when the scenario is repeated
        lab.runFor(1);
        switch (move.kind()) {
            case FAULT -> lab.inject(move.fault());
            case SEND -> KeyClient.send(lab, move.details());
            case FOLLOW -> new VirtualTerminal(lab).type(Challenge.replicate(node(move.node(0)), node(move.node(1))));
            case SLOTS -> transfers.add(new SlotTransfer(lab, move.slots(), move.node(0)));
            case BEGIN -> {
                latestPage = move.page();
                experiments.put(latestPage, new VirtualExperiment(experimentOfPage.apply(latestPage), lab));
                experimentEndMicros = lab.nowMicros();
            }
            case SKIP -> drive(VirtualExperiment::skip);
            case STOP -> {
                drive(any -> experiments.remove(latestPage));
                experimentEndMicros = lab.nowMicros();
            }
            case CHECK -> {
                // the judge works on copies of the lab
            }
        }
    }

    private ClusterNode node(NodeId id) {
        return lab.latest().topology().node(id).orElseThrow();
    }

    /** The experiment of a lesson's page, if it was begun in this run and not given up. */
    Optional<VirtualExperiment> experiment(int page) {
        return Optional.ofNullable(experiments.get(page));
    }

    /** The page whose experiment was begun last; -1 if none was. */
    int latestPage() {
        return latestPage;
    }

    boolean isExperimenting() {
        return experiment(latestPage).filter(VirtualExperiment::isRunning).isPresent();
    }

    /** When the latest experiment ended, or else the run began. A challenge counts its moves from there. */
    long experimentEndMicros() {
        return experimentEndMicros;
    }

    List<SlotTransfer> transfers() {
        return transfers;
    }

    Optional<SlotTransfer> transferAt(long micros) {
        return transfers.stream().filter(one -> one.isRunningAt(micros)).findFirst();
    }
}
