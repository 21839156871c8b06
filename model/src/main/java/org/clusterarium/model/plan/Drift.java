package org.clusterarium.model.plan;

/** How a deployment differs from the one for which a plan was made. */
public enum Drift implements ReasonCode {
    OTHER_CLUSTER("none of the nodes is known, so this is another cluster"),
    EPOCH_BACK("the epoch went back from {0} to {1}, so this may be another cluster"),
    EPOCH_ADVANCED("the epoch advanced from {0} to {1}"),
    SLOTS_CHANGED("slots have new owners since the plan was made"),
    NODE_LEFT("node {0} has left the deployment, or is down and no longer listed"),
    NODE_JOINED("node {0} has joined the deployment"),
    SLOTS_ELSEWHERE("{1} no longer owns these slots: {0}"),
    SLOTS_OWNED("these slots have an owner now: {0}"),
    OWNS_BY_NOW("node {0} owns slots now: {1}"),
    MASTER_GONE("node {0} is no longer a reachable master"),
    REPLICA_GONE("node {0} is no longer a replica of {1}"),
    SLOTS_TAKEN("another node owns these slots now: {0}"),
    ANOTHER_NODE("Another node answers at {0} now. Make a new plan"),
    FITS_NO_MORE("The plan no longer fits the cluster: {0}. Make a new plan"),
    SERVER_EXCHANGED(
            "{0} leads to another server than when the plan was made. Make the address lead to the earlier server again, or make a new plan"),
    LOST_NODE_ANSWERS("{0} answers again, but this plan was made while it was down"),
    ROLE_CHANGED("{0} has changed its role since the plan was made"),
    KEYS_SINCE("{0} was empty when the plan was made. It has keys now, which the plan would delete"),
    EMPTIED_SINCE("{0} has lost all its keys since the plan was made"),
    REFUSES_WRITES_NOW("{0} refuses writes now"),
    RESTARTED_SINCE("{0} has restarted since the plan was made, and may have other data now"),
    OPENED_SINCE("{0} has opened slots since the plan was made: {1}"),
    CLOSED_SINCE("{0} has closed slots since the plan was made, perhaps by order of another tool: {1}"),
    LIVES_AGAIN("master {0} answers again. Make a new plan, so that it can take part in the failover");

    private final String sentence;

    Drift(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
