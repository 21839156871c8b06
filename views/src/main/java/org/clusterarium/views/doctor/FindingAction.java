package org.clusterarium.views.doctor;

import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.catalog.WizardKind;

/** What the button of a finding does to repair it. */
public sealed interface FindingAction {
    /** The key of the button's text. */
    String key();

    /** What the button's text names, such as a host or a command; empty if it names nothing. */
    default String subject() {
        return "";
    }

    /** The action of a second button, for another choice or for what this one leaves undone; empty if there is none. */
    default Optional<FindingAction> alternative() {
        return Optional.empty();
    }

    /** Surveys the servers, and stages the usual repair. It stands in for the plan of the latest survey while that is out of date. */
    record Repair() implements FindingAction {
        @Override
        public String key() {
            return "plan";
        }
    }

    /** Opens the wizard with a plan that spreads this load over the masters. */
    record Rebalance(ClusterPicture.Measure by, Optional<FindingAction> alternative) implements FindingAction {
        @Override
        public String key() {
            return "action.rebalance." + by;
        }
    }

    /** Opens a wizard, with a node chosen. */
    record Wizard(WizardKind kind, Optional<NodeId> node, String key, Optional<FindingAction> alternative)
            implements FindingAction {
        public static final Wizard ADD_SENTINEL =
                new Wizard(WizardKind.ADD_NODE, Optional.empty(), "action.addSentinel");

        public static final Wizard ADD_MASTER = new Wizard(WizardKind.ADD_NODE, Optional.empty(), "action.addMaster");

        /** Creates the action without a second button. */
        public Wizard(WizardKind kind, Optional<NodeId> node, String key) {
            this(kind, node, key, Optional.empty());
        }

        /** Creates the action with the usual text of this wizard. */
        public Wizard(WizardKind kind, Optional<NodeId> node) {
            this(kind, node, "action." + kind);
        }
    }

    /**
     * Shows a page, where the repair needs a decision of the user.
     *
     * @param rows the filter of the page's table; empty for all rows
     */
    record Page(String id, String rows) implements FindingAction {
        @Override
        public String key() {
            return "action." + id;
        }
    }

    /**
     * Enters a command in the console, which asks before it sends the command to a real server.
     *
     * @param subject the command's name
     * @param arguments the rest of the line
     */
    record Command(NodeId server, String subject, String arguments) implements FindingAction {
        @Override
        public String key() {
            return "action.command";
        }

        public String line() {
            return (subject + " " + arguments).strip();
        }
    }

    /**
     * Begins a line in the console. The user completes it with what only a person knows, such as a password.
     *
     * @param subject the command's name
     * @param arguments those that are known
     */
    record Draft(NodeId server, String subject, String arguments) implements FindingAction {
        @Override
        public String key() {
            return "action.draft";
        }

        /** The beginning of the line; it ends with a space. */
        public String line() {
            return (subject + " " + arguments).strip() + " ";
        }
    }

    /** Stages a plan for the Sentinels. */
    record Staged(
            Function<ClusterPicture, Plan> planner, String key, String subject, Optional<FindingAction> alternative)
            implements FindingAction {
        /** Creates the action without a second button. */
        public Staged(Function<ClusterPicture, Plan> planner, String key, String subject) {
            this(planner, key, subject, Optional.empty());
        }
    }

    /** Stages the repair of a cluster, with one of the risky options that <i>Plan a fix</i> leaves out. */
    record Fix(FixOption option, String key) implements FindingAction {
        static final Fix GIVE_UP_SLOTS = new Fix(FixOption.GIVE_UP_SLOTS, "action.giveUp");
        static final Fix BRING_BACK_KEYS = new Fix(FixOption.BRING_BACK_KEYS, "action.bringBack");
        static final Fix DELETE_COPIES = new Fix(FixOption.DELETE_DIFFERING_COPIES, "action.deleteCopies");

        /** Keys for which the owner has another value are not brought back, and would stay for good. */
        @Override
        public Optional<FindingAction> alternative() {
            return equals(BRING_BACK_KEYS) ? Optional.of(DELETE_COPIES) : Optional.empty();
        }
    }

    /** Opens the connection's settings, where the user adds the addresses of Sentinels. Nothing else leads to those that watch no master yet. */
    record AddSentinelAddresses() implements FindingAction {
        @Override
        public String key() {
            return "action.sentinelAddresses";
        }
    }

    /** Ends a fault of a lab. */
    record Heal(Fault repair, String key, String subject) implements FindingAction {}
}
