package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.KeyTrail.Copy;
import org.clusterarium.model.trace.KeyTrail.Hop;
import org.clusterarium.model.trace.KeyTrail.Loss;
import org.clusterarium.model.trace.KeyTrail.Write;
import org.clusterarium.model.trace.TraceEvent.KeyCommand;
import org.clusterarium.model.trace.TraceEvent.KeyCopies;
import org.clusterarium.model.trace.TraceEvent.KeyCopy;
import org.clusterarium.model.trace.TraceEvent.KeyReply;

/** Makes a {@link KeyTrail} from events in their order. */
final class KeyTrailBuilder {
    /** A client follows a redirect within this time. The same command sent later counts as a new one. */
    private static final long REDIRECTION_MICROS = 1_000_000;

    private final List<Hop> hops = new ArrayList<>();
    private final Map<NodeId, Copy> copies = new LinkedHashMap<>();
    private Optional<Write> write = Optional.empty();
    private Optional<Loss> loss = Optional.empty();
    /** The master that should have the write. */
    private Optional<NodeId> expectedMaster = Optional.empty();
    /** Whether that master is a new one, or has restarted. Otherwise only another client can have changed the key. */
    private boolean isAtRisk;
    /** Whether another client has changed the key since. No failure can lose the write then. */
    private boolean isOverwritten;

    private long lastFaultMicros = Long.MIN_VALUE;
    private long lastEventMicros = Long.MIN_VALUE;

    Optional<KeyTrail> trail() {
        return hops.isEmpty()
                ? Optional.empty()
                : Optional.of(new KeyTrail(List.copyOf(hops), copies, write, loss, lastFaultMicros, lastEventMicros));
    }

    void add(TraceEvent event) {
        if (event instanceof KeyCommand command) {
            add(command);
        } else if (event instanceof KeyCopies seen) {
            if (isFollowed(seen.key())) {
                add(seen);
            }
        } else if (!hops.isEmpty()) {
            lastEventMicros = event.timeMicros();
            applyClusterEvent(event);
        }
    }

    private boolean isFollowed(String key) {
        return !hops.isEmpty() && hops.getLast().latest().key().equals(key);
    }

    private void applyClusterEvent(TraceEvent event) {
        switch (event) {
            case TraceEvent.FaultInjected it -> lastFaultMicros = it.timeMicros();
            case TraceEvent.Promoted it -> replaceMaster(it.formerMaster(), it.node());
            case TraceEvent.BecameReplica it -> replaceMaster(it.node(), it.master());
            case TraceEvent.ProcessChanged it
            when it.state() == ProcessState.KILLED -> replaceMaster(it.node(), it.node());
            default -> {}
        }
    }

    private void replaceMaster(NodeId former, NodeId successor) {
        if (expectedMaster.equals(Optional.of(former))) {
            expectedMaster = Optional.of(successor);
            isAtRisk = !isOverwritten;
        }
    }

    private void add(KeyCommand command) {
        if (command.reply() == KeyReply.PENDING) {
            begin(command);
        } else if (isFollowed(command.key())) {
            KeyCommand open = hops.getLast().latest();
            if (open.node().equals(command.node()) && open.words().equals(command.words())) {
                hops.add(new Hop(hops.removeLast().sentMicros(), command));
            }
            if (command.reply() == KeyReply.DONE) {
                acknowledge(command);
            }
        }
    }

    private void begin(KeyCommand command) {
        if (!isFollowed(command.key())) {
            copies.clear();
            write = Optional.empty();
            loss = Optional.empty();
            expectedMaster = Optional.empty();
            hops.clear();
        } else if (!redirects(hops.getLast().latest(), command)) {
            hops.clear();
        }
        hops.add(new Hop(command.timeMicros(), command));
    }

    private static boolean redirects(KeyCommand answer, KeyCommand next) {
        return (answer.reply() == KeyReply.MOVED || answer.reply() == KeyReply.ASK)
                && answer.words().equals(next.words())
                && !answer.node().equals(next.node())
                && next.timeMicros() - answer.timeMicros() < REDIRECTION_MICROS;
    }

    private void acknowledge(KeyCommand command) {
        Optional<String> value = command.words().stream().skip(2).findFirst();
        write = Optional.of(new Write(command.node(), value));
        loss = Optional.empty();
        expectedMaster = Optional.of(command.node());
        isAtRisk = false;
        isOverwritten = false;
        recordValue(command.node(), value, command.timeMicros(), Optional.empty());
    }

    private void add(KeyCopies seen) {
        boolean hasChanged = false;
        for (KeyCopy copy : seen.copies()) {
            Optional<NodeId> source = copy.master()
                    .or(() -> expectedMaster)
                    .filter(other -> isWritten(copy) && !other.equals(copy.node()));
            boolean hadWrite = Optional.ofNullable(copies.get(copy.node()))
                    .filter(old -> write.map(Write::value).equals(Optional.of(old.value())))
                    .isPresent();
            hasChanged |= recordValue(copy.node(), copy.value(), seen.timeMicros(), source) && hadWrite;
        }
        long lostMicros = loss.isPresent() && !hasChanged ? loss.get().timeMicros() : seen.timeMicros();
        seen.copies().stream()
                .filter(copy -> expectedMaster.equals(Optional.of(copy.node()))
                        && copy.master().isEmpty())
                .findFirst()
                .ifPresent(own -> checkForLoss(own, seen, lostMicros));
    }

    private void checkForLoss(KeyCopy own, KeyCopies seen, long lostMicros) {
        isOverwritten = !isAtRisk
                && seen.copies().stream().noneMatch(copy -> copy.master().isEmpty() && isWritten(copy));
        if (isWritten(own)) {
            isAtRisk = false;
            loss = Optional.empty();
        } else if (isAtRisk) {
            loss = Optional.of(new Loss(lostMicros, loss.map(Loss::master).orElse(own.node())));
        } else {
            // expect the key on another master that has the value, because its slot may have moved
            seen.copies().stream()
                    .filter(copy -> copy.master().isEmpty() && isWritten(copy))
                    .findFirst()
                    .ifPresent(copy -> expectedMaster = Optional.of(copy.node()));
        }
    }

    private boolean isWritten(KeyCopy copy) {
        return write.filter(known -> known.value().equals(copy.value())).isPresent();
    }

    /** Records a node's value and returns whether it changed. */
    private boolean recordValue(NodeId node, Optional<String> value, long micros, Optional<NodeId> source) {
        Optional<String> before = Optional.ofNullable(copies.get(node)).flatMap(Copy::value);
        if (!before.equals(value)) {
            copies.put(node, new Copy(value, before, micros, source));
        }
        return !before.equals(value);
    }
}
