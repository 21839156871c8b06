package org.clusterarium.app.engine.operation.verify;

import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.topology.NodeAddress;

/**
 * How many keys clients and expiry can have removed from servers, by the counters of INFO. The counters cover all slots, and count commands instead of keys.
 * So they can explain missing keys, or rule that explanation out, but they do not tell which keys are gone.
 *
 * @param deletes calls of DEL and UNLINK, which take any number of keys
 * @param others removals of at most one key each: other commands, and expired fields of hashes
 * @param areComplete false if a server lacks the counters, or has reset them
 */
record KeyRemovals(long deletes, long others, long expired, long evicted, boolean areComplete) {
    static final KeyRemovals NONE = new KeyRemovals(0, 0, 0, 0, true);
    static final KeyRemovals UNKNOWN = new KeyRemovals(0, 0, 0, 0, false);

    /** The keys that an ordinary DEL is assumed to name at most. */
    private static final int KEYS_PER_DELETE = 10;

    private static final String PREFIX = "cmdstat_";

    /** Commands that delete a key, remove its last element, or replace it by an empty result. The calls of scripts are counted under these names too. */
    private static final Set<String> REMOVING = Set.of(("getdel delex delifeq getex expire pexpire expireat pexpireat"
                    + " rename renamenx move lpop rpop blpop brpop lmpop blmpop lmove blmove rpoplpush brpoplpush lrem ltrim"
                    + " hdel hgetdel hgetex hsetex hexpire hpexpire hexpireat hpexpireat spop srem smove sinterstore sunionstore"
                    + " sdiffstore zrem zpopmin zpopmax bzpopmin bzpopmax zmpop bzmpop zremrangebyscore zremrangebyrank"
                    + " zremrangebylex zinterstore zunionstore zdiffstore zrangestore geosearchstore bitop sort"
                    + " json.del json.forget vrem ardel ardelrange")
            .split(" "));

    /** Reads the counters of a server since its start. Blocks. */
    static Counters read(ServerReader reader, NodeAddress server) {
        List<NodeReply> replies =
                reader.send(server, 0, List.of(NodeCommand.of("INFO"), NodeCommand.of("INFO", "commandstats")));
        return new Counters(InfoReply.of(replies.getFirst()), InfoReply.of(replies.getLast()));
    }

    /** The replies to INFO and INFO commandstats at one moment. */
    record Counters(InfoReply info, InfoReply commands) {
        /** What was removed between an earlier reading and this one. */
        KeyRemovals since(Counters earlier) {
            if (!info.text("run_id").equals(earlier.info.text("run_id"))) {
                return UNKNOWN;
            }
            long expired = more(earlier, "expired_keys");
            long evicted = more(earlier, "evicted_keys");
            long deletes = moreCalls(earlier, Set.of("del", "unlink"));
            long others =
                    moreCalls(earlier, REMOVING) + more(earlier, "expired_subkeys") + more(earlier, "expired_fields");
            // the calls of INFO grow with each reading, unless CONFIG RESETSTAT has cleared all counters
            boolean areCounted = earlier.calls("info") > 0 && calls("info") > earlier.calls("info");
            if (expired < 0 || evicted < 0 || deletes < 0 || others < 0) {
                return UNKNOWN;
            }
            return areCounted
                    ? new KeyRemovals(
                            deletes, others, expired, evicted, moreCalls(earlier, Set.of("flushall", "flushdb")) == 0)
                    : new KeyRemovals(0, 0, expired, evicted, false);
        }

        private long more(Counters earlier, String field) {
            return info.number(field).orElse(0) - earlier.info.number(field).orElse(0);
        }

        private long moreCalls(Counters earlier, Set<String> names) {
            return names.stream()
                    .mapToLong(name -> calls(name) - earlier.calls(name))
                    .sum();
        }

        private long calls(String command) {
            return commands.part(PREFIX + command, "calls").orElse(0);
        }
    }

    KeyRemovals plus(KeyRemovals more) {
        return new KeyRemovals(
                deletes + more.deletes,
                others + more.others,
                expired + more.expired,
                evicted + more.evicted,
                areComplete && more.areComplete);
    }

    /**
     * The part that counts at a server that receives keys. Its evictions are a loss, which another check reports, unless the user has accepted them. Its DEL calls can be those of our test keys,
     * so each explains only one key.
     */
    KeyRemovals atTarget(boolean mayEvict) {
        return new KeyRemovals(0, others + deletes, expired, mayEvict ? evicted : 0, areComplete);
    }

    /**
     * Whether ordinary traffic explains missing keys.
     *
     * @param missing how many fewer keys there are
     * @param lasting how many keys are missing that were not about to expire
     */
    boolean explain(long missing, long lasting) {
        long byClients = deletes * KEYS_PER_DELETE + others + evicted;
        return lasting <= byClients && missing <= byClients + expired;
    }

    /** Whether no client and no expiry can have removed so many keys. Expiry counts twice, because a key that expires on its way is counted nowhere. */
    boolean ruleOut(long missing) {
        return areComplete && deletes == 0 && missing > others + evicted + 2 * expired;
    }

    /** Returns a doubt about missing keys, as a loss if these counters rule out every other cause. */
    Verification judge(Verification doubt, long missing) {
        return doubt.outcome() == Verification.Outcome.UNVERIFIED && ruleOut(missing)
                ? Verification.unverified(CheckResult.CHECK_UNEXPLAINED, missing)
                : doubt;
    }
}
