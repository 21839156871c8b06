package org.clusterarium.app.engine.kubernetes;

import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.kubernetes.Kubeconfig;
import org.clusterarium.model.text.Failures;
import org.jspecify.annotations.Nullable;

/** One client of fabric8 for each context. All connections share it, because a login can run a credential plugin that takes seconds. */
final class KubeClients {
    /** A client whose login has failed is made anew after this time, and no sooner: its plugin may open a browser. */
    private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Map<List<Object>, Slot> CLIENTS = new ConcurrentHashMap<>();

    private KubeClients() {}

    /** @param server the URL of the API, without a slash at its end */
    record Client(HttpClient http, String server) {}

    /** The client of one context, which is made when it is first needed, and again when a file has changed. */
    static final class Slot {
        private @Nullable Client client;
        private @Nullable TroubleException failure;
        private List<Long> stamps = List.of();
        private long madeNanos;

        synchronized Client get(UserKubeconfig kubeconfig, String context) throws TroubleException {
            List<Long> now = kubeconfig.files().stream()
                    .flatMap(file -> Stream.of(file.lastModified(), file.length()))
                    .toList();
            if (failure != null && now.equals(stamps) && System.nanoTime() - madeNanos < REFUSED_NANOS) {
                throw failure;
            } else if (client == null || !now.equals(stamps)) {
                kubeconfig.context(context);
                stamps = now;
                client = null;
                try {
                    client = connect(kubeconfig.files(), context, kubeconfig.variables());
                    failure = null;
                } catch (TroubleException unusable) {
                    failure = unusable;
                    throw unusable;
                } finally {
                    madeNanos = System.nanoTime();
                }
            }
            return client;
        }

        synchronized void noteRefusal() {
            if (System.nanoTime() - madeNanos > REFUSED_NANOS) {
                client = null;
            }
        }
    }

    static Slot of(UserKubeconfig kubeconfig, String context) throws TroubleException {
        return CLIENTS.computeIfAbsent(List.of(kubeconfig.files(), context), _ -> new Slot());
    }

    /** The first file that has a context of a name, or a current context, decides. */
    static List<Kubeconfig.Context> contexts(List<File> files) throws TroubleException {
        Map<String, String> namespaces = new TreeMap<>();
        String current = "";
        for (File file : files) {
            try {
                var parsed = KubeConfigUtils.parseConfig(file);
                current = current.isEmpty() ? Objects.toString(parsed.getCurrentContext(), "") : current;
                for (NamedContext one : parsed.getContexts()) {
                    if (one.getName() != null && one.getContext() != null) {
                        namespaces.putIfAbsent(
                                one.getName(), Objects.toString(one.getContext().getNamespace(), ""));
                    }
                }
            } catch (RuntimeException quotesTheFile) {
                // the message of the parser can hold a token
                throw new TroubleException(TroubleKind.KUBE_FAILED, file + " cannot be read as a kubeconfig");
            }
        }
        String chosen = current;
        return namespaces.entrySet().stream()
                .map(one -> new Kubeconfig.Context(
                        one.getKey(),
                        one.getValue().isEmpty() ? "default" : one.getValue(),
                        one.getKey().equals(chosen)))
                .toList();
    }

    private static Client connect(List<File> files, String context, Map<String, String> variables)
            throws TroubleException {
        try {
            Config config = new ContextConfig(files, context, variables);
            HttpClient http = new JdkHttpClientFactory()
                    .newBuilder(config)
                    .tag(config.getRequestConfig())
                    .build();
            return new Client(http, config.getMasterUrl().replaceFirst("/$", ""));
        } catch (RuntimeException e) {
            throw new TroubleException(
                    TroubleKind.KUBE_FAILED,
                    "the context " + context + " is unusable: " + Failures.message(Failures.cause(e)));
        }
    }

    /**
     * The settings of exactly one context. Left to itself, the library would fall back to the current context, or to the service account of a pod, and so reach
     * another cluster than the user has named.
     */
    private static final class ContextConfig extends Config {
        private final List<File> files;
        private final String context;
        private final Map<String, String> variables;

        ContextConfig(List<File> files, String context, Map<String, String> variables) {
            super(false);
            this.files = files;
            this.context = context;
            this.variables = variables;
            String unset = getMasterUrl();
            setHttpsProxy(variable("HTTPS_PROXY").orElse(null));
            setNoProxy((variable("NO_PROXY").map(hosts -> hosts + ",").orElse("") + "localhost,127.0.0.1")
                    .split("\\s*,\\s*"));
            var parsed = files.stream()
                    .map(KubeConfigUtils::parseConfig)
                    .toArray(io.fabric8.kubernetes.api.model.Config[]::new);
            Map<String, Runnable> plugins = new HashMap<>();
            Stream.of(parsed)
                    .flatMap(file -> file.getUsers().stream())
                    .filter(user -> user.getUser() != null)
                    .forEach(user -> plugins.putIfAbsent(user.getName(), takePlugin(user)));
            KubeConfigUtils.merge(this, context, parsed);
            if (getCurrentContext() == null
                    || !context.equals(getCurrentContext().getName())
                    || Objects.equals(unset, getMasterUrl())) {
                throw new IllegalArgumentException("it names no cluster");
            }
            plugins.getOrDefault(getCurrentContext().getContext().getUser(), () -> {})
                    .run();
            // callers try again by themselves, and a refused eviction is an answer
            setRequestRetryBackoffLimit(0);
        }

        /** Hides the user's {@link CredentialPlugin} from the library, and returns the login with it. */
        private Runnable takePlugin(NamedAuthInfo user) {
            ExecConfig plugin = user.getUser().getExec();
            user.getUser().setExec(null);
            return plugin == null
                    ? () -> {}
                    : () -> CredentialPlugin.logIn(
                            plugin, KubeConfigUtils.getFileWithNamedAuthInfo(getCurrentContext()), this);
        }

        private Optional<String> variable(String name) {
            return Stream.of(name, name.toLowerCase(Locale.ROOT))
                    .map(key -> variables.getOrDefault(key, ""))
                    .filter(value -> !value.isEmpty())
                    .findFirst();
        }

        /** Called for a new token. */
        @Override
        public Config refresh() {
            return new ContextConfig(files, context, variables);
        }
    }
}
