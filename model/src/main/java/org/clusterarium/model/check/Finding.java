package org.clusterarium.model.check;

import java.util.Optional;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** A problem that a health check found in a deployment. The components of each record are its evidence. */
public sealed interface Finding
        permits SlotFinding,
                MembershipFinding,
                ReplicationFinding,
                PlacementFinding,
                ServiceFinding,
                ConfigurationFinding,
                SentinelFinding {
    /** The health state of the deployment if this is its worst finding. */
    default HealthState state() {
        return judgement().state();
    }

    /** How bad it is, for lists; follows from the state. */
    default Severity severity() {
        return switch (state()) {
            case OUTAGE -> Severity.ERROR;
            case UNKNOWN, AT_RISK -> Severity.WARNING;
            case MAINTENANCE, HEALTHY -> Severity.NOTE;
        };
    }

    default Area area() {
        return judgement().area();
    }

    /** The kind of action that fixes this finding. */
    default Remedy remedy() {
        return judgement().remedy();
    }

    /** Whether slots must not move before this is repaired: they have no owner, several, or an unfinished move. */
    default boolean blocksMoves() {
        return area() == Area.SLOTS || area() == Area.VIEWS;
    }

    /** The server that this finding reports as down, if any; used outside a cluster. */
    default Optional<NodeId> down() {
        return Optional.empty();
    }

    /** The slots that it is about; empty for most kinds. */
    default SlotSet slots() {
        return SlotSet.EMPTY;
    }

    private Judgement judgement() {
        return getClass().getAnnotation(Judgement.class);
    }

    /** How bad a finding is. */
    enum Severity {
        /** Clients cannot read or write some keys, or lose writes. */
        ERROR,
        /** Clients can work, but the next failure may end that. */
        WARNING,
        /** The deployment works, but could be better. */
        NOTE
    }

    /** Which planner helps. */
    enum Remedy {
        /** FixPlanner. */
        FIX,
        /** FixPlanner, after the user has decided what may be given up. */
        DECIDE,
        /** FailoverPlanner: promote a replica, here or elsewhere. */
        FAIL_OVER,
        /** ReplicatePlanner: let a replica follow another master. */
        REPLICATE,
        /** AddNodePlanner: another replica is needed. */
        ADD_REPLICA,
        /** CONFIG SET on the nodes that deviate, by a person who knows which value is right. */
        CONFIGURE,
        /** A person must look at the node or the network. */
        REPAIR,
        /** The finding resolves itself; investigate only if it persists. */
        WAIT
    }
}
