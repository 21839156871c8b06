package org.clusterarium.app.console;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.operation.OperationContext;
import org.clusterarium.app.operation.SlotKeys.SlotPlace;
import org.clusterarium.app.operation.run.OperationJournals;
import org.clusterarium.app.operation.run.OperationRun;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.TroubleWords;

/** How the command line carries operations out, whether they begin or go on: it tells how far they are, asks for hosts, and stops at a safe point. */
public final class ConsoleRuns {
    /** The journal knows where the work stands, so that it can go on from any point. */
    private static final String INTERRUPTED =
            "no safe point was reached in time, so the operation is interrupted where it stands. What a server has begun may"
                    + " go on there. To continue, run clusterarium cluster resume; to undo, add --roll-back.";

    private final Jobs.Console console;
    private final InputStream in;
    private final OperationJournals journals;
    private final Path backups;

    /**
     * @param in where a person says that a host is back
     * @param folder of the journals
     */
    public ConsoleRuns(Jobs.Console console, InputStream in, Path folder) {
        this.console = console;
        this.in = in;
        this.journals = new OperationJournals(folder, console::complain);
        this.backups = folder.resolveSibling("backups");
    }

    public OperationJournals journals() {
        return journals;
    }

    public OperationContext context(ClusterJob.Connected look) {
        return context(look, backups);
    }

    /** @param folder for copies of data */
    public static OperationContext context(ClusterJob.Connected look, Path folder) {
        return new OperationContext(look.gateway().carryingOut(), look.secrets(), look.gateway(), folder);
    }

    /** What has changed nothing must not be in the way of the next operation. */
    public static OperationState settled(OperationRun course, OperationState end) throws IOException {
        if (end.phase() == OperationPhase.FAILED && end.hasChangedNothing()) {
            course.cancel();
        }
        return end;
    }

    public OperationReport report(ClusterTopology now, List<PlannedNode> newcomers) {
        return new OperationReport(console, new HandOverPrompt(console, in), new PlainNames(now, newcomers));
    }

    /** Work that ends where the operation stands. */
    public interface Run {
        OperationState run() throws IOException;
    }

    /** Carries it out until it ends or a signal comes; returns the exit status. */
    public int stoppable(ClusterJob.Connected look, OperationRun course, OperationReport report, Run run)
            throws IOException {
        report.serve(course);
        int end;
        try (SafeStop ignored = new SafeStop(course::pause, INTERRUPTED)) {
            end = report.end(run.run(), course.journal());
        }
        return end == 0 && KeysLeftReport.told(course.state().operation().plan(), look, console) ? 1 : end;
    }

    /** Why nodes do not answer, such as a password that is wrong at one of them. */
    public void complainOf(ClusterJob.Connected look) {
        TroubleWords words = new TroubleWords(Locale.ENGLISH);
        look.troubles().forEach(trouble -> console.complain(words.whole(trouble)));
    }

    /** Tells of keys that a repair could not bring to where they are read. */
    private static final class KeysLeftReport {
        private static final int MOST_EXAMPLES = 3;

        private KeysLeftReport() {}

        /** Looks for them if the plan may have left some; returns whether there are any. */
        static boolean told(Plan plan, ClusterJob.Connected look, Jobs.Console console) {
            if (!plan.mayLeaveStrayKeys()) {
                return false;
            }
            ClusterSurvey now = look.again().closer(Set.of(Measure.KEYS));
            List<Finding> left = FixPlanner.strayKeys(now.observation(), now.holdings());
            FindingWords words = FindingWords.ofAddresses(now.picture().topology(), Locale.ENGLISH);
            left.forEach(finding -> console.complain(words.what(finding) + examples(finding, look) + "."
                    + FixHints.of(finding, List.of())
                            .map(hint -> " " + hint + ".")
                            .orElse("")));
            return !left.isEmpty();
        }

        /** To decide about them, the user wants to look at some. */
        private static String examples(Finding finding, ClusterJob.Connected look) {
            if (!(finding instanceof Finding.StrayKeys stray)) {
                return "";
            }
            NodeAddress address = look.answers().stream()
                    .filter(answer -> answer.id().equals(Optional.of(stray.node())))
                    .findFirst()
                    .orElseThrow()
                    .address();
            List<String> names = stray.slots().stream()
                    .limit(MOST_EXAMPLES)
                    .mapToObj(slot -> new SlotPlace(slot, 0).list(MOST_EXAMPLES))
                    .flatMap(list -> look.gateway().watcher().ask(address, list).texts().stream())
                    .limit(MOST_EXAMPLES)
                    .map(KeyName::of)
                    .toList();
            return names.isEmpty() ? "" : ": " + String.join(", ", names) + (stray.keys() > names.size() ? ", …" : "");
        }
    }
}
