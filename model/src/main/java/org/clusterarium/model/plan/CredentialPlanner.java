package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Plans the change of a password, and the reload of certificates. */
public final class CredentialPlanner {
    private CredentialPlanner() {}

    /** @throws RefusedException if a server or Sentinel is silent, because it would be locked out when it returns */
    public static Plan changePassword(ClusterPicture picture, String user) {
        for (ClusterNode node : members(picture)) {
            if (!picture.facts().containsKey(node.id())) {
                throw new RefusedException(ConfigObstacle.PASSWORD_NEEDS_ALL, node.id());
            } else if (picture.factsOf(node.id()).replicaLogin().lacksPasswordOf(user)) {
                throw new RefusedException(ConfigObstacle.NO_PASSWORD_TO_CHANGE, node.id(), user);
            }
        }
        List<NodeAddress> sentinels = new ArrayList<>();
        Set<String> names = new TreeSet<>();
        for (var sentinel : picture.watching().reports().all()) {
            if (!sentinel.answers()) {
                throw new RefusedException(
                        ConfigObstacle.PASSWORD_NEEDS_SENTINEL,
                        sentinel.address().hostAndPort());
            }
            sentinels.add(sentinel.address());
            sentinel.masters().stream()
                    .filter(master -> isMember(master, picture))
                    .forEach(master -> names.add(master.name()));
        }
        PlanBuilder plan = PlanBuilder.of(PlanKind.PASSWORD, picture);
        for (PasswordStage stage :
                List.of(PasswordStage.ADD, PasswordStage.USE, PasswordStage.AWAIT, PasswordStage.REMOVE_OLD)) {
            plan.add(new PlanStep.ChangePassword(user, stage, sentinels, List.copyOf(names)));
        }
        return plan.build();
    }

    /** Sentinels can watch other deployments too, and can know a server by another address. */
    private static boolean isMember(MasterReport master, ClusterPicture picture) {
        return picture.topology()
                        .node(AddressId.of(master.instance().address()))
                        .isPresent()
                || picture.facts().values().stream()
                        .flatMap(server -> server.info().stream())
                        .anyMatch(info -> !info.runId().isEmpty()
                                && info.runId().equals(master.instance().id()));
    }

    /** Replicas come first, so that a bad certificate stops the plan before it reaches a master. */
    public static Plan reloadCertificates(ClusterPicture picture) {
        PlanBuilder plan = PlanBuilder.of(PlanKind.CERTIFICATES, picture);
        List<NodeId> silent = new ArrayList<>();
        for (ClusterNode node : members(picture)) {
            if (!picture.facts().containsKey(node.id())) {
                silent.add(node.id());
            } else if (picture.factsOf(node.id())
                    .probes()
                    .flatMap(ServerState.Probes::certificate)
                    .isEmpty()) {
                throw new RefusedException(ConfigObstacle.NO_CERTIFICATE, node.id());
            } else {
                plan.add(new PlanStep.ReloadCertificate(node.id()));
            }
        }
        return plan.build().withUnreached(silent);
    }

    private static List<ClusterNode> members(ClusterPicture picture) {
        return picture.topology().nodes().stream()
                .filter(ClusterNode::isMember)
                .sorted(Comparator.comparing(ClusterNode::isMaster))
                .toList();
    }
}
