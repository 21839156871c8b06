package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.deployment.ServerCertificate;
import org.clusterarium.model.topology.NodeId;

/** Finds the TLS certificates that end soon. */
final class CertificateCheck {
    private CertificateCheck() {}

    static List<Finding> check(Map<NodeId, ServerState> facts) {
        Map<String, List<NodeId>> byDay = new TreeMap<>();
        facts.forEach((node, state) -> state.probes()
                .flatMap(ServerState.Probes::certificate)
                .filter(ServerCertificate::endsSoon)
                .ifPresent(certificate -> byDay.computeIfAbsent(certificate.lastDay(), first -> new ArrayList<>())
                        .add(node)));
        List<Finding> findings = new ArrayList<>();
        byDay.forEach((day, nodes) -> findings.add(new ConfigurationFinding.CertificateEnds(nodes, day)));
        return findings;
    }
}
