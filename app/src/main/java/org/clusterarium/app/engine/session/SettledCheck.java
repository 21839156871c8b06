package org.clusterarium.app.engine.session;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.health.HealthEvidence;
import org.clusterarium.model.health.HealthRules;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.SentinelReports;

/**
 * The health check of a command. It repeats the survey for a few seconds while it finds problems that may be transient. Blocks.
 *
 * @param session with the last answers
 * @param sentinels the latest reports of the Sentinels, and whether the servers would accept their commands
 * @param evidence of the last survey
 * @param firstFindings of the first survey; empty if it was the only one
 */
public record SettledCheck(
        Session session, SentinelReports sentinels, HealthEvidence evidence, List<Finding> firstFindings) {
    /** Sentinels need this long to find each other after a failover or a start. */
    private static final long SENTINELS_SETTLING_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A master keeps its cluster down for up to 5 s after the cause has gone ({@code cluster.c}, CLUSTER_MAX_REJOIN_DELAY). */
    private static final long REJOIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Returns the findings that show an outage, or could hide one, and have not ended by themselves a few seconds after a change. */
    public static List<Finding> possibleOutage(Session session) {
        Predicate<Finding> isOpen = finding -> finding.state().mayBeOutage();
        SettledCheck last =
                repeatWhile(session.refresh(), REJOIN_NANOS + Session.SETTLING_NANOS, check -> check.finds(isOpen));
        return HealthRules.findings(last.evidence).stream().filter(isOpen).toList();
    }

    /** Checks the servers, and waits for transient problems such as a handshake to clear. */
    public static SettledCheck ofServers(Session session) {
        return repeatWhile(session, Session.SETTLING_NANOS, check -> check.finds(SettledCheck::isTransient));
    }

    /** Checks the Sentinels, and waits for a few seconds while anything is wrong. No server needs to answer. */
    public static SettledCheck ofSentinels(Session session) {
        return repeatWhile(
                session,
                SENTINELS_SETTLING_NANOS,
                check -> check.finds(any -> true) || !check.session.troubles().isEmpty());
    }

    /** Surveys once. */
    public static SettledCheck once(Session session) {
        return survey(session, new SurveyLedger());
    }

    private static SettledCheck survey(Session session, SurveyLedger ledger) {
        Optional<ClusterSurvey> survey =
                session.answers().isEmpty() ? Optional.empty() : Optional.of(session.survey(Set.of()));
        SentinelReports sentinels =
                survey.map(known -> known.picture().watching().reports()).orElseGet(session::sentinels);
        HealthEvidence evidence = new HealthEvidence(survey.map(ClusterSurvey::observation), sentinels)
                .withTroubles(session.troubles(), session.gateway().routes())
                .with(ledger.judge(session, survey.map(ClusterSurvey::observation), sentinels));
        return new SettledCheck(session, sentinels, evidence, List.of());
    }

    private static SettledCheck repeatWhile(Session session, long timeoutNanos, Predicate<SettledCheck> shouldRetry) {
        SurveyLedger ledger = new SurveyLedger();
        SettledCheck first = survey(session, ledger);
        SettledCheck last = first;
        long deadline = System.nanoTime() + timeoutNanos;
        while (ledger.needsAnotherRound() || shouldRetry.test(last) && System.nanoTime() < deadline) {
            LockSupport.parkNanos(Session.POLL_NANOS);
            SettledCheck next = survey(last.session.refresh(), ledger);
            last = new SettledCheck(
                    next.session,
                    next.sentinels,
                    next.evidence.after(first.evidence),
                    HealthRules.findings(first.evidence));
        }
        return last;
    }

    private boolean finds(Predicate<Finding> kind) {
        return HealthRules.findings(evidence).stream()
                .filter(finding -> finding.state() != HealthState.HEALTHY)
                .anyMatch(kind);
    }

    private static boolean isTransient(Finding finding) {
        return finding.remedy() == Finding.Remedy.WAIT
                || finding instanceof SentinelFinding
                || finding instanceof MembershipFinding.NotKnownToAll
                || finding instanceof MembershipFinding.AddressLost
                || finding instanceof MembershipFinding.InHandshake
                || finding instanceof MembershipFinding.LinkDown
                || finding instanceof MembershipFinding.BusPortClosed
                || finding instanceof SlotFinding.KeysHidden
                || finding instanceof ReplicationFinding.ReplicaSendsNoAck
                || finding instanceof ReplicationFinding.ReplicaLinkDown;
    }
}
