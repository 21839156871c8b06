/**
 * Migrates all data from one deployment to another while clients write. {@link org.clusterarium.app.engine.migration.MigrationRun} is the place to start reading.
 */
package org.clusterarium.app.engine.migration;
