package org.clusterarium.model.text;

/**
 * Size limits for reading a text, so that a wrong or hostile file cannot take all memory.
 *
 * @param lineCharacters of one line; a node whose slots lie scattered needs some 50 000
 */
public record TextLimits(int lineCharacters, int lines, int nodes) {}
