package org.clusterarium.app.cli.operation;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.preflight.MoveRisks;
import org.clusterarium.app.engine.session.PlainNames;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Premises;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.preview.SavedPlan;
import org.clusterarium.model.preview.SettingEffect;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.words.CoverWords;
import org.clusterarium.views.words.PlanWords;
import org.clusterarium.views.words.Quantities;

/**
 * A plan together with the cluster survey that it was made from.
 *
 * @param notes for the user, such as what the plan leaves out
 * @param found the measured contents of the slots that move
 * @param pace the rate limit for moving keys
 * @param method how its slots move
 */
public record PreviewedPlan(
        Plan plan,
        ClusterSurvey survey,
        List<String> notes,
        MoveContents found,
        OperationPace pace,
        MoveMethod method) {
    public PreviewedPlan {
        notes = List.copyOf(notes);
    }

    PreviewedPlan(Plan plan, ClusterSurvey survey, List<String> notes) {
        this(plan, survey, notes, MoveContents.UNKNOWN, OperationPace.FULL, MoveMethod.KEY_BY_KEY);
    }

    /** A plan from a file, which may have been carried out before. */
    static PreviewedPlan ofSaved(Plan saved, ClusterSurvey survey) {
        Plan plan = saved.unlessArrived(survey.picture().topology());
        boolean isDone = plan.isEmpty() && !saved.isEmpty();
        return new PreviewedPlan(
                plan, survey, isDone ? List.of("All slots of this plan are where it would bring them") : List.of());
    }

    private PreviewedPlan with(MoveContents contents) {
        return new PreviewedPlan(plan, survey, notes, contents, pace, method);
    }

    PreviewedPlan at(OperationPace chosen) {
        return new PreviewedPlan(plan, survey, notes, found, chosen, method);
    }

    PreviewedPlan by(MoveMethod chosen) {
        return new PreviewedPlan(plan, survey, notes, found, pace, chosen);
    }

    PlanPreview preview() {
        MoveRates usual = MoveRates.DEFAULT;
        MoveRates rates = pace.isLimited() ? usual.limitedTo(pace.keysPerSecond()) : usual;
        SlotSet byServers = SlotSet.union(found.risks().stream()
                .map(risk -> risk instanceof Risk.ByServers moved ? moved.slots() : SlotSet.EMPTY));
        return PlanPreview.of(plan, found.applyTo(survey.picture()), rates, byServers)
                .with(found);
    }

    /** The plan with all that its file keeps. */
    SavedPlan asDocument(String deployment, Session session) {
        SavedPlan.Cover cover = new CoverWords(plan, Locale.ENGLISH)
                .cover(
                        deployment,
                        survey.timeMicros() / 1_000,
                        topology(),
                        preview().risks());
        return new SavedPlan(plan.withServers(session.gateway().forSteps()::sighting), Optional.of(cover));
    }

    /** The deployment before the plan. */
    ClusterTopology topology() {
        return survey.picture().topology();
    }

    /** Returns a copy with the measured contents of the slots that move. This reads their keys. */
    PreviewedPlan measured(OperationContext context, Console console) {
        return withFound(() -> MoveRisks.of(context, plan, topology(), method, new KeyProgress(console)));
    }

    /** Returns a copy with the risks that need no scan of keys. Used when the user skips the preview. */
    PreviewedPlan withoutScan(OperationContext context) {
        return withFound(() -> MoveRisks.withoutScan(context, plan, topology(), method));
    }

    private PreviewedPlan withFound(Supplier<MoveContents> search) {
        try {
            return with(search.get());
        } catch (RefusedException refused) {
            throw withAddresses(refused, "");
        }
    }

    /** Replaces the ids of nodes in a refusal, and appends the hint. The session does not know the ids of the plan's new nodes. */
    RefusedException withAddresses(RefusedException refused, String hint) {
        PlainNames names = new PlainNames(topology(), plan.nodes());
        return new RefusedException(names.in(String.valueOf(refused.getMessage())) + hint, refused.reason());
    }

    /** Refuses the plan if a later survey shows a harm or a loss of keys that this preview did not. */
    void requireNoWorse(ClusterSurvey later) {
        List<Reason> changes = new ArrayList<>(Premises.keysChangedSince(plan, survey.picture(), later.picture()));
        List<Harm> shown = preview().risks().stream()
                .flatMap(risk -> Harm.of(risk, plan, topology()).stream())
                .toList();
        PlanWords words = PlanWords.forTerminal(topology(), Locale.ENGLISH);
        new PreviewedPlan(plan, later, notes, found, pace, method)
                .preview().risks().stream()
                        .filter(risk -> Harm.of(risk, plan, topology())
                                .filter(harm -> !shown.contains(harm))
                                .isPresent())
                        .forEach(risk -> changes.add(Reason.of(StepObstacle.SAID, words.risk(risk))));
        if (!changes.isEmpty()) {
            Reason why = Reason.of(Drift.FITS_NO_MORE, changes);
            throw new RefusedException(new PlainNames(topology(), plan.nodes()).in(why.text()) + ".", why);
        }
    }

    /** Refuses a plan that does any other harm than these. */
    void requireNoHarmBut(Set<Harm> accepted, ClusterGateway gateway) {
        List<Risk> risks = preview().risks();
        EnumSet.allOf(Harm.class).stream()
                .filter(harm -> !accepted.contains(harm))
                .forEach(harm -> requireNo(harm, risks, gateway));
    }

    private void requireNo(Harm harm, List<Risk> risks, ClusterGateway gateway) {
        for (Risk risk : risks) {
            if (Harm.of(risk, plan, topology()).equals(Optional.of(harm))) {
                if (risk instanceof Risk.Memory memory && !plan.moves().isEmpty()) {
                    requireNoEviction(memory, gateway);
                } else {
                    throw refused(risk, harm);
                }
            }
        }
    }

    /** Refuses the plan if the target would evict keys. A noeviction target passes: it loses no key, and the keys are measured exactly before the move. */
    private void requireNoEviction(Risk.Memory memory, ClusterGateway gateway) {
        NodeAddress target = topology().node(memory.target()).orElseThrow().address();
        InfoReply info = InfoReply.of(gateway.ask(target, NodeCommand.of("INFO", "memory")));
        if (!info.text("maxmemory_policy").orElse("noeviction").equals("noeviction")) {
            long used = survey.picture().factsOf(memory.target()).usedMemoryBytes();
            long freeMib = Math.max(0, memory.maxMemoryBytes() - used) >> 20;
            long arrivingMib = Math.ceilDiv(memory.usedBytesAfter() - used, 1 << 20);
            throw refused(Harm.EVICT, PlanObstacle.TARGET_EVICTS, memory.target(), freeMib, arrivingMib);
        }
    }

    private RefusedException refused(Risk risk, Harm harm) {
        PlanWords words = PlanWords.forTerminal(topology(), Locale.ENGLISH);
        return switch (risk) {
            case Risk.WritesStop stop -> refused(harm, PlanObstacle.WRITES_STOP, stop.master(), stop.wanted());
            case Risk.SuccessorRefuses successor ->
                refused(harm, StepObstacle.REFUSES, successor.replica(), "writes", "its ACL lets no user write");

            case Risk.KeysMissing lack ->
                refused(harm, PlanObstacle.HEIR_LACKS_KEYS, lack.replica(), lack.keys(), lack.mastersKeys());
            case Risk.Memory(var successor, var used, var maxBytes, var guess) ->
                refused(harm, PlanObstacle.HEIR_TOO_SMALL, successor, maxBytes >> 20, used >> 20);
            case Risk.Setting set
            when set.effect() == SettingEffect.MEMORY_UNKNOWN -> refused(harm, StepObstacle.SAID, words.risk(risk));
            case Risk.Setting set
            when harm == Harm.EVICT -> refused(harm, ConfigObstacle.SETTING_FILLS, set.option(), set.nodes());
            case Risk.Setting set -> refused(harm, ConfigObstacle.SETTING_STOPS_CLIENTS, set.option(), set.nodes());
            default -> refused(harm, StepObstacle.SAID, words.risk(risk));
        };
    }

    private static RefusedException refused(Harm harm, ReasonCode what, Object... facts) {
        RefusedException refused = new RefusedException(what, facts);
        String message = String.valueOf(refused.getMessage());
        return new RefusedException(
                message + (message.endsWith(".") ? "" : ".") + RiskOptions.hint(harm), refused.reason());
    }

    /** Tells the user that keys are still being measured. */
    private static final class KeyProgress implements SurveyProgress {
        private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

        private final Console console;
        private final Quantities quantities = new Quantities(Locale.ENGLISH);
        private long lastProgressNanos = System.nanoTime();

        KeyProgress(Console console) {
            this.console = console;
        }

        @Override
        public synchronized void reached(Counts counts) {
            long now = System.nanoTime();
            if (now - lastProgressNanos > PAUSE_NANOS) {
                lastProgressNanos = now;
                console.note("Checking the keys that would move: " + quantities.count(counts.questions()) + " so far.");
            }
        }

        @Override
        public boolean isWanted() {
            return true;
        }
    }
}
