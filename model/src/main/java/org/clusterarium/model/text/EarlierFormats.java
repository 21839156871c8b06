package org.clusterarium.model.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows what earlier releases stored: the names of their files and passwords, and how to convert plans and journals of format 1.
 * It works on text alone, so a change of a record cannot change what an earlier file means.
 *
 * <p>Format 1 had no names for the fields of a line, and two layouts. The <em>tagged</em> layout begins each line with a word that says what the line is, and its
 * lists reach to the end of the line. The later <em>counted</em> layout gives the size of each list first. In both, lines gained fields at their end.
 */
public final class EarlierFormats {
    /** The format of the plans and journals that this release writes. */
    public static final int PRESENT = 2;

    /**
     * The present line of each kind of step. These signs take words from the earlier line: {@code _} one word, {@code _=x} one word or else x, {@code @} an address,
     * {@code [_]} and {@code [@]} lists, {@code ?} an optional value, {@code !} a reason, and {@code *} a fact of a reason.
     */
    private static final Map<String, String> STEPS = byFirstWord("""
            move-slots move: source: _ target: _ slots: _
            move-keys source: _ owner: _ slots: _
            delete-copies node: _ owner: _ slots: _ differing: _=0
            add-slots node: _ slots: _
            claim-slots node: _ slots: _
            yield-slots node: _ owner: _ slots: _
            close-slots node: _ slots: _
            delete-slots node: _ slots: _
            set-config-epoch node: _ epoch: _
            meet node: _ other: _
            await-agreement nodes: _
            copy-functions source: _ node: _
            replicate node: _ master: _
            await-replica replica: _ master: _
            detach node: _ master: _
            failover replica: _ master: _ mode: _
            await-clients node: _
            forget node: _ by: [_]
            reset node: _ hard: _
            drop-copies node: _ all: _ masters: [_]
            configure node: _ parameter: _ value: _ before: _ rewrite: _=1 isTrial: _=0
            shutdown node: _
            hand-over host: _ nodes: [_]
            await-return nodes: [_]
            verify-restart version: _ nodes: [_]
            import-keys source: @ copy: _ replace: _ database: _=0 into: _=0
            save-data node: _ master: _
            save-topology
            restore-data folder: _ keys: _ withoutModules: _ fingerprint: ?
            sentinel-failover name: _ replica: _ master: _ mode: _ masterPriority: _ isOpen: _ sentinels: [@]
            prefer-replica name: _ replica: _ priority: _ before: _ isBack: _ sentinels: [@]
            sentinel-reset name: _ sentinel: @ others: _ replicas: _
            sentinel-restart name: _ sentinel: @ others: _ replicas: _ version: _ withHost: _
            sentinel-monitor name: _ master: @ quorum: _ sentinel: @
            sentinel-remove name: _ master: @ quorum: _ sentinel: @ settings: ?settings
            sentinel-set name: _ option: _ value: _ before: _ sentinel: @
            """);

    private static final Map<String, String> EVENTS = byFirstWord("""
            begun step: _
            copying
            atomic
            paced keysPerSecond: _
            noted node: _ returned: _ runId: _ version: _ keys: _ settings: _
            identified master: _ runId: _ replicationId: ?
            saving folder: _
            pinned node: _ isPinned: _
            verified step: _ result: outcome: _ what: !
            done step: _
            stopped step: _
            suspended step: _ open: _
            failed step: _ reason: !
            pause
            resume
            cancel
            interrupted
            """);

    private static final String SETTINGS = "quorum: _ downAfterMillis: _ failoverTimeoutMillis: _ parallelSyncs: _";
    private static final String NODE = "id: _ address: @ host: _ standing: ? runId: ?";
    private static final String LOAD = "node: _ before: _ after: _ share: _";
    private static final String MOVE_REASON = "source: _ target: _ cause: _ slot: _ percent: _";
    private static final String MADE_FOR = "nodes: [_] epoch: _ slotMapHash: _";
    private static final int HEX = 16;

    /** The codes of failed steps that no longer exist, and the codes that now say the same with the same facts. */
    private static final Map<String, String> REPLACED_CODES = Map.of(
            "OWNS_AGAIN", "OWNS_BY_NOW",
            "REPLICA_UNREACHABLE", "UNREACHABLE",
            "SOURCE_LISTS_NOTHING", "SOURCE_SAYS");

    private final LineReader in;
    private final StringBuilder out = new StringBuilder();
    private boolean isTagged;

    private EarlierFormats(LineReader in) {
        this.in = in;
    }

    /** Converts the lines behind the header line of a plan. */
    public static String plan(LineReader earlier) throws IOException {
        EarlierFormats file = new EarlierFormats(earlier);
        PlanParts plan = file.beginsWith("plan", "kind") ? file.taggedPlan() : file.countedPlan();
        return plan.asFile();
    }

    /** Converts the lines behind the header line of a journal. A last line that was cut off stays cut off. */
    public static String journal(LineReader earlier) throws IOException {
        EarlierFormats file = new EarlierFormats(earlier);
        if (file.beginsWith("operation", "id")) {
            file.taggedHeader();
        } else {
            file.countedHeader();
        }
        while (earlier.nextWholeLine()) {
            file.out.append(file.fill(" timeMillis: _ event: ")).append(file.ofKind(earlier.word(), EVENTS, "event"));
        }
        return file.out + (earlier.isTruncated() ? " timeMillis:" : "");
    }

    /** The name of a connection's event file before names had a tag for their case. */
    public static String eventFileName(String urlEncodedConnection) {
        return urlEncodedConnection + ".events";
    }

    /** The keychain account of a secret before accounts on Windows had a tag for their case. */
    public static String keychainAccount(String purpose, String connection) {
        return purpose + ":" + connection;
    }

    /** The converted parts of a plan, which a plan file and a journal arrange differently. */
    private static final class PlanParts {
        private String kind = "";
        private String madeFor = "";
        private String measure = "";
        private String unreached = "0";
        private final List<String> nodes = new ArrayList<>();
        private final List<String> steps = new ArrayList<>();
        private final List<String> loads = new ArrayList<>();
        private final List<String> reasons = new ArrayList<>();

        private String balance() {
            return measure.isEmpty()
                    ? "0"
                    : "1 measure: " + measure + " masters: " + loads.size() + " reasons: " + reasons.size();
        }

        String asFile() {
            return "kind " + kind + "\nmadeFor " + madeFor + "\nnodes " + nodes.size() + "\n" + all(nodes)
                    + "steps " + steps.size() + "\n" + all(steps)
                    + "balance " + balance() + "\n" + all(loads) + all(reasons) + "unreached " + unreached
                    + "\nservers 0\n";
        }

        String inJournal() {
            return "plan kind: " + kind + " madeFor: " + madeFor + " nodes: " + nodes.size() + " steps: " + steps.size()
                    + " balance: " + balance() + " unreached: " + unreached + " servers: 0\n"
                    + all(nodes) + all(steps) + all(loads) + all(reasons);
        }
    }

    /** Reads the first word of the second line, which tells the layouts apart. Returns whether it is the tagged one. */
    private boolean beginsWith(String tagged, String counted) throws IOException {
        isTagged = nextWord(Map.of(tagged, true, counted, false));
        return isTagged;
    }

    private PlanParts countedPlan() throws IOException {
        PlanParts plan = new PlanParts();
        plan.kind = last("_");
        plan.madeFor = next("madeFor").last(MADE_FOR);
        lines(next("nodes").lastCount(), NODE, plan.nodes);
        steps(next("steps").lastCount(), plan);
        int[] sizes = next("balance").balance(plan);
        in.finish();
        lines(sizes[0], LOAD, plan.loads);
        lines(sizes[1], MOVE_REASON, plan.reasons);
        if (in.nextLine()) {
            in.expect("unreached");
            plan.unreached = last("[_]");
            requireEnd();
        }
        return plan;
    }

    /** Reads the measure of a balance, and returns the numbers of its loads and reasons. */
    private int[] balance(PlanParts plan) {
        if (!in.flag()) {
            return new int[2];
        }
        plan.measure = in.word();
        return new int[] {in.count(), in.count()};
    }

    private void countedHeader() throws IOException {
        out.append("id " + last("_") + "\nslotsPerStep " + next("slotsPerStep").last("_") + "\n");
        PlanParts plan = new PlanParts();
        plan.kind = next("plan").fill("_");
        plan.madeFor = fill(MADE_FOR);
        int nodes = in.count();
        int steps = in.count();
        int[] sizes = balance(plan);
        plan.unreached = in.hasWord() ? last("[_]") : "0";
        lines(nodes, NODE, plan.nodes);
        steps(steps, plan);
        lines(sizes[0], LOAD, plan.loads);
        lines(sizes[1], MOVE_REASON, plan.reasons);
        out.append(plan.inJournal()).append(next("before").fill("before shape: _"));
        int members = lastCount();
        out.append(" nodes: " + members + "\n");
        for (int i = 0; i < members; i++) {
            in.expectLine();
            out.append(fill(" id: _ address: @ hostname: _ flags: [_] masterId: ? pingSentMillis: _"))
                    .append(fill(" pongReceivedMillis: _ configEpoch: _ linkConnected: _ slots: _"));
            List<String> open = new ArrayList<>();
            lines(lastCount(), "slot: _ direction: _ peer: _", open);
            out.append(" openSlots: " + open.size() + "\n" + all(open));
        }
    }

    private PlanParts taggedPlan() throws IOException {
        PlanParts plan = taggedPlanUpToEnd();
        requireEnd();
        return plan;
    }

    private PlanParts taggedPlanUpToEnd() throws IOException {
        PlanParts plan = new PlanParts();
        plan.kind = in.word();
        String epochAndHash = " epoch: " + in.word() + " slotMapHash: " + hash(last("_"));
        List<String> members = new ArrayList<>();
        for (String word = nextWord(); !word.equals("end"); word = nextWord()) {
            switch (word) {
                case "member", "newcomer" -> {
                    String id = in.word();
                    plan.nodes.add(" id: " + id + last(" address: @ host: _ standing: 0 runId: 0") + "\n");
                    if (word.equals("member")) {
                        members.add(id);
                    }
                }
                case "balance" -> plan.measure = last("_");
                case "load" -> plan.loads.add(" " + last(LOAD) + "\n");
                case "reason" -> plan.reasons.add(" " + last(MOVE_REASON) + "\n");
                default -> plan.steps.add(" " + ofKind(word, STEPS, "planstep"));
            }
        }
        if (in.count() != plan.nodes.size() || lastCount() != plan.steps.size()) {
            throw in.malformed("nodes or steps are missing");
        }
        plan.madeFor = "nodes: " + counted(members) + epochAndHash;
        return plan;
    }

    private long hash(String hexadecimal) {
        try {
            return Long.parseUnsignedLong(hexadecimal, HEX);
        } catch (NumberFormatException e) {
            throw in.malformed("not a hexadecimal number of 64 bits");
        }
    }

    private void taggedHeader() throws IOException {
        out.append("id " + in.word() + "\nslotsPerStep " + last("_") + "\n");
        next("clusterarium-plan").last("_");
        out.append(next("plan").taggedPlanUpToEnd().inJournal());
        List<String> nodes = new ArrayList<>();
        boolean isCluster = false;
        while (nextWord(Map.of("was", true, "events", false))) {
            String node = fill(" id: _ address: @");
            String master = in.word();
            String epoch = in.word();
            boolean isMaster = master.equals(LineWriter.NOTHING);
            String role = isMaster ? "MASTER" : "REPLICA";
            String flags = in.flag() ? "2 " + role + " FAIL" : "1 " + role;
            String slots = last("_");
            // only the nodes of a cluster have a bus port, or slots
            isCluster |= !node.endsWith(" 0") || !slots.equals(LineWriter.NOTHING);
            nodes.add(node + " hostname: - flags: " + flags + " masterId: " + (isMaster ? "0" : "1 " + master)
                    + " pingSentMillis: 0 pongReceivedMillis: 0 configEpoch: " + epoch + " linkConnected: 1 slots: "
                    + slots + " openSlots: 0\n");
        }
        String shown = nodes.isEmpty() ? "UNKNOWN" : isCluster ? "CLUSTER" : "REPLICATION";
        out.append("before shape: " + last("_=" + shown) + " nodes: " + nodes.size() + "\n" + all(nodes));
    }

    private void lines(int count, String template, List<String> converted) throws IOException {
        for (int i = 0; i < count; i++) {
            in.expectLine();
            converted.add(" " + last(template) + "\n");
        }
    }

    private void steps(int count, PlanParts plan) throws IOException {
        for (int i = 0; i < count; i++) {
            plan.steps.add(" " + ofKind(nextWord(), STEPS, "planstep"));
        }
    }

    private String ofKind(String kind, Map<String, String> templates, String type) {
        String template = templates.get(kind);
        if (template == null) {
            throw in.malformed("no such " + type + ": '" + LineReader.abbreviated(kind) + "'");
        }
        return last(template) + "\n";
    }

    private EarlierFormats next(String expected) throws IOException {
        in.expectLine();
        in.expect(expected);
        return this;
    }

    private String nextWord() throws IOException {
        in.expectLine();
        return in.word();
    }

    private boolean nextWord(Map<String, Boolean> meanings) throws IOException {
        in.expectLine();
        return in.oneOf(meanings, "line");
    }

    private void requireEnd() throws IOException {
        if (in.nextLine()) {
            throw in.malformed("something follows after the end");
        }
    }

    private int lastCount() {
        int count = in.count();
        in.finish();
        return count;
    }

    /** Fills a template with the rest of the line. */
    private String last(String template) {
        String filled = fill(template);
        in.finish();
        return filled;
    }

    private String fill(String template) {
        List<String> words = new ArrayList<>();
        for (String sign : template.split(" ", -1)) {
            words.add(
                    switch (sign) {
                        case "_" -> in.word();
                        case "@" -> fill("_ _ _");
                        case "[_]" -> list("_");
                        case "[@]" -> list("@");
                        case "?" -> optional("_");
                        case "?settings" -> optional(SETTINGS);
                        case "!" -> isTagged ? fill("what: SAID facts: 1 text _") : reason();
                        case "*" -> fact();
                        default -> !sign.startsWith("_=") ? sign : in.hasWord() ? in.word() : sign.substring(2);
                    });
        }
        return String.join(" ", words);
    }

    private String optional(String template) {
        return in.hasWord() && in.flag() ? "1 " + fill(template) : "0";
    }

    private String list(String template) {
        List<String> elements = new ArrayList<>();
        int size = isTagged ? 0 : in.count();
        while (isTagged ? in.hasWord() : elements.size() < size) {
            elements.add(fill(template));
        }
        return counted(elements);
    }

    private String reason() {
        String code = in.word();
        String facts = list("*");
        return code.equals("SLOT_TAKEN")
                ? "what: SAID facts: 1 text another%20node%20owns%20the%20slot%20now"
                : "what: " + REPLACED_CODES.getOrDefault(code, code) + " facts: " + facts;
    }

    private String fact() {
        String type = in.word();
        return type + " " + (type.equals("record") ? reason() : type.equals("list") ? list("*") : in.word());
    }

    private static String counted(List<String> elements) {
        return elements.isEmpty() ? "0" : elements.size() + " " + String.join(" ", elements);
    }

    private static String all(List<String> lines) {
        return String.join("", lines);
    }

    private static Map<String, String> byFirstWord(String templates) {
        Map<String, String> lines = new HashMap<>();
        templates.lines().forEach(line -> lines.put(line.split(" ", 2)[0], line));
        return lines;
    }
}
