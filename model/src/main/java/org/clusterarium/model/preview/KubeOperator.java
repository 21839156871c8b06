package org.clusterarium.model.preview;

import static org.clusterarium.model.preview.OperatorHabit.ADDS_MEMBERS;
import static org.clusterarium.model.preview.OperatorHabit.EVENS_SLOTS;
import static org.clusterarium.model.preview.OperatorHabit.FILLS_EMPTY_MASTERS;
import static org.clusterarium.model.preview.OperatorHabit.REMOVES_SHARDS;
import static org.clusterarium.model.preview.OperatorHabit.RESTORES_MONITORS;
import static org.clusterarium.model.preview.OperatorHabit.RESTORES_OPTIONS;
import static org.clusterarium.model.preview.OperatorHabit.RESTORES_ROLES;
import static org.clusterarium.model.preview.OperatorHabit.STOPS_OTHER_ROLES;
import static org.clusterarium.model.preview.OperatorHabit.UNKNOWN;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.kubernetes.PodMap;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.text.ShellText;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * A program on Kubernetes that changes servers by itself.
 *
 * @param resource its resource that describes the deployment, as {@code type/name}; empty if the operator cannot be paused
 * @param annotation pauses the operator if the resource has it with the value {@code true}
 */
record KubeOperator(String name, List<OperatorHabit> habits, String resource, String annotation) {
    private static final String OPSTREE = "OT-CONTAINER-KIT redis-operator";

    /** What Kubernetes and its operators will undo of a plan. */
    static List<Risk> risks(Plan plan, ClusterPicture picture, ClusterTopology after) {
        PodMap pods = picture.pods();
        List<Risk> risks = new ArrayList<>();
        pods.byAddress().values().stream()
                .flatMap(pod -> of(pod.labels()).stream())
                .distinct()
                .forEach(operator -> operator.habits().stream()
                        .filter(habit -> habit.undoes(plan, picture.topology(), after))
                        .forEach(habit -> risks.add(new KubernetesRisk.OperatorUndoes(
                                operator.name(), habit, operator.pause(pods.context(), pods.namespace())))));
        boolean configures = plan.steps().stream()
                .anyMatch(step -> step instanceof PlanStep.Configure || step instanceof PlanStep.ChangePassword);
        if (configures && !pods.byAddress().isEmpty()) {
            risks.add(new KubernetesRisk.RestartUndoes());
        }
        return risks;
    }

    /** Recognizes the operator by the labels of one of its pods. */
    private static Optional<KubeOperator> of(Map<String, String> labels) {
        String app = labels.getOrDefault("app", "");
        String setup = labels.getOrDefault("redis_setup_type", "");
        if (labels.containsKey("valkey.io/cluster")) {
            return Optional.of(new KubeOperator(
                    "valkey-operator",
                    List.of(EVENS_SLOTS, REMOVES_SHARDS),
                    "valkeyclusters.valkey.io/" + labels.get("valkey.io/cluster"),
                    "valkey.io/pause-reconciliation"));
        } else if (setup.equals("cluster")) {
            return opstree(
                    "rediscluster",
                    app.replaceFirst("-(leader|follower)$", ""),
                    FILLS_EMPTY_MASTERS,
                    ADDS_MEMBERS,
                    RESTORES_OPTIONS);
        } else if (setup.equals("replication")) {
            return opstree("redisreplication", app, ADDS_MEMBERS, RESTORES_OPTIONS);
        } else if (setup.equals("standalone")) {
            return opstree("redis", app, RESTORES_OPTIONS);
        } else if ("redis-failover".equals(labels.get("app.kubernetes.io/part-of"))) {
            return withoutPause("spotahome redis-operator", RESTORES_ROLES, RESTORES_MONITORS, RESTORES_OPTIONS);
        } else if (app.equals("redis-ha")) {
            return withoutPause("redis-ha", STOPS_OTHER_ROLES);
        }
        return labels.containsKey("apps.kubeblocks.io/component-name")
                ? withoutPause("KubeBlocks", UNKNOWN)
                : Optional.empty();
    }

    private static Optional<KubeOperator> opstree(String kind, String name, OperatorHabit... habits) {
        return Optional.of(new KubeOperator(
                OPSTREE,
                List.of(habits),
                kind + ".redis.redis.opstreelabs.in/" + name,
                kind + ".opstreelabs.in/skip-reconcile"));
    }

    private static Optional<KubeOperator> withoutPause(String name, OperatorHabit... habits) {
        return Optional.of(new KubeOperator(name, List.of(habits), "", ""));
    }

    /** The command with which the user pauses the operator; empty if none is known. */
    private String pause(String context, String namespace) {
        return resource.isEmpty()
                ? ""
                : Stream.of(
                                "kubectl",
                                "--context",
                                context,
                                "--namespace",
                                namespace,
                                "annotate",
                                "--overwrite",
                                resource,
                                annotation + "=true")
                        .map(ShellText::quoted)
                        .collect(Collectors.joining(" "));
    }
}
