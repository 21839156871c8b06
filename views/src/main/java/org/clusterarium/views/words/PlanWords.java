package org.clusterarium.views.words;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.model.plan.Balance;
import org.clusterarium.model.plan.Balance.MoveReason;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.preview.KubernetesRisk;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.preview.RiskCheck;
import org.clusterarium.model.preview.SettingEffect;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.ShortNames;
import org.clusterarium.model.topology.SlotSet;

/** Steps and risks of plans in words, for all places that show a plan: wizard, staged plan, operation under way. Needs no toolkit. */
public final class PlanWords {

    private static final Pattern HOST_AND_PORT = Pattern.compile("([0-9A-Za-z.-]+):([0-9]{1,5})");

    private final Messages texts;
    private final Quantities quantities;
    private final NodeNaming names;

    private final ReasonWords reasons;
    private final FindingWords findings;

    /** @param names returns a node's display name */
    public PlanWords(Locale language, NodeNaming names) {

        this.texts = Messages.of(PlanWords.class, "Plan", language);
        this.quantities = new Quantities(language);
        this.names = names;
        this.reasons = new ReasonWords(language, names);
        this.findings = new FindingWords(language, names, ReasonWords.MAX_RANGES);
    }

    /** A formatter for a terminal. */
    public static PlanWords forTerminal(ClusterTopology topology, Locale language) {
        return new PlanWords(language, ShortNames.of(topology));
    }

    /** What the preview has examined, and what it could not examine, in one or two sentences. */
    public String examined(PlanPreview preview) {
        List<RiskCheck> open = preview.checks(false);
        return texts.get(open.isEmpty() ? "examined" : "examined.partly", checks(preview.checks(true)), checks(open));
    }

    /** The checks that lacked their facts, as a sentence; empty if none did. */
    public String unexamined(PlanPreview preview) {
        List<RiskCheck> open = preview.checks(false);
        return open.isEmpty() ? "" : texts.get("examined.not", checks(open));
    }

    private String checks(List<RiskCheck> checks) {
        return checks.stream()
                .map(check -> texts.get("check." + check))
                .collect(Collectors.joining(texts.get("comma")));
    }

    /** What the step does or waits for, in one sentence without a full stop. */
    public String step(PlanStep step) {
        return texts.get("step." + WireNames.of(step) + variant(step), arguments(step));
    }

    /** Why a plan moves these slots, in one sentence without a full stop; empty if the plan does not balance load. */
    public Optional<String> why(Plan plan, SlotMove move) {
        return plan.balance().flatMap(balance -> balance.reason(move).map(reason -> why(balance, reason)));
    }

    private String why(Balance balance, MoveReason reason) {
        String measure = reason.cause() == MoveReason.Cause.DRAINED ? "" : "." + balance.measure();
        Optional<Balance.Load> source = balance.load(reason.source());
        int has = source.map(load -> balance.percent(load.before())).orElse(0);
        int share = source.map(load -> balance.percent(load.share())).orElse(0);
        boolean isHiddenByRounding = reason.cause() == MoveReason.Cause.ABOVE_SHARE && has == share;
        return texts.get(
                isHiddenByRounding ? "why.slightlyAbove" : "why." + reason.cause() + measure,
                names.of(reason.source()),
                Integer.toString(reason.slot()),
                reason.percent(),
                has,
                share);
    }

    /** A master's share of the load before and after a plan, as "52 % → 34 % of the traffic"; empty if the plan balances only slots. */
    public Optional<String> load(Plan plan, NodeId master) {
        return plan.balance()
                .filter(balance -> balance.measure() != Measure.SLOTS)
                .flatMap(balance -> balance.load(master)
                        .map(load -> texts.get(
                                "load." + balance.measure(),
                                balance.percent(load.before()),
                                balance.percent(load.after()))));
    }

    /** The suffix of the message key, for steps whose text depends on one of their values. */
    private static String variant(PlanStep step) {
        return switch (step) {
            case PlanStep.Failover failover -> "." + failover.mode();
            case PlanStep.DeleteCopies copies -> copies.differing() ? ".differing" : "";
            case PlanStep.DropCopies copies -> copies.all() ? ".all" : "";
            case PlanStep.Configure set -> (set.isTrial() ? ".trial" : "") + (set.rewrite() ? "" : ".unsaved");
            case PlanStep.Forget forget -> forget.by().isEmpty() ? ".here" : "";
            case PlanStep.ChangePassword change -> "." + change.stage();
            case PlanStep.Reset reset -> reset.hard() ? ".hard" : ".soft";
            case PlanStep.ImportKeys keys -> (keys.copy() ? ".copy" : ".move") + (keys.replace() ? ".replace" : "");
            case PlanStep.RestoreData restore -> restore.withoutModules() ? ".withoutModules" : "";
            case SentinelStep.FailOver failover -> (failover.isOpen() ? ".open." : ".") + failover.mode();
            case SentinelStep.Prefer prefer -> prefer.isBack() ? ".back" : "";
            case SentinelStep.Restart restart -> restart.withHost() ? ".back" : "";
            default -> "";
        };
    }

    /** The arguments of a step's message: slots first, then the rest in the order of its record. */
    private Object[] arguments(PlanStep step) {
        return switch (step) {
            case PlanStep.MoveSlots(SlotMove(var source, var target, var slots)) -> of(slots, source, target);
            case PlanStep.Forget(var node, var by) -> of(node, by.size());
            case PlanStep.ImportKeys keys -> of(source(keys));
            case PlanStep.DropCopies copies -> of(copies.node());
            case PlanStep.ChangePassword change -> new Object[] {change.user()};
            case SentinelStep.Restart restart -> of(restart.name(), names.ofAddress(restart.sentinel()));
            case SentinelStep.Prefer prefer ->
                of(
                        prefer.name(),
                        prefer.replica(),
                        Integer.toString(prefer.priority()),
                        Integer.toString(prefer.before()));
            default ->
                of(Records.parts(step).stream()
                        .sorted(Comparator.comparing(part -> !(part instanceof SlotSet)))
                        .map(part -> step instanceof SentinelStep && part instanceof NodeAddress at
                                ? names.ofAddress(at)
                                : part)
                        .toArray());
        };
    }

    private String source(PlanStep.ImportKeys keys) {
        String server = keys.source().hostAndPort();
        return keys.database() == 0 ? server : texts.get("source.database", server, Integer.toString(keys.database()));
    }

    private String nameAt(String hostAndPort) {
        Matcher parts = HOST_AND_PORT.matcher(hostAndPort);
        return parts.matches()
                ? names.ofAddress(new NodeAddress(parts.group(1), Integer.parseInt(parts.group(2)), 0))
                : hostAndPort;
    }

    /** What could go wrong, in one sentence without a full stop. */
    public String risk(Risk risk) {
        return texts.get("risk." + WireNames.of(risk) + riskVariant(risk), argumentsOf(risk));
    }

    private Object[] argumentsOf(Risk risk) {
        // One table, because the compiler then checks that each risk has its arguments.
        return switch (risk) {
            case Risk.Placement(var finding) -> new Object[] {findings.what(finding)};
            case Risk.MovesBlocked(var finding) -> new Object[] {findings.what(finding)};
            case Risk.DuringMaintenance(var host, var away, var found) ->
                of(
                        host.isEmpty() ? away : host,
                        String.join("; ", findings.describeGrouped(found).values()));
            case Risk.HeavySlot(var move, var slot, var bytes) ->
                of(Integer.toString(slot), move.source(), quantities.bytes(bytes));
            case Risk.BigKey big ->
                of(
                        big.key(),
                        Integer.toString(big.slot()),
                        big.node(),
                        quantities.bytes(big.bytes()),
                        quantities.duration(big.millis()));
            case Risk.KeysUnseen(var seen, var all) -> of(quantities.brief(seen), quantities.brief(all));
            case Risk.ByServers(var slots) -> of(slots);
            case Risk.AtomicDefect(var version, var effect, var fixedIn) -> of(version, effect, fixedIn);
            case Risk.AtomicProposed(var source) -> of(source);
            case Risk.RolesSaved(), KubernetesRisk.RestartUndoes() -> of();
            case KubernetesRisk.OperatorUndoes(var operator, var habit, var pause) ->
                new Object[] {texts.get("operator." + habit, operator), pause};
            case Risk.FunctionsDiffer(var source, var target, var libraries) -> of(source, target, libraries);

            case Risk.WaitsForReplicas(var slots, var millis) -> of(slots, quantities.duration(millis));
            case Risk.Memory(var target, var after, var max, var guess) ->
                of(target, quantities.bytes(after), quantities.bytes(max));
            case Risk.Lag(var replica, var master, var lag, var waits) -> of(replica, master, quantities.bytes(lag));
            case Risk.NoVotes(var replica) -> of(replica);
            case Risk.KeysStay(var source, var target) -> of(source, target);
            case Risk.KeysMissing(var replica, var master, var keys, var all) -> of(replica, master, keys, all);
            case Risk.WritesRefused(var replica, var master, var commands) -> of(replica, master, commands);
            case Risk.TwoMasters(var old, var replica) -> of(old, replica);
            case Risk.EarlierSuccessor(var successor, var replica) -> of(successor, replica);
            case Risk.NoHandover(var master, var replica) -> of(master, replica);
            case Risk.SuccessorRefuses(var replica, var refusesWrites) ->
                new Object[] {names.of(replica), refusesWrites ? 1 : 0};
            case Risk.SuccessorLacksUsers(var replica, var master, var users) -> of(replica, master, users);
            case Risk.FollowerLockedOut(var node, var successor) -> of(node, successor);
            case Risk.TargetLacksUsers(var target, var source, var users) -> of(target, source, users);
            case Risk.FailoverBlocked(var replica) -> of(replica);
            case Risk.FailoverNotBlocked(var replica, var master) -> of(replica, master);
            case Risk.ForeignSuccessor(var replica, var master) -> of(replica, master);
            case Risk.StaleSuccessor(var replica, var newer, var bytes) -> of(replica, newer, quantities.bytes(bytes));
            case Risk.NewerWritesDropped(var replica, var newer, var bytes) ->
                of(replica, newer, quantities.bytes(bytes));
            case Risk.SentinelsUninformed(var old, var replica) -> of(old, replica);
            case Risk.CutOffSuccessor(var replica, var master, var seconds) ->
                new Object[] {names.of(replica), names.of(master), seconds};
            case Risk.EmptySuccessor(var replica, var master) -> of(replica, master);
            case Risk.BusUnprotected(var nodes, var newVersion) ->
                of(newVersion, nodes.stream().map(names::of).collect(Collectors.joining(", ")));
            case Risk.Downgrade(var version, var newVersion) -> of(version, newVersion);
            case Risk.CannotFollow(var node, var version, var master, var ofMaster) ->
                of(node, version, master, ofMaster);
            case Risk.RollbackEnds(var step, var version, var newVersion) ->
                new Object[] {step(step), version, newVersion};
            case Risk.ServerForgotten(var server, var master) -> of(nameAt(server), master);
            case Risk.SentinelForgotten(var sentinel, var master) -> of(nameAt(sentinel), master);
            case Risk.UncountedKeysDropped(var node, var master) -> of(node, master);
            case Risk.OwnWritesDropped(var node, var master) -> of(node, master);
            case Risk.KeysDropped(var node, var master, var keys, var theirs) -> of(node, master, keys, theirs);
            case Risk.WritesStop(var master, var wanted, var passes) -> new Object[] {names.of(master), wanted};
            case Risk.Setting(var effect, var option, var nodes) -> of(option, nodes);
            case Risk.Uncovered(var slots) -> of(slots);
            case Risk.FewMasters(var masters) -> new Object[] {masters};
            case Risk.Emptied(var node) -> of(node);
            case Risk.EmptiedUnpinned(var node) -> of(node);
            case Risk.OnlySlotLeaves(var node) -> of(node);
            case Risk.SilentReplicaFollows(var replica) -> of(replica);
            case Risk.SpareMigrates(var master) -> of(master);
            case Risk.FewerCopies(var masters) -> of(masters);
            case Risk.KeysLeftBehind(var node, var slots) -> of(node, slots);
            case Risk.SlotsInherited(var node, var slots, var failed) -> of(node, slots, failed);
            case Risk.KeysInTheWay(var target, var slots) -> of(target, slots);
            case Risk.MovedKeysGivenUp(var target, var slots) -> of(target, slots);
            case Risk.SentinelLacksPassword(var master, var name) -> of(master, name);
            case Risk.SentinelRightsUnknown(var server) -> of(server);
            case Risk.SuccessorCannotSave(var replica) -> of(replica);
            case Risk.SentinelKeepsMaster(var sentinel, var master) -> of(nameAt(sentinel), master);
            case Risk.MasterLeftBehind(var old, var master, var oldKeys, var keys) -> of(old, master, oldKeys, keys);
            case Risk.SentinelsStartAnew(var master, var name) -> of(master, name);
            case Risk.DeletedKeysReturn(var node) -> of(node);
            case Risk.DifferingCopiesDeleted(var node, var owner) -> of(node, owner);
            case Risk.SuccessorInferred(var successor, var target) -> of(successor, target);
            case Risk.Irreversible(PlanStep.Forget forget) -> of(forget.node());
            case Risk.Irreversible(var step) -> new Object[] {step(step)};
            case Risk.FullSync(var replica, var master, var bytes) -> of(replica, master, quantities.bytes(bytes));
        };
    }

    private static String riskVariant(Risk risk) {
        return switch (risk) {
            case Risk.WritesStop stop -> stop.passes() ? ".passes" : "";
            case Risk.Irreversible(PlanStep.Forget forget) -> ".removed";
            case Risk.RollbackEnds closes -> closes.newVersion().isEmpty() ? ".any" : "";
            case Risk.DuringMaintenance away -> away.isOneByOne() ? ".each" : "";
            case Risk.Setting set -> set.effect() == SettingEffect.NOT_EXAMINED ? "" : "." + set.effect();
            case Risk.AtomicDefect defect -> defect.fixedIn().isEmpty() ? "" : ".fixed";
            case Risk.Lag lag -> lag.waits() ? ".waits" : ".lost";
            case KubernetesRisk.OperatorUndoes undoes -> undoes.pause().isEmpty() ? "" : ".pause";
            case Risk.Memory memory -> memory.guess() ? ".guess" : "";
            case Risk.FullSync copy -> copy.bytes() > 0 ? "" : ".whole";
            case Risk.BigKey big -> big.outlastsNodes() ? ".fatal" : ".slow";
            default -> "";
        };
    }

    /** A reason, without a full stop. */
    public String reason(Reason reason) {
        return reasons.of(reason);
    }

    /** The name of a risk level. */
    public String level(Risk.Level level) {
        return texts.get("level." + level.name());
    }

    /** Formats slots as their count and ranges; a long list of ranges is truncated. */
    public String slots(SlotSet slots) {
        return reasons.slots(slots);
    }

    private Object[] of(Object... facts) {
        return reasons.facts(facts);
    }

    /** What a kind of plan is called, such as "Move slots". */
    public String kind(PlanKind kind) {
        return texts.get("kind." + kind.name().toLowerCase(Locale.ROOT));
    }
}
