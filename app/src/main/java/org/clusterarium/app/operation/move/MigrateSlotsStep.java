package org.clusterarium.app.operation.move;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.clusterarium.app.operation.NodeRoutes;
import org.clusterarium.app.operation.NodeStep;
import org.clusterarium.app.operation.RunnerOptions;
import org.clusterarium.app.operation.ServerCapabilities;
import org.clusterarium.app.operation.StepContext;
import org.clusterarium.app.operation.StepWork;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.operation.LegacyChunkMove;
import org.clusterarium.model.operation.MoveAction;
import org.clusterarium.model.operation.MoveAnswer;
import org.clusterarium.model.operation.MoveEnds;
import org.clusterarium.model.operation.MoveOptions;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OwnerEpochs;
import org.clusterarium.model.operation.SlotSituation;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/** A move of slots: asks both ends where the slots stand, then moves them. */
public final class MigrateSlotsStep implements StepWork {
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 2_000;
    private static final int MOST_DOUBLINGS = 5;
    private static final long BUS_PAUSE_MILLIS = 50;
    private static final int BUS_QUESTIONS = 200;
    /** Keys that are looked at before the first one moves; a big one beyond them takes a few timeouts. */
    private static final long MOST_WEIGHED = 200_000;

    private final SlotMove move;
    private final ClusterGateway gateway;
    private final NodeRoutes routes;
    private final ServerCapabilities capabilities;
    private final RunnerOptions options;
    private final Executor inbox;
    private final MigrateQueues lanes;
    private @Nullable LegacyChunkMove chunk;
    private boolean stopping;
    private boolean stoppedEarly;
    private int questions;
    private int openSlots;
    private @Nullable Reason failure;

    /** @param lanes in which the keys of all moves of the operation leave */
    public MigrateSlotsStep(SlotMove move, StepContext context, MigrateQueues lanes) {
        this.move = move;
        this.gateway = context.gateway();
        this.routes = context.routes();
        this.capabilities = context.capabilities();
        this.options = context.options();
        this.inbox = context.inbox();
        this.lanes = lanes;
    }

    /** Asks both ends; to be called once. */
    public void start() {
        CompletableFuture<NodeReply> source = view(move.source());
        CompletableFuture<NodeReply> target = view(move.target());
        source.thenCombine(target, (one, other) -> (Runnable) () -> begin(one, other))
                .exceptionally(lost -> () -> failure = Reason.of(PlanObstacle.NO_REPLY, Failures.message(lost)))
                .thenAccept(inbox::execute);
    }

    @Override
    public void stop() {
        stopping = true;
        if (chunk != null) {
            chunk.stop();
        }
    }

    @Override
    public void send() {
        if (chunk == null) {
            return;
        }
        MigrateQueue queue = lanes.of(move.source());
        Map<Envelope, List<MoveAction>> envelopes = new LinkedHashMap<>();
        for (LegacyChunkMove.Command command : chunk.take(queue.size())) {
            if (command.action() instanceof MoveAction.Travel travel) {
                queue.add(travel, answer -> answered(travel, answer));
            } else {
                envelopes
                        .computeIfAbsent(
                                new Envelope(command.action().node(), command.attempt()), first -> new ArrayList<>())
                        .add(command.action());
            }
        }
        envelopes.forEach((envelope, actions) -> dispatch(actions, envelope.attempt()));
    }

    /** What leaves together. */
    private record Envelope(NodeId node, int attempt) {}

    @Override
    public boolean isFinished() {
        return failure != null || stoppedEarly || chunk != null && chunk.isFinished();
    }

    @Override
    public boolean isComplete() {
        return failure == null && chunk != null && chunk.isComplete();
    }

    @Override
    public Optional<Reason> failure() {
        if (chunk == null || chunk.failures().isEmpty()) {
            return Optional.ofNullable(failure);
        }
        return Optional.of(Reason.of(
                PlanObstacle.SLOTS_FAILED,
                SlotSet.ofSlots(chunk.failures().keySet()).toString(),
                chunk.failures().values().stream().distinct().toList()));
    }

    @Override
    public int doneSlots() {
        return chunk == null ? 0 : chunk.doneSlots();
    }

    @Override
    public long movedKeys() {
        return chunk == null ? 0 : chunk.movedKeys();
    }

    private CompletableFuture<NodeReply> view(NodeId node) {
        return gateway.send(routes.addressOf(node), NodeStep.VIEW).toCompletableFuture();
    }

    private void begin(NodeReply sourceReply, NodeReply targetReply) {
        try {
            ClusterTopology fromSource = topology(sourceReply, move.source());
            ClusterTopology fromTarget = topology(targetReply, move.target());
            ClusterNode source = NodeStep.itself(fromSource, move.source());
            ClusterNode target = NodeStep.itself(fromTarget, move.target());
            requireMaster(target);
            if (!source.isMaster()) {
                requireEmptied(source, target, fromTarget);
            } else if (!OwnerEpochs.canWin(source, target, fromTarget)) {
                askLater();
                return;
            }
            MoveEnds ends = new MoveEnds(source.id(), target.id(), routes.others(source.id(), target.id()));
            Map<Integer, SlotSituation> situations = new HashMap<>();
            Map<SlotSituation, BitSet> slots = new EnumMap<>(SlotSituation.class);
            move.slots().stream().forEach(slot -> {
                SlotSituation situation =
                        SlotSituation.of(slot, source, target, thirdOwner(slot, fromSource, fromTarget));
                situations.put(slot, situation);
                slots.computeIfAbsent(situation, first -> new BitSet()).set(slot);
            });
            Function<MoveOptions, LegacyChunkMove> begun = how -> new LegacyChunkMove(
                    move.slots(), ends, slot -> situations.getOrDefault(slot, SlotSituation.ELSEWHERE), how, openSlots);
            SlotSet untouched = SlotSet.ofBits(slots.getOrDefault(SlotSituation.FRESH, new BitSet()));
            SlotSet open = SlotSet.ofBits(slots.getOrDefault(SlotSituation.OPEN, new BitSet()))
                    .plus(SlotSet.ofBits(slots.getOrDefault(SlotSituation.COPYING, new BitSet())));
            remind(
                    LostOwners.of(target, fromTarget, fromSource),
                    () -> limitOpenSlots(() -> weigh(how -> open(how, begun, untouched, open))));
        } catch (IllegalStateException | MalformedReplyException e) {
            failure = e instanceof RefusedException refused
                    ? refused.reason()
                    : Reason.of(PlanObstacle.SAID, String.valueOf(e.getMessage()));
        }
    }

    /** A target that does not know who owns what it imports would take no key. */
    private void remind(List<NodeCommand> owners, Runnable then) {
        if (owners.isEmpty()) {
            then.run();
        } else {
            gateway.sendAll(routes.addressOf(move.target()), owners)
                    .exceptionally(lost -> List.of())
                    .thenRun(() -> inbox.execute(then));
        }
    }

    /** At a slow pace no more are open than can soon be closed. */
    private void limitOpenSlots(Runnable then) {
        OperationPace pace = lanes.pace();
        if (!pace.isLimited()) {
            openSlots = capabilities.openSlots(move, options.openSlots());
            then.run();
            return;
        }
        new SlotKeys(gateway, options.move().databases())
                .at(routes.addressOf(move.source()), move.slots())
                .thenAccept(keys -> inbox.execute(() -> {
                    openSlots = pace.openSlots(keys.values(), options.openSlots());
                    then.run();
                }));
    }

    /** Finds big keys while those of the step before still travel. */
    private void weigh(Consumer<MoveOptions> then) {
        // a slot is relayed in one piece, which a slow pace does not permit
        boolean isFast = lanes.throttle().mostKeys() >= SlotRelay.MOST_KEYS;
        MoveOptions how = options.move()
                .withRelay(
                        isFast && capabilities.canRelay(move), options.relayed().contains(move.source()));
        if (!capabilities.mayHoldBigKeys(move.source())) {
            then.accept(how);
            return;
        }
        new KeyWeights(gateway, how.databases(), ScanPace.FREE)
                .at(routes.addressOf(move.source()), move.slots(), MOST_WEIGHED)
                .thenAccept(found -> inbox.execute(() -> {
                    Optional<KeyWeights.Heavy> stalling = options.accepted().contains(PlanObstacle.KEY_STALLS)
                            ? Optional.empty()
                            : found.stalling(capabilities.nodeTimeoutMillis(move.source()));
                    stalling.ifPresentOrElse(
                            key -> failure = Reason.of(PlanObstacle.KEY_STALLS, key.facts(move.source())),
                            () -> then.accept(how.withBigKeys(found.bigKeys())));
                }));
    }

    /**
     * Begins with the slots, unless the target has keys of untouched ones that would be overwritten or come to life. Copies in open ones that
     * another process left there are overwritten only if they are the same.
     */
    private void open(MoveOptions how, Function<MoveOptions, LegacyChunkMove> begun, SlotSet untouched, SlotSet open) {
        NodeAddress target = routes.addressOf(move.target());
        SlotSet inQuestion = how.replace() ? SlotSet.EMPTY : untouched;
        SlotSet ofOthers = how.replace() || how.ownCopies() ? SlotSet.EMPTY : open;
        StrayKeys.at(target, inQuestion, new SlotKeys(gateway, how.databases()))
                .thenCombine(
                        new SameCopies(routes.addressOf(move.source()), target, gateway, how.databases()).of(ofOthers),
                        (complaint, same) -> (Runnable) () -> {
                            failure = complaint.orElse(null);
                            boolean isOurs = how.ownCopies() || !ofOthers.isEmpty() && same;
                            chunk = complaint.isEmpty() ? begun.apply(how.withOwnCopies(isOurs)) : null;
                            if (stopping && chunk != null) {
                                chunk.stop();
                            }
                        })
                .thenAccept(inbox::execute);
    }

    private void askLater() {
        if (++questions == BUS_QUESTIONS) {
            failure = Reason.of(PlanObstacle.BUS_IS_DEAF, move.target(), move.source());
        } else if (stopping) {
            stoppedEarly = true;
        } else {
            CompletableFuture.delayedExecutor(BUS_PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> inbox.execute(() -> start()));
        }
    }

    private static ClusterTopology topology(NodeReply reply, NodeId node) {
        return reply.text()
                .map(ClusterNodesParser::parse)
                .orElseThrow(() -> new RefusedException(
                        reply instanceof NodeReply.Unreachable
                                ? PlanObstacle.GIVES_NO_ANSWER
                                : PlanObstacle.HIDES_ITS_VIEW,
                        node,
                        Reason.said(reply)));
    }

    private static void requireMaster(ClusterNode node) {
        if (!node.isMaster()) {
            throw new RefusedException(PlanObstacle.NO_MASTER_ANY_MORE, node.id());
        }
    }

    /** A master whose last slot has left may follow the new owner. One that was replaced has its slots with a third node. */
    private void requireEmptied(ClusterNode source, ClusterNode target, ClusterTopology fromTarget) {
        SlotSet elsewhere = fromTarget.assignedSlots().minus(target.slots());
        if (!move.slots().and(elsewhere).isEmpty()) {
            requireMaster(source);
        }
    }

    private Optional<NodeId> thirdOwner(int slot, ClusterTopology fromSource, ClusterTopology fromTarget) {
        for (ClusterTopology view : List.of(fromSource, fromTarget)) {
            for (ClusterNode node : view.nodes()) {
                if (node.slots().contains(slot) && isThird(node.id())) {
                    return Optional.of(node.id());
                }
            }
        }
        return Optional.empty();
    }

    private void dispatch(List<MoveAction> actions, int attempt) {
        if (attempt == 0) {
            sendNow(actions);
            return;
        }
        long pause = FIRST_PAUSE_MILLIS << Math.min(MOST_DOUBLINGS, attempt - 1);
        CompletableFuture.delayedExecutor(Math.min(LONGEST_PAUSE_MILLIS, pause), TimeUnit.MILLISECONDS)
                .execute(() -> inbox.execute(() -> sendNow(actions)));
    }

    private boolean isThird(NodeId node) {
        return !node.equals(move.source()) && !node.equals(move.target());
    }

    private void sendNow(List<MoveAction> actions) {
        NodeId node = actions.get(0).node();
        if (isThird(node) && lanes.silent().contains(node)) {
            MoveAnswer silence = new MoveAnswer.Unknown("it did not answer before", false);
            inbox.execute(() -> actions.forEach(action -> answered(action, silence)));
            return;
        }
        lanes.messenger()
                .send(actions)
                .thenAccept(answers -> inbox.execute(() -> {
                    for (int i = 0; i < actions.size(); i++) {
                        answered(actions.get(i), answers.get(i));
                    }
                }));
    }

    private void answered(MoveAction action, MoveAnswer answer) {
        if (isThird(action.node()) && answer instanceof MoveAnswer.Unknown lost && lost.late()) {
            lanes.silent().add(action.node());
        }
        if (action.node().equals(move.target())) {
            lanes.of(move.source()).heard(move.target(), answer);
        }
        if (chunk != null) {
            chunk.answered(action, answer);
        }
    }

    /**
     * Looks for keys that a target holds of slots that it does not own, before the first of the slots is opened. MIGRATE would stumble over some of
     * them (BUSYKEY) in the middle, and the others would come to life with the slot. What appears at the target later can only come from the move, so
     * that a resumed move may replace copies without a question.
     */
    static final class StrayKeys {
        private StrayKeys() {}

        /** Empty if there are none; also if the target does not answer or its user may not count, for then MIGRATE will tell. */
        static CompletionStage<Optional<Reason>> at(NodeAddress target, SlotSet slots, SlotKeys counter) {
            return counter.at(target, slots).thenCompose(found -> {
                if (found.isEmpty()) {
                    return CompletableFuture.completedStage(Optional.empty());
                }
                long keys = found.values().stream().mapToLong(Long::longValue).sum();
                int slot = found.keySet().iterator().next();
                return counter.one(target, slot)
                        .thenApply(key -> Optional.of(Reason.of(
                                PlanObstacle.KEYS_IN_THE_WAY,
                                target.hostAndPort(),
                                keys,
                                SlotSet.ofSlots(found.keySet()).toString(),
                                PlanObstacle.oneIs(key))));
            });
        }
    }
}
