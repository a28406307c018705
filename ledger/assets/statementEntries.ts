import type { Transfer } from './answers.ts';

/** The sides of a statement on which a transfer of its account appears. A payment to oneself is on both, so that it changes no balance. */
export const sidesOf = ({ from, to }: Pick<Transfer, 'from' | 'to'>, account: string): ('out' | 'in')[] => [
  ...(from?.id === account ? (['out'] as const) : []),
  ...(to?.id === account ? (['in'] as const) : []),
];

export const isSelfPayment = ({ from, to }: Pick<Transfer, 'from' | 'to'>): boolean =>
  from !== null && from.id === to?.id;
