/** Figures that the text or a table of a paper states. Nothing is read off a chart. */

/** Androulaki et al., "Hyperledger Fabric: A Distributed Operating System for Permissioned Blockchains", EuroSys 2018, section 5.2. */
export const FABRIC = {
  /** With blocks of 2 MB, and 32 vCPU for a peer. */
  mint: { perSecond: 3420, txPerBlock: 473, txBytes: 4330 },
  spend: { perSecond: 3560, txPerBlock: 670, txBytes: 3060 },
  /** Table 1, in ms: the mean and the 99th percentile. Its ordering includes the delivery, and its row 6 is the commit. */
  latency: {
    endorse: { mint: [5.6, 15], spend: [7.5, 21] },
    order: { mint: [248, 484], spend: [365, 624] },
    deliver: null,
    commit: { mint: [116, 156], spend: [169, 216] },
    validation: { mint: [31, 72.7], spend: [35.3, 57] },
    readWriteCheck: { mint: [34.8, 47], spend: [61.5, 88.5] },
    ledger: { mint: [50.6, 70.1], spend: [72.2, 97.5] },
    total: { mint: [371, 612], spend: [542, 805] },
  },
  /** Experiment 5: the Mbit/s of one connection from Tokyo, and spends a second without and with gossip. */
  twoCentres: [{ site: 'Hong Kong', mbit: 240, direct: 2190, gossip: 2753 }],
  /** Table 2. */
  fiveCentres: [
    { site: 'Hong Kong', mbit: 240, direct: 2048, gossip: 2762 },
    { site: 'Melbourne', mbit: 98, direct: 2048, gossip: 2763 },
    { site: 'Sydney', mbit: 108, direct: 2048, gossip: 2409 },
    { site: 'Oslo', mbit: 54, direct: 1838, gossip: 2013 },
  ],
  /** A machine's uplink: the nominal value, and the lowest value that experiment 4 measures. */
  uplinksGbit: [1, 5],
} as const;

/** Gorenflo et al., "FastFabric: Scaling Hyperledger Fabric to 20,000 Transactions per Second", 2019, section IV. */
export const FAST_FABRIC = {
  /** Transactions a second with a payload of 2 kB. */
  orderer: { none: 6215, both: 21_719 },
  /** Transactions a second, all approximate. P-II is given as 2,000 more than P-I. */
  peer: { base: 3200, 'P-I': 7500, 'P-II': 9500, 'P-III': 21_000 },
} as const;
