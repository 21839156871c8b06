package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.clusterarium.app.cli.base.FixHints;
import org.clusterarium.app.cli.base.HealthReport;
import org.clusterarium.app.cli.base.Verdicts;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.session.SettledCheck;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.PlanWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cluster fix}. */
@Command(
        name = "fix",
        description = "Repairs the slots and members that 'cluster check' finds damaged. It shows the plan first.")
public final class FixCommand extends OperationCommand.Throttled {
    @Mixin
    private final Seeds seeds = new Seeds();

    @Option(
            names = {"--with-unreachable-masters", "--cluster-fix-with-unreachable-masters"},
            description = "Give slots of masters that do not answer to other masters, without their keys.")
    private boolean giveUpSlots;

    @Option(
            names = "--forget-failed",
            description = "Remove failed nodes without slots, such as a replica that will not come back.")
    private boolean forgetFailed;

    @Option(
            names = "--takeover",
            description =
                    "Promote replicas of lost masters, without a vote if there is no majority. Dangerous if the other masters run behind a network split.")
    private boolean takeOver;

    @Option(
            names = "--bring-back-keys",
            description =
                    "Move keys from wrong nodes to the owner of their slot if it lacks them. A client may have deleted them there. Keys that Redis hides move without this option, because a restart would delete them.")
    private boolean bringBackKeys;

    @Option(
            names = "--delete-differing-copies",
            description = "Delete keys on wrong nodes, even if the owner of their slot has another value.")
    private boolean deleteDifferingCopies;

    // accepted for compatibility with redis-cli; this search is always done
    @Option(names = "--cluster-search-multiple-owners", hidden = true)
    @SuppressWarnings("UnusedVariable")
    private boolean searchMultipleOwners;

    @Override
    protected ConnectionRequest servers() {
        return request(seeds.all);
    }

    /** Keys on wrong nodes are found by counting. */
    @Override
    protected Set<Measure> measures() {
        return Set.of(Measure.KEYS);
    }

    @Override
    protected Session open(ConnectionRequest request) throws IOException {
        Session session = connect(request, true);
        // accept single nodes outside the cluster: they may have lost their nodes.conf, and the repair adds them again
        boolean areAllStrangersAlone = session.strangers().stream()
                .allMatch(stranger -> stranger.shape().has(Capability.BUS)
                        && stranger.view().nodes().size() == 1);
        if (!areAllStrangersAlone) {
            session.requireOneCluster();
        }
        return session;
    }

    private Set<FixOption> chosen() {
        Map<FixOption, Boolean> options = Map.of(
                FixOption.GIVE_UP_SLOTS, giveUpSlots,
                FixOption.FORGET_FAILED, forgetFailed,
                FixOption.TAKE_OVER, takeOver,
                FixOption.BRING_BACK_KEYS, bringBackKeys,
                FixOption.DELETE_DIFFERING_COPIES, deleteDifferingCopies);
        Set<FixOption> chosen = EnumSet.allOf(FixOption.class);
        chosen.removeIf(option -> !options.getOrDefault(option, false));
        return chosen;
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        FixPlan plan = FixPlanner.plan(
                new FixRequest(cluster.survey().observation(), cluster.survey().holdings(), chosen()));
        if (LockClaim.delaysRepair(plan.plan())) {
            // the open slots of a running move are no damage
            requireNoOtherProgram(cluster.session());
        }
        PlanWords words = PlanWords.forTerminal(cluster.topology(), Locale.ENGLISH);
        List<String> notes = new ArrayList<>();
        for (Reason left : plan.left()) {
            notes.add(words.reason(left)
                    + FixHints.of(left.what()).map(hint -> " (" + hint + ")").orElse(""));
        }
        List<NodeObservation> strangers = cluster.session().strangers();
        // leave outside nodes for a second run: their keys can be compared only with masters that serve their slots
        if (!plan.plan().isEmpty() && cluster.session().views().stream().anyMatch(NodeView::isLoneOwner)) {
            notes.add(
                    "A master that has lost its nodes.conf knows no other node. Name every such master: others would get its slots, but not its keys");
            strangers.forEach(stranger -> notes.add(stranger.address().hostAndPort()
                    + ": it has keys of another master. Run cluster fix again to make it a replica"));
            return cluster.with(plan.plan(), notes);
        }
        List<EmptyNode> returning = strangers.stream()
                .map(stranger -> cluster.candidates()
                        .askReturning(stranger.address(), environment.domainsOfNewcomers(cluster.session())))
                .toList();
        return cluster.with(AddNodePlanner.asReplicasAgain(cluster.picture(), returning, plan.plan()), notes);
    }

    /** Returns 1 if damage remains, or an outage that no plan repairs. Returns 3 if the checks cannot tell. */
    @Override
    protected int perform(Session session, PreviewedPlan planned) throws IOException {
        int exit = super.perform(session, planned);
        if (Verdicts.isOk(exit) && !dryRun && !planned.plan().isEmpty() && !console.json()) {
            planned.notes().forEach(note -> console.println("[NOTE] Still to do: " + note));
        }
        if (!Verdicts.isOk(exit) || !planned.notes().isEmpty()) {
            return planned.notes().isEmpty() ? exit : 1;
        }
        List<Finding> others = otherProblems(session, planned);
        report(others, planned.survey());
        HealthState worst = Health.of(others, Health.Circumstances.DEFAULT).state();
        return worst.mayBeOutage() ? HealthReport.exitCode(worst) : exit;
    }

    /** "Nothing to do" or "Done" alone would sound like a healthy cluster. No plan repairs a replica's link or a master that refuses writes. */
    private List<Finding> otherProblems(Session session, PreviewedPlan planned) {
        if (!planned.plan().isEmpty()) {
            return dryRun ? List.of() : SettledCheck.possibleOutage(session);
        }
        return HealthCheck.check(planned.survey().observation()).stream()
                .filter(finding -> finding.state().mayBeOutage()
                        || (finding instanceof ReplicationFinding
                                        || LayoutPlanner.repairs(
                                                finding,
                                                planned.survey().picture().topology()))
                                && finding.state() == HealthState.AT_RISK)
                .toList();
    }

    private void report(List<Finding> others, ClusterSurvey survey) {
        FindingWords words = FindingWords.forTerminal(survey.picture().topology(), Locale.ENGLISH);
        if (!others.isEmpty() && !console.json()) {
            words.describeGrouped(others)
                    .values()
                    .forEach(problem -> console.println("[NOTE] Not repaired here: " + problem));
            console.println("cluster check tells what helps.");
        }
    }
}
