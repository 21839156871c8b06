package org.clusterarium.model.serverlog;

/**
 * A message in a log file.
 *
 * @param line its number, from 1
 * @param text as the server wrote it, without time and level; it can hold any character
 */
public record LogQuote(String file, long line, String text) {}
