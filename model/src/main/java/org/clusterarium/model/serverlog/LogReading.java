package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.serverlog.Silence.Statement;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.TraceEvent;

/** Makes a recording of what the servers of a deployment wrote into their logs. What they did not write stays unknown. */
public final class LogReading {
    private final List<LoggedServer> servers;
    private final ClusterTopology described;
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
        directory = new Directory(servers, described, isCluster);
        ahead = ClockComparison.of(servers, directory::of);
    }

    /**
     * What the files tell.
     *
     * @param name of the recording
     * @throws IllegalArgumentException if no server wrote a line of them
     */
    public static LogReport read(String name, List<LogFile> files) {
        LogReading reading = new LogReading(files);
        if (reading.servers.isEmpty()) {
            throw new IllegalArgumentException("No line was written by a Redis or Valkey server.");
        }
        Recording recording = reading.recording(name);
        GapFinder gaps = new GapFinder(reading.directory, reading.servers);
        return new LogReport(
                recording, gaps.names(), gaps.find(recording.snapshots().getLast(), reading.ahead));
    }

    private Recording recording(String name) {
        List<Statement> said = new ArrayList<>();
        for (LoggedServer server : servers) {
            long shift = ahead.getOrDefault(server, 0L);
            NodeId by = directory.of(server);
            server.remarks().forEach(remark -> said.add(new Statement(by, remark.at(remark.micros() - shift))));
        }
        said.sort(Statement.IN_TIME);
        long from = servers.stream().mapToLong(this::from).min().orElse(0);
        long to = servers.stream().mapToLong(this::to).max().orElse(from);
        List<Silence> silences = Silence.of(said, directory);
        LogReplay replay =
                new LogReplay(directory, members(), new MomentMaker(isCluster ? Shape.LOGGED : Shape.REPLICATION));
        replay.run(from, said, silences);
        if (!described.assignedSlots().isEmpty()) {
            Map<NodeId, Member> owners = members();
            firstOwners(replay.events())
                    .forEach((node, slots) -> Objects.requireNonNull(owners.get(node)).slots = slots);
            replay = new LogReplay(directory, owners, new MomentMaker(Shape.CLUSTER));
            replay.run(from, said, silences);
        }
        return new Recording(name, from, to, replay.snapshots(), replay.events(), List.of());
    }

    /** It is not known when the nodes were described: a promoted replica has its slots from the master before it. */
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

    private long from(LoggedServer server) {
        return server.fromMicros() - ahead.getOrDefault(server, 0L);
    }

    private long to(LoggedServer server) {
        return server.toMicros() - ahead.getOrDefault(server, 0L);
    }

    /** As they were when the first line was written. */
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
                if (server.runs.getFirst().firstRole == 'S') {
                    member.isReplica = true;
                    member.master = firstMaster(server);
                }
            }
        }
        return members;
    }

    /** The first master that a replica names is the one that it had before. */
    private Optional<NodeId> firstMaster(LoggedServer server) {
        for (Remark remark : server.remarks()) {
            switch (remark.kind()) {
                case CONNECTS, RECONNECTS -> {
                    return directory.at(remark.subject());
                }
                case FOLLOWS, TOLD_TO_FOLLOW, TOLD_TO_LEAD, WON -> {
                    return Optional.empty();
                }
                default -> {}
            }
        }
        return Optional.empty();
    }
}
