/** Decides from evidence whether clients were served. Only the ledger decides; all code after it selects and words. */
package org.clusterarium.model.availability;
