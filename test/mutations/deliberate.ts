import type { Mutant } from './mutants.ts';

/** A mistake that a certain test is there to notice. `from` must occur once in the file. */
interface Mistake {
  readonly id: string;
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

const BFT = 'node/orderer/consensus/bft/core';

/** By the test that must notice them. */
const MISTAKES: Readonly<Record<string, readonly Mistake[]>> = {
  [`${BFT}/simulation.test.ts`]: [
    {
      id: 'quorum-too-small',
      file: `${BFT}/quorum.ts`,
      from: 'faultsOf(count) + 1) / 2',
      to: 'faultsOf(count) - 1) / 2',
    },
    {
      id: 'quorum-too-large',
      file: `${BFT}/quorum.ts`,
      from: 'faultsOf(count) + 1) / 2',
      to: 'faultsOf(count) + 3) / 2',
    },
    {
      id: 'quorum-of-prepares-too-small',
      file: `${BFT}/round.ts`,
      from: 'voters.length < quorum',
      to: 'voters.length < quorum - 1',
    },
    {
      id: 'view-change-drops-signed-proposal',
      file: `${BFT}/inFlightChoice.ts`,
      from: 'unsigned >= quorum) {',
      to: 'unsigned >= 1) {',
    },
    {
      id: 'view-data-hides-signature',
      file: `${BFT}/viewChange.ts`,
      from: 'inFlight !== null && inFlight.commit !== null',
      to: 'false',
    },
    {
      id: 'view-data-not-verified',
      file: `${BFT}/reportChecks.ts`,
      from: "valid ? 'valid' : 'invalid'",
      to: "'valid'",
    },
    {
      id: 'view-data-counted-twice',
      file: `${BFT}/viewChange.ts`,
      from: 'reports.some((report) => report.signed.signer === signed.signer)',
      to: 'false',
    },
    { id: 'signs-after-leaving-view', file: `${BFT}/commitPhase.ts`, from: 'state.target !== target', to: 'false' },
    { id: 'signs-second-proposal', file: `${BFT}/nodeState.ts`, from: 'inFlight.commit === null && ', to: '' },
    { id: 'restart-forgets-signature', file: `${BFT}/recovery.ts`, from: 'commit = record;', to: '' },
    {
      id: 'restart-forgets-view-change',
      file: `${BFT}/recovery.ts`,
      from: 'target = Math.max(target, record.nextView);',
      to: '',
    },
  ],
};

export function deliberateMutants(read: (file: string) => string): Mutant[] {
  return Object.entries(MISTAKES).flatMap(([test, mistakes]) =>
    mistakes.map(({ id, file, from, to }) => {
      const source = read(file);
      const start = source.indexOf(from);
      if (start === -1 || source.includes(from, start + 1)) {
        throw new Error(`"${from}" must occur once in ${file}. Update ${id} in test/mutations/deliberate.ts`);
      }
      const line = source.slice(0, start).split('\n').length;
      return { id, file, line, start, end: start + from.length, replacement: to, shown: `${from} ⟦${to}⟧`, test };
    }),
  );
}
