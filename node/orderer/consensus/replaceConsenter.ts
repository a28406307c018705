/**
 * The remedy for a consenter of a cluster whose files are lost or damaged. It must not return under its old ID, because it has forgotten
 * its vote and its entries. Removing the channel deletes the transactions that only it has accepted.
 */
export const REPLACE_CONSENTER =
  "remove this orderer from the consenters, copy the channel's *.log files out of Consensus.WALDir, remove the channel from it with osnadmin, put these files back, add it to the consenters again and join it with the latest configuration block";
