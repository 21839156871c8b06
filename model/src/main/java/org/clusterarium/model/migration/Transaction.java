package org.clusterarium.model.migration;

import java.util.ArrayList;
import java.util.List;

/** Writes to one slot, together with the new position of the slot. The target applies all of them or none. */
public record Transaction(int slot, List<Write> writes) {
    /** One command in database 0 needs no MULTI. */
    public boolean isSingle() {
        return writes.size() == 1 && writes.getFirst().database() == 0;
    }

    /** With MULTI, EXEC and SELECT where they are needed. It begins and ends in database 0. */
    public List<Write> withFrame() {
        if (isSingle()) {
            return writes;
        }
        List<Write> all = new ArrayList<>(writes.size() + 2);
        all.add(new Write(0, Command.MULTI, List.of()));
        int selected = 0;
        for (Write write : writes) {
            if (write.database() != selected) {
                selected = write.database();
                all.add(new Write(selected, Command.select(selected), List.of()));
            }
            all.add(write);
        }
        if (selected != 0) {
            all.add(new Write(0, Command.select(0), List.of()));
        }
        all.add(new Write(0, Command.EXEC, List.of()));
        return all;
    }
}
