package org.clusterarium.embeddednode.data.command;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandHandler;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.CommandSpec.KeyFinder;
import org.clusterarium.embeddednode.core.CommandSpec.Keys;
import org.jspecify.annotations.Nullable;

/** The metadata of every command, as reported by COMMAND and COMMAND DOCS. {@link #command} attaches a handler to it. */
public final class CommandList {
    /**
     * Commands by group, one per line, e.g. {@code rename 3 write 1,2,1 1.0.0 Rename a key}. Columns: name, arity, flags, keys, first version, summary. The arity
     * includes the name; a negative one is a minimum. Keys are "first,last,step" or the position of the only key. {@code -} means none. Where Valkey's metadata
     * differs, a separate line starts with {@link #VALKEY}. {@link KeyCommandList} continues the table.
     */
    private static final String TABLE = """
            # connection
            auth -2 noscript,loading,stale,fast,no_auth,allow_busy - 1.0.0 Authenticate to the server
            client -2 - - 2.4.0 A container for client connection commands
            client|caching 3 noscript,loading,stale - 6.0.0 Instruct the server about tracking or not keys in the next request
            client|capa -3 noscript,loading,stale - 8.0.0 A client claims its capability.
            client|getname 2 noscript,loading,stale - 2.6.9 Get the current connection name
            client|getredir 2 noscript,loading,stale - 6.0.0 Get tracking notifications redirection client ID if any
            client|help 2 loading,stale - 5.0.0 Show helpful text about the different subcommands
            client|id 2 noscript,loading,stale - 5.0.0 Returns the client ID for the current connection
            client|info 2 noscript,loading,stale - 6.2.0 Returns information about the current client connection.
            client|kill -3 admin,noscript,loading,stale - 2.4.0 Kill the connection of a client
            client|list -2 admin,noscript,loading,stale - 2.4.0 Get the list of client connections
            client|no-evict 3 admin,noscript,loading,stale - 7.0.0 Set client eviction mode for the current connection
            client|no-touch 3 noscript,loading,stale - 7.2.0 Controls whether commands sent by the client affect the LRU/LFU of accessed keys.
            client|pause -3 admin,noscript,loading,stale - 2.9.50 Stop processing commands from clients for some time
            client|reply 3 noscript,loading,stale - 3.2.0 Instruct the server whether to reply to commands
            client|setinfo 4 noscript,loading,stale - 7.2.0 Sets information specific to the client or connection.
            client|setname 3 noscript,loading,stale - 2.6.9 Set the current connection name
            client|tracking -3 noscript,loading,stale - 6.0.0 Enable or disable server assisted client side caching support
            client|trackinginfo 2 noscript,loading,stale - 6.2.0 Return information about server assisted client side caching for the current \
            connection
            client|unblock -3 admin,noscript,loading,stale - 5.0.0 Unblock a client blocked in a blocking command from a different connection
            client|unpause 2 admin,noscript,loading,stale - 6.2.0 Resume processing of clients that were paused
            echo 2 loading,stale,fast - 1.0.0 Echo the given string
            hello -1 noscript,loading,stale,fast,no_auth,allow_busy - 6.0.0 Handshake with Redis
            ping -1 fast - 1.0.0 Ping the server
            quit -1 noscript,loading,stale,fast,no_auth,allow_busy - 1.0.0 Close the connection
            reset 1 noscript,loading,stale,fast,no_auth,allow_busy - 6.2.0 Reset the connection
            select 2 loading,stale,fast - 1.0.0 Change the selected database for the current connection
            # server
            acl -2 - - 6.0.0 A container for Access List Control commands\s
            acl|cat -2 noscript,loading,stale - 6.0.0 List the ACL categories or the commands inside a category
            acl|deluser -3 admin,noscript,loading,stale - 6.0.0 Remove the specified ACL users and the associated rules
            acl|dryrun -4 admin,noscript,loading,stale - 7.0.0 Returns whether the user can execute the given command without executing the command.
            acl|genpass -2 noscript,loading,stale - 6.0.0 Generate a pseudorandom secure password to use for ACL users
            acl|getuser 3 admin,noscript,loading,stale - 6.0.0 Get the rules for a specific ACL user
            acl|help 2 loading,stale - 6.0.0 Show helpful text about the different subcommands
            acl|list 2 admin,noscript,loading,stale - 6.0.0 List the current ACL rules in ACL config file format
            acl|load 2 admin,noscript,loading,stale,no_multi - 6.0.0 Reload the ACLs from the configured ACL file
            acl|log -2 admin,noscript,loading,stale - 6.0.0 List latest events denied because of ACLs in place
            acl|save 2 admin,noscript,loading,stale,no_multi - 6.0.0 Save the current ACL rules in the configured ACL file
            acl|setuser -3 admin,noscript,loading,stale - 6.0.0 Modify or create the rules for a specific ACL user
            acl|users 2 admin,noscript,loading,stale - 6.0.0 List the username of all the configured ACL rules
            acl|whoami 2 noscript,loading,stale - 6.0.0 Return the name of the user associated to the current connection
            bgrewriteaof 1 admin,noscript,no_async_loading - 1.0.0 Asynchronously rewrite the append-only file
            bgsave -1 admin,noscript,no_async_loading - 1.0.0 Asynchronously save the dataset to disk
            command -1 loading,stale - 2.8.13 Get array of Redis command details
            command|count 2 loading,stale - 2.8.13 Get total number of Redis commands
            command|docs -2 loading,stale - 7.0.0 Get array of specific Redis command documentation
            command|getkeys -4 loading,stale - 2.8.13 Extract keys given a full Redis command
            command|getkeysandflags -4 loading,stale - 7.0.0 Extract keys and access flags given a full Redis command
            command|help 2 loading,stale - 5.0.0 Show helpful text about the different subcommands
            command|info -2 loading,stale - 2.8.13 Get array of specific Redis command details, or all when no argument is given.
            command|list -2 loading,stale - 7.0.0 Get an array of Redis command names
            config -2 - - 2.0.0 A container for server configuration commands
            config|get -3 admin,noscript,loading,stale - 2.0.0 Get the values of configuration parameters
            config|help 2 loading,stale - 5.0.0 Show helpful text about the different subcommands
            config|resetstat 2 admin,noscript,loading,stale - 2.0.0 Reset the stats returned by INFO
            config|rewrite 2 admin,noscript,loading,stale - 2.8.0 Rewrite the configuration file with the in memory configuration
            config|set -4 admin,noscript,loading,stale - 2.0.0 Set configuration parameters to the given values
            dbsize 1 readonly,fast - 1.0.0 Return the number of keys in the selected database
            debug -2 admin,noscript,loading,stale - 1.0.0 A container for debugging commands
            failover -1 admin,noscript,stale - 6.2.0 Start a coordinated failover between this server and one of its replicas.
            flushall -1 write - 1.0.0 Remove all keys from all databases
            flushdb -1 write - 1.0.0 Remove all keys from the current database
            info -1 loading,stale - 1.0.0 Get information and statistics about the server
            lastsave 1 loading,stale,fast - 1.0.0 Get the UNIX time stamp of the last successful save to disk
            latency -2 - - 2.8.13 A container for latency diagnostics commands
            latency|doctor 2 admin,noscript,loading,stale - 2.8.13 Return a human readable latency analysis report.
            latency|help 2 loading,stale - 2.8.13 Show helpful text about the different subcommands
            latency|histogram -2 admin,noscript,loading,stale - 7.0.0 Return the cumulative distribution of latencies of a subset of commands or all.
            latency|history 3 admin,noscript,loading,stale - 2.8.13 Return timestamp-latency samples for the event.
            latency|latest 2 admin,noscript,loading,stale - 2.8.13 Return the latest latency samples for all events.
            latency|reset -2 admin,noscript,loading,stale - 2.8.13 Reset latency data for one or more events.
            memory -2 - - 4.0.0 A container for memory diagnostics commands
            memory|help 2 loading,stale - 4.0.0 Show helpful text about the different subcommands
            memory|stats 2 - - 4.0.0 Show memory usage details
            memory|usage -3 readonly 2 4.0.0 Estimate the memory usage of a key
            monitor 1 admin,noscript,loading,stale - 1.0.0 Listen for all requests received by the server in real time
            psync -3 admin,noscript,no_async_loading,no_multi - 2.8.0 Internal command used for replication
            replconf -1 admin,noscript,loading,stale,allow_busy - 3.0.0 An internal command for configuring the replication stream
            replicaof 3 admin,noscript,no_async_loading,stale - 5.0.0 Make the server a replica of another instance, or promote it as master.
            restore-asking -4 write,denyoom,asking 1 3.0.0 An internal command for migrating keys in a cluster
            role 1 noscript,loading,stale,fast - 2.8.12 Return the role of the instance in the context of replication
            save 1 admin,noscript,no_async_loading,no_multi - 1.0.0 Synchronously save the dataset to disk
            shutdown -1 admin,noscript,loading,stale,no_multi,allow_busy - 1.0.0 Synchronously save the dataset to disk and then shut down the server
            slaveof 3 admin,noscript,no_async_loading,stale - 1.0.0 Make the server a replica of another instance, or promote it as master.
            slowlog -2 - - 2.2.12 A container for slow log commands
            slowlog|get -2 admin,loading,stale - 2.2.12 Get the slow log's entries
            slowlog|help 2 loading,stale - 6.2.0 Show helpful text about the different subcommands
            slowlog|len 2 admin,loading,stale - 2.2.12 Get the slow log's length
            slowlog|reset 2 admin,loading,stale - 2.2.12 Clear all entries from the slow log
            swapdb 3 write,fast - 4.0.0 Swaps two Redis databases
            sync 1 admin,noscript,no_async_loading,no_multi - 1.0.0 Internal command used for replication
            time 1 loading,stale,fast - 2.6.0 Return the current server time
            # scripting
            eval -3 noscript,skip_monitor,may_replicate,no_mandatory_keys,stale - 2.6.0 Execute a Lua script server side
            eval_ro -3 noscript,skip_monitor,no_mandatory_keys,stale,readonly - 7.0.0 Execute a read-only Lua script server side
            evalsha -3 noscript,skip_monitor,may_replicate,no_mandatory_keys,stale - 2.6.0 Execute a Lua script server side
            evalsha_ro -3 noscript,skip_monitor,no_mandatory_keys,stale,readonly - 7.0.0 Execute a read-only Lua script server side
            fcall -3 noscript,skip_monitor,may_replicate,no_mandatory_keys,stale - 7.0.0 Invoke a function
            fcall_ro -3 noscript,skip_monitor,no_mandatory_keys,stale,readonly - 7.0.0 Invoke a read-only function
            function -2 - - 7.0.0 A container for function commands
            function|delete 3 noscript,write - 7.0.0 Delete a function by name
            function|dump 2 noscript - 7.0.0 Dump all functions into a serialized binary payload
            function|flush -2 noscript,write - 7.0.0 Deleting all functions
            function|help 2 loading,stale - 7.0.0 Show helpful text about the different subcommands
            function|kill 2 noscript,allow_busy - 7.0.0 Kill the function currently in execution.
            function|list -2 noscript - 7.0.0 List information about all the functions
            function|load -3 noscript,write,denyoom - 7.0.0 Create a function with the given arguments (name, code, description)
            function|restore -3 noscript,write,denyoom - 7.0.0 Restore all the functions on the given payload
            function|stats 2 noscript,allow_busy - 7.0.0 Return information about the function currently running (name, description, duration)
            script -2 - - 2.6.0 A container for Lua scripts management commands
            script|exists -3 noscript - 2.6.0 Check existence of scripts in the script cache.
            script|flush -2 noscript - 2.6.0 Remove all the scripts from the script cache.
            script|help 2 loading,stale - 5.0.0 Show helpful text about the different subcommands
            script|kill 2 noscript,allow_busy - 2.6.0 Kill the script currently in execution.
            script|load 3 noscript,stale - 2.6.0 Load the specified Lua script into the script cache.
            # cluster
            asking 1 fast - 3.0.0 Sent by cluster clients after an -ASK redirect
            cluster -2 - - 3.0.0 A container for cluster commands
            cluster|addslots -3 admin,stale,no_async_loading - 3.0.0 Assign new hash slots to receiving node
            cluster|addslotsrange -4 admin,stale,no_async_loading - 7.0.0 Assign new hash slots to receiving node
            cluster|bumpepoch 2 admin,stale,no_async_loading - 3.0.0 Advance the cluster config epoch
            cluster|cancelslotmigrations 2 admin,stale,no_async_loading - 9.0.0 Cancel all current ongoing slot migration operations.
            cluster|count-failure-reports 3 admin,stale - 3.0.0 Return the number of failure reports active for a given node
            cluster|countkeysinslot 3 stale - 3.0.0 Return the number of local keys in the specified hash slot
            cluster|delslots -3 admin,stale,no_async_loading - 3.0.0 Set hash slots as unbound in receiving node
            cluster|delslotsrange -4 admin,stale,no_async_loading - 7.0.0 Set hash slots as unbound in receiving node
            cluster|failover -2 admin,stale,no_async_loading - 3.0.0 Forces a replica to perform a manual failover of its master.
            cluster|flushslots 2 admin,stale,no_async_loading - 3.0.0 Delete a node's own slots information
            cluster|forget 3 admin,stale,no_async_loading - 3.0.0 Remove a node from the nodes table
            cluster|getkeysinslot 4 stale - 3.0.0 Return local key names in the specified hash slot
            cluster|getslotmigrations 2 admin,stale,no_async_loading - 9.0.0 Gets the status of ongoing and recently finished slot import and export operations.
            cluster|help 2 loading,stale - 5.0.0 Show helpful text about the different subcommands
            cluster|info 2 stale - 3.0.0 Provides info about Redis Cluster node state
            cluster|keyslot 3 stale - 3.0.0 Returns the hash slot of the specified key
            cluster|links 2 stale - 7.0.0 Returns a list of all TCP links to and from peer nodes in cluster
            cluster|meet -4 admin,stale,no_async_loading - 3.0.0 Force a node cluster to handshake with another node
            cluster|migrateslots -4 admin,stale,no_async_loading - 9.0.0 Migrate the given slots from this node to the specified nodes.
            cluster|myid 2 stale - 3.0.0 Return the node id
            cluster|myshardid 2 stale - 7.2.0 Returns the shard ID of a node.
            cluster|nodes 2 stale - 3.0.0 Get Cluster config for the node
            cluster|replicas 3 admin,stale - 5.0.0 List replica nodes of the specified master node
            cluster|replicate 3 admin,stale,no_async_loading - 3.0.0 Reconfigure a node as a replica of the specified master node
            cluster|reset -2 admin,noscript,stale - 3.0.0 Reset a Redis Cluster node
            cluster|saveconfig 2 admin,stale,no_async_loading - 3.0.0 Forces the node to save cluster state on disk
            cluster|set-config-epoch 3 admin,stale,no_async_loading - 3.0.0 Set the configuration epoch in a new node
            cluster|setslot -4 admin,stale,no_async_loading - 3.0.0 Bind a hash slot to a specific node
            cluster|shards 2 stale - 7.0.0 Get array of cluster slots to node mappings
            cluster|slaves 3 admin,stale - 3.0.0 List replica nodes of the specified master node
            cluster|slot-stats -4 loading,stale - 8.0.0 Return an array of slot usage statistics for slots assigned to the current node.
            cluster|slots 2 stale - 3.0.0 Get array of Cluster slot to node mappings
            cluster|syncslots -3 admin,stale,no_async_loading - 9.0.0 A container for internal slot migration commands.
            readonly 1 loading,stale,fast - 3.0.0 Enables read queries for a connection to a cluster replica node
            readwrite 1 loading,stale,fast - 3.0.0 Disables read queries for a connection to a cluster replica node
            # sentinel
            sentinel -2 - - 2.8.4 A container for Sentinel commands
            sentinel|ckquorum 3 admin - 2.8.4 Check for a Sentinel quorum
            sentinel|config -3 admin - 6.2.0 Configure Sentinel
            sentinel|debug -2 admin - 7.0.0 List or update the current configurable parameters
            sentinel|failover -3 admin - 2.8.4 Force a failover
            sentinel|flushconfig 2 admin - 2.8.4 Rewrite configuration file
            sentinel|get-master-addr-by-name 3 admin - 2.8.4 Get port and address of a master
            sentinel|help 2 loading,stale - 6.2.0 Show helpful text about the different subcommands
            sentinel|info-cache -3 admin - 3.2.0 Get cached INFO from the instances in the deployment
            sentinel|is-master-down-by-addr 6 admin - 2.8.4 Check if a master is down
            sentinel|master 3 admin - 2.8.4 Shows the state of a master
            sentinel|masters 2 admin - 2.8.4 List the monitored masters
            sentinel|monitor 6 admin - 2.8.4 Start monitoring
            sentinel|myid 2 admin - 6.2.0 Get the Sentinel instance ID
            sentinel|pending-scripts 2 admin - 2.8.4 Get information about pending scripts
            sentinel|remove 3 admin - 2.8.4 Stop monitoring
            sentinel|replicas 3 admin - 5.0.0 List the monitored replicas
            sentinel|reset 3 admin - 2.8.4 Reset masters by name pattern
            sentinel|sentinels 3 admin - 2.8.4 List the Sentinel instances
            sentinel|set -5 admin - 2.8.4 Change the configuration of a monitored master
            sentinel|simulate-failure -3 admin - 3.2.0 Simulate failover scenarios
            sentinel|slaves 3 admin - 2.8.0 List the monitored slaves
            """;

    /** The name prefix of a table line that holds Valkey's variant of a command. */
    static final String VALKEY = "valkey:";

    private static final Map<String, CommandSpec> ROWS = rows();

    private CommandList() {}

    /** The specification of the named command, with the given handler. */
    public static CommandSpec command(String name, CommandHandler handler) {
        return command(name, null, handler);
    }

    /** The specification of the named command, with its handler and a finder for keys that have no fixed position. */
    public static CommandSpec command(String name, @Nullable KeyFinder finder, CommandHandler handler) {
        CommandSpec row = ROWS.get(name);
        if (row == null) {
            throw new IllegalArgumentException("the list of commands does not have " + name);
        }
        Keys keys = new Keys(row.keys().first(), row.keys().last(), row.keys().step(), finder);
        return new CommandSpec(row.name(), row.arity(), row.flags(), keys, row.doc(), handler);
    }

    private static Map<String, CommandSpec> rows() {
        Map<String, CommandSpec> rows = new HashMap<>();
        String group = "";
        for (String line : (TABLE + KeyCommandList.TABLE).split("\n")) {
            if (line.startsWith("# ")) {
                group = line.substring(2);
            } else {
                String[] cells = line.split(" ", 6);
                rows.put(cells[0], row(cells, group));
            }
        }
        return rows;
    }

    private static CommandSpec row(String[] cells, String group) {
        Set<CommandFlag> flags = EnumSet.noneOf(CommandFlag.class);
        if (!cells[2].equals("-")) {
            for (String flag : cells[2].split(",")) {
                flags.add(CommandFlag.valueOf(flag.toUpperCase(Locale.ROOT)));
            }
        }
        return new CommandSpec(
                cells[0].substring(cells[0].indexOf(':') + 1),
                Integer.parseInt(cells[1]),
                Collections.unmodifiableSet(flags),
                keys(cells[3]),
                new CommandSpec.Doc(group, cells[4], cells[5]),
                call -> {});
    }

    private static Keys keys(String text) {
        if (text.equals("-")) {
            return Keys.NONE;
        }
        String[] numbers = text.split(",");
        int first = Integer.parseInt(numbers[0]);
        return numbers.length == 1
                ? new Keys(first, first, 1, null)
                : new Keys(first, Integer.parseInt(numbers[1]), Integer.parseInt(numbers[2]), null);
    }
}
