package org.clusterarium.model.check;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;

/** Findings about the configuration of servers. */
public sealed interface ConfigurationFinding extends Finding {
    /** Nodes are configured differently where a cluster should agree. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.AT_RISK, remedy = Remedy.CONFIGURE)
    @WireName("ConfigurationDiffers")
    record ConfigurationDiffers(String parameter, Map<String, List<NodeId>> nodesByValue)
            implements ConfigurationFinding {
        public ConfigurationDiffers {
            nodesByValue = Collections.unmodifiableMap(new TreeMap<>(nodesByValue));
        }

        @Override
        public HealthState state() {
            return ConfigurationCheck.FOR_FAILOVERS.contains(parameter) ? HealthState.AT_RISK : HealthState.HEALTHY;
        }
    }

    /** These nodes forbid CONFIG, so the checks of their settings have not run. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.HEALTHY, remedy = Remedy.DECIDE)
    @WireName("SettingsHidden")
    record SettingsHidden(List<NodeId> nodes) implements ConfigurationFinding {
        public SettingsHidden {
            nodes = List.copyOf(nodes);
        }
    }

    /** These nodes write nothing to disk: after a restart they are empty. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("NothingSaved")
    record NothingSaved(List<NodeId> nodes) implements ConfigurationFinding {
        public NothingSaved {
            nodes = List.copyOf(nodes);
        }
    }

    /** These nodes have no {@code maxmemory}. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("NoMemoryLimit")
    record NoMemoryLimit(List<NodeId> nodes) implements ConfigurationFinding {
        public NoMemoryLimit {
            nodes = List.copyOf(nodes);
        }
    }

    /** These nodes suspect another node after a usual pause, such as a fork. The time is the lowest {@code cluster-node-timeout} among them. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("NodeTimeoutShort")
    record NodeTimeoutShort(List<NodeId> nodes, long millis) implements ConfigurationFinding {
        public NodeTimeoutShort {
            nodes = List.copyOf(nodes);
        }
    }

    /** The TLS certificates of these servers end on one day, which is at most 30 days away. */
    @Judgement(area = Area.CONFIGURATION, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("CertificateEnds")
    record CertificateEnds(List<NodeId> nodes, String lastDay) implements ConfigurationFinding {
        public CertificateEnds {
            nodes = List.copyOf(nodes);
        }
    }
}
