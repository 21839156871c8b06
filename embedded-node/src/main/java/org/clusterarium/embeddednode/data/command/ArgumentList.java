package org.clusterarium.embeddednode.data.command;

/**
 * The arguments of each command as redis-server 7.0 documents them, one command a line. An argument is its name and then, after commas:
 *
 * <ul>
 *   <li>its type if it is no string, and its flags
 *   <li>{@code #N} for a key of the key specification N, {@code !WORD} for a pure token, {@code =WORD} for the token before a value
 *   <li>{@code @VERSION} for the version that brought it, {@code ~VERSION} for the one that deprecated it
 * </ul>
 *
 * <p>The parts of a block or a choice follow it in brackets.
 */
final class ArgumentList {
    static final String TABLE = """
            acl|cat categoryname,optional
            acl|deluser username,multiple
            acl|dryrun username command arg,optional,multiple
            acl|genpass bits,integer,optional
            acl|getuser username
            acl|log operation,oneof,optional ( count,integer reset,!RESET )
            acl|setuser username rule,optional,multiple
            append key,#0 value
            auth username,@6.0.0,optional password
            bgsave schedule,!SCHEDULE,@3.2.2,optional
            bitcount key,#0 index,block,optional ( start,integer end,integer index_unit,oneof,@7.0.0,optional ( byte,!BYTE bit,!BIT ) )
            bitfield key,#0 operation,oneof,optional,multiple ( encoding_offset,block,=GET ( encoding offset,integer ) write,block ( \
            wrap_sat_fail,oneof,=OVERFLOW,optional ( wrap,!WRAP sat,!SAT fail,!FAIL ) write_operation,oneof ( encoding_offset_value,block,=SET ( encoding \
            offset,integer value,integer ) encoding_offset_increment,block,=INCRBY ( encoding offset,integer increment,integer ) ) ) )
            bitfield_ro key,#0 encoding_offset,block,=GET,optional,multiple,multiple_token ( encoding offset,integer )
            bitop operation destkey,#0 key,#1,multiple
            bitpos key,#0 bit,integer index,block,optional ( start,integer end_index,block,optional ( end,integer index_unit,oneof,@7.0.0,optional ( byte,!BYTE \
            bit,!BIT ) ) )
            blmove source,#0 destination,#1 wherefrom,oneof ( left,!LEFT right,!RIGHT ) whereto,oneof ( left,!LEFT right,!RIGHT ) timeout,double
            blmpop timeout,double numkeys,integer key,#0,multiple where,oneof ( left,!LEFT right,!RIGHT ) count,integer,=COUNT,optional
            blpop key,#0,multiple timeout,double
            brpop key,#0,multiple timeout,double
            brpoplpush source,#0 destination,#1 timeout,double
            bzmpop timeout,double numkeys,integer key,#0,multiple where,oneof ( min,!MIN max,!MAX ) count,integer,=COUNT,optional
            bzpopmax key,#0,multiple timeout,double
            bzpopmin key,#0,multiple timeout,double
            client|caching mode,oneof ( yes,!YES no,!NO )
            client|kill filter,oneof ( ip:port,~2.8.12 new-format,oneof,multiple ( client-id,integer,=ID,@2.8.12,optional \
            normal_master_slave_pubsub,oneof,=TYPE,@2.8.12,optional ( normal,!NORMAL master,!MASTER,@3.2.0 slave,!SLAVE replica,!REPLICA,@5.0.0 pubsub,!PUBSUB ) \
            username,=USER,optional ip:port,=ADDR,optional ip:port,=LADDR,@6.2.0,optional yes/no,=SKIPME,optional ) )
            client|list normal_master_replica_pubsub,oneof,=TYPE,@5.0.0,optional ( normal,!NORMAL master,!MASTER replica,!REPLICA pubsub,!PUBSUB ) \
            id,block,=ID,@6.2.0,optional ( client-id,integer,multiple )
            client|no-evict enabled,oneof ( on,!ON off,!OFF )
            client|pause timeout,integer mode,oneof,@6.2.0,optional ( write,!WRITE all,!ALL )
            client|reply on_off_skip,oneof ( on,!ON off,!OFF skip,!SKIP )
            client|setname connection-name
            client|tracking status,oneof ( on,!ON off,!OFF ) client-id,integer,=REDIRECT,optional prefix,=PREFIX,optional,multiple,multiple_token \
            bcast,!BCAST,optional optin,!OPTIN,optional optout,!OPTOUT,optional noloop,!NOLOOP,optional
            client|unblock client-id,integer timeout_error,oneof,optional ( timeout,!TIMEOUT error,!ERROR )
            cluster|addslots slot,integer,multiple
            cluster|addslotsrange start-slot_end-slot,block,multiple ( start-slot,integer end-slot,integer )
            cluster|count-failure-reports node-id
            cluster|countkeysinslot slot,integer
            cluster|delslots slot,integer,multiple
            cluster|delslotsrange start-slot_end-slot,block,multiple ( start-slot,integer end-slot,integer )
            cluster|failover options,oneof,optional ( force,!FORCE takeover,!TAKEOVER )
            cluster|forget node-id
            cluster|getkeysinslot slot,integer count,integer
            cluster|keyslot key
            cluster|meet ip port,integer cluster_bus_port,integer,@4.0.0,optional
            cluster|replicas node-id
            cluster|replicate node-id
            cluster|reset hard_soft,oneof,optional ( hard,!HARD soft,!SOFT )
            cluster|set-config-epoch config-epoch,integer
            cluster|setslot slot,integer subcommand,oneof ( node-id,=IMPORTING node-id,=MIGRATING node-id,=NODE stable,!STABLE )
            cluster|slaves node-id
            command|docs command-name,optional,multiple
            command|info command-name,optional,multiple
            command|list filterby,oneof,=FILTERBY,optional ( module-name,=MODULE category,=ACLCAT pattern,pattern,=PATTERN )
            config|get parameter,block,multiple ( parameter )
            config|set parameter_value,block,multiple ( parameter value )
            copy source,#0 destination,#1 destination-db,integer,=DB,optional replace,!REPLACE,optional
            decr key,#0
            decrby key,#0 decrement,integer
            del key,#0,multiple
            dump key,#0
            echo message
            eval script numkeys,integer key,#0,optional,multiple arg,optional,multiple
            eval_ro script numkeys,integer key,#0,optional,multiple arg,optional,multiple
            evalsha sha1 numkeys,integer key,#0,optional,multiple arg,optional,multiple
            evalsha_ro sha1 numkeys,integer key,#0,optional,multiple arg,optional,multiple
            exists key,#0,multiple
            expire key,#0 seconds,integer condition,oneof,@7.0.0,optional ( nx,!NX xx,!XX gt,!GT lt,!LT )
            expireat key,#0 unix-time-seconds,unix-time condition,oneof,@7.0.0,optional ( nx,!NX xx,!XX gt,!GT lt,!LT )
            expiretime key,#0
            failover target,block,=TO,optional ( host port,integer force,!FORCE,optional ) abort,!ABORT,optional milliseconds,integer,=TIMEOUT,optional
            fcall function numkeys,integer key,#0,optional,multiple arg,optional,multiple
            fcall_ro function numkeys,integer key,#0,optional,multiple arg,optional,multiple
            flushall async,oneof,optional ( async,!ASYNC,@4.0.0 sync,!SYNC,@6.2.0 )
            flushdb async,oneof,optional ( async,!ASYNC,@4.0.0 sync,!SYNC,@6.2.0 )
            function|delete library-name
            function|flush async,oneof,optional ( async,!ASYNC sync,!SYNC )
            function|list library-name-pattern,=LIBRARYNAME,optional withcode,!WITHCODE,optional
            function|load replace,!REPLACE,optional function-code
            function|restore serialized-value policy,oneof,optional ( flush,!FLUSH append,!APPEND replace,!REPLACE )
            geoadd key,#0 condition,oneof,@6.2.0,optional ( nx,!NX xx,!XX ) change,!CH,@6.2.0,optional longitude_latitude_member,block,multiple ( longitude,double \
            latitude,double member )
            geodist key,#0 member1 member2 unit,oneof,optional ( m,!M km,!KM ft,!FT mi,!MI )
            geohash key,#0 member,multiple
            geopos key,#0 member,multiple
            georadius key,#0 longitude,double latitude,double radius,double unit,oneof ( m,!M km,!KM ft,!FT mi,!MI ) withcoord,!WITHCOORD,optional \
            withdist,!WITHDIST,optional withhash,!WITHHASH,optional count,block,optional ( count,integer,=COUNT any,!ANY,@6.2.0,optional ) order,oneof,optional ( \
            asc,!ASC desc,!DESC ) key,#1,=STORE,optional key,#2,=STOREDIST,optional
            georadius_ro key,#0 longitude,double latitude,double radius,double unit,oneof ( m,!M km,!KM ft,!FT mi,!MI ) withcoord,!WITHCOORD,optional \
            withdist,!WITHDIST,optional withhash,!WITHHASH,optional count,block,optional ( count,integer,=COUNT any,!ANY,@6.2.0,optional ) order,oneof,optional ( \
            asc,!ASC desc,!DESC )
            georadiusbymember key,#0 member radius,double unit,oneof ( m,!M km,!KM ft,!FT mi,!MI ) withcoord,!WITHCOORD,optional withdist,!WITHDIST,optional \
            withhash,!WITHHASH,optional count,block,optional ( count,integer,=COUNT any,!ANY,optional ) order,oneof,optional ( asc,!ASC desc,!DESC ) \
            key,#1,=STORE,optional key,#2,=STOREDIST,optional
            georadiusbymember_ro key,#0 member radius,double unit,oneof ( m,!M km,!KM ft,!FT mi,!MI ) withcoord,!WITHCOORD,optional withdist,!WITHDIST,optional \
            withhash,!WITHHASH,optional count,block,optional ( count,integer,=COUNT any,!ANY,optional ) order,oneof,optional ( asc,!ASC desc,!DESC )
            geosearch key,#0 from,oneof ( member,=FROMMEMBER longitude_latitude,block,=FROMLONLAT ( longitude,double latitude,double ) ) by,oneof ( circle,block ( \
            radius,double,=BYRADIUS unit,oneof ( m,!M km,!KM ft,!FT mi,!MI ) ) box,block ( width,double,=BYBOX height,double unit,oneof ( m,!M km,!KM ft,!FT \
            mi,!MI ) ) ) order,oneof,optional ( asc,!ASC desc,!DESC ) count,block,optional ( count,integer,=COUNT any,!ANY,optional ) \
            withcoord,!WITHCOORD,optional withdist,!WITHDIST,optional withhash,!WITHHASH,optional
            geosearchstore destination,#0 source,#1 from,oneof ( member,=FROMMEMBER longitude_latitude,block,=FROMLONLAT ( longitude,double latitude,double ) ) \
            by,oneof ( circle,block ( radius,double,=BYRADIUS unit,oneof ( m,!M km,!KM ft,!FT mi,!MI ) ) box,block ( width,double,=BYBOX height,double unit,oneof \
            ( m,!M km,!KM ft,!FT mi,!MI ) ) ) order,oneof,optional ( asc,!ASC desc,!DESC ) count,block,optional ( count,integer,=COUNT any,!ANY,optional ) \
            storedist,!STOREDIST,optional
            get key,#0
            getbit key,#0 offset,integer
            getdel key,#0
            getex key,#0 expiration,oneof,optional ( seconds,integer,=EX milliseconds,integer,=PX unix-time-seconds,unix-time,=EXAT \
            unix-time-milliseconds,unix-time,=PXAT persist,!PERSIST )
            getrange key,#0 start,integer end,integer
            getset key,#0 value
            hdel key,#0 field,multiple
            hello arguments,block,optional ( protover,integer username_password,block,=AUTH,optional ( username password ) clientname,=SETNAME,optional )
            hexists key,#0 field
            hget key,#0 field
            hgetall key,#0
            hincrby key,#0 field increment,integer
            hincrbyfloat key,#0 field increment,double
            hkeys key,#0
            hlen key,#0
            hmget key,#0 field,multiple
            hmset key,#0 field_value,block,multiple ( field value )
            hrandfield key,#0 options,block,optional ( count,integer withvalues,!WITHVALUES,optional )
            hscan key,#0 cursor,integer pattern,pattern,=MATCH,optional count,integer,=COUNT,optional
            hset key,#0 field_value,block,multiple ( field value )
            hsetnx key,#0 field value
            hstrlen key,#0 field
            hvals key,#0
            incr key,#0
            incrby key,#0 increment,integer
            incrbyfloat key,#0 increment,double
            info section,optional,multiple
            keys pattern,pattern
            latency|histogram command,optional,multiple
            latency|history event
            latency|reset event,optional,multiple
            lcs key1,#0 key2,#0 len,!LEN,optional idx,!IDX,optional len,integer,=MINMATCHLEN,optional withmatchlen,!WITHMATCHLEN,optional
            lindex key,#0 index,integer
            linsert key,#0 where,oneof ( before,!BEFORE after,!AFTER ) pivot element
            llen key,#0
            lmove source,#0 destination,#1 wherefrom,oneof ( left,!LEFT right,!RIGHT ) whereto,oneof ( left,!LEFT right,!RIGHT )
            lmpop numkeys,integer key,#0,multiple where,oneof ( left,!LEFT right,!RIGHT ) count,integer,=COUNT,optional
            lpop key,#0 count,integer,@6.2.0,optional
            lpos key,#0 element rank,integer,=RANK,optional num-matches,integer,=COUNT,optional len,integer,=MAXLEN,optional
            lpush key,#0 element,multiple
            lpushx key,#0 element,multiple
            lrange key,#0 start,integer stop,integer
            lrem key,#0 count,integer element
            lset key,#0 index,integer element
            ltrim key,#0 start,integer stop,integer
            memory|usage key,#0 count,integer,=SAMPLES,optional
            mget key,#0,multiple
            migrate host port,integer key_or_empty_string,oneof ( key,#0 empty_string,! ) destination-db,integer timeout,integer copy,!COPY,@3.0.0,optional \
            replace,!REPLACE,@3.0.0,optional authentication,oneof,optional ( password,=AUTH,@4.0.7,optional username_password,block,=AUTH2,@6.0.0,optional ( \
            username password ) ) key,#1,=KEYS,@3.0.6,optional,multiple
            move key,#0 db,integer
            mset key_value,block,multiple ( key,#0 value )
            msetnx key_value,block,multiple ( key,#0 value )
            object|encoding key,#0
            object|freq key,#0
            object|idletime key,#0
            object|refcount key,#0
            persist key,#0
            pexpire key,#0 milliseconds,integer condition,oneof,@7.0.0,optional ( nx,!NX xx,!XX gt,!GT lt,!LT )
            pexpireat key,#0 unix-time-milliseconds,unix-time condition,oneof,@7.0.0,optional ( nx,!NX xx,!XX gt,!GT lt,!LT )
            pexpiretime key,#0
            pfadd key,#0 element,optional,multiple
            pfcount key,#0,multiple
            pfmerge destkey,#0 sourcekey,#1,multiple
            ping message,optional
            psetex key,#0 milliseconds,integer value
            psubscribe pattern,block,multiple ( pattern,pattern )
            psync replicationid offset,integer
            pttl key,#0
            publish channel message
            pubsub|channels pattern,pattern,optional
            pubsub|numsub channel,optional,multiple
            pubsub|shardchannels pattern,pattern,optional
            pubsub|shardnumsub shardchannel,optional,multiple
            punsubscribe pattern,pattern,optional,multiple
            rename key,#0 newkey,#1
            renamenx key,#0 newkey,#1
            replicaof args,oneof ( host-port,block ( host port,integer ) no-one,block ( no,!NO one,!ONE ) )
            restore key,#0 ttl,integer serialized-value replace,!REPLACE,@3.0.0,optional absttl,!ABSTTL,@5.0.0,optional seconds,integer,=IDLETIME,@5.0.0,optional \
            frequency,integer,=FREQ,@5.0.0,optional
            restore-asking key,#0 ttl,integer serialized-value replace,!REPLACE,@3.0.0,optional absttl,!ABSTTL,@5.0.0,optional \
            seconds,integer,=IDLETIME,@5.0.0,optional frequency,integer,=FREQ,@5.0.0,optional
            rpop key,#0 count,integer,@6.2.0,optional
            rpoplpush source,#0 destination,#1
            rpush key,#0 element,multiple
            rpushx key,#0 element,multiple
            sadd key,#0 member,multiple
            scan cursor,integer pattern,pattern,=MATCH,optional count,integer,=COUNT,optional type,=TYPE,@6.0.0,optional
            scard key,#0
            script|exists sha1,multiple
            script|flush async,oneof,@6.2.0,optional ( async,!ASYNC sync,!SYNC )
            script|load script
            sdiff key,#0,multiple
            sdiffstore destination,#0 key,#1,multiple
            select index,integer
            sentinel|ckquorum master-name
            sentinel|config set_or_get,oneof ( set_param_value,block,=SET,multiple ( parameter value ) parameter,=GET,multiple )
            sentinel|debug parameter_value,block,multiple ( parameter value )
            sentinel|failover master-name
            sentinel|get-master-addr-by-name master-name
            sentinel|info-cache nodename,multiple
            sentinel|is-master-down-by-addr ip port,integer current-epoch,integer runid
            sentinel|master master-name
            sentinel|monitor name ip port,integer quorum,integer
            sentinel|remove master-name
            sentinel|replicas master-name
            sentinel|reset pattern,pattern
            sentinel|sentinels master-name
            sentinel|set master-name option_value,block,multiple ( option value )
            sentinel|simulate-failure mode,oneof,optional,multiple ( crash-after-election crash-after-promotion help )
            sentinel|slaves master-name
            set key,#0 value condition,oneof,@2.6.12,optional ( nx,!NX xx,!XX ) get,!GET,@6.2.0,optional expiration,oneof,optional ( seconds,integer,=EX,@2.6.12 \
            milliseconds,integer,=PX,@2.6.12 unix-time-seconds,unix-time,=EXAT,@6.2.0 unix-time-milliseconds,unix-time,=PXAT,@6.2.0 keepttl,!KEEPTTL,@6.0.0 )
            setbit key,#0 offset,integer value,integer
            setex key,#0 seconds,integer value
            setnx key,#0 value
            setrange key,#0 offset,integer value
            shutdown nosave_save,oneof,optional ( nosave,!NOSAVE save,!SAVE ) now,!NOW,@7.0.0,optional force,!FORCE,@7.0.0,optional abort,!ABORT,@7.0.0,optional
            sinter key,#0,multiple
            sintercard numkeys,integer key,#0,multiple limit,integer,=LIMIT,optional
            sinterstore destination,#0 key,#1,multiple
            sismember key,#0 member
            slaveof args,oneof ( host-port,block ( host port,integer ) no-one,block ( no,!NO one,!ONE ) )
            slowlog|get count,integer,optional
            smembers key,#0
            smismember key,#0 member,multiple
            smove source,#0 destination,#1 member
            sort key,#0 pattern,pattern,#1,=BY,optional offset_count,block,=LIMIT,optional ( offset,integer count,integer ) \
            pattern,pattern,#1,=GET,optional,multiple,multiple_token order,oneof,optional ( asc,!ASC desc,!DESC ) sorting,!ALPHA,optional \
            destination,#2,=STORE,optional
            sort_ro key,#0 pattern,pattern,#1,=BY,optional offset_count,block,=LIMIT,optional ( offset,integer count,integer ) \
            pattern,pattern,#1,=GET,optional,multiple,multiple_token order,oneof,optional ( asc,!ASC desc,!DESC ) sorting,!ALPHA,optional
            spop key,#0 count,integer,@3.2.0,optional
            spublish shardchannel message
            srandmember key,#0 count,integer,@2.6.0,optional
            srem key,#0 member,multiple
            sscan key,#0 cursor,integer pattern,pattern,=MATCH,optional count,integer,=COUNT,optional
            ssubscribe shardchannel,multiple
            strlen key,#0
            subscribe channel,multiple
            substr key,#0 start,integer end,integer
            sunion key,#0,multiple
            sunionstore destination,#0 key,#1,multiple
            sunsubscribe shardchannel,optional,multiple
            swapdb index1,integer index2,integer
            touch key,#0,multiple
            ttl key,#0
            type key,#0
            unlink key,#0,multiple
            unsubscribe channel,optional,multiple
            wait numreplicas,integer timeout,integer
            watch key,#0,multiple
            xack key,#0 group id,multiple
            xadd key,#0 nomkstream,!NOMKSTREAM,@6.2.0,optional trim,block,optional ( strategy,oneof ( maxlen,!MAXLEN minid,!MINID,@6.2.0 ) operator,oneof,optional \
            ( equal,!= approximately,!~ ) threshold count,integer,=LIMIT,@6.2.0,optional ) id_or_auto,oneof ( auto_id,!* id ) field_value,block,multiple ( field \
            value )
            xautoclaim key,#0 group consumer min-idle-time start count,integer,=COUNT,optional justid,!JUSTID,optional
            xclaim key,#0 group consumer min-idle-time id,multiple ms,integer,=IDLE,optional unix-time-milliseconds,unix-time,=TIME,optional \
            count,integer,=RETRYCOUNT,optional force,!FORCE,optional justid,!JUSTID,optional id,=LASTID,optional
            xdel key,#0 id,multiple
            xgroup|create key,#0 groupname id,oneof ( id new_id,!$ ) mkstream,!MKSTREAM,optional entries_read,integer,=ENTRIESREAD,optional
            xgroup|createconsumer key,#0 groupname consumername
            xgroup|delconsumer key,#0 groupname consumername
            xgroup|destroy key,#0 groupname
            xgroup|setid key,#0 groupname id,oneof ( id new_id,!$ ) entries_read,integer,=ENTRIESREAD,optional
            xinfo|consumers key,#0 groupname
            xinfo|groups key,#0
            xinfo|stream key,#0 full,block,=FULL,optional ( count,integer,=COUNT,optional )
            xlen key,#0
            xpending key,#0 group filters,block,optional ( min-idle-time,integer,=IDLE,@6.2.0,optional start end count,integer consumer,optional )
            xrange key,#0 start end count,integer,=COUNT,optional
            xread count,integer,=COUNT,optional milliseconds,integer,=BLOCK,optional streams,block,=STREAMS ( key,#0,multiple id,multiple )
            xreadgroup group_consumer,block,=GROUP ( group consumer ) count,integer,=COUNT,optional milliseconds,integer,=BLOCK,optional noack,!NOACK,optional \
            streams,block,=STREAMS ( key,#0,multiple id,multiple )
            xrevrange key,#0 end start count,integer,=COUNT,optional
            xsetid key,#0 last-id entries_added,integer,=ENTRIESADDED,@7.0.0,optional max_deleted_entry_id,=MAXDELETEDID,@7.0.0,optional
            xtrim key,#0 trim,block ( strategy,oneof ( maxlen,!MAXLEN minid,!MINID,@6.2.0 ) operator,oneof,optional ( equal,!= approximately,!~ ) threshold \
            count,integer,=LIMIT,@6.2.0,optional )
            zadd key,#0 condition,oneof,@3.0.2,optional ( nx,!NX xx,!XX ) comparison,oneof,@6.2.0,optional ( gt,!GT lt,!LT ) change,!CH,@3.0.2,optional \
            increment,!INCR,@3.0.2,optional score_member,block,multiple ( score,double member )
            zcard key,#0
            zcount key,#0 min,double max,double
            zdiff numkeys,integer key,#0,multiple withscores,!WITHSCORES,optional
            zdiffstore destination,#0 numkeys,integer key,#1,multiple
            zincrby key,#0 increment,integer member
            zinter numkeys,integer key,#0,multiple weight,integer,=WEIGHTS,optional,multiple aggregate,oneof,=AGGREGATE,optional ( sum,!SUM min,!MIN max,!MAX ) \
            withscores,!WITHSCORES,optional
            zintercard numkeys,integer key,#0,multiple limit,integer,=LIMIT,optional
            zinterstore destination,#0 numkeys,integer key,#1,multiple weight,integer,=WEIGHTS,optional,multiple aggregate,oneof,=AGGREGATE,optional ( sum,!SUM \
            min,!MIN max,!MAX )
            zlexcount key,#0 min max
            zmpop numkeys,integer key,#0,multiple where,oneof ( min,!MIN max,!MAX ) count,integer,=COUNT,optional
            zmscore key,#0 member,multiple
            zpopmax key,#0 count,integer,optional
            zpopmin key,#0 count,integer,optional
            zrandmember key,#0 options,block,optional ( count,integer withscores,!WITHSCORES,optional )
            zrange key,#0 start stop sortby,oneof,@6.2.0,optional ( byscore,!BYSCORE bylex,!BYLEX ) rev,!REV,@6.2.0,optional \
            offset_count,block,=LIMIT,@6.2.0,optional ( offset,integer count,integer ) withscores,!WITHSCORES,optional
            zrangebylex key,#0 min max offset_count,block,=LIMIT,optional ( offset,integer count,integer )
            zrangebyscore key,#0 min,double max,double withscores,!WITHSCORES,@2.0.0,optional offset_count,block,=LIMIT,optional ( offset,integer count,integer )
            zrangestore dst,#0 src,#1 min max sortby,oneof,optional ( byscore,!BYSCORE bylex,!BYLEX ) rev,!REV,optional offset_count,block,=LIMIT,optional ( \
            offset,integer count,integer )
            zrank key,#0 member
            zrem key,#0 member,multiple
            zremrangebylex key,#0 min max
            zremrangebyrank key,#0 start,integer stop,integer
            zremrangebyscore key,#0 min,double max,double
            zrevrange key,#0 start,integer stop,integer withscores,!WITHSCORES,optional
            zrevrangebylex key,#0 max min offset_count,block,=LIMIT,optional ( offset,integer count,integer )
            zrevrangebyscore key,#0 max,double min,double withscores,!WITHSCORES,optional offset_count,block,=LIMIT,optional ( offset,integer count,integer )
            zrevrank key,#0 member
            zscan key,#0 cursor,integer pattern,pattern,=MATCH,optional count,integer,=COUNT,optional
            zscore key,#0 member
            zunion numkeys,integer key,#0,multiple weight,integer,=WEIGHTS,optional,multiple aggregate,oneof,=AGGREGATE,optional ( sum,!SUM min,!MIN max,!MAX ) \
            withscores,!WITHSCORES,optional
            zunionstore destination,#0 numkeys,integer key,#1,multiple weight,integer,=WEIGHTS,optional,multiple aggregate,oneof,=AGGREGATE,optional ( sum,!SUM \
            min,!MIN max,!MAX )
            """;

    private ArgumentList() {}
}
