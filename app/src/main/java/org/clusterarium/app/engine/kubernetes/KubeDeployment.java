package org.clusterarium.app.engine.kubernetes;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.kubernetes.PodAddresses.Place;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.kubernetes.KubeRight;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.SecretKey;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A deployment on Kubernetes, for one connection: its pods, the ways to them, and its Secrets. It asks nothing before it is used. Thread-safe. */
public final class KubeDeployment implements AutoCloseable {
    private static final long SERVICES_FRESH_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Kubernetes confirms no connection to a port, and reports a refusal a moment after the forward is open. */
    private static final long REFUSAL_MILLIS = 300;

    private static final int MAX_ADDRESSES = 4_000;

    private final KubeTarget target;
    private final KubeApi api;
    private final PodWatch watch;
    private final AgreedSecrets secrets;
    private final List<Consumer<Pod>> listeners = new CopyOnWriteArrayList<>();

    /** The pod that each address has led to last, the oldest first. Servers go on listing the address of a pod that is gone. */
    private final SequencedMap<NodeAddress, Pod> seen = new LinkedHashMap<>();

    private final Map<PodForward, Pod> forwards = new ConcurrentHashMap<>();
    private final Set<Place> refusing = ConcurrentHashMap.newKeySet();
    private final Object servicesLock = new Object();
    private JsonNode services = MissingNode.getInstance();
    private long servicesNanos = System.nanoTime() - 2 * SERVICES_FRESH_NANOS;

    public KubeDeployment(UserKubeconfig kubeconfig, KubeTarget target) {
        this.target = target;
        this.api = new KubeApi(kubeconfig, target.context());
        this.secrets = new AgreedSecrets(api, target);
        this.watch = new PodWatch(api, target, pod -> {
            pod.containers().forEach(container -> remember(pod.address(container), pod));
            endStaleForwards();
            listeners.forEach(listener -> listener.accept(pod));
        });
    }

    public KubeTarget target() {
        return target;
    }

    public KubeApi api() {
        return api;
    }

    /** As Kubernetes has described it last; without pods before the first answer. Never blocks. */
    public Workload workload() {
        return watch.workload();
    }

    public List<Pod> pods() {
        return workload().pods();
    }

    /**
     * Lists the pods now. Blocks.
     *
     * @throws TroubleException if Kubernetes does not tell, or the deployment has no pod
     */
    public Workload refresh() throws TroubleException {
        watch.list();
        requireListed();
        if (pods().isEmpty()) {
            throw new TroubleException(
                    TroubleKind.KUBE_FAILED, "the namespace " + target.namespace() + " has no pod of " + target.name());
        }
        return workload();
    }

    /** The listener gets each new state of a pod, also the last one of a deleted pod. It must not block. */
    public void onChange(Consumer<Pod> listener) {
        listeners.add(listener);
    }

    /** The rights that Kubernetes has denied to this connection. */
    public List<KubeRight> missingRights() {
        return api.missingRights();
    }

    /** The value from a Secret. Blocks. Empty if the user has not agreed to it, or the Secret has no such value. */
    public Optional<String> secret(SecretKey.Use use) throws TroubleException {
        return secrets.read(use);
    }

    /** The pod at an address. For the address of a pod that is gone, it is the one that has got its name, or else its last state. Never blocks. */
    public Optional<Pod> podAt(NodeAddress address) {
        Optional<Pod> last = lastAt(address);
        return PodAddresses.direct(address, target.namespace(), pods())
                .map(Place::pod)
                .or(() -> last.map(Pod::name))
                .flatMap(this::named)
                .or(() -> last);
    }

    /** The address with the IP address that its pod has now. Names and the addresses of Services stay as they are. Never blocks. */
    public NodeAddress currentAddress(NodeAddress address) {
        return follow(address).get();
    }

    /** Gives the {@link #currentAddress} of the pod that is at this address now, even if another pod gets the address later. Never blocks. */
    public Supplier<NodeAddress> follow(NodeAddress address) {
        Optional<String> name =
                lastAt(address).filter(pod -> pod.ip().equals(address.host())).map(Pod::name);
        return () -> name.flatMap(this::named)
                .filter(pod -> !pod.ip().isEmpty())
                .map(pod -> new NodeAddress(pod.ip(), address.port(), address.busPort()))
                .orElse(address);
    }

    /**
     * The node, the zone and the name of the pod behind each address that is known. Never blocks.
     *
     * @param routes where the servers were found that announce other addresses
     */
    public FailureDomains domains(AddressMap routes) {
        Map<String, Pod> byKey = new HashMap<>();
        seen().forEach((address, last) -> byKey.put(
                address.hostAndPort(),
                named(last.name()).filter(now -> !now.node().name().isEmpty()).orElse(last)));
        for (AddressMap.Entry route : routes.entries()) {
            Optional.ofNullable(byKey.get(route.reachable().hostAndPort())).ifPresent(pod -> {
                byKey.putIfAbsent(route.announced().hostAndPort(), pod);
                route.node().ifPresent(id -> byKey.put(id.value(), pod));
            });
        }
        return FailureDomains.ofPods(byKey);
    }

    /**
     * Connects to the pod behind an address. Blocks.
     *
     * @throws TroubleException {@code REFUSED} or {@code NO_POD} if Kubernetes says so. The other kinds say nothing about the server
     */
    public PodForward forward(NodeAddress address, Duration timeout) throws TroubleException {
        watch.begin();
        Place place = locate(address);
        Pod pod = named(place.pod()).orElseThrow(this::noPod);
        if (pod.serves(place.port())) {
            remember(address.withoutBus(), pod);
        }
        if (pod.node().name().isEmpty()) {
            throw new TroubleException(TroubleKind.NO_POD, "the pod " + pod.name() + " is Pending: no node runs it");
        }
        PodForward forward;
        try {
            forward = api.forward(target.namespace(), pod.name(), place.port(), timeout);
        } catch (IOException e) {
            boolean isGone =
                    e instanceof KubeApi.StatusException status && status.code() == HttpURLConnection.HTTP_NOT_FOUND;
            throw isGone ? noPod() : KubeApi.trouble(e);
        }
        forwards.put(forward, pod);
        endStaleForwards();
        boolean isDoubtful = refusing.remove(place) || !pod.status().isReady() || !pod.serves(place.port());
        CompletableFuture<Boolean> refusal = forward.refusal().thenApply(isRefused -> {
            forwards.remove(forward);
            if (isRefused) {
                refusing.add(place);
            }
            return isRefused;
        });
        if (isDoubtful
                && refusal.copy()
                        .completeOnTimeout(false, REFUSAL_MILLIS, TimeUnit.MILLISECONDS)
                        .join()) {
            throw new TroubleException(TroubleKind.REFUSED, "connection refused");
        }
        return forward;
    }

    /** A forward names only the pod. One that was opened before its replacement was known would show the new server at the old address. */
    private void endStaleForwards() {
        Map<String, String> uids = pods().stream().collect(Collectors.toMap(Pod::name, Pod::uid));
        forwards.forEach((forward, meant) -> {
            if (!uids.getOrDefault(meant.name(), meant.uid()).equals(meant.uid())) {
                forward.close();
            }
        });
    }

    private Place locate(NodeAddress address) throws TroubleException {
        Optional<Place> direct = PodAddresses.direct(address, target.namespace(), pods());
        if (direct.isEmpty()
                || watch.failure()
                        .filter(trouble -> trouble.kind() == TroubleKind.KUBE_LOGIN)
                        .isPresent()) {
            requireListed();
        }
        boolean wasOfPod =
                lastAt(address).filter(pod -> pod.ip().equals(address.host())).isPresent();
        Optional<Place> place = direct.isPresent() || wasOfPod
                ? direct
                : PodAddresses.throughService(address, target.namespace(), pods(), services());
        return place.orElseThrow(this::noPod);
    }

    private TroubleException noPod() {
        return new TroubleException(TroubleKind.NO_POD, "namespace " + target.namespace());
    }

    private void requireListed() throws TroubleException {
        Optional<TroubleException> failure = watch.failure();
        if (failure.isPresent()) {
            throw new TroubleException(failure.get().kind(), Failures.message(failure.get()));
        }
    }

    private JsonNode services() throws TroubleException {
        synchronized (servicesLock) {
            if (System.nanoTime() - servicesNanos > SERVICES_FRESH_NANOS) {
                try {
                    services = api.list(target.namespace(), "services");
                } catch (IOException e) {
                    throw KubeApi.trouble(e);
                }
                servicesNanos = System.nanoTime();
            }
            return services;
        }
    }

    private Optional<Pod> named(String name) {
        return pods().stream().filter(pod -> pod.name().equals(name)).findFirst();
    }

    private synchronized void remember(NodeAddress address, Pod pod) {
        seen.putLast(address, pod);
        if (seen.size() > MAX_ADDRESSES) {
            seen.pollFirstEntry();
        }
    }

    private synchronized Optional<Pod> lastAt(NodeAddress address) {
        return Optional.ofNullable(seen.get(address.withoutBus()));
    }

    private synchronized Map<NodeAddress, Pod> seen() {
        return Map.copyOf(seen);
    }

    @Override
    public void close() {
        watch.close();
    }
}
