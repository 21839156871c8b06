package org.clusterarium.app.cli.operation;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.operation.run.OperationListener;
import org.clusterarium.app.engine.operation.run.OperationRun;
import org.clusterarium.app.engine.session.PlainNames;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * Pauses an operation while the user works on a host, and continues it after a line of input. If a server came back in a different state, the user must type "yes".
 * At the end of the input the operation is paused for {@code cluster resume}.
 */
final class HandOverPrompt implements OperationListener {
    private final Console console;
    private final OperationRun run;
    private final BufferedReader lines;
    /** The current prompt; empty while the operation does not wait for the user. */
    private String question = "";

    private boolean needsYes;
    private boolean isReading;

    HandOverPrompt(Console console, InputStream in, OperationRun run) {
        this.run = run;
        this.console = console;
        this.lines = new BufferedReader(new InputStreamReader(in, Charset.defaultCharset()));
    }

    @Override
    public synchronized void progressed(Progress progress) {

        String before = question;
        question = progress.waitsForPerson() ? question(progress) : "";
        needsYes = progress.awaited().isPresent();
        if (question.isEmpty() || question.equals(before)) {
            return;
        }
        console.note(question);
        notifyAll();
        if (!isReading) {
            isReading = true;
            Thread.ofVirtual().name("hand-over").start(this::read);
        }
    }

    private static String question(Progress progress) {
        Plan plan = progress.state().operation().plan();
        return progress.awaited()
                .map(
                        why -> ConfigObstacle.isAboutApplications(why)
                                ? why.text() + ". Then type yes."
                                : "Please check: " + new PlainNames(ClusterTopology.EMPTY, plan.nodes()).in(why.text())
                                        + ". The operation goes on as soon as that is corrected. To go on with it as it is, type yes.")
                .orElseGet(() -> handedOver(progress, plan));
    }

    private static String handedOver(Progress progress, Plan plan) {
        OperationStep currentStep = progress.state().steps(StepStatus.BEGUN).stream()
                .filter(HandOverPrompt::isHandOver)
                .findFirst()
                .orElseThrow();
        List<OperationStep> all = progress.state().operation().steps().stream()
                .filter(HandOverPrompt::isHandOver)
                .toList();
        String turn = all.size() == 1 ? "" : (all.indexOf(currentStep) + 1) + " of " + all.size() + ": ";
        if (currentStep.step() instanceof SentinelStep.Restart sentinel) {
            return turn + "Restart the Sentinel " + sentinel.sentinel().hostAndPort() + " now, then press Enter.";
        }
        PlanStep.HandOver work = (PlanStep.HandOver) currentStep.step();
        String nodes = work.nodes().stream()
                .flatMap(id -> plan.node(id).stream())
                .map(node -> node.address().hostAndPort())
                .collect(Collectors.joining(", "));
        boolean isHost = plan.nodes().stream().anyMatch(node -> node.host().equals(work.host()));
        // the host of a single node may still run masters
        return turn
                + (work.nodes().size() == 1
                        ? "Work on " + nodes + " now. It is not a master. Start it again, then press Enter."
                        : "Work on " + (isHost ? "host " : "") + work.host() + " now: " + nodes
                                + ". No master is among these nodes. Start them again, then press Enter.");
    }

    private static boolean isHandOver(OperationStep step) {
        return step.step() instanceof PlanStep.HandOver
                || step.step() instanceof SentinelStep.Restart sentinel && !sentinel.withHost();
    }

    private void read() {
        try {
            String line = lines.readLine();
            while (line != null && !isAnswer(line)) {
                line = lines.readLine();
            }
            synchronized (this) {
                isReading = false;
            }
            if (line == null) {
                run.pause();
            } else {
                run.proceed();
            }
        } catch (IOException e) {
            run.pause();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the line answers the current prompt. If that prompt was resolved in the meantime, this waits and applies the line to the next one. */
    private synchronized boolean isAnswer(String line) throws InterruptedException {
        while (question.isEmpty()) {
            wait();
        }
        return !needsYes || line.strip().equalsIgnoreCase("yes");
    }
}
