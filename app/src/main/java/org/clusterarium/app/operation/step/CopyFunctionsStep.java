package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.clusterarium.app.operation.ServerFeatures;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;

/**
 * {@link PlanStep.CopyFunctions}, by their source code: what FUNCTION DUMP gives is read by servers of the same or a later version only. A library of
 * the same name that a person has loaded at the newcomer stays, and is told.
 */
final class CopyFunctionsStep extends NodeStep {
    private final PlanStep.CopyFunctions step;

    CopyFunctionsStep(StepContext context, PlanStep.CopyFunctions step) {
        super(context);
        this.step = step;
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(step.source(), "function|list").at(step.node(), "function|list", "function|load");
    }

    @Override
    public void begin() {
        askAll(
                List.of(
                        new Question(addressOf(step.source()), ServerFeatures.LIBRARIES),
                        new Question(addressOf(step.node()), ServerFeatures.LIBRARIES)),
                replies -> heard(replies.get(0), replies.get(1)));
    }

    private void heard(NodeReply atSource, NodeReply atNode) {
        boolean mayNotAsk =
                atSource instanceof NodeReply.Failure refusal && refusal.code().equals("NOPERM");
        if (!atSource.answered() || mayNotAsk) {
            fail(why(PlanObstacle.FUNCTIONS_UNKNOWN, step.source(), said(atSource)));
            return;
        }
        Map<String, String> present = ServerFeatures.libraries(atNode);
        Map<String, String> missing = new TreeMap<>();
        List<String> different = new ArrayList<>();
        ServerFeatures.libraries(atSource).forEach((name, code) -> {
            if (!present.containsKey(name)) {
                missing.put(name, code);
            } else if (!code.equals(present.get(name))) {
                different.add(name);
            }
        });
        if (different.isEmpty()) {
            load(missing);
        } else {
            fail(why(PlanObstacle.FUNCTIONS_DIFFER, step.node(), different));
        }
    }

    private void load(Map<String, String> libraries) {
        List<String> names = List.copyOf(libraries.keySet());
        List<NodeCommand> commands = libraries.values().stream()
                .map(code -> NodeCommand.of("FUNCTION", "LOAD", code))
                .toList();
        askInTurn(
                step.node(),
                commands,
                replies -> IntStream.range(0, replies.size())
                        .filter(i -> !replies.get(i).isOk())
                        .findFirst()
                        .ifPresentOrElse(
                                i -> fail(why(
                                        PlanObstacle.FUNCTION_NOT_TAKEN,
                                        step.node(),
                                        names.get(i),
                                        said(replies.get(i)))),
                                this::complete));
    }
}
