package org.clusterarium.app.engine.kubernetes;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.kubernetes.Kubeconfig;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.model.text.InputLimit;

/** The kubeconfig files of the user, found as kubectl finds them. The client library is loaded only when one of them is read. */
public final class UserKubeconfig implements Kubeconfig {
    private final List<File> files;
    private final Map<String, String> variables;

    public UserKubeconfig(Properties properties, Map<String, String> variables) {
        String named = variables.getOrDefault("KUBECONFIG", "");
        String home = variables.getOrDefault("HOME", properties.getProperty("user.home", ""));
        Stream<File> usual = home.isEmpty() ? Stream.empty() : Stream.of(new File(new File(home, ".kube"), "config"));
        this.files = (named.isEmpty()
                        ? usual
                        : Stream.of(named.split(File.pathSeparator)).map(File::new))
                .filter(file -> file.isFile() && file.length() > 0)
                .map(File::getAbsoluteFile)
                .toList();
        this.variables = variables;
    }

    public boolean exists() {
        return !files.isEmpty();
    }

    /**
     * Reads a context. Blocks.
     *
     * @param name empty for the current one
     */
    public Context context(String name) throws TroubleException {
        List<Context> all = readContexts();
        return all.stream()
                .filter(one -> name.isEmpty() ? one.isCurrent() : one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new TroubleException(
                        TroubleKind.KUBE_FAILED,
                        "the kubeconfig has no " + (name.isEmpty() ? "current context" : "context " + name)
                                + "; its contexts are: "
                                + all.stream().map(Context::name).collect(Collectors.joining(", "))));
    }

    private List<Context> readContexts() throws TroubleException {
        return KubeClients.contexts(files());
    }

    /** @throws TroubleException if there are none, or one is too large */
    List<File> files() throws TroubleException {
        if (!exists()) {
            throw new TroubleException(
                    TroubleKind.KUBE_FAILED, "there is no kubeconfig, neither in KUBECONFIG nor in ~/.kube/config");
        }
        for (File file : files) {
            if (file.length() > InputLimit.SETTINGS_FILE.bytes()) {
                throw new TroubleException(
                        TroubleKind.KUBE_FAILED, file + " was refused: " + InputLimit.SETTINGS_FILE.rule());
            }
        }
        return files;
    }

    Map<String, String> variables() {
        return variables;
    }

    /** Lists the deployments of a namespace. Blocks. */
    public List<Workload> readWorkloads(String context, String namespace) throws IOException {
        return Workload.of(PodJson.withServers(new KubeApi(this, context).list(namespace, "pods")));
    }

    @Override
    public CompletionStage<List<Context>> contexts() {
        return inBackground(this::readContexts);
    }

    @Override
    public CompletionStage<List<String>> namespaces(String context) {
        return inBackground(() -> new KubeApi(this, context)
                .list("", "namespaces")
                .path("items")
                .valueStream()
                .map(PodJson::name)
                .sorted()
                .toList());
    }

    @Override
    public CompletionStage<List<Workload>> workloads(String context, String namespace) {
        return inBackground(() -> readWorkloads(context, namespace));
    }

    interface Request<T> {
        T send() throws IOException;
    }

    /** Runs a request in a thread of its own. If it fails, the cause is a {@link TroubleException}. */
    static <T> CompletableFuture<T> inBackground(Request<T> request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return request.send();
                    } catch (IOException e) {
                        throw new CompletionException(KubeApi.trouble(e));
                    }
                },
                Thread::startVirtualThread);
    }
}
