package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;

/**
 * The questions that a step has sent last. A server that hangs holds a step up for half a minute, and the user should learn which one it is.
 *
 * @param replies in the order of the questions
 * @param sent the time since the step began
 */
record OpenQuestions(List<Question> questions, List<CompletableFuture<NodeReply>> replies, Duration sent) {
    static final OpenQuestions NONE = new OpenQuestions(List.of(), List.of(), Duration.ZERO);

    private static final Duration OVERDUE = Duration.ofSeconds(5);

    Optional<Question> firstOpen() {
        return IntStream.range(0, questions.size())
                .filter(i -> !replies.get(i).isDone())
                .mapToObj(questions::get)
                .findFirst();
    }

    Duration untilOverdue(Duration now) {
        return sent.plus(OVERDUE).minus(now);
    }

    /** Names the first server that has not answered for five seconds, and its command. */
    Optional<Reason> overdue(Duration now) {
        return untilOverdue(now).isPositive()
                ? Optional.empty()
                : firstOpen()
                        .map(open -> Reason.of(
                                StepObstacle.GIVES_NO_ANSWER,
                                open.node().hostAndPort(),
                                open.command().words()));
    }
}
