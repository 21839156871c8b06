package org.clusterarium.views.slotmap;

import java.util.Optional;
import javafx.scene.paint.Color;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;

/** Computes the pixels of the map: the colour of the owner's shard or of what a slot holds, and a pattern for every state that is not normal. */
final class SlotPixels {
    private static final int OPAQUE = 0xff000000;
    private static final double DIMMED = 0.74;
    private static final double DOWN = 0.62;
    private static final int HATCH = 7;
    /** Pixels between the bands of two owners. */
    private static final int EDGE = 2;

    private static final int MIN_CELL_FOR_LINES = 4;

    private final int[] served = new int[Token.SHARD_COLOURS + 1];
    private final int[] dimmed = new int[Token.SHARD_COLOURS + 1];
    private final int[] down = new int[Token.SHARD_COLOURS + 1];
    private final int[] heat = new int[Token.HEAT_COLOURS + 1];
    private final int[] heatDimmed = new int[Token.HEAT_COLOURS + 1];
    private final int unknown;
    private final int hole;
    private final int hatch;
    private final int conflict;
    private final int line;

    SlotPixels(Palette palette) {
        for (int i = 0; i <= Token.SHARD_COLOURS; i++) {
            Token shade = i == Token.SHARD_COLOURS ? Token.FAINT : Token.shard(i);
            served[i] = argb(palette.color(shade));
            dimmed[i] = argb(palette.mix(shade, Token.SURFACE, DIMMED));
            down[i] = argb(palette.mix(shade, Token.SURFACE, DOWN));
        }
        for (int level = 0; level <= Token.HEAT_COLOURS; level++) {
            heat[level] = argb(palette.color(Token.heat(level)));
            heatDimmed[level] = argb(palette.mix(Token.heat(level), Token.SURFACE, DIMMED));
        }
        unknown = argb(palette.color(Token.INSET));
        hole = argb(palette.color(Token.SLOT_HOLE));
        hatch = argb(palette.mix(Token.SLOT_HOLE, Token.SLOT_HOLE_HATCH, 0.55));
        conflict = argb(palette.color(Token.DANGER));
        line = argb(palette.color(Token.SURFACE));
    }

    private static int argb(Color colour) {
        return OPAQUE
                | (int) Math.round(colour.getRed() * 255) << 16
                | (int) Math.round(colour.getGreen() * 255) << 8
                | (int) Math.round(colour.getBlue() * 255);
    }

    /**
     * @param chosen a node whose slots are highlighted; all others are dimmed
     * @param amounts what slots hold; empty to colour them by owner
     * @return width × height pixels as 0xAARRGGBB, row by row
     */
    int[] paint(OwnershipMap ownership, Optional<NodeId> chosen, Optional<SlotHeat> amounts, int width, int height) {
        SlotGrid grid = SlotGrid.of(width, height);
        int[] pixels = new int[width * height];
        boolean lines = grid.cellHeight() >= MIN_CELL_FOR_LINES;
        int[] slotOfColumn = new int[width];
        for (int x = 0; x < width; x++) {
            slotOfColumn[x] = Math.min(grid.columns() - 1, (int) ((x + 0.5) / grid.cellWidth()));
        }
        boolean[] isDimmed = isDimmed(ownership, chosen);
        int[] colours = colours(ownership, isDimmed, amounts);
        for (int y = 0; y < height; y++) {
            int row = row(grid, y);
            int above = row(grid, y - EDGE) * grid.columns();
            int below = row(grid, y + EDGE) * grid.columns();
            boolean lastOfRow = lines && (int) ((y + 1.5) / grid.cellHeight()) > row;
            for (int x = 0; x < width; x++) {
                int slot = row * grid.columns() + slotOfColumn[x];
                boolean isEdge = amounts.isEmpty()
                        && endsBand(ownership, slot, above + slotOfColumn[x], below + slotOfColumn[x]);
                pixels[y * width + x] = lastOfRow || isEdge ? line : pixel(ownership, slot, colours[slot], x, y);
            }
        }
        return pixels;
    }

    private static int row(SlotGrid grid, int y) {
        return Math.clamp((int) ((y + 0.5) / grid.cellHeight()), 0, grid.rows() - 1);
    }

    /** Whether a pixel is in the gap between two owners' bands, which separates them where colours do not. A thin band gets no gap, or it would vanish. */
    private static boolean endsBand(OwnershipMap ownership, int slot, int above, int below) {
        int shard = ownership.shard(slot);
        return shard != ownership.shard(below)
                && shard == ownership.shard(above)
                && ownership.state(slot) == SlotState.SERVED;
    }

    private static boolean[] isDimmed(OwnershipMap ownership, Optional<NodeId> chosen) {
        boolean[] isDimmed = new boolean[HashSlot.COUNT];
        boolean ownsAny = false;
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            isDimmed[slot] = chosen.isPresent() && !ownership.owner(slot).equals(chosen);
            ownsAny |= chosen.isPresent() && !isDimmed[slot];
        }
        return ownsAny ? isDimmed : new boolean[HashSlot.COUNT];
    }

    /** The base colour of every slot, before the pattern of its state is applied. */
    private int[] colours(OwnershipMap ownership, boolean[] isDimmed, Optional<SlotHeat> amounts) {
        int[] colours = new int[HashSlot.COUNT];
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            if (amounts.isPresent()) {
                long amount = amounts.get().readings().value(slot);
                int level = amounts.get().scale().level(amount);
                int[] shades = isDimmed[slot] ? heatDimmed : heat;
                colours[slot] = amount == SlotReadings.UNKNOWN ? unknown : shades[level];
            } else {
                SlotState state = ownership.state(slot);
                int[] shades = state == SlotState.DOWN || state == SlotState.REFUSING || state == SlotState.UNKNOWN
                        ? down
                        : isDimmed[slot] ? dimmed : served;
                colours[slot] = shades[index(ownership.shard(slot))];
            }
        }
        return colours;
    }

    private int pixel(OwnershipMap ownership, int slot, int colour, int x, int y) {
        return switch (ownership.state(slot)) {
            case SERVED, UNKNOWN -> colour;
            case HOLE -> (x + y) % HATCH < 2 ? hatch : hole;
            case DOWN, REFUSING -> Math.floorMod(x - y, HATCH) < 2 ? hole : colour;
            case OPEN -> (x / 2 + y / 2) % 2 == 0 ? colour : served[index(ownership.peerShard(slot))];
            case CONFLICT -> (x / 3 + y / 3) % 2 == 0 ? conflict : colour;
        };
    }

    private static int index(int shard) {
        return shard < 0 ? Token.SHARD_COLOURS : shard % Token.SHARD_COLOURS;
    }
}
