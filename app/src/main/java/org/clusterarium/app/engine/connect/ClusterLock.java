package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.ClientConnection;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.LockRival;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Lets one program at a time change the slots and members of a deployment. The lock is a named connection to each server, so it needs no key and ends with the
 * program. Replicas have one too, so it outlasts a failover. Servers that do not list their connections show no rival. Thread-safe.
 */
public final class ClusterLock implements AutoCloseable {
    /** For work that needs no lock. It is never lost. */
    public static final ClusterLock NONE = new ClusterLock(List.of(), new LockClaim("", "", "", 0, ""));

    /** Below the shortest {@code timeout} that a server can have for idle clients. */
    private static final long HEARTBEAT_MILLIS = 500;

    /** From then on, another program may have taken the lock. Servers count idle time in whole seconds, hence the margin. */
    private static final long OVERDUE_MILLIS = TimeUnit.SECONDS.toMillis(LockRival.SILENT_SECONDS - 2);

    private static final long TIE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final Duration RELEASE_TIMEOUT = Duration.ofMillis(500);

    private final List<LockLink> links;
    private final LockClaim claim;
    private final List<Thread> keepers;
    private final CompletableFuture<Reason> loss = new CompletableFuture<>();

    /** When the last answered heartbeat was sent. On the wall clock, which also runs while the computer sleeps. */
    private final AtomicLong heardMillis = new AtomicLong();

    private volatile Consumer<Reason> onLoss = why -> {};
    private volatile boolean closed;

    private ClusterLock(List<LockLink> links, LockClaim claim) {
        this.links = links;
        this.claim = claim;
        keepers = links.stream()
                .map(link -> Thread.ofVirtual().name("lock").unstarted(() -> keep(link)))
                .toList();
    }

    /** A new claim of this process. */
    public static LockClaim claimFor(PlanKind kind) {
        return new LockClaim(
                LockClaim.wordFor(kind),
                System.getProperty("user.name", ""),
                computerName(),
                ProcessHandle.current().pid(),
                HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()));
    }

    /** Empty if it is unknown. {@code InetAddress.getLocalHost} would ask a name server, which can take seconds. */
    private static String computerName() {
        try {
            String name = System.getenv("COMPUTERNAME");
            return name == null ? Files.readString(Path.of("/etc/hostname")).strip() : name;
        } catch (IOException unknown) {
            return "";
        }
    }

    /** See {@link WorkGateway#lock}. */
    static ClusterLock take(List<LockLink> links, LockClaim claim, boolean takesFromSilent) {
        ClusterLock lock = new ClusterLock(links, claim);
        try {
            lock.contend(takesFromSilent);
        } catch (RuntimeException refused) {
            links.forEach(LockLink::close);
            throw refused;
        }
        lock.keepers.forEach(Thread::start);
        return lock;
    }

    /** Returns once no server lists another claim. */
    private void contend(boolean takesFromSilent) {
        long deadline = System.nanoTime() + TIE_NANOS;
        for (List<LockRival> rivals = askAll(); !rivals.isEmpty(); rivals = askAll()) {
            for (LockRival rival : rivals) {
                boolean isLate = System.nanoTime() - deadline > 0;
                if (takesFromSilent && rival.isSilent() && !isLate) {
                    disconnect(rival);
                } else if (rival.precedes(claim) || isLate) {
                    throw new HeldException(rival);
                }
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    private List<LockRival> askAll() {
        heardMillis.set(System.currentTimeMillis());
        Map<NodeAddress, CompletableFuture<NodeReply>> asked = new LinkedHashMap<>();
        for (LockLink link : links) {
            asked.put(
                    link.server(),
                    CompletableFuture.supplyAsync(
                            () -> link.nameAndList(claim.name(false)), Thread::startVirtualThread));
        }
        Map<NodeAddress, NodeReply> lists = new LinkedHashMap<>();
        asked.forEach((server, list) -> lists.put(server, list.join()));
        if (!links.isEmpty() && links.stream().noneMatch(LockLink::isOpen)) {
            throw new RefusedException(
                    LockObstacle.LOCK_UNREACHED,
                    lists.values().iterator().next().complaint());
        }
        return rivalsIn(lists);
    }

    private List<LockRival> rivalsIn(Map<NodeAddress, NodeReply> lists) {
        return LockRival.in(lists).stream()
                .filter(rival -> !rival.claim().equals(claim))
                .toList();
    }

    private void disconnect(LockRival rival) {
        for (LockLink link : links) {
            for (ClientConnection client : rival.connections()) {
                if (client.node().equals(link.server()) && link.kill(client.text("id")) instanceof NodeReply.Error no) {
                    throw new RefusedException(LockObstacle.LOCK_KEPT, rival.description(), no.message());
                }
            }
        }
    }

    /** Keeps the name at one server until the lock is closed or lost. */
    private void keep(LockLink link) {
        try {
            boolean isContested = false;
            while (!closed && !isLost()) {
                long now = System.currentTimeMillis();
                if (link.isOpen() && !isContested) {
                    if (link.beat(claim.name(true))) {
                        heardMillis.accumulateAndGet(now, Math::max);
                    }
                } else if (link.isOpen() || now - heardMillis.get() < OVERDUE_MILLIS) {
                    isContested = reclaim(link, now);
                } else if (links.stream().noneMatch(LockLink::isOpen)) {
                    // a program that took the lock may have ended since, so a list without rivals would prove nothing
                    lose(Reason.of(LockObstacle.LOCK_LAPSED, TimeUnit.MILLISECONDS.toSeconds(now - heardMillis.get())));
                }
                link.rest(HEARTBEAT_MILLIS);
            }
        } catch (InterruptedException released) {
            Thread.currentThread().interrupt();
        } finally {
            link.close();
        }
    }

    /** Claims a server again whose connection has ended. Returns whether another program asks for the lock there, and may yet get it. */
    private boolean reclaim(LockLink link, long nowMillis) {
        List<LockRival> rivals = rivalsIn(Map.of(link.server(), link.nameAndList(claim.name(true)))).stream()
                .filter(rival -> !rival.isSilent())
                .toList();
        if (link.isOpen()) {
            heardMillis.accumulateAndGet(nowMillis, Math::max);
        }
        Optional<LockRival> holder = rivals.stream().filter(LockRival::holds).findFirst();
        holder.ifPresent(rival -> lose(Reason.of(LockObstacle.LOCK_TAKEN, rival.description())));
        return !rivals.isEmpty();
    }

    private void lose(Reason why) {
        if (!closed && loss.complete(why)) {
            onLoss.accept(why);
        }
    }

    /** Whether another program has the lock, or may have had it meanwhile. */
    public boolean isLost() {
        return loss.isDone();
    }

    /** Sets who is told why the lock is lost, also if that has happened already. It is called on any thread, and possibly twice. */
    public void setOnLoss(Consumer<Reason> listener) {
        if (!links.isEmpty()) {
            onLoss = listener;
        }
        if (isLost()) {
            listener.accept(loss.join());
        }
    }

    /** Releases the lock. Waits until its connections are closed, so that the next operation does not meet them. */
    @Override
    public void close() {
        closed = true;
        // this also ends a virtual thread's wait for a socket
        keepers.forEach(Thread::interrupt);
        try {
            for (Thread keeper : keepers) {
                keeper.join(RELEASE_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Another program has the lock. */
    public static final class HeldException extends RefusedException {
        private static final long serialVersionUID = 1L;

        private final transient LockRival holder;

        public HeldException(LockRival holder) {
            super(holder.refusal());
            this.holder = holder;
        }

        public LockRival holder() {
            return holder;
        }
    }
}
