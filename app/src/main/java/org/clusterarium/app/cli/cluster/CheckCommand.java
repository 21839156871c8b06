package org.clusterarium.app.cli.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.cli.base.HealthReport;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.operation.run.StoredFactsReader;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.session.SettledCheck;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.health.HealthEvidence;
import org.clusterarium.model.health.HealthRules;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.ShortNames;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.words.FindingWords;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cluster check}. */
@Command(
        name = "check",
        description = {
            "Checks whether clients can read and write every key, now and after the next failure.",
            "Exit codes: 0 healthy, 1 outage, 3 a server did not answer, 4 at risk."
        })
public final class CheckCommand extends ServerCommand {
    @Mixin
    private final Seeds seeds = new Seeds();

    @Option(names = "--deep", description = "Also check settings, and look for keys on the wrong nodes.")
    private boolean deep;

    @Mixin
    private final HealthReport.AcceptedRisks accepted = new HealthReport.AcceptedRisks();

    @Override
    protected int run() throws IOException {
        ConnectionRequest request = request(seeds.all);
        Session session = connect(request, ConnectionMode.OBSERVE, "");
        StoredFactsReader.AbsentReplicas absent = session.absentReplicas(environment.knownServers());
        session = session.with(absent);
        SettledCheck check = SettledCheck.ofServers(session);
        HealthEvidence evidence = check.evidence()
                .with(absent.with(
                        StoredFactsReader.openJournals(environment.journals(console::warn), session.topology())));
        return printReport(
                check, evidence, environment.settings(request).suppression().with(accepted.kinds));
    }

    @Override
    protected int fail(Throwable failure) {
        super.fail(failure);
        return HealthReport.UNKNOWN;
    }

    private int printReport(SettledCheck check, HealthEvidence evidence, AlarmSuppression suppression) {
        Session session = check.session();
        NodeList nodes = new NodeList(session);
        ClusterTopology topology = nodes.topology;
        List<Trouble> troubles = new ArrayList<>(session.troubles());
        if (deep) {
            ClusterSurvey counted = session.survey(Set.of(Measure.KEYS));
            evidence.withDeepCheck(counted);
            counted.holdings()
                    .silent()
                    .flatMap(topology::node)
                    .ifPresent(node -> troubles.add(new Trouble(node.address(), TroubleKind.KEYS_UNCOUNTED, "", 0)));
        }
        FindingWords words =
                FindingWords.forTerminal(topology, session.sentinels().addresses(), Locale.ENGLISH);
        List<Finding> findings = HealthRules.findings(evidence);
        // an accepted risk leaves the state healthy, but is a risk still
        boolean survivesZone = session.completeDomains().spansZones(topology)
                && (topology.has(Capability.SLOTS) || !session.sentinels().isEmpty())
                && findings.stream().allMatch(finding -> finding.state() == HealthState.HEALTHY);
        HealthReport report = HealthReport.of(
                        findings, troubles, topology, session.gateway().routes(), suppression, words)
                .withVersions(evidence.versions())
                .withEarlierFindings(check.firstFindings());
        console.printResult(
                () -> nodes.document(report.document(finding -> slots(finding, topology))),
                () -> report.print(console, () -> nodes.print(console), healthy(session, topology, survivesZone)));
        return report.exitCode();
    }

    private static String healthy(Session session, ClusterTopology topology, boolean survivesZone) {
        String zones = survivesZone ? " Any one zone can fail." : "";
        if (!topology.has(Capability.SLOTS)) {
            // a master does not list a replica whose link is down, so some servers may not have been found
            return "All servers that were found answer, and all replicas are linked to their masters." + zones;
        }
        return (Membership.of(session.views()).gaps().isEmpty() ? "All nodes agree. All " : "All ") + HashSlot.COUNT
                + " slots covered." + zones;
    }

    private static HealthReport.SlotDetails slots(Finding finding, ClusterTopology topology) {
        if (finding instanceof SlotFinding.OfOpenSlot open) {
            return new HealthReport.OpenSlotDetails(
                    topology.node(open.node())
                            .map(known -> known.address().hostAndPort())
                            .orElse(open.node().value()),
                    open.slot().slot(),
                    open.slot().direction().name().toLowerCase(Locale.ROOT),
                    open.slot().peer());
        }
        return new HealthReport.SlotSetDetails(Optional.of(finding.slots()).filter(slots -> !slots.isEmpty()));
    }

    /** {@code cluster info}. */
    @Command(name = "info", description = "Lists masters and replicas with their slots and keys.")
    public static final class Info extends ServerCommand {
        @Mixin
        private final Seeds seeds = new Seeds();

        @Override
        protected int run() throws IOException {
            NodeList nodes = new NodeList(observe(seeds.all));
            console.printResult(() -> nodes.document(null), () -> nodes.print(console));
            return 0;
        }
    }

    record Document(
            Shape shape, List<Node> nodes, @JsonUnwrapped HealthReport.@Nullable Document health) {}

    record Node(
            NodeId id,
            NodeAddress address,
            String role,
            int slots,
            Optional<SlotSet> ranges,
            @JsonInclude OptionalLong keys,
            boolean answers,
            Optional<NodeId> master,
            Optional<String> version) {}

    /** The nodes with their slots and keys, in the words of redis-cli where it has them. */
    private static final class NodeList {
        private static final int MAX_RANGES = 20;

        private final Session session;
        private final ClusterTopology topology;
        private final Map<NodeId, NodeObservation> byId = new LinkedHashMap<>();

        NodeList(Session session) {
            this.session = session;
            topology = session.topology();
            session.answers().forEach(answer -> answer.id().ifPresent(id -> byId.put(id, answer)));
        }

        /** Counts the replicas that live. Outside a cluster, this includes those that only the master reports, as in a managed service. */
        private int replicaCount(ClusterNode master) {
            NodeObservation answer = topology.has(Capability.BUS) ? null : byId.get(master.id());
            return Math.max(
                    (int) topology.replicasOf(master.id()).stream()
                            .filter(replica -> !isDown(replica))
                            .count(),
                    answer == null ? 0 : answer.info().platform().onlineReplicas());
        }

        /** A replica that only this program cannot reach still protects its master. Outside a cluster, the master tells how many are online. */
        private boolean isDown(ClusterNode replica) {
            return !byId.containsKey(replica.id()) && !(topology.has(Capability.BUS) && replica.isUsable());
        }

        void print(Console console) {
            ShortNames names = ShortNames.of(topology);
            long keys = 0;
            int counted = 0;
            for (ClusterNode master : topology.masters()) {
                OptionalLong own = keys(master);
                keys += own.orElse(0);
                counted += own.isPresent() ? 1 : 0;
                console.printf(
                        "%s (%s...) -> %s keys | %d slots | %s.%n",
                        master.name(),
                        master.id().shortForm(),
                        own.isPresent() ? Long.toString(own.getAsLong()) : "unknown",
                        master.slots().size(),
                        Counted.of(replicaCount(master), "replica"));
                if (!master.slots().isEmpty()) {
                    String name = names.of(master.id());
                    console.println("  slots " + ranges(master) + (name.equals(master.name()) ? "" : " on " + name));
                }
                printReplicas(console, master, "  ");
            }
            if (counted > 0) {
                String total = keys + " keys in " + Counted.of(counted, "master") + ".";
                console.println(areKeysCounted() ? "[OK] " + total : "[NOTE] " + total + " The rest was not counted.");
            }
            printDenied(console);
            if (topology.has(Capability.SLOTS) && areKeysCounted()) {
                console.printf("%.2f keys per slot on average.%n", (double) keys / HashSlot.COUNT);
            }
        }

        /** Prints the replicas of a replica below it, with a deeper indent. */
        private void printReplicas(Console console, ClusterNode followed, String indent) {
            for (ClusterNode replica : topology.replicasOf(followed.id())) {
                console.println(indent + "replica " + replica.name() + " ("
                        + replica.id().shortForm() + "...)"
                        + session.gateway()
                                .kubernetes()
                                .flatMap(pods -> pods.podAt(replica.address()))
                                .map(pod -> " on " + ShortNames.of(topology).of(replica.id()))
                                .orElse("")
                        + (byId.containsKey(replica.id()) ? "" : " does not answer"));
                printReplicas(console, replica, indent + "  ");
            }
        }

        /** Whether the key count of every master with slots is known. A master without slots counts as empty, even if it does not answer. */
        private boolean areKeysCounted() {
            return topology.masters().stream()
                    .filter(master -> !master.slots().isEmpty())
                    .allMatch(master -> keys(master).isPresent());
        }

        private static String ranges(ClusterNode master) {
            List<SlotRange> all = master.slots().ranges();
            String listed =
                    all.stream().limit(MAX_RANGES).map(SlotRange::toString).collect(Collectors.joining(", "));
            return all.size() <= MAX_RANGES
                    ? listed
                    : listed + " and " + Counted.of(all.size() - MAX_RANGES, "more range") + " (--json lists all)";
        }

        /** Prints a warning with the ACL command to fix it if the user may not read INFO, and so sees no key counts. */
        private void printDenied(Console console) {
            List<NodeAddress> silent = session.answers().stream()
                    .filter(answer -> answer.info().version().isEmpty())
                    .map(NodeObservation::address)
                    .toList();
            if (!silent.isEmpty()) {
                String user = session.secrets()
                        .secretFor(silent.get(0))
                        .flatMap(NodeSecret::user)
                        .orElse("default");
                String nodes = silent.stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(", "));
                console.println(
                        "[WARNING] This user may not read INFO, which tells the number of keys. This grants it at "
                                + nodes + ": " + AclRights.grant(user, List.of("info"), true));
            }
        }

        /** Returns the node's key count, or empty if the node did not report it, for example because INFO is denied. */
        private OptionalLong keys(ClusterNode node) {
            NodeObservation answer = byId.get(node.id());
            return answer == null
                            || answer.info().version().isEmpty()
                            || !answer.info().platform().countsKeys()
                    ? OptionalLong.empty()
                    : OptionalLong.of(answer.info().keys());
        }

        Document document(HealthReport.@Nullable Document health) {
            return new Document(
                    topology.shape(), topology.nodes().stream().map(this::node).toList(), health);
        }

        private Node node(ClusterNode node) {
            Optional<String> version = Optional.ofNullable(byId.get(node.id()))
                    .map(answer -> answer.info().version());
            return new Node(
                    node.id(),
                    node.address(),
                    node.isMaster() ? "master" : "replica",
                    node.slots().size(),
                    Optional.of(node.slots()).filter(slots -> !slots.isEmpty()),
                    keys(node),
                    version.isPresent(),
                    node.masterId(),
                    version);
        }
    }
}
