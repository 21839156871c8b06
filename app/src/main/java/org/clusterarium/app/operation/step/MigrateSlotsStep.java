package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.clusterarium.app.operation.KeyWeights;
import org.clusterarium.app.operation.KeyWeights.ScanPace;
import org.clusterarium.app.operation.NodeRoutes;
import org.clusterarium.app.operation.RunnerOptions;
import org.clusterarium.app.operation.ServerCapabilities;
import org.clusterarium.app.operation.SlotCommands;
import org.clusterarium.app.operation.SlotKeys;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OwnerEpochs;
import org.clusterarium.model.operation.SlotMigration;
import org.clusterarium.model.operation.SlotMigration.Request;
import org.clusterarium.model.operation.SlotMigrationPipeline;
import org.clusterarium.model.operation.SlotMigrationPipeline.MoveOptions;
import org.clusterarium.model.operation.SlotSituation;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * {@link PlanStep.MoveSlots} by SETSLOT and MIGRATE. It asks both ends where the slots stand, and checks that the move harms no key. Then it sends the
 * commands that {@link SlotMigration} makes.
 */
final class MigrateSlotsStep extends NodeStep {
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 2_000;
    private static final int MOST_DOUBLINGS = 5;
    private static final long BUS_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int BUS_QUESTIONS = 200;

    /** Keys that are looked at before the first one moves; a big one beyond them takes a few timeouts. */
    private static final long MOST_WEIGHED = 200_000;

    private final SlotMove move;
    private final ServerCapabilities capabilities;
    private final RunnerOptions options;
    private final SlotKeys counter;
    private final Map<Integer, SlotSituation> situations = new HashMap<>();
    private @Nullable SlotMigrationPipeline pipeline;
    private int questions;
    private int openSlots;

    MigrateSlotsStep(StepContext context, PlanStep.MoveSlots step) {
        super(context);
        move = step.move();
        capabilities = context.capabilities();
        options = context.options();
        counter = new SlotKeys(context.gateway(), capabilities.databases());
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(move.source(), "cluster|nodes", "cluster|setslot", "cluster|getkeysinslot", "migrate")
                .allDatabases(move.source());
        rights.at(move.target(), "cluster|nodes", "cluster|setslot", "cluster|countkeysinslot")
                .takesKeys(move.target());
        boolean isOpen = Stream.of(move.source(), move.target())
                .flatMap(end -> context().now().node(end).stream())
                .anyMatch(end -> !end.markedSlots().and(move.slots()).isEmpty());
        if (isOpen && !options.move().replace() && !options.move().ownCopies()) {
            // another process began with it, and may have left copies: those that are the same are sent again
            rights.at(move.source(), "dump").at(move.target(), "asking", "exists", "dump");
        }
    }

    @Override
    public void begin() {
        askEach(
                List.of(addressOf(move.source()), addressOf(move.target())),
                VIEW,
                views -> look(topology(views.get(0), move.source()), topology(views.get(1), move.target())));
    }

    private static ClusterTopology topology(NodeReply reply, NodeId node) {
        PlanObstacle otherwise = reply.answered() ? PlanObstacle.HIDES_ITS_VIEW : PlanObstacle.GIVES_NO_ANSWER;
        return reply.text()
                .map(ClusterNodesParser::parse)
                .orElseThrow(() -> new RefusedException(otherwise, node, said(reply)));
    }

    private void look(ClusterTopology fromSource, ClusterTopology fromTarget) {
        ClusterNode source = itself(fromSource, move.source());
        ClusterNode target = itself(fromTarget, move.target());
        // A master whose last slot has left may follow the new owner.
        // One that was replaced has its slots with a third node.
        boolean isReplaced = !source.isMaster()
                && !move.slots()
                        .and(fromTarget.assignedSlots().minus(target.slots()))
                        .isEmpty();
        if (!target.isMaster() || isReplaced) {
            fail(why(PlanObstacle.NO_MASTER_ANY_MORE, target.isMaster() ? source.id() : target.id()));
        } else if (!source.isMaster() || OwnerEpochs.canWin(source, target, fromTarget)) {
            move.slots().stream()
                    .forEach(slot -> situations.put(
                            slot, SlotSituation.of(slot, source, target, thirdOwner(slot, fromSource, fromTarget))));
            askInTurn(move.target(), lostOwners(target, fromTarget, fromSource), told -> limitOpenSlots());
        } else if (++questions == BUS_QUESTIONS) {
            fail(why(PlanObstacle.BUS_IS_DEAF, move.target(), move.source()));
        } else {
            later(BUS_PAUSE_NANOS, this::begin);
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

    private boolean isThird(NodeId node) {
        return !node.equals(move.source()) && !node.equals(move.target());
    }

    /**
     * Tells the target who owns slots that it imports, which it does not hear by the bus ({@code cluster.c}, clusterUpdateSlotsConfigWith). After a failover
     * of the source it thinks that they have no owner, and serves no slot at all.
     */
    private static List<NodeCommand> lostOwners(
            ClusterNode target, ClusterTopology fromTarget, ClusterTopology fromSource) {
        SlotSet importing = SlotSet.ofSlots(target.openSlots().stream()
                .filter(open -> open.direction() == OpenSlot.Direction.IMPORTING)
                .map(OpenSlot::slot)
                .toList());
        List<NodeCommand> commands = new ArrayList<>();
        for (ClusterNode owner : fromSource.masters()) {
            SlotSet unknown = owner.slots()
                    .and(importing)
                    .minus(fromTarget.slotsOf(owner.id()))
                    .minus(target.slots());
            if (!unknown.isEmpty() && !owner.id().equals(target.id())) {
                commands.addAll(
                        SlotCommands.setSlots(unknown, "NODE", owner.id().value()));
            }
        }
        return commands;
    }

    /** At a slow pace no more are open than can soon be closed. */
    private void limitOpenSlots() {
        OperationPace pace = context().throttle().pace();
        if (pace.isLimited()) {
            hear(counter.at(addressOf(move.source()), move.slots()), keys -> {
                openSlots = pace.openSlots(keys.values(), options.openSlots());
                weigh();
            });
        } else {
            openSlots = capabilities.openSlots(move, options.openSlots());
            weigh();
        }
    }

    /** Finds big keys while those of the step before still travel. */
    private void weigh() {
        // a slot is relayed in one piece, which a slow pace does not permit
        boolean isFast = context().throttle().mostKeys() >= SlotRelay.MOST_KEYS;
        MoveOptions how = options.move()
                .withDatabases(capabilities.databases())
                .withRelay(
                        isFast && capabilities.canRelay(move), options.relayed().contains(move.source()));
        if (!capabilities.mayHoldBigKeys(move.source())) {
            checkTarget(how);
            return;
        }
        KeyWeights weights = new KeyWeights(context().gateway(), how.databases(), ScanPace.FREE);
        hear(
                weights.at(addressOf(move.source()), move.slots(), MOST_WEIGHED),
                found -> found.stalling(capabilities.nodeTimeoutMillis(move.source()))
                        .filter(key -> !options.accepted().contains(PlanObstacle.KEY_STALLS))
                        .ifPresentOrElse(
                                key -> fail(why(PlanObstacle.KEY_STALLS, key.facts(move.source()))),
                                () -> checkTarget(how.withBigKeys(found.bigKeys()))));
    }

    /**
     * Refuses keys that the target has of untouched slots: MIGRATE would stop at some of them (BUSYKEY), and the others would come to life with the slot.
     * What appears there later can only come from the move. If the target does not count them for us, MIGRATE will tell.
     */
    private void checkTarget(MoveOptions how) {
        NodeAddress target = addressOf(move.target());
        hear(counter.at(target, how.replace() ? SlotSet.EMPTY : slots(SlotSituation.FRESH)), found -> {
            if (found.isEmpty()) {
                compareCopies(how);
                return;
            }
            long keys = found.values().stream().mapToLong(Long::longValue).sum();
            String slots = SlotSet.ofSlots(found.keySet()).toString();
            hear(
                    counter.one(target, found.keySet().iterator().next()),
                    key -> fail(why(
                            PlanObstacle.KEYS_IN_THE_WAY, target.hostAndPort(), keys, slots, PlanObstacle.oneIs(key))));
        });
    }

    /** Copies that another process has left in open slots are overwritten only if they are the same. */
    private void compareCopies(MoveOptions how) {
        SlotSet open = slots(SlotSituation.OPEN).plus(slots(SlotSituation.COPYING));
        if (how.replace() || how.ownCopies() || open.isEmpty()) {
            start(how);
        } else {
            SameCopies copies = new SameCopies(
                    addressOf(move.source()),
                    addressOf(move.target()),
                    context().gateway(),
                    how.databases());
            hear(copies.of(open), areSame -> start(how.withOwnCopies(areSame)));
        }
    }

    private SlotSet slots(SlotSituation situation) {
        return SlotSet.ofSlots(move.slots().stream()
                .filter(slot -> situations.get(slot) == situation)
                .boxed()
                .toList());
    }

    private void start(MoveOptions how) {
        NodeRoutes routes = context().routes();
        SlotMigration.Nodes nodes = new SlotMigration.Nodes(
                move.source(),
                move.target(),
                routes.others(move.source(), move.target()),
                routes.migrateTo(move.target(), addressOf(move.source())));
        pipeline = new SlotMigrationPipeline(
                move.slots(), nodes, slot -> situations.getOrDefault(slot, SlotSituation.ELSEWHERE), how, openSlots);
        if (isStopping()) {
            pipeline.stop();
        }
    }

    @Override
    public void send() {
        if (pipeline == null) {
            return;
        }
        MigrateQueue queue = context().queue(move.source());
        Map<Envelope, List<Request>> envelopes = new LinkedHashMap<>();
        for (Request request : pipeline.take(queue.size())) {
            if (request.keys().isEmpty()) {
                envelopes
                        .computeIfAbsent(new Envelope(request.node(), request.attempt()), first -> new ArrayList<>())
                        .add(request);
            } else {
                queue.add(request, move.target(), reply -> answered(request, reply));
            }
        }
        envelopes.forEach(this::dispatch);
        if (pipeline.isFinished()) {
            end(pipeline);
        }
    }

    /** What leaves together. */
    private record Envelope(NodeId node, int attempt) {}

    private void dispatch(Envelope envelope, List<Request> requests) {
        if (envelope.attempt() == 0) {
            sendNow(envelope.node(), requests);
            return;
        }
        long pause =
                Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(MOST_DOUBLINGS, envelope.attempt() - 1));
        context()
                .time()
                .after(
                        TimeUnit.MILLISECONDS.toNanos(pause),
                        () -> context().inbox().execute(() -> sendNow(envelope.node(), requests)));
    }

    private void sendNow(NodeId node, List<Request> requests) {
        List<NodeCommand> commands =
                ClusterGateway.flat(requests.stream().map(Request::commands).toList());
        CompletionStage<List<NodeReply>> sent = isThird(node)
                        && context().silent.contains(node)
                ? CompletableFuture.completedStage(Collections.nCopies(
                        commands.size(), new NodeReply.Unreachable("it did not answer before", TroubleKind.LOST)))
                : context().gateway().sendAll(addressOf(node), commands);
        MigrateQueue.replies(requests, sent)
                .thenAccept(replies -> context().inbox().execute(() -> {
                    for (int i = 0; i < requests.size(); i++) {
                        answered(requests.get(i), replies.get(i));
                    }
                }));
    }

    private void answered(Request request, NodeReply reply) {
        if (isThird(request.node()) && MigrateCommand.isTimeout(reply)) {
            context().silent.add(request.node());
        }
        if (request.node().equals(move.target())) {
            context().queue(move.source()).heard(move.target(), reply);
        }
        Objects.requireNonNull(pipeline).answered(request, reply);
    }

    private void end(SlotMigrationPipeline ended) {
        Map<Integer, Reason> failures = ended.failures();
        if (ended.isComplete()) {
            complete();
        } else if (failures.isEmpty()) {
            stopsHere();
        } else {
            fail(why(
                    PlanObstacle.SLOTS_FAILED,
                    SlotSet.ofSlots(failures.keySet()).toString(),
                    failures.values().stream().distinct().toList()));
        }
    }

    @Override
    public void stop() {
        super.stop();
        if (pipeline != null) {
            pipeline.stop();
        }
    }

    @Override
    public int doneSlots() {
        return pipeline == null ? 0 : pipeline.doneSlots();
    }

    @Override
    public long movedKeys() {
        return pipeline == null ? 0 : pipeline.movedKeys();
    }
}
