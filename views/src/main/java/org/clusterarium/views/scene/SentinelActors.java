package org.clusterarium.views.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.theme.Token;

/** Builds each Sentinel's {@link Actor}: its role (candidate or leader) and its view of the masters. Its events override its latest report. */
final class SentinelActors {
    private static final long VOTED_MICROS = 5_000_000;
    /** The state of a failover before the election is won ({@code sentinel.c}, sentinelFailoverStateStr). */
    private static final String WAIT_START = "wait_start";

    private final Moment moment;
    private final RecentEvents events;
    private final SceneWords words;
    private final Map<NodeId, FailoverRole> failoverRoles = new HashMap<>();
    private final Map<NodeId, Long> roleMicros = new HashMap<>();
    private final Map<NodeId, Vote> votes = new HashMap<>();

    private enum FailoverRole {
        NONE,
        CANDIDATE,
        LEADER
    }

    /** A {@code +vote-for-leader} event: the candidate's id and the epoch. */
    record Vote(String candidate, String epoch, long timeMicros) {
        static Vote of(TraceEvent.SentinelPublished sentinelEvent) {
            String[] words = sentinelEvent.text().split(" ", 2);
            return new Vote(words[0], words[words.length - 1], sentinelEvent.timeMicros());
        }

        /** The Sentinel that receives this vote, if it is known. */
        Optional<NodeId> receiver(SentinelReports reports) {
            return reports.all().stream()
                    .map(SentinelReport::key)
                    .filter(id -> id.value().equals(candidate))
                    .findFirst();
        }
    }

    SentinelActors(Moment moment, RecentEvents events, SceneWords words) {
        this.events = events;
        this.moment = moment;
        this.words = words;
        for (TraceEvent event : moment.events()) {
            if (event instanceof TraceEvent.SentinelPublished sentinelEvent
                    && event.timeMicros() + ShownMoments.lagMicros(sentinelEvent.event()) <= moment.nowMicros()) {
                read(sentinelEvent);
            }
        }
    }

    private void read(TraceEvent.SentinelPublished sentinelEvent) {
        if (Set.of("+try-failover", "+elected-leader").contains(sentinelEvent.event())) {
            roleMicros.put(sentinelEvent.sentinel(), sentinelEvent.timeMicros());
        }
        switch (sentinelEvent.event()) {
            case "+try-failover" -> failoverRoles.put(sentinelEvent.sentinel(), FailoverRole.CANDIDATE);
            case "+elected-leader" -> failoverRoles.put(sentinelEvent.sentinel(), FailoverRole.LEADER);
            case "+vote-for-leader" -> votes.put(sentinelEvent.sentinel(), Vote.of(sentinelEvent));
            case "+failover-end", "+switch-master" -> failoverRoles.put(sentinelEvent.sentinel(), FailoverRole.NONE);
            default -> {
                if (sentinelEvent.event().startsWith("-failover-abort")) {
                    failoverRoles.put(sentinelEvent.sentinel(), FailoverRole.NONE);
                }
            }
        }
    }

    List<Actor> all() {
        return moment.snapshot().sentinels().all().stream().map(this::actor).toList();
    }

    /** The Sentinels that a plan adds. */
    List<Actor> newcomers(Plan plan) {
        return words.names().newSentinels(plan).stream()
                .map(address -> new Actor(
                        AddressId.of(address),
                        words.names().after(plan).ofAddress(address),
                        address,
                        Actor.Kind.SENTINEL,
                        ShardNumbering.NONE,
                        false,
                        SlotSet.EMPTY,
                        words.phrase(Token.TEXT, "role.new"),
                        words.phrase(Token.MUTED, "note.new"),
                        Optional.empty()))
                .toList();
    }

    private Actor actor(SentinelReport sentinel) {
        // a Sentinel that restarts during its failover publishes no end of it
        boolean hasGivenUp = failingOver(sentinel).isEmpty()
                && sentinel.asOfMicros() - roleMicros.getOrDefault(sentinel.key(), sentinel.asOfMicros())
                        > VOTED_MICROS;
        FailoverRole failoverRole = sentinel.answers() && !hasGivenUp
                ? failoverRoles.getOrDefault(sentinel.key(), reportedRole(sentinel))
                : FailoverRole.NONE;
        Phrase role = switch (failoverRole) {
            case NONE -> words.phrase(Token.TEXT, "role.sentinel");
            case CANDIDATE -> words.phrase(Token.WARN, "role.sentinel.candidate");
            case LEADER -> words.phrase(Token.ACCENT, "role.sentinel.leader");
        };
        return new Actor(
                sentinel.key(),
                words.name(sentinel.key()),
                sentinel.address(),
                Actor.Kind.SENTINEL,
                ShardNumbering.NONE,
                !sentinel.answers(),
                SlotSet.EMPTY,
                role,
                note(sentinel, failoverRole),
                retryTimer(sentinel));
    }

    /** After a vote that no failover has followed, a Sentinel waits twice the {@code failover-timeout} before it asks for votes itself. */
    private Optional<Actor.Timer> retryTimer(SentinelReport sentinel) {
        Vote vote = votes.get(sentinel.key());
        if (vote == null
                || !sentinel.answers()
                || failoverRoles.containsValue(FailoverRole.LEADER)
                || moment.nowMicros() - vote.timeMicros() < VOTED_MICROS) {
            return Optional.empty();
        }
        return sentinel.masters().stream()
                .filter(master -> events.downState(sentinel, master.instance()) == DownState.ODOWN)
                .map(master -> new Actor.Timer(
                        vote.timeMicros(), 2_000 * master.settings().failoverTimeoutMillis()))
                .filter(timer -> timer.fraction(moment.nowMicros()) < 1)
                .findFirst();
    }

    private static FailoverRole reportedRole(SentinelReport sentinel) {
        return failingOver(sentinel)
                .map(master -> master.failoverState().equals(WAIT_START) ? FailoverRole.CANDIDATE : FailoverRole.LEADER)
                .orElse(FailoverRole.NONE);
    }

    private static Optional<MasterReport> failingOver(SentinelReport sentinel) {
        return sentinel.masters().stream()
                .filter(master -> !master.failoverState().isEmpty())
                .findFirst();
    }

    private Phrase note(SentinelReport sentinel, FailoverRole failoverRole) {
        if (!sentinel.answers()) {
            return words.phrase(Token.DANGER, "note.silent");
        } else if (sentinel.inTilt()) {
            return words.phrase(Token.WARN, "note.tilt");
        } else if (failoverRole == FailoverRole.LEADER) {
            return words.phrase(Token.TEXT, "note.leads");
        }
        return (failoverRole == FailoverRole.CANDIDATE ? voteCountNote(sentinel) : voteForOther(sentinel))
                .orElseGet(() -> mastersNote(sentinel));
    }

    /** The votes for a candidate in the epoch of its own vote. */
    private Optional<Phrase> voteCountNote(SentinelReport candidate) {
        Optional<MasterReport> master =
                failingOver(candidate).or(() -> candidate.masters().stream().findFirst());
        return Optional.ofNullable(votes.get(candidate.key())).flatMap(own -> {
            long count = votes.values().stream()
                    .filter(vote -> vote.epoch().equals(own.epoch())
                            && vote.candidate().equals(candidate.key().value()))
                    .count();
            return master.map(known -> words.phrase(
                    Token.TEXT, "note.votes", Math.min(count, known.neededSentinels()), known.neededSentinels()));
        });
    }

    private Optional<Phrase> voteForOther(SentinelReport voter) {
        return Optional.ofNullable(votes.get(voter.key()))
                .filter(vote -> moment.nowMicros() - vote.timeMicros() < VOTED_MICROS)
                .flatMap(vote -> vote.receiver(moment.snapshot().sentinels()))
                .filter(candidate -> !candidate.equals(voter.key()))
                .map(candidate -> words.phrase(Token.TEXT, "note.voted", words.name(candidate)));
    }

    private Phrase mastersNote(SentinelReport sentinel) {
        for (MasterReport master : sentinel.masters()) {
            DownState state = events.downState(sentinel, master.instance());
            if (state != DownState.UP) {
                return words.phrase(
                        state == DownState.ODOWN ? Token.DANGER : Token.WARN, "note.holds." + state, nameOf(master));
            }
        }
        Optional<MasterReport> outdated = sentinel.masters().stream()
                .filter(master -> sentinel.masters().size() > 1 && isOutdated(master))
                .findFirst();
        if (outdated.isPresent()) {
            return words.phrase(Token.DANGER, "note.names", nameOf(outdated.get()));
        }
        return sentinel.masters().size() == 1
                ? words.phrase(
                        misleadsClients(sentinel.masters().getFirst()) ? Token.DANGER : Token.MUTED,
                        "note.names",
                        nameOf(sentinel.masters().getFirst()))
                : words.phrase(
                        sentinel.masters().isEmpty() ? Token.WARN : Token.MUTED,
                        "note.watches",
                        sentinel.masters().size());
    }

    /** Whether the Sentinel with the newest configuration names another server. */
    private boolean isOutdated(MasterReport named) {
        return moment.snapshot()
                .sentinels()
                .leading(named.name())
                .filter(newest -> !AddressId.of(newest.master().instance().address())
                        .equals(AddressId.of(named.instance().address())))
                .isPresent();
    }

    /** Whether a Sentinel names a replica, one of two masters, or an address without a server. */
    private boolean misleadsClients(MasterReport named) {
        String name = named.name();
        NodeId server = AddressId.of(named.instance().address());
        DeploymentSnapshot now = moment.snapshot();
        List<NodeId> masters = now.topology().masters().stream()
                .map(ClusterNode::id)
                .filter(now::answers)
                .toList();
        return !masters.equals(List.of(server))
                && moment.findings().stream().anyMatch(finding -> switch (finding) {
                    case SentinelFinding.MasterDown it ->
                        it.server().equals(server)
                                && now.topology().node(server).isEmpty();
                    case SentinelFinding.Disagree it -> it.master().equals(name);
                    case SentinelFinding.NameUsedTwice it -> it.master().equals(name);
                    case SentinelFinding.MasterIsReplica it -> it.master().equals(name);
                    default -> false;
                });
    }

    private String nameOf(MasterReport master) {
        return words.names().ofAddress(master.instance().address());
    }
}
