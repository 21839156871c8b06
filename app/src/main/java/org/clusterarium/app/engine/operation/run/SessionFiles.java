package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.util.List;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.storage.KnownServers;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.StoredFacts;
import org.clusterarium.model.plan.StoredFacts.OpenJournal;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds facts from this program's files (unfinished journals, missing replicas) to the surveys of a session. Labs need none. Blocks. */
record SessionFiles(SessionAccess session, OperationJournals journals) {
    private static final Logger LOG = LoggerFactory.getLogger(SessionFiles.class);

    /** @param isOperating whether the session itself has an unfinished operation; then no other journal can be open */
    ClusterSurvey addTo(ClusterSurvey survey, boolean isOperating) {
        if (isLab()) {
            return survey;
        }
        List<OpenJournal> open =
                isOperating ? List.of() : openJournals(survey.picture().topology());
        return survey.with(new StoredFacts(open, isOperating ? List.of() : missingReplicas(survey)));
    }

    /** Updates the stored facts after an operation has finished: forgets the replicas that it detached. */
    void note(OperationState stopped) {
        if (!isLab() && stopped.phase() == OperationPhase.DONE) {
            reader().forgetDetached(stopped.operation().plan());
        }
    }

    private List<OpenJournal> openJournals(ClusterTopology nodes) {
        try {
            return StoredFactsReader.openJournals(journals.quiet(), nodes);
        } catch (IOException e) {
            LOG.warn("The journals of operations cannot be read", e);
            return List.of();
        }
    }

    private List<String> missingReplicas(ClusterSurvey survey) {
        ClusterTopology nodes = survey.picture().topology();
        if (nodes.has(Capability.BUS)) {
            return List.of();
        }
        List<NodeAddress> answering = nodes.nodes().stream()
                .filter(node -> survey.observation().facts().containsKey(node.id()))
                .map(node -> session.guide().routes().reachable(node.id(), node.address()))
                .toList();
        boolean hasMaster = nodes.masters().stream()
                .anyMatch(node -> survey.observation().facts().containsKey(node.id()));
        StoredFactsReader.AbsentReplicas absent = reader().absentReplicas(
                        answering, hasMaster, !session.guide().sentinels().isEmpty());
        session.guide().alsoPoll(absent.cutOff());
        return absent.silent();
    }

    private StoredFactsReader reader() {
        return new StoredFactsReader(
                session.gateway().forPolling(),
                session.guide().routes(),
                session.secrets(),
                KnownServers.in(journals.stateFolder()));
    }

    private boolean isLab() {
        return session.guide().ownFolder().isPresent();
    }
}
