package org.clusterarium.app.cli.base;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.words.Advice;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.TroubleWords;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The output of {@code cluster check} and {@code sentinel check}: the findings with advice, the worst first, then the health state. */
public final class HealthReport {
    /** Exit code of a check that failed itself: the state is unknown. */
    public static final int UNKNOWN = 3;

    private static final Map<HealthState, Integer> EXIT_CODES = Map.of(
            HealthState.HEALTHY, 0,
            HealthState.MAINTENANCE, 0,
            HealthState.OUTAGE, 1,
            HealthState.UNKNOWN, UNKNOWN,
            HealthState.AT_RISK, 4);

    private final Health health;
    private final List<Trouble> troubles;
    private final FindingWords words;
    private final ClusterTopology servers;
    private List<Finding> earlier = List.of();
    private Map<NodeId, String> versions = Map.of();

    /** @param troubles errors of servers that did not answer */
    private HealthReport(Health health, List<Trouble> troubles, FindingWords words, ClusterTopology servers) {
        this.health = health;
        this.troubles = troubles;
        this.words = words;
        this.servers = servers;
    }

    /**
     * Builds the report. Connection errors of servers that a finding already reports as down are left out.
     *
     * @param servers topology that gives the addresses of servers that are down
     * @param routes maps announced addresses to the reachable ones, which the troubles use
     * @param suppression the risks that the user has accepted
     */
    public static HealthReport of(
            List<Finding> findings,
            List<Trouble> troubles,
            ClusterTopology servers,
            AddressMap routes,
            AlarmSuppression suppression,
            FindingWords words) {
        Set<NodeId> down =
                findings.stream().flatMap(finding -> finding.down().stream()).collect(Collectors.toSet());
        Set<String> places = servers.nodes().stream()
                .filter(node -> down.contains(node.id()))
                .map(node -> routes.reachable(node.id(), node.address()).hostAndPort())
                .collect(Collectors.toSet());
        List<Trouble> unexplained = troubles.stream()
                .filter(trouble -> !down.contains(AddressId.of(routes.announced(trouble.node())))
                        && !places.contains(trouble.node().hostAndPort()))
                .toList();
        Health.Circumstances circumstances =
                Health.Circumstances.of(suppression, Time.REAL.nowMicros(), !unexplained.isEmpty());
        return new HealthReport(Health.of(findings, circumstances), unexplained, words, servers);
    }

    /** Adds the findings of an earlier survey. The report advises waiting only for findings that have improved since then. */
    public HealthReport withEarlierFindings(List<Finding> found) {
        earlier = List.copyOf(found);
        return this;
    }

    /** Adds the versions of the servers, so that the advice fits their product. */
    public HealthReport withVersions(Map<NodeId, String> known) {
        versions = Map.copyOf(known);
        return this;
    }

    public int exitCode() {
        return exitCode(health.state());
    }

    /** The exit code of a check that finds this state, as {@code docs/commands.md} lists them. */
    public static int exitCode(HealthState state) {
        return EXIT_CODES.getOrDefault(state, 1);
    }

    /**
     * Prints the most serious finding first and the state last, because users see both ends of a long output.
     *
     * @param details prints the description of the deployment
     * @param healthy the last line for a healthy deployment
     */
    public void print(Console console, Runnable details, String healthy) {
        Map<Boolean, List<Finding>> byOutage = health.findings().stream()
                .collect(Collectors.partitioningBy(finding -> finding.state() == HealthState.OUTAGE));
        Set<String> printedAdvice = new HashSet<>();
        print(console, byOutage.getOrDefault(true, List.of()), printedAdvice);
        troubles.forEach(trouble -> console.println("[ERR] " + new TroubleWords(Locale.ENGLISH).full(trouble)));
        print(console, byOutage.getOrDefault(false, List.of()), printedAdvice);
        words.describeGrouped(health.accepted())
                .values()
                .forEach(what -> console.println("[NOTE] Accepted: " + what + "."));
        if (canBeFixed()) {
            boolean isBlocked =
                    health.findings().stream().anyMatch(ServiceFinding.OperationUnfinished.class::isInstance);
            console.println(
                    isBlocked
                            ? "The unfinished operation must end first. After that, cluster fix --dry-run shows a plan for what is left."
                            : "cluster fix --dry-run shows a plan that repairs this.");
        }
        details.run();
        console.println(
                health.state() == HealthState.HEALTHY
                        ? "[OK] " + (health.isFailoverUnproven() ? words.meaning(health) : healthy)
                        : mark(health.state()) + words.state(health.state()));
    }

    private boolean canBeFixed() {
        return health.findings().stream().anyMatch(finding -> finding.remedy() == Finding.Remedy.FIX);
    }

    /** @param printedAdvice advice that was already printed; this method adds to it */
    private void print(Console console, List<Finding> findings, Set<String> printedAdvice) {
        words.describeGrouped(findings).forEach((alike, what) -> {
            Finding finding = alike.get(0);
            console.println(mark(finding.state()) + what + ".");
            // no advice if cluster fix repairs it, or if waiting will not help until that repair is done
            boolean isCoveredByFix =
                    finding.remedy() == Finding.Remedy.FIX || canBeFixed() && finding.remedy() == Finding.Remedy.WAIT;
            boolean improves = Progress.isImproving(finding, earlier) && !health.isLeftToProvider(finding);
            String help = (improves
                            ? words.waitingHelp()
                            : Advice.of(words, health, servers, versions).on(alike))
                    + FixHints.ofBlockedReplicas(alike, servers)
                            .or(() -> FixHints.of(finding, servers))
                            .filter(any -> !health.isLeftToProvider(finding))
                            .map(hint -> " (" + hint + ".)")
                            .orElse("");
            if (!isCoveredByFix && printedAdvice.add(help)) {
                console.println("  " + help);
            }
        });
    }

    private static String mark(HealthState state) {
        return switch (state) {
            case OUTAGE -> "[ERR] ";
            case UNKNOWN, AT_RISK -> "[WARNING] ";
            case MAINTENANCE, HEALTHY -> "[NOTE] ";
        };
    }

    /**
     * Returns the report for JSON output.
     *
     * @param slots gives the slot details of a finding
     */
    public Document document(Function<Finding, SlotDetails> slots) {
        return new Document(
                exitCode() == 0,
                health.state(),
                Stream.concat(health.findings().stream(), health.accepted().stream())
                        .map(finding -> new FindingEntry(
                                finding.severity(),
                                finding.state(),
                                health.accepted().contains(finding),
                                WireNames.of(finding),
                                words.what(finding),
                                slots.apply(finding)))
                        .toList(),
                troubles.stream()
                        .map(trouble -> new Unreached(trouble.node(), trouble.kind(), trouble.detail()))
                        .toList());
    }

    public record Document(boolean ok, HealthState state, List<FindingEntry> findings, List<Unreached> troubles) {}

    record FindingEntry(
            Finding.Severity severity,
            HealthState state,
            boolean accepted,
            String kind,
            String text,
            @JsonUnwrapped SlotDetails details) {}

    record Unreached(NodeAddress node, TroubleKind kind, String detail) {}

    /** The slots that a finding is about. */
    public sealed interface SlotDetails {}

    public record OpenSlotDetails(String node, int slot, String direction, NodeId peer) implements SlotDetails {}

    public record SlotSetDetails(Optional<SlotSet> slots) implements SlotDetails {}

    /** The {@code --accept} option: kinds of risks that a check ignores. */
    public static final class AcceptedRisks {
        @Option(
                names = "--accept",
                paramLabel = "KIND",
                converter = KindOfFinding.class,
                description = {
                    "Ignore this risk, such as MasterWithoutReplica. Can be repeated.",
                    "--json shows the kind of each finding. You cannot ignore an outage."
                })
        public Set<String> kinds = new LinkedHashSet<>();

        static final class KindOfFinding implements ITypeConverter<String> {
            @Override
            public String convert(String name) {
                if (!WireNames.kinds(Finding.class).containsKey(name)) {
                    throw new TypeConversionException("'" + name + "' is no kind of finding; --json names them");
                }
                return name;
            }
        }
    }
}
