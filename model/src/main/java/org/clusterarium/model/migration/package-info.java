/**
 * Moving all data from one deployment to another while clients write. This package decides what is written to the target, and whether a migration may
 * start. The package {@code migration} of the module {@code app} talks to the servers.
 */
package org.clusterarium.model.migration;
