package org.clusterarium.model.deployment;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The settings of a connection to a deployment. They may be saved, so they hold no secret.
 *
 * @param name chosen by the user, unique among the saved ones
 * @param seeds asked first; at least one must live
 * @param user of the servers' ACL; empty for the default user
 * @param lastKnown reachable addresses of the nodes found last time: seeds too, in case all others died meanwhile
 * @param suppression accepted risks and announced maintenance
 * @param listing group, and whether the program connects when it starts
 * @param sentinelUser for Sentinels that have a password of their own; empty for their default user
 * @param login where its passwords come from
 * @param domains the machines and zones that the user has given
 * @param kubernetes present if the servers are pods; the addresses are then only those of the last time
 */
public record ConnectionSettings(
        String name,
        ConnectionLabel label,
        List<NodeAddress> seeds,
        String user,
        TlsSettings tls,
        SshSettings ssh,
        AddressMap addressMap,
        List<NodeAddress> lastKnown,
        AlarmSuppression suppression,
        Listing listing,
        String sentinelUser,
        Login login,
        FailureDomains domains,
        Optional<KubeTarget> kubernetes) {
    /** The most addresses that {@link #lastKnown} remembers. */
    public static final int LAST_KNOWN = 64;

    public ConnectionSettings {
        seeds = List.copyOf(seeds);
        lastKnown = lastKnown.stream().distinct().limit(LAST_KNOWN).toList();
    }

    /** Creates settings without accepted risks or announced maintenance, and in no group. */
    public ConnectionSettings(
            String name,
            ConnectionLabel label,
            List<NodeAddress> seeds,
            String user,
            TlsSettings tls,
            SshSettings ssh,
            AddressMap addressMap,
            List<NodeAddress> lastKnown) {
        this(
                name,
                label,
                seeds,
                user,
                tls,
                ssh,
                addressMap,
                lastKnown,
                AlarmSuppression.NONE,
                Listing.DEFAULT,
                "",
                Login.NONE,
                FailureDomains.NONE,
                Optional.empty());
    }

    /** A connection to these seeds without password, encryption or tunnel. */
    public static ConnectionSettings to(String name, List<NodeAddress> seeds) {
        return new ConnectionSettings(
                name, ConnectionLabel.NONE, seeds, "", TlsSettings.OFF, SshSettings.NONE, AddressMap.EMPTY, List.of());
    }

    /** The seeds, and all other nodes that were reached the last time. */
    public Set<NodeAddress> known() {
        Set<NodeAddress> known = new LinkedHashSet<>(seeds);
        known.addAll(lastKnown);
        return known;
    }

    public ConnectionSettings withUser(String newUser) {
        return changed(copy -> copy.user = newUser);
    }

    public ConnectionSettings withSentinelUser(String newUser) {
        return changed(copy -> copy.sentinelUser = newUser);
    }

    public ConnectionSettings withLabel(ConnectionLabel newLabel) {
        return changed(copy -> copy.label = newLabel);
    }

    public ConnectionSettings withTls(TlsSettings newTls) {
        return changed(copy -> copy.tls = newTls);
    }

    public ConnectionSettings withSsh(SshSettings newSsh) {
        return changed(copy -> copy.ssh = newSsh);
    }

    public ConnectionSettings withAddressMap(AddressMap newMap) {
        return changed(copy -> copy.addressMap = newMap);
    }

    /** Returns a copy without these addresses. If no seed is left, the last known nodes become the seeds; without any, nothing changes. */
    public ConnectionSettings without(Predicate<NodeAddress> isRemoved) {
        List<NodeAddress> others = lastKnown.stream().filter(isRemoved.negate()).toList();
        List<NodeAddress> kept = seeds.stream().filter(isRemoved.negate()).toList();
        List<NodeAddress> first = kept.isEmpty() ? others : kept;
        return first.isEmpty()
                ? this
                : changed(copy -> {
                    copy.seeds = first;
                    copy.lastKnown = others;
                });
    }

    public ConnectionSettings withSeeds(List<NodeAddress> newSeeds) {
        return changed(copy -> copy.seeds = newSeeds);
    }

    public ConnectionSettings withLastKnown(List<NodeAddress> newLastKnown) {
        return changed(copy -> copy.lastKnown = newLastKnown);
    }

    public ConnectionSettings withSuppression(AlarmSuppression newSuppression) {
        return changed(copy -> copy.suppression = newSuppression);
    }

    public ConnectionSettings with(Listing newListing) {
        return changed(copy -> copy.listing = newListing);
    }

    public ConnectionSettings withName(String newName) {
        return changed(copy -> copy.name = newName);
    }

    public ConnectionSettings with(FailureDomains newDomains) {
        return changed(copy -> copy.domains = newDomains);
    }

    public ConnectionSettings with(Login newLogin) {
        return changed(copy -> copy.login = newLogin);
    }

    /** Returns a copy that reaches its servers through Kubernetes, or with an empty target no longer does. */
    public ConnectionSettings through(Optional<KubeTarget> target) {
        return changed(copy -> copy.kubernetes = target);
    }

    /**
     * Returns a copy for a deployment on Kubernetes. TLS is turned on if its pods have a certificate. The names in it are not checked, because they are those of
     * Services, and Kubernetes vouches for the pod at the end of a forward.
     *
     * @param readsSecrets whether the user has agreed that the {@linkplain Workload#secrets Secrets of the workload} are read
     */
    public ConnectionSettings through(String context, String namespace, Workload workload, boolean readsSecrets) {
        TlsSettings own = workload.usesTls()
                        && tls.verification() == TlsSettings.Verification.FULL
                        && tls.serverName().isEmpty()
                ? new TlsSettings(
                        true, tls.caFile(), tls.certificateFile(), tls.keyFile(), "", TlsSettings.Verification.CHAIN)
                : tls.enabled(tls.enabled() || workload.usesTls());
        return changed(copy -> copy.tls = own)
                .through(Optional.of(new KubeTarget(
                        context, namespace, workload.name(), readsSecrets ? workload.secrets() : Map.of())))
                .at(workload);
    }

    /** Returns a copy with the addresses that these pods have now. Sentinels come first, because they know under which addresses the servers work. */
    public ConnectionSettings at(Workload workload) {
        return workload.pods().isEmpty()
                ? this
                : changed(copy -> {
                    copy.seeds = workload.sentinels().isEmpty() ? workload.servers() : workload.sentinels();
                    copy.lastKnown = workload.servers();
                });
    }

    private ConnectionSettings changed(Consumer<Copy> change) {
        Copy copy = new Copy(this);
        change.accept(copy);
        return new ConnectionSettings(
                copy.name,
                copy.label,
                copy.seeds,
                copy.user,
                copy.tls,
                copy.ssh,
                copy.addressMap,
                copy.lastKnown,
                copy.suppression,
                copy.listing,
                copy.sentinelUser,
                copy.login,
                copy.domains,
                copy.kubernetes);
    }

    /** The components that can be changed. */
    private static final class Copy {
        String name;
        ConnectionLabel label;
        List<NodeAddress> seeds;
        String user;
        TlsSettings tls;
        SshSettings ssh;
        AddressMap addressMap;
        List<NodeAddress> lastKnown;
        AlarmSuppression suppression;
        Listing listing;
        String sentinelUser;
        Login login;
        FailureDomains domains;
        Optional<KubeTarget> kubernetes;

        Copy(ConnectionSettings from) {
            name = from.name;
            label = from.label;
            seeds = from.seeds;
            user = from.user;
            tls = from.tls;
            ssh = from.ssh;
            addressMap = from.addressMap;
            lastKnown = from.lastKnown;
            suppression = from.suppression;
            listing = from.listing;
            sentinelUser = from.sentinelUser;
            login = from.login;
            domains = from.domains;
            kubernetes = from.kubernetes;
        }
    }

    /** What a deployment is for. PROD asks for a typed confirmation before anything may be changed. */
    public enum ConnectionLabel {
        NONE,
        DEV,
        STAGE,
        PROD
    }

    /**
     * How connections are encrypted. Names of files, never their content; empty texts mean none.
     *
     * @param caFile PEM file of the trusted authorities; empty for the authorities that Java trusts
     * @param certificateFile PEM file of the client's certificate
     * @param keyFile PEM file of its private key, not encrypted
     * @param serverName sent as SNI, and accepted in the certificate beside the host of the address; may be empty
     */
    public record TlsSettings(
            boolean enabled,
            String caFile,
            String certificateFile,
            String keyFile,
            String serverName,
            Verification verification) {
        public static final TlsSettings OFF = new TlsSettings(false, "", "", "", "", Verification.FULL);

        /** Which parts of the server's certificate are verified. */
        public enum Verification {
            /** The certificate chain and the host name. */
            FULL,
            /** Verifies only the certificate chain, as redis-cli does. */
            CHAIN,
            /** Nothing: any server would be accepted. */
            NOTHING
        }

        public TlsSettings enabled(boolean newEnabled) {
            return new TlsSettings(newEnabled, caFile, certificateFile, keyFile, serverName, verification);
        }
    }

    /**
     * An SSH server or SOCKS5 proxy through which every node is reached.
     *
     * @param host name, IP text, or an alias of {@code ~/.ssh/config}; empty for no tunnel
     * @param port 1 … 65535, or {@link #CONFIGURED_PORT}
     * @param user empty for the one that ssh chooses
     * @param keyFile private key file; empty for the user's usual keys, or a password
     * @param knownHostsFile whose keys are accepted; empty for the user's usual files
     * @param isProxy whether the host is a SOCKS5 proxy
     */
    public record SshSettings(
            String host, int port, String user, String keyFile, String knownHostsFile, boolean isProxy) {
        public static final int DEFAULT_PORT = 22;
        /** Leaves the port to the configuration of ssh. */
        public static final int CONFIGURED_PORT = 0;

        public static final SshSettings NONE = new SshSettings("", DEFAULT_PORT, "", "", "");

        private static final int MAX_PORT = 65_535;
        /** A leading hyphen would make it an option of ssh. */
        private static final Pattern SERVER = Pattern.compile(
                "(?:([^\\s:/]+)@)?(?:\\[([0-9a-fA-F:.]+)\\]|([^\\s@:/\\[\\-][^\\s@:/\\[]*))(?::([1-9]\\d{0,4}))?");

        public SshSettings(String host, int port, String user, String keyFile, String knownHostsFile) {
            this(host, port, user, keyFile, knownHostsFile, false);
        }

        /** Reads {@code [USER@]HOST[:PORT]}; empty if the text has another form. */
        public static Optional<SshSettings> parse(String text, String keyFile) {
            Matcher parts = SERVER.matcher(text);
            if (!parts.matches()) {
                return Optional.empty();
            }
            int port = parts.group(4) == null ? CONFIGURED_PORT : Integer.parseInt(parts.group(4));
            String host = parts.group(2) == null ? parts.group(3) : parts.group(2);
            String user = parts.group(1) == null ? "" : parts.group(1);
            return port > MAX_PORT ? Optional.empty() : Optional.of(new SshSettings(host, port, user, keyFile, ""));
        }

        /** Reads the {@code HOST:PORT} of a SOCKS5 proxy, also behind {@code socks5://}; empty if the text has another form. */
        public static Optional<SshSettings> parseProxy(String text) {
            return parse(text.replaceFirst("^socks5h?://", ""), "")
                    .filter(read -> read.user.isEmpty() && read.port != CONFIGURED_PORT)
                    .map(read -> new SshSettings(read.host, read.port, "", "", "", true));
        }

        public SshSettings withKnownHosts(String file) {
            return new SshSettings(host, port, user, keyFile, file, isProxy);
        }

        /** The text that {@link #parse} reads; empty for no tunnel. */
        public String server() {
            String address =
                    (host.contains(":") ? "[" + host + "]" : host) + (port == CONFIGURED_PORT ? "" : ":" + port);
            return enabled() ? (user.isEmpty() ? "" : user + "@") + address : "";
        }

        public boolean enabled() {
            return !host.isEmpty();
        }
    }

    /**
     * The user's exceptions to the health check: accepted risks and an announced maintenance window.
     *
     * @param risks the reason for each accepted risk, by the name of its kind of finding
     * @param workUntilMicros end of the maintenance window, by the clock of the deployment; 0 for none
     */
    public record AlarmSuppression(SortedMap<String, String> risks, long workUntilMicros) {
        public static final AlarmSuppression NONE = new AlarmSuppression(new TreeMap<>(), 0);

        public AlarmSuppression {
            risks = Collections.unmodifiableSortedMap(new TreeMap<>(risks));
        }

        public AlarmSuppression accepting(String kind, String reason) {
            SortedMap<String, String> more = new TreeMap<>(risks);
            more.put(kind, reason);
            return new AlarmSuppression(more, workUntilMicros);
        }

        public AlarmSuppression without(String kind) {
            SortedMap<String, String> fewer = new TreeMap<>(risks);
            fewer.remove(kind);
            return new AlarmSuppression(fewer, workUntilMicros);
        }

        /** Returns a copy that also accepts these kinds of findings, with an empty reason, for one-off use. */
        public AlarmSuppression with(Set<String> kinds) {
            SortedMap<String, String> more = new TreeMap<>(risks);
            kinds.forEach(kind -> more.putIfAbsent(kind, ""));
            return new AlarmSuppression(more, workUntilMicros);
        }

        public AlarmSuppression withWorkUntil(long micros) {
            return new AlarmSuppression(risks, micros);
        }

        public boolean hasWorkAt(long nowMicros) {
            return nowMicros < workUntilMicros;
        }
    }

    /**
     * The settings of a saved connection that do not affect how servers are reached.
     *
     * @param group the group for filtering the list; empty for none
     * @param connects whether the program connects to it at startup
     * @param history where its history is read
     */
    public record Listing(String group, boolean connects, HistorySource history) {
        public static final Listing DEFAULT = new Listing("", true, HistorySource.LOCAL);

        /** Returns the listing after the user has closed the connection. */
        public Listing closed() {
            return new Listing(group, false, history);
        }
    }
}
