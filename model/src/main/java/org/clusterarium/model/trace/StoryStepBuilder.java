package org.clusterarium.model.trace;

import java.util.Optional;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.jspecify.annotations.Nullable;

/** Builds a {@link StoryStep}. */
final class StoryStepBuilder {
    private final StoryKind kind;
    private final long timeMicros;
    private @Nullable NodeId subject;
    private @Nullable NodeId actor;
    private @Nullable Fault fault;
    private @Nullable ParsedSentinelEvent news;
    private StoryStep.@Nullable RejectionReason handicap;
    private @Nullable WriteObstacle obstacle;
    private int count;
    private int needed;
    private long epoch;
    private long durationMicros;

    StoryStepBuilder(StoryKind kind, TraceEvent event) {
        this(kind, event.timeMicros());
    }

    StoryStepBuilder(StoryKind kind, long timeMicros) {
        this.kind = kind;
        this.timeMicros = timeMicros;
    }

    StoryKind kind() {
        return kind;
    }

    StoryStepBuilder subject(NodeId node) {
        subject = node;
        return this;
    }

    StoryStepBuilder actor(NodeId node) {
        actor = node;
        return this;
    }

    StoryStepBuilder fault(Fault cause) {
        fault = cause;
        return this;
    }

    StoryStepBuilder news(ParsedSentinelEvent published) {
        news = published;
        return this;
    }

    StoryStepBuilder handicap(StoryStep.RejectionReason reason) {
        handicap = reason;
        return this;
    }

    StoryStepBuilder obstacle(WriteObstacle reason) {
        obstacle = reason;
        return this;
    }

    StoryStepBuilder count(int reached, int wanted) {
        count = reached;
        needed = wanted;
        return this;
    }

    StoryStepBuilder epoch(long number) {
        epoch = number;
        return this;
    }

    StoryStepBuilder duration(long micros) {
        durationMicros = micros;
        return this;
    }

    StoryStep since(long startMicros) {
        return new StoryStep(
                kind,
                timeMicros,
                timeMicros - startMicros,
                Optional.ofNullable(subject),
                Optional.ofNullable(actor),
                Optional.ofNullable(fault),
                Optional.ofNullable(news),
                Optional.ofNullable(handicap),
                Optional.ofNullable(obstacle),
                count,
                needed,
                epoch,
                durationMicros);
    }
}
