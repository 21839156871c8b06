package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.app.servers.NodeSecret;
import org.clusterarium.model.check.BestPracticeCheck;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.check.ReplicaFinding;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ConnectionSettings.Allowance;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.views.words.FindingWords;

/** {@code cluster check} and {@code cluster info}, in the words of redis-cli where it has them. */
final class ClusterReport {
    private final ClusterJob.Connected look;
    private final Jobs.Console console;
    private final ClusterTopology topology;
    private final Map<NodeId, NodeObservation> byId = new LinkedHashMap<>();
    private final Optional<ClusterObservation> observation;
    private final List<Finding> findings;
    /** Of the first look. */
    private List<Finding> earlier = List.of();

    /** Without findings, for {@code cluster info}. */
    ClusterReport(ClusterJob.Connected look, Jobs.Console console) {
        this(look, console, Optional.empty(), List.of());
    }

    private ClusterReport(
            ClusterJob.Connected look,
            Jobs.Console console,
            Optional<ClusterObservation> observation,
            List<Finding> findings) {
        this.observation = observation;
        this.findings = findings;
        this.look = look;
        this.console = console;
        // what each says of itself: word of a replica that is new takes a second to go round
        topology = MergedView.of(look.views());
        look.answers().forEach(answer -> answer.id().ifPresent(id -> byId.put(id, answer)));
    }

    /** With what a check of the deployment finds. */
    static ClusterReport checked(ClusterJob.Connected look, Jobs.Console console) {
        ClusterSurvey survey = look.closer(Set.of());
        return new ClusterReport(
                look,
                console,
                Optional.of(survey.observation()),
                HealthCheck.check(
                        Optional.of(survey.observation()),
                        survey.picture().watching().reports()));
    }

    /** With what a later look finds, and what only two looks can tell. */
    ClusterReport lookAgain() {
        ClusterReport later = checked(look.again(), console);
        List<Finding> judged = observation
                .flatMap(before -> later.observation.map(now -> Progress.judge(later.findings, before, now)))
                .orElse(later.findings);
        ClusterReport report = new ClusterReport(later.look, console, later.observation, judged);
        report.earlier = findings;
        return report;
    }

    /** Returns 0: telling is all. */
    int info() {
        console.tell(this::json, this::print);
        return 0;
    }

    /**
     * Tells the health of the deployment and returns its exit code.
     *
     * @param deep whether to count all keys, and to give advice about settings
     * @param allowance what the user has accepted
     * @param known what was found otherwise than by this look
     */
    int check(boolean deep, Allowance allowance, List<Finding> known) {
        List<Trouble> troubles = new ArrayList<>(look.troubles());
        List<Finding> found = new ArrayList<>(findings);
        found.addAll(known);
        if (deep) {
            found.addAll(deepFindings(troubles));
        }
        HealthReport report = HealthReport.of(
                        found, troubles, topology, look.gateway().routes(), allowance, words())
                .after(earlier);
        console.tell(
                () -> {
                    ObjectNode json = json();
                    report.write(json, this::putSlots);
                    return json;
                },
                () -> report.print(console, this::print, healthy()));
        return report.exitCode();
    }

    private String healthy() {
        if (!topology.has(Capability.SLOTS)) {
            // a master forgets a replica with its link
            return "All servers that were found answer, and all replicas are linked to their masters.";
        }
        return (Membership.of(look.views()).gaps().isEmpty() ? "All nodes agree. All " : "All ") + HashSlot.COUNT
                + " slots covered.";
    }

    /** Whether there is something wrong that may be gone in a moment, and nothing else. */
    boolean mayPass() {
        List<Finding> wrong = findings.stream()
                .filter(finding -> finding.state() != HealthState.HEALTHY)
                .toList();
        return wrong.stream()
                .anyMatch(finding -> finding.remedy() == Finding.Remedy.WAIT
                        || finding instanceof Finding.OfSentinels
                        || finding instanceof Finding.NotKnownToAll
                        || finding instanceof Finding.AddressLost
                        || finding instanceof Finding.InHandshake
                        || finding instanceof Finding.LinkDown
                        || finding instanceof ReplicaFinding.KeysHidden
                        || finding instanceof Finding.ReplicaLinkDown);
    }

    /** @param troubles gets each server that does not tell its keys */
    private List<Finding> deepFindings(List<Trouble> troubles) {
        ClusterSurvey survey = look.closer(Set.of(Measure.KEYS));
        survey.holdings()
                .silent()
                .flatMap(topology::node)
                .ifPresent(node -> troubles.add(new Trouble(node.address(), TroubleKind.KEYS_UNCOUNTED, "", 0)));
        List<Finding> more = new ArrayList<>(BestPracticeCheck.check(survey.observation()));
        if (topology.has(Capability.SLOTS)) {
            more.addAll(FixPlanner.strayKeys(survey.observation(), survey.holdings()));
        }
        return more;
    }

    private FindingWords words() {
        return FindingWords.ofAddresses(topology, look.sentinels().addresses(), Locale.ENGLISH);
    }

    private void print() {
        long keys = 0;
        int counted = 0;
        for (ClusterNode master : topology.masters()) {
            List<ClusterNode> replicas = topology.replicasOf(master.id());
            OptionalLong own = keys(master);
            keys += own.orElse(0);
            counted += own.isPresent() ? 1 : 0;
            console.out()
                    .printf(
                            Locale.ROOT,
                            "%s (%s...) -> %s keys | %d slots | %s.%n",
                            master.name(),
                            master.id().shortForm(),
                            own.isPresent() ? Long.toString(own.getAsLong()) : "unknown",
                            master.slots().size(),
                            Counted.of(replicas.size(), "replica"));
            if (!master.slots().isEmpty()) {
                console.out().println("  slots " + ranges(master));
            }
            replicas.forEach(replica -> console.out()
                    .println("  replica " + replica.name() + " (" + replica.id().shortForm() + "...)"));
        }
        if (counted > 0) {
            console.out().println("[OK] " + keys + " keys in " + Counted.of(counted, "master") + ".");
        }
        tellOfDenied();
        if (topology.has(Capability.SLOTS) && areCounted()) {
            console.out().printf(Locale.ROOT, "%.2f keys per slot on average.%n", (double) keys / HashSlot.COUNT);
        }
    }

    /** A master without slots has no keys, also if it does not answer. */
    private boolean areCounted() {
        return topology.masters().stream()
                .filter(master -> !master.slots().isEmpty())
                .allMatch(master -> keys(master).isPresent());
    }

    private static String ranges(ClusterNode master) {
        return master.slots().ranges().stream().map(SlotRange::toString).collect(Collectors.joining(", "));
    }

    /** A user who may not read INFO sees no figures. */
    private void tellOfDenied() {
        List<NodeAddress> silent = look.answers().stream()
                .filter(answer -> answer.info().version().isEmpty())
                .map(NodeObservation::address)
                .toList();
        if (!silent.isEmpty()) {
            String user = look.secrets()
                    .secretFor(silent.get(0))
                    .flatMap(NodeSecret::user)
                    .orElse("default");
            String nodes = silent.stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(", "));
            console.out()
                    .println("[WARNING] This user may not read INFO, which tells the number of keys. This grants it at "
                            + nodes + ": " + AclRights.grant(user, List.of("info"), true));
        }
    }

    /** Empty if the node did not tell: INFO may be denied. */
    private OptionalLong keys(ClusterNode node) {
        NodeObservation answer = byId.get(node.id());
        return answer == null || answer.info().version().isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(answer.info().keys());
    }

    private ObjectNode json() {
        ObjectNode json = new ObjectMapper().createObjectNode();
        json.put("shape", topology.shape().name());
        ArrayNode nodes = json.putArray("nodes");
        for (ClusterNode node : topology.nodes()) {
            ObjectNode one = nodes.addObject()
                    .put("id", node.id().value())
                    .put("address", node.address().hostAndPort())
                    .put("role", node.isMaster() ? "master" : "replica")
                    .put("slots", node.slots().size())
                    .put("keys", keys(node).isPresent() ? keys(node).getAsLong() : null)
                    .put("answers", byId.containsKey(node.id()));
            node.masterId().ifPresent(master -> one.put("master", master.value()));
            Optional.ofNullable(byId.get(node.id()))
                    .ifPresent(answer -> one.put("version", answer.info().version()));
        }
        return json;
    }

    /** For scripts: which slots it is about, and whose. */
    private void putSlots(Finding finding, ObjectNode json) {
        if (finding instanceof Finding.OfOpenSlot open) {
            json.put(
                            "node",
                            topology.node(open.node())
                                    .map(known -> known.address().hostAndPort())
                                    .orElse(open.node().value()))
                    .put("slot", open.slot().slot())
                    .put("direction", open.slot().direction().name().toLowerCase(Locale.ROOT))
                    .put("peer", open.slot().peer().value());
        } else if (!finding.slots().isEmpty()) {
            json.put("slots", finding.slots().toString());
        }
    }
}
