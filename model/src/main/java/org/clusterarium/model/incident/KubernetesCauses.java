package org.clusterarium.model.incident;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.kubernetes.Pod;

/** Adds what Kubernetes has reported to the incidents that it explains. A report alone is no incident: an eviction that no client notices is routine. */
final class KubernetesCauses {
    private final Set<IncidentFact.OfKubernetes> reports = new LinkedHashSet<>();

    private Set<String> disruptedUids = Set.of();
    private Set<String> notReadyNodes = Set.of();

    /** Notes what has changed in the status of the pods. */
    void note(List<Pod> pods, List<Pod> disrupted, long nowMicros) {
        disrupted.stream()
                .filter(pod -> !disruptedUids.contains(pod.uid()))
                .forEach(pod -> reports.add(new IncidentFact.PodEvicted(
                        nowMicros, pod.name(), pod.status().disruption())));
        Set<String> notReady = new HashSet<>();
        for (Pod pod : pods) {
            String host = pod.node().name();
            if (!pod.node().isReady().orElse(true) && notReady.add(host) && !notReadyNodes.contains(host)) {
                reports.add(new IncidentFact.NodeNotReady(nowMicros, host));
            }
            pod.containers().stream()
                    .flatMap(container -> container.lastTermination().stream())
                    .filter(end -> end.reason().equals("OOMKilled"))
                    .forEach(end -> reports.add(new IncidentFact.OomKilled(end.timeMillis() * 1_000, pod.name())));
        }
        disruptedUids = disrupted.stream().map(Pod::uid).collect(Collectors.toSet());
        notReadyNodes = notReady;
    }

    /** Forgets the reports that can explain no incident from this moment on, and none of these. */
    void keepFor(Collection<Incident> incidents, long sinceMicros) {
        reports.removeIf(report ->
                report.lastEffectMicros() < sinceMicros && incidents.stream().noneMatch(one -> explains(report, one)));
    }

    /** @param incidents the oldest first. A report belongs to the first one that it can explain */
    List<Incident> addTo(Collection<Incident> incidents) {
        List<IncidentFact.OfKubernetes> left = new ArrayList<>(reports);
        List<Incident> explained = new ArrayList<>();
        for (Incident incident : incidents) {
            List<IncidentFact.OfKubernetes> own =
                    left.stream().filter(report -> explains(report, incident)).toList();
            left.removeAll(own);
            explained.add(own.isEmpty() ? incident : with(incident, own));
        }
        return explained;
    }

    private static boolean explains(IncidentFact.OfKubernetes report, Incident incident) {
        return report.lastEffectMicros() >= incident.startMicros()
                && report.timeMicros() <= incident.endMicros().orElse(Long.MAX_VALUE);
    }

    private static Incident with(Incident incident, List<IncidentFact.OfKubernetes> causes) {
        List<IncidentFact> facts = Stream.<IncidentFact>concat(causes.stream(), incident.facts().stream())
                .sorted(Comparator.comparingLong(IncidentFact::timeMicros))
                .toList();
        return new Incident(
                incident.startMicros(), incident.endMicros(), incident.worst(), facts, incident.addresses());
    }
}
