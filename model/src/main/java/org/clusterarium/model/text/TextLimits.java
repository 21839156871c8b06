package org.clusterarium.model.text;

/**
 * Size limits for reading a text, so that a wrong or hostile file cannot take all memory.
 *
 * @param lineCharacters of one line; a node whose slots lie scattered needs some 50 000
 */
public record TextLimits(int lineCharacters, int lines, int nodes) {
    /** The limits of a format that writes each node id in full. */
    public static TextLimits of(InputLimit lines) {
        return new TextLimits(InputLimit.LINE.count(), lines.count(), 0);
    }

    /** The limits of a format that writes each node id once, and then its number. */
    public static TextLimits withNumberedNodes(InputLimit lines) {
        return new TextLimits(InputLimit.LINE.count(), lines.count(), InputLimit.RECORDING_NODES.count());
    }
}
