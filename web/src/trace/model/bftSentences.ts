import type { Trace } from '../../shared/api/types.ts';
import { bftTexts } from '../../shared/bft/texts.ts';
import { formatDuration } from '../../shared/model/time.ts';

const { text } = bftTexts;

/** The complaints and view changes while the transaction waited. */
export function bftSentences({ bft }: Trace, nameOf: (id: string) => string): { at: string; text: string }[] {
  return [
    ...(bft?.complaints ?? []).map(({ at, orderer, leader, reason, ownTransaction }) => ({
      at,
      text: text(`complaint_${ownTransaction === true ? 'own' : reason}`, {
        orderer: nameOf(orderer),
        leader: nameOf(leader),
      }),
    })),
    ...(bft?.viewChanges ?? []).map(({ at, view, leader, durationUs }) => ({
      at,
      text: text('viewChanged', { view, leader: nameOf(leader), duration: formatDuration(durationUs) }),
    })),
  ];
}

/** The orderers that the trace's BFT details name. */
export const bftOrderers = ({ bft }: Trace): string[] =>
  bft === undefined
    ? []
    : [
        ...[bft.proposer, bft.timedBy].filter((id) => id !== null),
        ...bft.signers,
        ...bft.complaints.flatMap(({ orderer, leader }) => [orderer, leader]),
        ...bft.viewChanges.map(({ leader }) => leader),
      ];
