package org.clusterarium.model.plan;

import java.util.List;
import java.util.stream.Stream;

/** The code of a {@link Reason}. Each subject has an enum. Journals and JSON answers have only the name, so no two codes may share one. */
public sealed interface ReasonCode
        permits PlanObstacle,
                CheckResult,
                CopyObstacle,
                SentinelObstacle,
                ConfigObstacle,
                FixObstacle,
                Drift,
                Leftover,
                StepObstacle,
                MoveObstacle,
                AtomicObstacle,
                LockObstacle,
                PodObstacle {
    String name();

    /** The English template, with placeholders such as {@code {0}}. */
    String sentence();

    /** The codes of all subjects. */
    static List<ReasonCode> all() {
        return Stream.of(ReasonCode.class.getPermittedSubclasses())
                .flatMap(subject -> Stream.of(subject.getEnumConstants()))
                .map(ReasonCode.class::cast)
                .toList();
    }
}
