package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import javafx.scene.control.MenuItem;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** The faults that the state of a host or node allows, as items of its menu. They are greyed while no fault is possible. */
public final class FaultItems {
    private final MomentViewModel moment;
    private final LabControl lab;
    private final Messages messages;

    public FaultItems(LabControl lab, Locale language) {
        moment = lab.moment();
        this.lab = lab;
        messages = Messages.of(FaultItems.class, "Chaos", language);
    }

    /** The fault menu items of a host, the more common ones first. Empty for a host outside a lab. */
    public List<MenuItem> ofHost(String name) {
        List<MenuItem> items = new ArrayList<>();
        for (HostControl host : HostControl.of(moment)) {
            if (host.name().equals(name) && host.state() != ProcessState.UNKNOWN) {
                host.power().stream().map(this::item).forEach(items::add);
                items.add(item(networkText(host), host.networkToggle()));
                host.otherFaults().stream()
                        .filter(lab::isPossible)
                        .map(this::item)
                        .forEach(items::add);
            }
        }
        return items;
    }

    /** The fault menu items of a node. Empty for a node outside a lab. */
    public List<MenuItem> ofNode(NodeId node) {
        NodeStatus status = moment.snapshot().get().nodes().get(node);
        List<Fault> faults = switch (status == null ? ProcessState.UNKNOWN : status.process()) {
            case RUNNING -> List.of(new Fault.KillNode(node), new Fault.PauseNode(node));
            case PAUSED -> List.of(new Fault.ResumeNode(node), new Fault.KillNode(node));
            case KILLED -> List.of(new Fault.BootNode(node));
            case UNKNOWN -> ofSentinel(node);
        };
        return faults.stream().map(this::item).toList();
    }

    /** The faults that are offered for a Sentinel. A snapshot only tells whether it answers. */
    private List<Fault> ofSentinel(NodeId node) {
        return moment.snapshot().get().sentinels().all().stream()
                .filter(one -> one.key().equals(node)
                        && moment.deployment().get().flatMap(Deployment::lab).isPresent())
                .<Fault>map(one -> one.answers() ? new Fault.KillNode(node) : new Fault.BootNode(node))
                .toList();
    }

    private MenuItem item(Fault fault) {
        return item(
                new FaultWords(messages.locale())
                        .of(fault, NodeNames.of(moment.snapshot().get())::of),
                fault);
    }

    private MenuItem item(String text, Fault fault) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setDisable(lab.obstacle().isPresent());
        item.setOnAction(event -> lab.inject(fault));
        return item;
    }

    /** A partition has two sides, so a second host joins the one that is cut off. */
    private String networkText(HostControl host) {
        Set<String> cutOff = new TreeSet<>(HostControl.faults(moment).cutOff());
        String key = host.isCutOff() ? "host.connect" : cutOff.isEmpty() ? "host.cutOff" : "host.joinCutOff";
        return messages.get(key, host.name(), String.join(", ", cutOff));
    }
}
