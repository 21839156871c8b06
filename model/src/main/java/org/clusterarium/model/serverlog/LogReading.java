package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.TraceEvent;

/** Makes a recording of what the servers of a deployment wrote into their logs. What they did not write stays unknown. */
public final class LogReading {
    private final List<LoggedServer> servers;

    /** The first CLUSTER NODES reply among the files; empty if there is none. */
    private final ClusterTopology described;

    private final Identities identities;
    private final Directory directory;
    private final Map<LoggedServer, Long> ahead;
    private final boolean isCluster;

    private LogReading(List<LogFile> files) {
        servers = ServerFinder.find(files);
        described = files.stream()
                .map(LogFile::nodes)
                .filter(nodes -> !nodes.isEmpty())
                .map(ClusterNodesParser::parse)
                .findFirst()
                .orElse(ClusterTopology.EMPTY);
        isCluster = !described.nodes().isEmpty() || servers.stream().anyMatch(LoggedServer::isInCluster);
        identities = IdentityLinks.find(servers, described);
        directory = new Directory(identities, isCluster);
        ahead = ClockComparison.of(servers, directory::of);
    }

    /**
     * Finds the incidents in the files, reconstructs a recording, and lists the gaps.
     *
     * @param name of the recording
     * @throws IllegalArgumentException if no server wrote a line of them, or too many did
     */
    public static LogReport read(String name, List<LogFile> files) {
        // before the parts of logs are joined
        List<LogGap> ofFiles =
                files.stream().flatMap(file -> file.gaps().stream()).toList();
        LogReading reading = new LogReading(files);
        if (reading.servers.isEmpty()) {
            throw new IllegalArgumentException("No line was written by a Redis or Valkey server.");
        }
        Entries entries = new Entries(reading.servers, reading.identities, reading.ahead);
        List<LogGap> gaps = dropRemovedNodes(entries);
        if (!gaps.isEmpty()) {
            entries = new Entries(reading.servers, reading.identities, reading.ahead);
        }
        List<Absence> absences = AbsenceFinder.find(entries);
        List<Promotion> promotions = Promotion.find(entries, absences);
        Recording recording = reading.recording(name, entries, Silence.of(entries, absences, promotions), promotions);
        List<LogIncident> incidents = IncidentFinder.find(entries, absences, promotions, new LoggedOutages(recording));
        GapFinder finder = new GapFinder(reading.directory, reading.servers);
        gaps.addAll(ofFiles);
        notUnderstood(entries).ifPresent(gaps::add);
        gaps.addAll(finder.find(recording.snapshots().getLast(), reading.ahead));
        if (files.stream().anyMatch(LogFile::hasGuessedYear)) {
            gaps.add(new LogGap.YearAssumed());
        }
        return new LogReport(recording, finder.names(), incidents, gaps);
    }

    /** Takes the last lines of removed nodes out of their logs, and returns a note for each. They would count as failures that never end. */
    private static List<LogGap> dropRemovedNodes(Entries entries) {
        List<LogGap> notes = new ArrayList<>();
        for (Entry down : Removals.probable(entries)) {
            if (Removals.isConfirmed(entries, down)) {
                ClusterResets.dropFrom(down.remark().quote(), Objects.requireNonNull(down.by().log));
                notes.add(new LogGap.RemovalAssumed(
                        down.by().name(), down.remark().quote()));
            }
        }
        return notes;
    }

    private static Optional<LogGap> notUnderstood(Entries entries) {
        List<Entry> unknown = entries.all().stream()
                .filter(entry -> entry.is(RemarkKind.NOT_UNDERSTOOD))
                // skip the crash report, which has hundreds of lines
                .filter(entry -> entries.of(entry.by(), entry.micros() - Entries.SECOND, entry.micros())
                        .noneMatch(one -> one.is(RemarkKind.CRASHED)))
                .toList();
        return unknown.stream()
                .findFirst()
                .map(first -> new LogGap.NotUnderstood(
                        unknown.stream()
                                .mapToLong(entry -> 1 + entry.remark().repeats())
                                .sum(),
                        first.remark().quote()));
    }

    private Recording recording(String name, Entries entries, List<Silence> silences, List<Promotion> promotions) {
        long from = servers.stream().mapToLong(this::from).min().orElse(0);
        long to = servers.stream().mapToLong(this::to).max().orElse(from);
        LogReplay replay =
                new LogReplay(directory, members(), new SnapshotBuilder(isCluster ? Shape.LOGGED : Shape.REPLICATION));
        replay.run(from, entries, silences, promotions);
        if (!described.assignedSlots().isEmpty()) {
            // replay again with slots: only the promotions of the first replay tell who owned them at the start
            Map<NodeId, Member> owners = members();
            // a former master may be known only from the line about its successor
            firstOwners(replay.events()).forEach((node, slots) -> {
                Member owner = owners.computeIfAbsent(node, id -> new Member(id, directory.address(id)));
                // its log can begin after it has become a replica
                owner.promote(Optional.empty());
                owner.slots = slots;
            });
            addFirstMasters(owners);
            replay = new LogReplay(directory, owners, new SnapshotBuilder(Shape.CLUSTER));
            replay.run(from, entries, silences, promotions);
        }
        return new Recording(name, from, to, replay.snapshots(), replay.events(), List.of());
    }

    /** The slot owners at the start of the logs. The time of the CLUSTER NODES reply is unknown, so promotions are traced back to the former masters. */
    private Map<NodeId, SlotSet> firstOwners(List<TraceEvent> events) {
        Map<NodeId, SlotSet> owners = new TreeMap<>();
        described.masters().forEach(node -> owners.put(node.id(), node.slots()));
        for (TraceEvent event : events.reversed()) {
            if (event instanceof TraceEvent.Promoted promoted && owners.containsKey(promoted.node())) {
                SlotSet slots = owners.remove(promoted.node());
                owners.merge(promoted.formerMaster(), slots, SlotSet::plus);
            }
        }
        return owners;
    }

    /** Gives each listed replica whose log does not name its master the first owner of its shard's slots. */
    private void addFirstMasters(Map<NodeId, Member> members) {
        for (ClusterNode node : described.nodes()) {
            Member member = Objects.requireNonNull(members.get(node.id()));
            SlotSet shard = described.slotsOf(node.masterId().orElse(node.id()));
            if (member.slots.isEmpty()
                    && member.master.isEmpty()
                    && (member.isReplica || !directory.hasLog(node.id()))) {
                members.values().stream()
                        .filter(owner -> !owner.slots.and(shard).isEmpty())
                        .findFirst()
                        .ifPresent(owner -> member.follow(owner.id));
            }
        }
    }

    private long from(LoggedServer server) {
        return server.fromMicros() - ahead.getOrDefault(server, 0L);
    }

    private long to(LoggedServer server) {
        return server.toMicros() - ahead.getOrDefault(server, 0L);
    }

    /** The members as they were when the first line was written. */
    private Map<NodeId, Member> members() {
        Map<NodeId, Member> members = new TreeMap<>();
        for (ClusterNode node : described.nodes()) {
            members.put(node.id(), new Member(node.id(), node.address()));
        }
        for (LoggedServer server : servers) {
            if (!server.isSentinel()) {
                NodeId id = directory.of(server);
                Member member = members.computeIfAbsent(id, none -> new Member(id, directory.address(id)));
                member.version = server.version;
                member.firstLineMicros = from(server);
                member.lastLineMicros = to(server);
                member.isUnmatched = !described.nodes().isEmpty() && identities.of(server).id == null;
                if (server.runs.getFirst().firstRole == 'S') {
                    member.isReplica = true;
                    member.master = firstMaster(server);
                }
            }
        }
        return members;
    }

    /** The master that a replica had when its log began: the first one that it connects to. Empty if a change of its master or role comes first. */
    private Optional<NodeId> firstMaster(LoggedServer server) {
        for (Remark remark : server.remarks()) {
            switch (remark.kind()) {
                case CONNECTS -> {
                    return directory.at(remark.subject());
                }
                case FOLLOWS, TOLD_TO_FOLLOW, TOLD_TO_LEAD, WON, TAKEOVER -> {
                    return Optional.empty();
                }
                default -> {}
            }
        }
        return Optional.empty();
    }

    /** Finds what is missing in the logs of a deployment. */
    static final class GapFinder {
        private final Directory directory;
        private final List<LoggedServer> servers;

        GapFinder(Directory directory, List<LoggedServer> servers) {
            this.directory = directory;
            this.servers = servers;
        }

        List<String> names() {
            return names(server -> true);
        }

        private List<String> names(Predicate<LoggedServer> wanted) {
            return servers.stream().filter(wanted).map(this::name).sorted().toList();
        }

        private String name(LoggedServer server) {
            return directory.name(directory.of(server));
        }

        /**
         * All gaps.
         *
         * @param last how the deployment looked in the end
         * @param ahead offsets in microseconds of the clocks that could be compared
         */
        List<LogGap> find(DeploymentSnapshot last, Map<LoggedServer, Long> ahead) {
            List<LogGap> gaps = new ArrayList<>();
            List<String> unread = last.topology().nodes().stream()
                    .filter(node -> !directory.hasLog(node.id()))
                    .map(node -> directory.name(node.id()))
                    .toList();
            add(gaps, unread, new LogGap.NoLog(unread));
            if (last.topology().has(Capability.BUS) && !last.topology().has(Capability.SLOTS)) {
                gaps.add(new LogGap.NoSlots());
            }
            // a clock that agrees with one whose zone is known needs no guess
            boolean isAnyZoneKnown = ahead.keySet().stream().anyMatch(server -> server.isUniversal);
            List<String> assumed =
                    names(server -> !server.isUniversal && !(isAnyZoneKnown && ahead.containsKey(server)));
            add(gaps, assumed, new LogGap.ZoneAssumed(assumed));
            ahead.forEach((server, micros) -> {
                if (micros != 0) {
                    gaps.add(new LogGap.ClockAhead(name(server), micros));
                }
            });
            List<String> alone = names(server -> servers.size() > 1 && !ahead.containsKey(server));
            add(gaps, alone, new LogGap.ClockUnknown(alone));
            return gaps;
        }

        private static void add(List<LogGap> gaps, Collection<String> concerned, LogGap gap) {
            if (!concerned.isEmpty()) {
                gaps.add(gap);
            }
        }
    }

    /** Finds out which processes were the same server: those with the same id, and those that followed each other in the same place. */
    static final class ServerFinder {
        private ServerFinder() {}

        static List<LoggedServer> find(List<LogFile> files) {
            List<LoggedServer.Run> runs = runs(files);
            List<LoggedServer> servers = new ArrayList<>();
            // runs with a known id come first; the other runs may belong to the same servers
            for (boolean isNamed : new boolean[] {true, false}) {
                for (LoggedServer.Run run : runs) {
                    if ((run.id() != null) == isNamed) {
                        findOrAddServer(servers, run).add(run);
                    }
                }
            }
            return servers;
        }

        private static LoggedServer findOrAddServer(List<LoggedServer> servers, LoggedServer.Run run) {
            Optional<LoggedServer> known = servers.stream()
                    .filter(server -> run.id() != null ? run.id().equals(server.id) : follows(server, run))
                    .findFirst();
            return known.orElseGet(() -> {
                InputLimit.LOG_SERVERS.require(servers.size() + 1L, run.source.file());
                LoggedServer server = new LoggedServer();
                servers.add(server);
                return server;
            });
        }

        private static boolean follows(LoggedServer server, LoggedServer.Run run) {
            return server.origins.contains(run.origin()) && server.canBe(run);
        }

        private static List<LoggedServer.Run> runs(List<LogFile> files) {
            Map<LogFile.Source, List<LogFile.Process>> bySource = new LinkedHashMap<>();
            files.stream()
                    .flatMap(file -> file.processes().stream())
                    .forEach(one -> bySource.computeIfAbsent(one.source, none -> new ArrayList<>())
                            .add(one));
            List<LoggedServer.Run> runs = new ArrayList<>();
            bySource.values().forEach(parts -> split(merged(parts), runs));
            runs.sort(Comparator.comparingLong(run -> run.fromMicros));
            // a second start of a running server is neither a restart nor another server
            List<LoggedServer.Run> served = runs.stream()
                    .filter(run -> run.remarks.stream().noneMatch(one -> one.kind() == RemarkKind.ALREADY_RUNNING))
                    .toList();
            return served.isEmpty() ? runs : served;
        }

        /** Merges the parts of one process's log, which rotation has cut into several files. */
        private static LogFile.Process merged(List<LogFile.Process> parts) {
            parts.sort(Comparator.comparingLong(part -> part.fromMicros));
            LogFile.Process first = parts.getFirst();
            for (LogFile.Process part : parts.subList(1, parts.size())) {
                first.remarks.addAll(part.remarks);
                first.toMicros = Math.max(first.toMicros, part.toMicros);
                first.isUniversal &= part.isUniversal;
            }
            // some tools print the newest line first
            first.remarks.sort(Comparator.comparingLong(Remark::micros));
            return first;
        }

        /** Splits a process's log into runs at each start. In containers the process id is always 1, so it does not reveal a restart. */
        private static void split(LogFile.Process process, List<LoggedServer.Run> runs) {
            int begin = 0;
            List<Remark> all = process.remarks;
            // newer servers write warnings just before they say that they start
            Optional<Remark> start = all.stream()
                    .filter(remark -> remark.kind() != RemarkKind.NOT_UNDERSTOOD)
                    .findFirst()
                    .filter(first -> first.kind() == RemarkKind.STARTING
                            && first.micros() - process.fromMicros < 2 * Entries.SECOND);
            long from = start.map(Remark::micros).orElse(process.fromMicros);
            for (int i = 1; i <= all.size(); i++) {
                boolean isLast = i == all.size();
                if (isLast || all.get(i).kind() == RemarkKind.STARTING && !start.equals(Optional.of(all.get(i)))) {
                    long to = isLast ? process.toMicros : all.get(i - 1).micros();
                    runs.add(new LoggedServer.Run(process, all.subList(begin, i), from, to));
                    begin = i;
                    from = isLast ? to : all.get(i).micros();
                }
            }
            if (all.isEmpty()) {
                runs.add(new LoggedServer.Run(process, List.of(), from, process.toMicros));
            }
        }
    }
}
