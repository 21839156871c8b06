package org.clusterarium.app.engine.monitor.truth;

import java.util.Locale;

/**
 * Something that happens in a {@link World}, together with its end, so that a script still makes sense without it. By hand:
 * {@code Event.at(10, What.KILL, Who.master(0)).lasting(20)}.
 *
 * @param atMillis since the play began
 * @param forMillis until it is healed, at the latest when everything is
 * @param amount see {@link What}
 */
record Event(long atMillis, What what, Who who, long forMillis, int amount) {
    private static final long UNTIL_ALL_IS_HEALED = World.EVENTS_MICROS / 1000;

    enum Group {
        /** Of a process, a host or the network. */
        FAULT,
        /** A command that may make a server refuse clients. */
        SETTING,
        /** An orderly operation by another client. It has no duration of its own. */
        OPERATION,
        OBSERVER
    }

    enum What {
        KILL(Group.FAULT, 0),
        /** Kills a server, which comes back without its data. */
        RESTART_EMPTY(Group.FAULT, 0),
        /** As SIGSTOP does. */
        STOP(Group.FAULT, 0),
        KILL_HOST(Group.FAULT, 0),
        STOP_HOST(Group.FAULT, 0),
        /** Cuts the host off from the other hosts, but not from clients. Hosts that are cut off together reach each other. */
        CUT_OFF(Group.FAULT, 0),
        /** As {@link #CUT_OFF}, but the host still hears the others. */
        MUTE(Group.FAULT, 0),
        /** The amount is in milliseconds, one way. Clients suffer too. */
        SLOW_LINE(Group.FAULT, 300),
        /** The amount is in kilobytes per second. Clients suffer too. */
        NARROW_LINE(Group.FAULT, 20),
        /** The amount is in milliseconds, one way, between all hosts. */
        SLOW_NETWORK(Group.FAULT, 300),
        /** The amount is the percentage of lost packets between all hosts. */
        LOSSY_NETWORK(Group.FAULT, 10),
        FULL_DISK(Group.FAULT, 0),
        /** The amount is in milliseconds for each sync. */
        SLOW_DISK(Group.FAULT, 500),
        /** The amount is in seconds ahead. */
        WRONG_CLOCK(Group.FAULT, 10),

        FULL_MEMORY(Group.SETTING, 0),
        PAUSE_WRITES(Group.SETTING, 0),
        PAUSE_ALL(Group.SETTING, 0),
        FORBID_WRITES(Group.SETTING, 0),
        FORBID_READS(Group.SETTING, 0),
        /** The amount is {@code min-replicas-to-write}. */
        MIN_REPLICAS(Group.SETTING, 1),
        /** Makes a replica a master without asking anybody. Without cluster or Sentinels, the others follow it at the end. */
        PROMOTE(Group.SETTING, 0),

        /** Moves as many slots as the amount says, one by one, from the shard to a master that has joined, or else to the next shard. With a duration, each slot stays open that long. */
        RESHARD(Group.OPERATION, 3),
        /** A planned failover to a replica. Sentinels force it, unless they are Valkey's and the amount is 1. */
        FAILOVER(Group.OPERATION, 1),
        /** As many new servers as the amount says join at once. In a cluster every second one stays a master; the others follow the shard's master. */
        JOIN(Group.OPERATION, 1),
        /** Removes a replica for good. In a cluster it runs on alone if the amount is 0. */
        REMOVE(Group.OPERATION, 1),

        /** The amount is in milliseconds. */
        OBSERVER_DELAY(Group.OBSERVER, 1000),
        OBSERVER_LOSES_ROUTE(Group.OBSERVER, 0),
        OBSERVER_CLOSES_CONNECTIONS(Group.OBSERVER, 0),
        OBSERVER_SLEEPS(Group.OBSERVER, 0),
        /** Without this event the observer starts when the play does. */
        OBSERVER_STARTS(Group.OBSERVER, 0);

        final Group group;
        private final int usualAmount;

        What(Group group, int usualAmount) {
            this.group = group;
            this.usualAmount = usualAmount;
        }

        boolean lasts() {
            return group != Group.OPERATION && this != OBSERVER_CLOSES_CONNECTIONS && this != OBSERVER_STARTS;
        }
    }

    /** Nodes by the role that they have when the event begins. A fault of a host hits their hosts. */
    record Who(Role role, int index) {
        static final Who ALL = new Who(Role.ALL, 0);

        enum Role {
            MASTER,
            REPLICA,
            SHARD,
            SENTINEL,
            ALL
        }

        static Who master(int shard) {
            return new Who(Role.MASTER, shard);
        }

        /** The first replica of the shard. */
        static Who replica(int shard) {
            return new Who(Role.REPLICA, shard);
        }

        /** The master and all its replicas. */
        static Who shard(int shard) {
            return new Who(Role.SHARD, shard);
        }

        static Who sentinel(int index) {
            return new Who(Role.SENTINEL, index);
        }

        @Override
        public String toString() {
            return role == Role.ALL ? "all" : role.name().toLowerCase(Locale.ROOT) + " " + index;
        }
    }

    /** An event with a usual amount, which lasts until everything is healed. */
    static Event at(double seconds, What what, Who who) {
        return new Event(
                Math.round(seconds * 1000), what, who, what.lasts() ? UNTIL_ALL_IS_HEALED : 0, what.usualAmount);
    }

    Event lasting(double seconds) {
        return new Event(atMillis, what, who, Math.round(seconds * 1000), amount);
    }

    Event amount(int other) {
        return new Event(atMillis, what, who, forMillis, other);
    }

    /** When it ends, since the play began. */
    long endMillis() {
        return Math.max(atMillis, Math.min(atMillis + forMillis, UNTIL_ALL_IS_HEALED));
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%7.3f s  %s %s", atMillis / 1000.0, what, who)
                + (what.usualAmount == 0 ? "" : " (" + amount + ")")
                + (what.lasts() ? String.format(Locale.ROOT, " until %.3f s", endMillis() / 1000.0) : "");
    }
}
