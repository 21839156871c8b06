package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.junit.jupiter.api.Test;

class SearchTest {
    private final DeploymentSnapshot now = new DeploymentSnapshot(
            1,
            ClusterNodesParser.parse("""
            %s 10.9.9.11:7000@17000,redis-11.example.org myself,master - 0 0 1 connected 0-16383
            %s 10.9.9.1:7000@17000,redis-1.example.org master - 0 0 1 connected
            """.formatted("a".repeat(40), "b".repeat(40))),
            List.of(),
            Map.of(),
            ClusterHealth.UNKNOWN,
            ProbeReport.NONE);

    private List<String> found(String text) {
        return Search.nodes(text, now).map(node -> node.getValue().host()).toList();
    }

    @Test
    void aNodeIsFoundByAnyPartOfItsNamesOrAddress() {
        assertThat(found("REDIS-1")).containsExactly("10.9.9.1", "10.9.9.11");
        assertThat(found("9.11:7000")).containsExactly("10.9.9.11");
        assertThat(found("redis-11.example")).containsExactly("10.9.9.11");
        assertThat(found("bbbb")).containsExactly("10.9.9.1");
        assertThat(found("user:1")).isEmpty();
    }
}
