package org.clusterarium.app.cli.sentinel;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.app.cli.base.HealthReport;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.views.sentinel.OutlookWords;
import org.jspecify.annotations.Nullable;

/** The output of {@code sentinel info} and {@code sentinel check}: for each master whether a failover would succeed, and each Sentinel's view of it. */
final class SentinelStatus {
    private static final String ROW = "  %-22s %-22s %-6s %6s %7s %9s %10s%n";

    private final SentinelReports reports;

    private final Console console;

    private final OutlookWords words = new OutlookWords(Locale.ENGLISH);

    SentinelStatus(SentinelReports reports, Console console) {
        this.reports = reports;
        this.console = console;
    }

    void print() {
        for (String name : reports.masterNames()) {
            FailoverOutlook outlook = FailoverOutlook.of(reports, name);
            console.println(name + ": " + words.verdict(outlook));
            outlook.unfit()
                    .forEach((replica, fitness) -> console.println(
                            "  " + replica.hostAndPort() + " could not take over: " + words.unfit(fitness)));
            console.printf(ROW, "Sentinel", "names as master", "state", "epoch", "quorum", "replicas", "Sentinels");
            for (SentinelReport sentinel : reports.all()) {
                sentinel.master(name).ifPresent(master -> print(sentinel, master));
            }
        }
        if (reports.masterNames().isEmpty()) {
            console.println(
                    reports.answering().isEmpty()
                            ? "No Sentinel answers here, so it is not known what they watch."
                            : "The Sentinels watch no master yet.");
        }
    }

    private void print(SentinelReport sentinel, MasterReport master) {
        console.printf(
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

    Document document(HealthReport.@Nullable Document health) {
        return new Document(
                reports.masterNames().stream().map(this::master).toList(),
                reports.all().stream().map(Sentinel::of).toList(),
                health);
    }

    private Master master(String name) {
        FailoverOutlook outlook = FailoverOutlook.of(reports, name);
        Optional<MasterReport> master = reports.leading(name).map(leading -> leading.master());
        return new Master(
                name,
                outlook.hindrance() == FailoverOutlook.Obstacle.NONE && !outlook.areRightsHidden(),
                outlook.hindrance(),
                words.verdict(outlook),
                outlook.spare(),
                List.copyOf(outlook.successors()),
                master.map(known -> known.instance().address()),
                master.map(Replica::of));
    }

    record Document(
            List<Master> masters,
            List<Sentinel> sentinels,
            @JsonUnwrapped HealthReport.@Nullable Document health) {}

    record Master(
            String name,
            boolean wouldFailOver,
            FailoverOutlook.Obstacle hindrance,
            String text,
            int spare,
            List<NodeAddress> heirs,
            Optional<NodeAddress> master,
            Optional<List<Replica>> replicas) {}

    record Replica(NodeAddress address, ReplicaFitness fitness, long priority, long offset) {
        static List<Replica> of(MasterReport master) {
            return master.replicas().stream()
                    .map(one -> new Replica(
                            one.instance().address(), ReplicaFitness.of(one, master), one.priority(), one.offset()))
                    .toList();
        }
    }

    record Sentinel(
            NodeId id, NodeAddress address, boolean answers, boolean inTilt, String version, List<Opinion> opinions) {
        static Sentinel of(SentinelReport one) {
            return new Sentinel(
                    one.key(),
                    one.address(),
                    one.answers(),
                    one.inTilt(),
                    one.version(),
                    one.masters().stream().map(Opinion::of).toList());
        }
    }

    record Opinion(
            String name,
            NodeAddress master,
            String state,
            long configEpoch,
            int knownReplicas,
            int knownSentinels,
            int usableSentinels,
            Map<String, String> settings) {
        static Opinion of(MasterReport master) {
            return new Opinion(
                    master.name(),
                    master.instance().address(),
                    master.instance().state().name(),
                    master.configEpoch(),
                    master.replicas().size(),
                    master.voters(),
                    master.usableSentinels(),
                    master.settings().byOption());
        }
    }
}
