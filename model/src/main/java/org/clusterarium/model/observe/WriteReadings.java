package org.clusterarium.model.observe;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.loss.Reading;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Takes the evidence about lost writes from INFO. It also decides when INFO must include the statistics of commands. They make the reply longer, so they are read
 * only from a master that may be losing its replicas. A separate command would not show whether the server was still a master when it counted. Thread-safe.
 */
final class WriteReadings {
    /** A master is counted for this long after it has lost a replica, which may have been promoted. */
    private static final long AFTER_LOSS_MICROS = 3_600_000_000L;

    /** After a longer pause between two polls, the last one says nothing about the replicas. Heartbeats end such a pause when a replica is late. */
    private static final long STALE_MICROS = 4_000_000;

    /** The usual commands that change data. One that is missing here only lowers the count. Those that move keys between servers are left out. */
    private static final Set<String> WRITE_FIELDS =
            Stream.of("""
            set setex psetex setnx setrange setbit getset getdel getex append mset msetnx msetex incr incrby incrbyfloat decr decrby bitfield bitop
            del delex delifeq unlink expire pexpire expireat pexpireat persist rename renamenx copy move flushall flushdb
            hset hsetnx hsetex hmset hdel hgetdel hgetex hincrby hincrbyfloat hexpire hpexpire hexpireat hpexpireat hpersist
            lpush lpushx rpush rpushx lpop rpop lmpop linsert lset lrem ltrim lmove rpoplpush blpop brpop blmpop blmove brpoplpush
            sadd srem spop smove sinterstore sunionstore sdiffstore pfadd pfmerge geoadd geosearchstore
            zadd zincrby zrem zremrangebyscore zremrangebyrank zremrangebylex zpopmin zpopmax zmpop bzpopmin bzpopmax bzmpop
            zinterstore zunionstore zdiffstore zrangestore xadd xdel xdelex xtrim xack xackdel xclaim xautoclaim xreadgroup
            """.strip().split("\\s+")).map("cmdstat_"::concat).collect(Collectors.toUnmodifiableSet());

    private final Map<NodeAddress, Last> last = new ConcurrentHashMap<>();

    /** @param countsUntilMicros until when the statistics of commands are needed */
    private record Last(Reading reading, long replicas, long countsUntilMicros) {}

    /** Whether the next INFO of this server should include the statistics of commands. */
    boolean needsCounts(NodeAddress server, long nowMicros) {
        Last known = last.get(server);
        return known != null
                && known.reading().history().isMaster()
                && (nowMicros < known.countsUntilMicros()
                        || known.replicas() > 0 && nowMicros - known.reading().answeredMicros() > STALE_MICROS);
    }

    /** Empty if the server does not report its process, its replication id or its changes. */
    Optional<Reading> read(NodeAddress server, InfoReply info, long askedMicros, long answeredMicros) {
        OptionalLong changes = info.number("rdb_changes_since_last_save");
        if (info.text("run_id").isEmpty() || info.text("master_replid").isEmpty() || changes.isEmpty()) {
            return Optional.empty();
        }
        Optional<Last> before = Optional.ofNullable(last.get(server));
        Reading.History history = history(info);
        // reuse an equal history to save memory: thousands of snapshots are kept
        Optional<Last> same = before.filter(known -> known.reading().history().equals(history));
        Reading reading = new Reading(
                askedMicros,
                answeredMicros,
                same.map(known -> known.reading().history()).orElse(history),
                info.number("master_repl_offset").orElse(0),
                changes.getAsLong(),
                info.number("rdb_last_save_time").orElse(0)
                        + info.number("rdb_saves").orElse(0),
                writeCommands(info));
        long replicas = info.number("connected_slaves").orElse(0);
        boolean hasLostReplica =
                same.filter(known -> replicas < known.replicas()).isPresent();
        // a new master without replicas may be one of two
        boolean isAlone = same.isEmpty()
                && replicas == 0
                && info.number("repl_backlog_active").orElse(0) != 0;
        long countsUntil = hasLostReplica || isAlone
                ? answeredMicros + AFTER_LOSS_MICROS
                : info.hasLateReplica() ? answeredMicros + STALE_MICROS : 0;
        long earlierUntil = same.filter(known -> replicas <= known.replicas())
                .map(Last::countsUntilMicros)
                .orElse(0L);
        last.put(server, new Last(reading, replicas, Math.max(countsUntil, earlierUntil)));
        return Optional.of(reading);
    }

    private static Reading.History history(InfoReply info) {
        // the server reports the first byte of its own history, and -1 if it has inherited none
        long inherited = info.number("second_repl_offset").orElse(-1) - 1;
        return new Reading.History(
                info.text("run_id").orElse(""),
                !info.text("role").orElse("master").equals("slave"),
                info.text("master_replid").orElse(""),
                inherited < 0 ? "" : info.text("master_replid2").orElse(""),
                inherited);
    }

    private static OptionalLong writeCommands(InfoReply info) {
        // the reply counts at least the earlier calls of INFO
        if (info.text("cmdstat_info").isEmpty()) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(WRITE_FIELDS.stream()
                .filter(info.fields()::containsKey)
                .mapToLong(field -> info.part(field, "calls").orElse(0)
                        - info.part(field, "failed_calls").orElse(0))
                .sum());
    }
}
