package org.clusterarium.app.cli.base;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.kubernetes.KubeApi;
import org.clusterarium.app.engine.kubernetes.UserKubeconfig;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.kubernetes.Kubeconfig;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.TroubleWords;
import picocli.CommandLine.Option;

/** The options that name a deployment on Kubernetes. Its name stands where other deployments have an address. */
final class KubeOptions {
    @Option(
            names = "--context",
            paramLabel = "CONTEXT",
            defaultValue = "",
            description =
                    "Connect through Kubernetes, with this context of your kubeconfig. Give the name of the deployment instead of an address.")
    private String context = "";

    @Option(
            names = "--namespace",
            paramLabel = "NAMESPACE",
            defaultValue = "",
            description =
                    "Namespace in Kubernetes. The default is that of the context. Without --context, the current one is used.")
    private String namespace = "";

    @Option(
            names = "--read-secrets",
            description = "Take passwords and certificates from the Secrets that the pods use. They are not saved.")
    private boolean readsSecrets;

    private final Map<String, Boolean> answers = new HashMap<>();
    private Optional<List<Workload>> workloads = Optional.empty();

    boolean areGiven() {
        return !context.isEmpty() || !namespace.isEmpty();
    }

    boolean readsSecrets() {
        return readsSecrets;
    }

    /** Whether the namespace has a deployment of this name. Blocks. */
    boolean isDeployment(String word, Environment environment) {
        return areGiven() && Workload.named(word, workloads(environment)).isPresent();
    }

    /**
     * Adds the deployment to the settings of the other options. Blocks.
     *
     * @param name empty for the deployment with the first seed, or the only one
     * @param hasPassword whether the user has given one, so that no question about it is needed
     * @throws IllegalStateException if Kubernetes does not tell, or has no such deployment
     */
    ConnectionSettings locate(
            ConnectionSettings given, Optional<String> name, boolean hasPassword, Environment environment) {
        List<Workload> all = workloads(environment);
        Workload found = name.map(word -> Workload.named(word, all))
                .orElseGet(() -> all.stream()
                        .filter(one -> all.size() == 1 || hasSeed(one, given))
                        .findFirst())
                .orElseThrow(() -> new IllegalStateException(
                        all.isEmpty()
                                ? "The namespace " + namespace + " of " + context + " has no pod of Redis or Valkey."
                                : name.map(word -> "The namespace " + namespace + " has no deployment " + word + ". ")
                                                .orElse("")
                                        + "Name one of these deployments: "
                                        + all.stream().map(Workload::name).collect(Collectors.joining(", ")) + "."));
        boolean isWanted = found.usesTls()
                ? given.tls().caFile().isEmpty()
                : !hasPassword && !found.secrets().isEmpty();
        boolean agrees = readsSecrets || isWanted && answers.computeIfAbsent(found.name(), _ -> ask(found));
        ConnectionSettings located = given.withName(found.name()).through(context, namespace, found, agrees);
        return given.seeds().isEmpty() ? located : located.withSeeds(given.seeds());
    }

    private static boolean hasSeed(Workload workload, ConnectionSettings given) {
        return workload.pods().stream()
                .anyMatch(pod -> given.seeds().stream()
                        .anyMatch(seed ->
                                seed.host().equals(pod.ip()) || seed.host().equals(pod.name())));
    }

    private boolean ask(Workload workload) {
        java.io.Console terminal = System.console();
        if (terminal == null || !terminal.isTerminal()) {
            return false;
        }
        String answer = terminal.readLine(
                "The pods of %s use these Secrets: %s. Read them for this command? (yes/no) ",
                workload.name(), String.join(", ", workload.secretNames()));
        return answer != null && answer.strip().matches("(?i)y|yes");
    }

    private List<Workload> workloads(Environment environment) {
        if (workloads.isEmpty()) {
            try {
                UserKubeconfig kubeconfig = environment.kubeconfig();
                if (context.isEmpty() || namespace.isEmpty()) {
                    Kubeconfig.Context chosen = kubeconfig.context(context);
                    context = chosen.name();
                    namespace = namespace.isEmpty() ? chosen.namespace() : namespace;
                }
                workloads = Optional.of(kubeconfig.readWorkloads(context, namespace));
            } catch (IOException e) {
                TroubleException why = KubeApi.trouble(e);
                throw new IllegalStateException(
                        TroubleWords.inEnglish(
                                new Trouble(new NodeAddress("", 0, 0), why.kind(), Failures.message(why), 0)),
                        e);
            }
        }
        return workloads.get();
    }
}
