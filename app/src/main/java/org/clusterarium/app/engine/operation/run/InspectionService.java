package org.clusterarium.app.engine.operation.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.monitor.survey.JoinCandidates;
import org.clusterarium.app.engine.monitor.survey.NodeInvestigator;
import org.clusterarium.app.engine.monitor.survey.OutsideServer;
import org.clusterarium.app.engine.operation.MoveEnds;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.backup.BackupScan;
import org.clusterarium.app.engine.operation.backup.NodeReaders;
import org.clusterarium.app.engine.operation.preflight.MoveRisks;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyOrigin;
import org.clusterarium.model.keyspace.ReadingProgress;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.RestorePlanner.RestoreFacts;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Reads the servers of one session, each request on a thread of its own.
 *
 * @param isOperating whether the session has an operation that is not over
 */
record InspectionService(
        SessionAccess session,
        OperationContext context,
        SessionFiles files,
        BackgroundTasks tasks,
        BooleanSupplier isOperating)
        implements Inspection {

    @Override
    public CompletionStage<ClusterSurvey> survey(Set<Measure> measures) {
        return survey(measures, SurveyProgress.NONE);
    }

    @Override
    public CompletionStage<ClusterSurvey> survey(Set<Measure> measures, SurveyProgress progress) {
        return tasks.submit(() -> files.addTo(session.survey(measures, progress), isOperating.getAsBoolean()));
    }

    @Override
    public void holdPasswords(char[] next, Optional<char[]> old) {
        context.gateway().passwords().ifPresent(holder -> holder.hold(next, old));
    }

    @Override
    public CompletionStage<Optional<Reason>> lockHolder() {
        return tasks.submit(() -> PlanLock.of(session)
                .holder()
                .map(holder -> isOperating.getAsBoolean()
                                && holder.claim().process()
                                        == ProcessHandle.current().pid()
                        ? Reason.of(LockObstacle.UNDER_WAY)
                        : holder.refusal()));
    }

    @Override
    public CompletionStage<MoveContents> contents(Plan plan, MoveMethod method, SurveyProgress progress) {
        return tasks.submit(() -> MoveRisks.of(context, plan, MergedView.of(views()), method, progress));
    }

    @Override
    public CompletionStage<Boolean> canMoveAtomically(Plan plan) {
        return tasks.submit(() -> MoveEnds.haveAtomicMigration(context.gateway(), plan));
    }

    @Override
    public <T> CompletionStage<T> investigate(Function<Investigator, T> questions) {
        return tasks.submit(() -> questions.apply(new NodeInvestigator(
                        new NodeInvestigator.Access(session.gateway(), session.secrets()),
                        session.guide().members())
                .missing(session.guide().silent())));
    }

    @Override
    public CompletionStage<KeyInventory> keySpace(KeyOrigin origin, ReadingProgress progress) {
        KeySpaceReading reading = new KeySpaceReading(progress);
        return tasks.submit(() -> switch (origin) {
            case KeyOrigin.Files dumps -> reading.ofFiles(dumps);
            case KeyOrigin.Servers servers ->
                reading.ofServers(
                        servers, session.survey(Set.of(), SurveyProgress.NONE).picture(), session.gateway());
        });
    }

    @Override
    public CompletionStage<Plan> configure(String option, String value, Set<String> nodes) {
        return tasks.submit(() -> ConfigurationChange.plan(
                session.gateway().forPolling(),
                session.survey(Set.of(), SurveyProgress.NONE).picture(),
                session.pollAll().stream()
                        .filter(node -> nodes.contains(node.address().hostAndPort()))
                        .toList(),
                // the form offers only nodes that answer
                any -> true,
                option,
                value));
    }

    @Override
    public CompletionStage<EmptyNode> candidate(NodeAddress address) {
        return askOutsider(address, () -> {
            session.gateway().logInAsUsual(address);
            return newcomers()
                    .ask(
                            MergedView.of(MemberViews.of(session.pollAll())),
                            address,
                            session.guide().domains());
        });
    }

    @Override
    public CompletionStage<SortedMap<Integer, Long>> databases(NodeAddress source, String user, Secrets secrets) {
        return askOutsider(source, () -> {
            boolean isMember = session.guide().nodes().stream()
                    .anyMatch(node -> node.hostAndPort().equals(source.hostAndPort()));
            // a member keeps its login; the planner refuses it as a source
            return isMember
                    ? OutsideServer.databases(session.gateway().forPolling(), source)
                    : OutsideServer.databases(session.gateway(), source, NodeSecret.given(user, secrets.servers()));
        });
    }

    /** The caller reports an error of this server. It says nothing about the deployment. */
    private <T> CompletionStage<T> askOutsider(NodeAddress server, Supplier<T> question) {
        return tasks.submit(() -> {
            try {
                return question.get();
            } finally {
                session.guide().forgetTrouble(server);
            }
        });
    }

    @Override
    public CompletionStage<RestoreFacts> backup(String folder) {
        return tasks.submit(() -> {
            BackupScan.Result found = BackupScan.of(folder.isEmpty() ? context.backups() : Path.of(folder));
            return NodeReaders.ask(session.gateway().forPolling(), MergedView.of(views()), found.content());
        });
    }

    /** Questions for servers that are to join the cluster. */
    JoinCandidates newcomers() {
        return new JoinCandidates(
                session.gateway().forPolling(), session.guide().routes(), session.guide()::reachedAt);
    }

    /**
     * Asks each node for its view. Blocks.
     *
     * @throws RefusedException if no node answers
     */
    List<NodeView> views() {
        List<NodeView> views = MemberViews.of(session.pollAll());
        if (views.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_NODE_ANSWERS);
        }
        return views;
    }
}
