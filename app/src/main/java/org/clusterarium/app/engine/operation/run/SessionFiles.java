package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.util.List;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.operation.run.StoredFactsReader.AbsentReplicas;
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
        return survey.with(
                isOperating
                        ? StoredFacts.NONE
                        : absentReplicas(survey)
                                .with(openJournals(survey.picture().topology())));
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

    private AbsentReplicas absentReplicas(ClusterSurvey survey) {
        ClusterTopology nodes = survey.picture().topology();
        if (nodes.has(Capability.BUS)) {
            return AbsentReplicas.NONE;
        }
        List<NodeAddress> answering = nodes.nodes().stream()
                .filter(node -> survey.observation().facts().containsKey(node.id()))
                .map(node -> session.guide().routes().reachable(node.id(), node.address()))
                .toList();
        long masters = nodes.masters().stream()
                .filter(node -> survey.observation().facts().containsKey(node.id()))
                .count();
        AbsentReplicas absent = reader().absentReplicas(
                        answering, masters, !session.guide().sentinels().isEmpty());
        session.guide().alsoPoll(absent.cutOff());
        return absent;
    }

    private StoredFactsReader reader() {
        return new StoredFactsReader(
                session.gateway().forPolling(),
                session.guide().routes(),
                session.secrets(),
                KnownServers.in(journals.stateFolder(), session.time()),
                session.time());
    }

    private boolean isLab() {
        return session.guide().ownFolder().isPresent();
    }
}
