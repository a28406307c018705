import { blockSizeSection, dataCentresSection, latencySection } from './fabricSections.ts';
import { ordererSection, PEER_STEPS, peerSection, rolesSection } from './fastFabricSections.ts';
import type { Section } from './section.ts';

export interface Experiment {
  /**
   * The script below test/perf/, with the arguments that the full and the quick run share. It prints its rows as JSON, and its progress on
   * stderr.
   */
  readonly command: string;
  /** The further arguments of the full run, which the page shows below the figures. */
  readonly full: string;
  readonly quick: string;
  /** Builds the page's section from the rows. */
  readonly section: (rows: never) => Section;
}

const QUICK_FABCOIN = '--sizes 0.1 --count 1 --warm-up 10';
const QUICK_ORDERERS = '--size 2048 --seconds 0.1 --rounds 1';

/** In the order of the page's generated parts. */
export const EXPERIMENTS: Readonly<Record<string, Experiment>> = {
  'block-size': {
    command: 'fabcoin.ts',
    full: '--sizes 0.5,1,2,4 --count 3400',
    quick: QUICK_FABCOIN,
    section: blockSizeSection,
  },
  latency: {
    command: 'fabcoin.ts --latency',
    full: '--sizes 2 --count 3400',
    quick: QUICK_FABCOIN,
    section: latencySection,
  },
  'data-centres': {
    command: 'papers/dataCentres.ts',
    full: '--seconds 10',
    quick: '--seconds 1 --peers 20 --centres 2',
    section: dataCentresSection,
  },
  kafka: {
    command: 'ordererRate.ts --json --consensus kafka',
    full: '--seconds 1 --rounds 3',
    quick: QUICK_ORDERERS,
    section: (rows) => ordererSection('Kafka', rows),
  },
  raft: {
    command: 'ordererRate.ts --json --consensus etcdraft',
    full: '--seconds 1 --rounds 3',
    quick: QUICK_ORDERERS,
    section: (rows) => ordererSection('Raft', rows),
  },
  peer: {
    command: `commit.ts --json --only ${PEER_STEPS.map(({ phase }) => phase).join(',')}`,
    full: '--count 8000 --rounds 3',
    quick: '--count 400',
    section: peerSection,
  },
  roles: {
    command: 'roles.ts --json',
    full: '--blocks 60 --warm-up 60',
    quick: '--blocks 3 --warm-up 1',
    section: rolesSection,
  },
};
