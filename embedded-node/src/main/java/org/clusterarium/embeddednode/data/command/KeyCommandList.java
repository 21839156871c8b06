package org.clusterarium.embeddednode.data.command;

/** The lines of {@link CommandList} for commands on keys and channels. */
final class KeyCommandList {
    static final String TABLE = """
            # generic
            copy -3 write,denyoom 1,2,1 6.2.0 Copy a key
            del -2 write 1,-1,1 1.0.0 Delete a key
            dump 2 readonly 1 2.6.0 Return a serialized version of the value stored at the specified key.
            exists -2 readonly,fast 1,-1,1 1.0.0 Determine if a key exists
            expire -3 write,fast 1 1.0.0 Set a key's time to live in seconds
            expireat -3 write,fast 1 1.2.0 Set the expiration for a key as a UNIX timestamp
            expiretime 2 readonly,fast 1 7.0.0 Get the expiration Unix timestamp for a key
            keys 2 readonly - 1.0.0 Find all keys matching the given pattern
            migrate -6 write 3 2.6.0 Atomically transfer a key from a Redis instance to another one.
            move 3 write,fast 1 1.0.0 Move a key to another database
            object -2 - - 2.2.3 A container for object introspection commands
            object|encoding 3 readonly 2 2.2.3 Inspect the internal encoding of a Redis object
            object|freq 3 readonly 2 4.0.0 Get the logarithmic access frequency counter of a Redis object
            object|help 2 loading,stale - 6.2.0 Show helpful text about the different subcommands
            object|idletime 3 readonly 2 2.2.3 Get the time since a Redis object was last accessed
            object|refcount 3 readonly 2 2.2.3 Get the number of references to the value of the key
            persist 2 write,fast 1 2.2.0 Remove the expiration from a key
            pexpire -3 write,fast 1 2.6.0 Set a key's time to live in milliseconds
            pexpireat -3 write,fast 1 2.6.0 Set the expiration for a key as a UNIX timestamp specified in milliseconds
            pexpiretime 2 readonly,fast 1 7.0.0 Get the expiration Unix timestamp for a key in milliseconds
            pttl 2 readonly,fast 1 2.6.0 Get the time to live for a key in milliseconds
            randomkey 1 readonly - 1.0.0 Return a random key from the keyspace
            rename 3 write 1,2,1 1.0.0 Rename a key
            renamenx 3 write,fast 1,2,1 1.0.0 Rename a key, only if the new key does not exist
            restore -4 write,denyoom 1 2.6.0 Create a key using the provided serialized value, previously obtained using DUMP.
            scan -2 readonly - 2.8.0 Incrementally iterate the keys space
            sort -2 write,denyoom 1 1.0.0 Sort the elements in a list, set or sorted set
            sort_ro -2 readonly,movablekeys 1 7.0.0 Sort the elements in a list, set or sorted set. Read-only variant of SORT.
            touch -2 readonly,fast 1,-1,1 3.2.1 Alters the last access time of a key(s). Returns the number of existing keys specified.
            ttl 2 readonly,fast 1 1.0.0 Get the time to live for a key in seconds
            type 2 readonly,fast 1 1.0.0 Determine the type stored at key
            unlink -2 write,fast 1,-1,1 4.0.0 Delete a key asynchronously in another thread. Otherwise it is just as DEL, but non blocking.
            wait 3 noscript - 3.0.0 Wait for the synchronous replication of all the write commands sent in the context of the current connection
            # transactions
            discard 1 noscript,loading,stale,fast,allow_busy - 2.0.0 Discard all commands issued after MULTI
            exec 1 noscript,loading,stale,skip_slowlog - 1.2.0 Execute all commands issued after MULTI
            multi 1 noscript,loading,stale,fast,allow_busy - 1.2.0 Mark the start of a transaction block
            unwatch 1 noscript,loading,stale,fast,allow_busy - 2.2.0 Forget about all watched keys
            watch -2 noscript,loading,stale,fast,allow_busy 1,-1,1 2.2.0 Watch the given keys to determine execution of the MULTI/EXEC block
            # pubsub
            psubscribe -2 pubsub,noscript,loading,stale - 2.0.0 Listen for messages published to channels matching the given patterns
            publish 3 pubsub,loading,stale,fast,may_replicate - 2.0.0 Post a message to a channel
            pubsub -2 - - 2.8.0 A container for Pub/Sub commands
            pubsub|channels -2 pubsub,loading,stale - 2.8.0 List active channels
            pubsub|help 2 loading,stale - 6.2.0 Show helpful text about the different subcommands
            pubsub|numpat 2 pubsub,loading,stale - 2.8.0 Get the count of unique patterns pattern subscriptions
            pubsub|numsub -2 pubsub,loading,stale - 2.8.0 Get the count of subscribers for channels
            pubsub|shardchannels -2 pubsub,loading,stale - 7.0.0 List active shard channels
            pubsub|shardnumsub -2 pubsub,loading,stale - 7.0.0 Get the count of subscribers for shard channels
            punsubscribe -1 pubsub,noscript,loading,stale - 2.0.0 Stop listening for messages posted to channels matching the given patterns
            spublish 3 pubsub,loading,stale,fast,may_replicate 1 7.0.0 Post a message to a shard channel
            ssubscribe -2 pubsub,noscript,loading,stale 1,-1,1 7.0.0 Listen for messages published to the given shard channels
            subscribe -2 pubsub,noscript,loading,stale - 2.0.0 Listen for messages published to the given channels
            sunsubscribe -1 pubsub,noscript,loading,stale 1,-1,1 7.0.0 Stop listening for messages posted to the given shard channels
            unsubscribe -1 pubsub,noscript,loading,stale - 2.0.0 Stop listening for messages posted to the given channels
            # string
            append 3 write,denyoom,fast 1 2.0.0 Append a value to a key
            decr 2 write,denyoom,fast 1 1.0.0 Decrement the integer value of a key by one
            decrby 3 write,denyoom,fast 1 1.0.0 Decrement the integer value of a key by the given number
            get 2 readonly,fast 1 1.0.0 Get the value of a key
            getdel 2 write,fast 1 6.2.0 Get the value of a key and delete the key
            getex -2 write,fast 1 6.2.0 Get the value of a key and optionally set its expiration
            getrange 4 readonly 1 2.4.0 Get a substring of the string stored at a key
            getset 3 write,denyoom,fast 1 1.0.0 Set the string value of a key and return its old value
            incr 2 write,denyoom,fast 1 1.0.0 Increment the integer value of a key by one
            incrby 3 write,denyoom,fast 1 1.0.0 Increment the integer value of a key by the given amount
            incrbyfloat 3 write,denyoom,fast 1 2.6.0 Increment the float value of a key by the given amount
            lcs -3 readonly 1,2,1 7.0.0 Find longest common substring
            mget -2 readonly,fast 1,-1,1 1.0.0 Get the values of all the given keys
            mset -3 write,denyoom 1,-1,2 1.0.1 Set multiple keys to multiple values
            msetnx -3 write,denyoom 1,-1,2 1.0.1 Set multiple keys to multiple values, only if none of the keys exist
            psetex 4 write,denyoom 1 2.6.0 Set the value and expiration in milliseconds of a key
            set -3 write,denyoom 1 1.0.0 Set the string value of a key
            setex 4 write,denyoom 1 2.0.0 Set the value and expiration of a key
            setnx 3 write,denyoom,fast 1 1.0.0 Set the value of a key, only if the key does not exist
            setrange 4 write,denyoom 1 2.2.0 Overwrite part of a string at key starting at the specified offset
            strlen 2 readonly,fast 1 2.2.0 Get the length of the value stored in a key
            substr 4 readonly 1 1.0.0 Get a substring of the string stored at a key
            # bitmap
            bitcount -2 readonly 1 2.6.0 Count set bits in a string
            bitfield -2 write,denyoom 1 3.2.0 Perform arbitrary bitfield integer operations on strings
            bitfield_ro -2 readonly,fast 1 6.0.0 Perform arbitrary bitfield integer operations on strings. Read-only variant of BITFIELD
            bitop -4 write,denyoom 2,-1,1 2.6.0 Perform bitwise operations between strings
            bitpos -3 readonly 1 2.8.7 Find first bit set or clear in a string
            getbit 3 readonly,fast 1 2.2.0 Returns the bit value at offset in the string value stored at key
            setbit 4 write,denyoom 1 2.2.0 Sets or clears the bit at offset in the string value stored at key
            # hyperloglog
            pfadd -2 write,denyoom,fast 1 2.8.9 Adds the specified elements to the specified HyperLogLog.
            pfcount -2 readonly,may_replicate 1,-1,1 2.8.9 Return the approximated cardinality of the set(s) observed by the HyperLogLog at key(s).
            pfmerge -2 write,denyoom 1,-1,1 2.8.9 Merge N different HyperLogLogs into a single one.
            # hash
            hdel -3 write,fast 1 2.0.0 Delete one or more hash fields
            hexists 3 readonly,fast 1 2.0.0 Determine if a hash field exists
            hexpire -6 write,fast 1 7.4.0 Set expiry for hash field using relative time to expire (seconds)
            hexpireat -6 write,fast 1 7.4.0 Set expiry for hash field using an absolute Unix timestamp (seconds)
            valkey:hexpireat -6 write,fast 1 9.0.0 Sets expiry time on hash fields.
            hexpiretime -5 readonly,fast 1 7.4.0 Returns the expiration time of a hash field as a Unix timestamp, in seconds.
            valkey:hexpiretime -5 readonly,fast 1 9.0.0 Returns Unix timestamps in seconds since the epoch at which the given key's field(s) will \
            expire.
            valkey:hexpire -6 write,fast 1 9.0.0 Sets expiry time on hash fields.
            hget 3 readonly,fast 1 2.0.0 Get the value of a hash field
            hgetall 2 readonly 1 2.0.0 Get all the fields and values in a hash
            hgetdel -5 write,fast 1 8.0.0 Returns the value of a field and deletes it from the hash.
            valkey:hgetdel -5 write,fast 1 9.1.0 Returns the values of one or more fields and deletes them from a hash.
            hgetex -5 write,fast 1 8.0.0 Get the value of one or more fields of a given hash key, and optionally set their expiration.
            valkey:hgetex -5 write,fast 1 9.0.0 Gets the value of one or more fields of a given hash key, and optionally sets their expiration time \
            or time-to-live (TTL).
            hincrby 4 write,denyoom,fast 1 2.0.0 Increment the integer value of a hash field by the given number
            hincrbyfloat 4 write,denyoom,fast 1 2.6.0 Increment the float value of a hash field by the given amount
            hkeys 2 readonly 1 2.0.0 Get all the fields in a hash
            hlen 2 readonly,fast 1 2.0.0 Get the number of fields in a hash
            hmget -3 readonly,fast 1 2.0.0 Get the values of all the given hash fields
            hmset -4 write,denyoom,fast 1 2.0.0 Set multiple hash fields to multiple values
            hpersist -5 write,fast 1 7.4.0 Removes the expiration time for each specified field
            valkey:hpersist -5 write,fast 1 9.0.0 Remove the existing expiration on a hash key's field(s).
            hpexpire -6 write,fast 1 7.4.0 Set expiry for hash field using relative time to expire (milliseconds)
            hpexpireat -6 write,fast 1 7.4.0 Set expiry for hash field using an absolute Unix timestamp (milliseconds)
            valkey:hpexpireat -6 write,fast 1 9.0.0 Sets expiration time on hash field.
            hpexpiretime -5 readonly,fast 1 7.4.0 Returns the expiration time of a hash field as a Unix timestamp, in msec.
            valkey:hpexpiretime -5 readonly,fast 1 9.0.0 Returns the Unix timestamp in milliseconds since Unix epoch at which the given key's \
            field(s) will expire.
            valkey:hpexpire -6 write,fast 1 9.0.0 Sets expiry time on hash object.
            hpttl -5 readonly,fast 1 7.4.0 Returns the TTL in milliseconds of a hash field.
            valkey:hpttl -5 readonly,fast 1 9.0.0 Returns the remaining time to live in milliseconds of a hash key's field(s) that have an associated \
            expiration.
            hrandfield -2 readonly 1 6.2.0 Get one or multiple random fields from a hash
            hscan -3 readonly 1 2.8.0 Incrementally iterate hash fields and associated values
            hset -4 write,denyoom,fast 1 2.0.0 Set the string value of a hash field
            hsetex -6 write,denyoom,fast 1 8.0.0 Set the value of one or more fields of a given hash key, and optionally set their expiration.
            valkey:hsetex -6 write,denyoom,fast 1 9.0.0 Sets the value of one or more fields of a given hash key, and optionally sets their \
            expiration time.
            hsetnx 4 write,denyoom,fast 1 2.0.0 Set the value of a hash field, only if the field does not exist
            hstrlen 3 readonly,fast 1 3.2.0 Get the length of the value of a hash field
            httl -5 readonly,fast 1 7.4.0 Returns the TTL in seconds of a hash field.
            valkey:httl -5 readonly,fast 1 9.0.0 Returns the remaining time to live (in seconds) of a hash key's field(s) that have an associated \
            expiration.
            hvals 2 readonly 1 2.0.0 Get all the values in a hash
            # list
            blmove 6 write,denyoom,noscript,blocking 1,2,1 6.2.0 Pop an element from a list, push it to another list and return it; or block until \
            one is available
            blmpop -5 write,blocking - 7.0.0 Pop elements from a list, or block until one is available
            blpop -3 write,noscript,blocking 1,-2,1 2.0.0 Remove and get the first element in a list, or block until one is available
            brpop -3 write,noscript,blocking 1,-2,1 2.0.0 Remove and get the last element in a list, or block until one is available
            brpoplpush 4 write,denyoom,noscript,blocking 1,2,1 2.2.0 Pop an element from a list, push it to another list and return it; or block \
            until one is available
            lindex 3 readonly 1 1.0.0 Get an element from a list by its index
            linsert 5 write,denyoom 1 2.2.0 Insert an element before or after another element in a list
            llen 2 readonly,fast 1 1.0.0 Get the length of a list
            lmove 5 write,denyoom 1,2,1 6.2.0 Pop an element from a list, push it to another list and return it
            lmpop -4 write - 7.0.0 Pop elements from a list
            lpop -2 write,fast 1 1.0.0 Remove and get the first elements in a list
            lpos -3 readonly 1 6.0.6 Return the index of matching elements on a list
            lpush -3 write,denyoom,fast 1 1.0.0 Prepend one or multiple elements to a list
            lpushx -3 write,denyoom,fast 1 2.2.0 Prepend an element to a list, only if the list exists
            lrange 4 readonly 1 1.0.0 Get a range of elements from a list
            lrem 4 write 1 1.0.0 Remove elements from a list
            lset 4 write,denyoom 1 1.0.0 Set the value of an element in a list by its index
            ltrim 4 write 1 1.0.0 Trim a list to the specified range
            rpop -2 write,fast 1 1.0.0 Remove and get the last elements in a list
            rpoplpush 3 write,denyoom 1,2,1 1.2.0 Remove the last element in a list, prepend it to another list and return it
            rpush -3 write,denyoom,fast 1 1.0.0 Append one or multiple elements to a list
            rpushx -3 write,denyoom,fast 1 2.2.0 Append an element to a list, only if the list exists
            # set
            sadd -3 write,denyoom,fast 1 1.0.0 Add one or more members to a set
            scard 2 readonly,fast 1 1.0.0 Get the number of members in a set
            sdiff -2 readonly 1,-1,1 1.0.0 Subtract multiple sets
            sdiffstore -3 write,denyoom 1,-1,1 1.0.0 Subtract multiple sets and store the resulting set in a key
            sinter -2 readonly 1,-1,1 1.0.0 Intersect multiple sets
            sintercard -3 readonly - 7.0.0 Intersect multiple sets and return the cardinality of the result
            sinterstore -3 write,denyoom 1,-1,1 1.0.0 Intersect multiple sets and store the resulting set in a key
            sismember 3 readonly,fast 1 1.0.0 Determine if a given value is a member of a set
            smembers 2 readonly 1 1.0.0 Get all the members in a set
            smismember -3 readonly,fast 1 6.2.0 Returns the membership associated with the given elements for a set
            smove 4 write,fast 1,2,1 1.0.0 Move a member from one set to another
            spop -2 write,fast 1 1.0.0 Remove and return one or multiple random members from a set
            srandmember -2 readonly 1 1.0.0 Get one or multiple random members from a set
            srem -3 write,fast 1 1.0.0 Remove one or more members from a set
            sscan -3 readonly 1 2.8.0 Incrementally iterate Set elements
            sunion -2 readonly 1,-1,1 1.0.0 Add multiple sets
            sunionstore -3 write,denyoom 1,-1,1 1.0.0 Add multiple sets and store the resulting set in a key
            # sorted-set
            bzmpop -5 write,blocking - 7.0.0 Remove and return members with scores in a sorted set or block until one is available
            bzpopmax -3 write,noscript,blocking,fast 1,-2,1 5.0.0 Remove and return the member with the highest score from one or more sorted sets, \
            or block until one is available
            bzpopmin -3 write,noscript,blocking,fast 1,-2,1 5.0.0 Remove and return the member with the lowest score from one or more sorted sets, or \
            block until one is available
            zadd -4 write,denyoom,fast 1 1.2.0 Add one or more members to a sorted set, or update its score if it already exists
            zcard 2 readonly,fast 1 1.2.0 Get the number of members in a sorted set
            zcount 4 readonly,fast 1 2.0.0 Count the members in a sorted set with scores within the given values
            zdiff -3 readonly - 6.2.0 Subtract multiple sorted sets
            zdiffstore -4 write,denyoom 1 6.2.0 Subtract multiple sorted sets and store the resulting sorted set in a new key
            zincrby 4 write,denyoom,fast 1 1.2.0 Increment the score of a member in a sorted set
            zinter -3 readonly - 6.2.0 Intersect multiple sorted sets
            zintercard -3 readonly - 7.0.0 Intersect multiple sorted sets and return the cardinality of the result
            zinterstore -4 write,denyoom 1 2.0.0 Intersect multiple sorted sets and store the resulting sorted set in a new key
            zlexcount 4 readonly,fast 1 2.8.9 Count the number of members in a sorted set between a given lexicographical range
            zmpop -4 write - 7.0.0 Remove and return members with scores in a sorted set
            zmscore -3 readonly,fast 1 6.2.0 Get the score associated with the given members in a sorted set
            zpopmax -2 write,fast 1 5.0.0 Remove and return members with the highest scores in a sorted set
            zpopmin -2 write,fast 1 5.0.0 Remove and return members with the lowest scores in a sorted set
            zrandmember -2 readonly 1 6.2.0 Get one or multiple random elements from a sorted set
            zrange -4 readonly 1 1.2.0 Return a range of members in a sorted set
            zrangebylex -4 readonly 1 2.8.9 Return a range of members in a sorted set, by lexicographical range
            zrangebyscore -4 readonly 1 1.0.5 Return a range of members in a sorted set, by score
            zrangestore -5 write,denyoom 1,2,1 6.2.0 Store a range of members from sorted set into another key
            zrank 3 readonly,fast 1 2.0.0 Determine the index of a member in a sorted set
            zrem -3 write,fast 1 1.2.0 Remove one or more members from a sorted set
            zremrangebylex 4 write 1 2.8.9 Remove all members in a sorted set between the given lexicographical range
            zremrangebyrank 4 write 1 2.0.0 Remove all members in a sorted set within the given indexes
            zremrangebyscore 4 write 1 1.2.0 Remove all members in a sorted set within the given scores
            zrevrange -4 readonly 1 1.2.0 Return a range of members in a sorted set, by index, with scores ordered from high to low
            zrevrangebylex -4 readonly 1 2.8.9 Return a range of members in a sorted set, by lexicographical range, ordered from higher to lower \
            strings.
            zrevrangebyscore -4 readonly 1 2.2.0 Return a range of members in a sorted set, by score, with scores ordered from high to low
            zrevrank 3 readonly,fast 1 2.0.0 Determine the index of a member in a sorted set, with scores ordered from high to low
            zscan -3 readonly 1 2.8.0 Incrementally iterate sorted sets elements and associated scores
            zscore 3 readonly,fast 1 1.2.0 Get the score associated with the given member in a sorted set
            zunion -3 readonly - 6.2.0 Add multiple sorted sets
            zunionstore -4 write,denyoom 1 2.0.0 Add multiple sorted sets and store the resulting sorted set in a new key
            # geo
            geoadd -5 write,denyoom 1 3.2.0 Add one or more geospatial items in the geospatial index represented using a sorted set
            geodist -4 readonly 1 3.2.0 Returns the distance between two members of a geospatial index
            geohash -2 readonly 1 3.2.0 Returns members of a geospatial index as standard geohash strings
            geopos -2 readonly 1 3.2.0 Returns longitude and latitude of members of a geospatial index
            georadius -6 write,denyoom 1 3.2.0 Query a sorted set representing a geospatial index to fetch members matching a given maximum distance from a point
            georadius_ro -6 readonly 1 3.2.10 A read-only variant for GEORADIUS
            georadiusbymember -5 write,denyoom 1 3.2.0 Query a sorted set representing a geospatial index to fetch members matching a given maximum distance from a member
            georadiusbymember_ro -5 readonly 1 3.2.10 A read-only variant for GEORADIUSBYMEMBER
            geosearch -7 readonly 1 6.2.0 Query a sorted set representing a geospatial index to fetch members inside an area of a box or a circle.
            geosearchstore -8 write,denyoom 1,2,1 6.2.0 Query a sorted set representing a geospatial index to fetch members inside an area of a box or a circle, and store the result in another key.
            # stream
            xack -4 write,fast 1 5.0.0 Marks a pending message as correctly processed, effectively removing it from the pending entries list of the \
            consumer group. Return value of the command is the number of messages successfully acknowledged, that is, the IDs we were actually able \
            to resolve in the PEL.
            xadd -5 write,denyoom,fast 1 5.0.0 Appends a new entry to a stream
            xautoclaim -6 write,fast 1 6.2.0 Changes (or acquires) ownership of messages in a consumer group, as if the messages were delivered to \
            the specified consumer.
            xclaim -6 write,fast 1 5.0.0 Changes (or acquires) ownership of a message in a consumer group, as if the message was delivered to the \
            specified consumer.
            xdel -3 write,fast 1 5.0.0 Removes the specified entries from the stream. Returns the number of items actually deleted, that may be \
            different from the number of IDs passed in case certain IDs do not exist.
            xgroup -2 - - 5.0.0 A container for consumer groups commands
            xgroup|create -5 write,denyoom 2 5.0.0 Create a consumer group.
            xgroup|createconsumer 5 write,denyoom 2 6.2.0 Create a consumer in a consumer group.
            xgroup|delconsumer 5 write 2 5.0.0 Delete a consumer from a consumer group.
            xgroup|destroy 4 write 2 5.0.0 Destroy a consumer group.
            xgroup|help 2 loading,stale - 5.0.0 Show helpful text about the different subcommands
            xgroup|setid -5 write 2 5.0.0 Set a consumer group to an arbitrary last delivered ID value.
            xinfo -2 - - 5.0.0 A container for stream introspection commands
            xinfo|consumers 4 readonly 2 5.0.0 List the consumers in a consumer group
            xinfo|groups 3 readonly 2 5.0.0 List the consumer groups of a stream
            xinfo|help 2 loading,stale - 5.0.0 Show helpful text about the different subcommands
            xinfo|stream -3 readonly 2 5.0.0 Get information about a stream
            xlen 2 readonly,fast 1 5.0.0 Return the number of entries in a stream
            xpending -3 readonly 1 5.0.0 Return information and entries from a stream consumer group pending entries list, that are messages fetched \
            but never acknowledged.
            xrange -4 readonly 1 5.0.0 Return a range of elements in a stream, with IDs matching the specified IDs interval
            xread -4 readonly,blocking - 5.0.0 Return never seen elements in multiple streams, with IDs greater than the ones reported by the caller \
            for each stream. Can block.
            xreadgroup -7 write,blocking - 5.0.0 Return new entries from a stream using a consumer group, or access the history of the pending \
            entries for a given consumer. Can block.
            xrevrange -4 readonly 1 5.0.0 Return a range of elements in a stream, with IDs matching the specified IDs interval, in reverse order \
            (from greater to smaller IDs) compared to XRANGE
            xsetid -3 write,denyoom,fast 1 5.0.0 An internal command for replicating stream values
            xtrim -4 write 1 5.0.0 Trims the stream to (approximately if '~' is passed) a certain size
            """;

    private KeyCommandList() {}
}
