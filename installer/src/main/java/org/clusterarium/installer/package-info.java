/**
 * Builds the installers: a trimmed runtime, the program, its icon, its AOT caches, and the metadata for each system's package.
 * This code runs on the class path, outside the program's module graph: the icon libraries are not modules, and none of it is shipped.
 */
@org.jspecify.annotations.NullMarked
package org.clusterarium.installer;
