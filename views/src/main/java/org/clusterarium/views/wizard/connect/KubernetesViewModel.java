package org.clusterarium.views.wizard.connect;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.Kubeconfig;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.TroubleWords;

/**
 * The part of the connection dialog that lists contexts and their deployments. It contacts no cluster before the user has chosen a context, because a login can
 * run a program or open a browser. Use on the window's thread.
 */
public final class KubernetesViewModel {
    private final Connections connections;
    private final Messages texts;
    private final Consumer<Optional<Choice>> onChoice;
    private final LatestRequest contextList;
    private final LatestRequest namespaceList;
    private final LatestRequest workloadList;
    private final ReadOnlyObjectWrapper<List<Kubeconfig.Context>> contexts = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<String>> namespaces = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<Workload>> workloads = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<Workload>> asking = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper context = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper namespace = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper status = new ReadOnlyStringWrapper("");

    /** A deployment that the user wants to connect to. */
    record Choice(String context, String namespace, Workload workload, boolean readsSecrets) {
        KubeTarget target() {
            return new KubeTarget(context, namespace, workload.name(), readsSecrets ? workload.secrets() : Map.of());
        }

        boolean isOf(ConnectionSettings saved) {
            return saved.kubernetes().filter(target()::isSame).isPresent();
        }
    }

    /** @param onChoice gets the chosen deployment, or none when the user turns to another context or namespace */
    KubernetesViewModel(
            Connections connections, Executor windowThread, Messages texts, Consumer<Optional<Choice>> onChoice) {
        this.connections = connections;
        this.texts = texts;
        this.onChoice = onChoice;
        contextList = new LatestRequest(windowThread);
        namespaceList = new LatestRequest(windowThread);
        workloadList = new LatestRequest(windowThread);
    }

    /** Reads the contexts again, and shows the one of a saved connection. */
    void open(Optional<KubeTarget> saved) {
        close();
        context.set(saved.map(KubeTarget::context).orElse(""));
        namespace.set(saved.map(KubeTarget::namespace).orElse(""));
        connections
                .kubeconfig()
                .ifPresentOrElse(
                        config -> contextList.await(config.contexts(), contexts::set, failure -> {
                            contexts.set(List.of());
                            showFailure(failure);
                        }),
                        () -> contexts.set(List.of()));
        listNamespaces();
        listWorkloads();
    }

    void close() {
        List.of(contextList, namespaceList, workloadList).forEach(LatestRequest::cancel);
    }

    /** @param name empty to connect by addresses */
    public void chooseContext(String name) {
        if (!name.equals(context.get())) {
            context.set(name);
            namespace.set(contexts.get().stream()
                    .filter(one -> one.name().equals(name))
                    .map(Kubeconfig.Context::namespace)
                    .findFirst()
                    .orElse(""));
            onChoice.accept(Optional.empty());
            listNamespaces();
            listWorkloads();
        }
    }

    /** Lists the deployments of a namespace, which need not be one of the {@link #namespaces}. */
    public void chooseNamespace(String name) {
        if (!name.strip().equals(namespace.get())) {
            namespace.set(name.strip());
            onChoice.accept(Optional.empty());
        }
        listWorkloads();
    }

    /** Connects, or first asks for consent to read Secrets. A saved connection has that consent while its pods refer to the same Secrets. */
    public void choose(Workload workload) {
        Choice agreed = new Choice(context.get(), namespace.get(), workload, true);
        boolean needsConsent = !workload.secrets().isEmpty()
                && connections.saved().stream()
                        .noneMatch(saved -> saved.kubernetes().equals(Optional.of(agreed.target())));
        asking.set(Optional.of(workload).filter(_ -> needsConsent));
        if (!needsConsent) {
            onChoice.accept(Optional.of(agreed));
        }
    }

    /** Answers the question about Secrets, and connects. */
    public void answer(boolean mayRead) {
        Optional<Workload> asked = asking.get();
        asking.set(Optional.empty());
        asked.ifPresent(workload ->
                onChoice.accept(Optional.of(new Choice(context.get(), namespace.get(), workload, mayRead))));
    }

    /** Many users may not list namespaces. They type theirs, so a failure is not shown. */
    private void listNamespaces() {
        namespaceList.cancel();
        namespaces.set(List.of());
        chosenConfig().ifPresent(config -> namespaceList.await(config.namespaces(context.get()), namespaces::set));
    }

    private void listWorkloads() {
        workloadList.cancel();
        workloads.set(List.of());
        asking.set(Optional.empty());
        status.set("");
        chosenConfig().filter(_ -> !namespace.get().isEmpty()).ifPresent(config -> {
            status.set(texts.get("kube.listing"));
            workloadList.await(
                    config.workloads(context.get(), namespace.get()),
                    found -> {
                        workloads.set(found);
                        status.set(found.isEmpty() ? texts.get("kube.none", namespace.get()) : "");
                    },
                    this::showFailure);
        });
    }

    private Optional<Kubeconfig> chosenConfig() {
        return connections.kubeconfig().filter(_ -> !context.get().isEmpty());
    }

    private void showFailure(Throwable failure) {
        status.set(new TroubleWords(texts.locale()).ofKubernetes(failure));
    }

    /** Empty without a kubeconfig. */
    public ReadOnlyObjectProperty<List<Kubeconfig.Context>> contexts() {
        return contexts.getReadOnlyProperty();
    }

    /** The chosen context; empty for a connection by addresses. */
    public ReadOnlyStringProperty context() {
        return context.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<String>> namespaces() {
        return namespaces.getReadOnlyProperty();
    }

    public ReadOnlyStringProperty namespace() {
        return namespace.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<Workload>> workloads() {
        return workloads.getReadOnlyProperty();
    }

    /** The deployment for whose Secrets the user is asked. */
    public ReadOnlyObjectProperty<Optional<Workload>> asking() {
        return asking.getReadOnlyProperty();
    }

    /** Why no deployment is listed. */
    public ReadOnlyStringProperty status() {
        return status.getReadOnlyProperty();
    }
}
