package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.app.engine.operation.ServerFeatures;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;

/**
 * {@link PlanStep.CopyFunctions}. Copies source code, because only the same or a later version can read FUNCTION DUMP.
 * If the new node has a different library of the same name, it is kept and the step fails naming it.
 */
record CopyFunctionsStep(PlanStep.CopyFunctions step) implements Step {
    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.source(), "function|list").at(step.node(), "function|list", "function|load");
    }

    @Override
    public void run(StepIo io) {
        Map<String, String> missing = missingLibraries(io);
        List<String> names = List.copyOf(missing.keySet());
        List<NodeReply> replies = io.ask(
                step.node(),
                missing.values().stream()
                        .map(code -> NodeCommand.of("FUNCTION", "LOAD", code))
                        .toList());
        for (int i = 0; i < replies.size(); i++) {
            if (!replies.get(i).isOk()) {
                throw new RefusedException(
                        StepObstacle.FUNCTION_NOT_TAKEN, step.node(), names.get(i), Reason.fromReply(replies.get(i)));
            }
        }
    }

    /** The code of the libraries that only the source has, by name. */
    private Map<String, String> missingLibraries(StepIo io) {
        NodeReply atSource = io.ask(step.source(), ServerFeatures.LIBRARIES);
        boolean mayNotAsk =
                atSource instanceof NodeReply.Error refusal && refusal.code().equals("NOPERM");
        if (!atSource.answered() || mayNotAsk) {
            throw new RefusedException(StepObstacle.FUNCTIONS_UNKNOWN, step.source(), Reason.fromReply(atSource));
        }
        Map<String, String> present = ServerFeatures.libraries(io.ask(step.node(), ServerFeatures.LIBRARIES));
        Map<String, String> missing = new TreeMap<>();
        List<String> different = new ArrayList<>();
        ServerFeatures.libraries(atSource).forEach((name, code) -> {
            if (!present.containsKey(name)) {
                missing.put(name, code);
            } else if (!code.equals(present.get(name))) {
                different.add(name);
            }
        });
        if (!different.isEmpty()) {
            throw new RefusedException(StepObstacle.FUNCTIONS_DIFFER, step.node(), different);
        }
        return missing;
    }
}
