/** Peers that are not behind commit a block within this time after the first peer, in microseconds. */
export const USUAL_COMMIT_TIME_US = 5_000_000;
