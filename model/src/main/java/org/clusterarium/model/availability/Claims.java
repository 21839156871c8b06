package org.clusterarium.model.availability;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.topology.SlotSet;

/**
 * The present evidence about some slots of one shard. All these slots have the same masters.
 *
 * @param masters the servers that answer, and claim the slots
 * @param routes where others send clients for the slots
 * @param members all servers of the shard, also the silent ones
 * @param witnesses the servers and Sentinels whose reports count
 */
record Claims(
        SlotSet slots,
        List<Dossier> masters,
        List<Named> routes,
        List<Dossier> members,
        List<Dossier> witnesses,
        Moment now) {
    /**
     * A master that a report names.
     *
     * @param since the first of the reports that have named it without a break
     */
    record Named(Dossier master, Evidence.Reporter by, Span since, Span at) {}

    /** Whether clients can be sent to this master. Without Sentinels, they may know any master. */
    boolean isRouted(Dossier master) {
        List<Named> bySentinels = bySentinels();
        return bySentinels.isEmpty()
                || bySentinels.stream().anyMatch(route -> route.master().equals(master));
    }

    /** Whether a master answers that no Sentinel names. */
    boolean hasUnroutedMaster() {
        return !masters.stream().allMatch(this::isRouted);
    }

    List<Named> bySentinels() {
        return routes.stream()
                .filter(route -> route.by() == Evidence.Reporter.SENTINEL)
                .toList();
    }

    /** Splits the slots of a shard into those with the same masters and routes. */
    static List<Claims> of(List<Dossier> members, Map<Named, SlotSet> routes, List<Dossier> witnesses, Moment now) {
        List<Claims> parts = List.of(new Claims(SlotSet.ALL, List.of(), List.of(), members, witnesses, now));
        for (Dossier member : members) {
            SlotSet claimed = member.role(now).map(role -> role.claim().slots()).orElse(SlotSet.EMPTY);
            parts = split(parts, claimed, List.of(member), List.of());
            if (member.silence()
                    .filter(silence -> silence.kind() == Evidence.Silence.HALTED)
                    .isPresent()) {
                parts = split(
                        parts,
                        member.lastRole().map(role -> role.claim().slots()).orElse(SlotSet.EMPTY),
                        List.of(),
                        List.of(new Named(
                                member, Evidence.Reporter.LAB, member.firstSilence(), member.firstSilence())));
            }
        }
        for (Map.Entry<Named, SlotSet> route : routes.entrySet()) {
            parts = split(parts, route.getValue(), List.of(), List.of(route.getKey()));
        }
        return parts;
    }

    private static List<Claims> split(List<Claims> parts, SlotSet slots, List<Dossier> masters, List<Named> routes) {
        if (slots.isEmpty()) {
            return parts;
        }
        List<Claims> next = new ArrayList<>();
        for (Claims part : parts) {
            SlotSet inside = part.slots.and(slots);
            if (inside.isEmpty()) {
                next.add(part);
                continue;
            }
            next.add(part.with(inside, masters, routes));
            if (inside.size() < part.slots.size()) {
                next.add(part.with(part.slots.minus(slots), List.of(), List.of()));
            }
        }
        return next;
    }

    private Claims with(SlotSet some, List<Dossier> moreMasters, List<Named> moreRoutes) {
        return new Claims(
                some,
                Stream.concat(masters.stream(), moreMasters.stream()).toList(),
                Stream.concat(routes.stream(), moreRoutes.stream()).toList(),
                members,
                witnesses,
                now);
    }
}
