package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionSettings.Allowance;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.views.sentinel.OutlookWords;
import org.clusterarium.views.words.FindingWords;

/** {@code sentinel info} and {@code sentinel check}: for each master whether it would be replaced, and what each Sentinel thinks. */
final class SentinelStatus {
    private static final String ROW = "  %-22s %-22s %-6s %6s %7s %9s %10s%n";

    private final SentinelReports reports;
    private final ClusterTopology servers;
    private final Jobs.Console console;
    private final OutlookWords words = new OutlookWords(Locale.ENGLISH);

    /** @param servers as they describe themselves; empty if none answers */
    SentinelStatus(SentinelReports reports, ClusterTopology servers, Jobs.Console console) {
        this.reports = reports;
        this.servers = servers;
        this.console = console;
    }

    /** Returns 0: telling is all. */
    int info() {
        console.tell(this::json, this::print);
        return 0;
    }

    /** Tells the health of the deployment and returns its exit code. */
    int check(List<Finding> findings, List<Trouble> troubles, AddressMap routes, Allowance allowance) {
        HealthReport report = HealthReport.of(findings, troubles, servers, routes, allowance, words());
        console.tell(
                () -> {
                    ObjectNode json = json();
                    report.write(json, (finding, one) -> {});
                    return json;
                },
                () -> report.print(console, this::print, "The Sentinels would replace every master that dies."));
        return report.exitCode();
    }

    private FindingWords words() {
        return FindingWords.ofAddresses(servers, reports.addresses(), Locale.ENGLISH);
    }

    private void print() {
        for (String name : reports.masterNames()) {
            FailoverOutlook outlook = FailoverOutlook.of(reports, name);
            console.out().println(name + ": " + words.verdict(outlook));
            outlook.unfit()
                    .forEach((replica, fitness) -> console.out()
                            .println("  " + replica.hostAndPort() + " could not take over: " + words.unfit(fitness)));
            console.out()
                    .printf(ROW, "Sentinel", "names as master", "state", "epoch", "quorum", "replicas", "Sentinels");
            for (SentinelReport sentinel : reports.all()) {
                sentinel.master(name).ifPresent(master -> print(sentinel, master));
            }
        }
        if (reports.masterNames().isEmpty()) {
            console.out().println("The Sentinels watch no master yet.");
        }
    }

    private void print(SentinelReport sentinel, MasterReport master) {
        console.out()
                .printf(
                        ROW,
                        sentinel.address().hostAndPort(),
                        master.instance().address().hostAndPort(),
                        sentinel.answers() ? state(master) : "silent",
                        master.configEpoch(),
                        master.settings().quorum(),
                        master.replicas().size(),
                        master.usableSentinels() + "/" + master.voters());
    }

    private static String state(MasterReport master) {
        return master.instance().state().name().toLowerCase(Locale.ROOT);
    }

    private ObjectNode json() {
        ObjectNode json = new ObjectMapper().createObjectNode();
        ArrayNode masters = json.putArray("masters");
        for (String name : reports.masterNames()) {
            FailoverOutlook outlook = FailoverOutlook.of(reports, name);
            ObjectNode one = masters.addObject()
                    .put("name", name)
                    .put("wouldFailOver", outlook.hindrance() == FailoverOutlook.Hindrance.NONE)
                    .put("hindrance", outlook.hindrance().name())
                    .put("text", words.verdict(outlook))
                    .put("spare", outlook.spare());
            ArrayNode heirs = one.putArray("heirs");
            outlook.heirs().forEach(heir -> heirs.add(heir.hostAndPort()));
            reports.leading(name).ifPresent(leading -> putMaster(leading.master(), one));
        }
        ArrayNode sentinels = json.putArray("sentinels");
        for (SentinelReport sentinel : reports.all()) {
            ObjectNode one = sentinels
                    .addObject()
                    .put("id", sentinel.key().value())
                    .put("address", sentinel.address().hostAndPort())
                    .put("answers", sentinel.answers())
                    .put("inTilt", sentinel.inTilt())
                    .put("version", sentinel.version());
            ArrayNode opinions = one.putArray("opinions");
            sentinel.masters().forEach(master -> putOpinion(master, opinions.addObject()));
        }
        return json;
    }

    private static void putMaster(MasterReport master, ObjectNode json) {
        json.put("master", master.instance().address().hostAndPort());
        ArrayNode replicas = json.putArray("replicas");
        for (ReplicaReport replica : master.replicas()) {
            replicas.addObject()
                    .put("address", replica.instance().address().hostAndPort())
                    .put("fitness", ReplicaFitness.of(replica, master).name())
                    .put("priority", replica.priority())
                    .put("offset", replica.offset());
        }
    }

    private static void putOpinion(MasterReport master, ObjectNode json) {
        json.put("name", master.name())
                .put("master", master.instance().address().hostAndPort())
                .put("state", master.instance().state().name())
                .put("configEpoch", master.configEpoch())
                .put("knownReplicas", master.replicas().size())
                .put("knownSentinels", master.voters())
                .put("usableSentinels", master.usableSentinels());
        for (Map.Entry<String, String> setting : master.settings().byOption().entrySet()) {
            json.withObjectProperty("settings").put(setting.getKey(), setting.getValue());
        }
    }
}
