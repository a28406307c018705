import { useMemo } from 'react';
import { useParams, useSearchParams } from 'react-router';
import type { AssetOverview } from '#ledger/assets/answers.ts';
import { isoOf } from '../shared/model/time.ts';
import { chosenWindow } from '../shared/range/pageRange.ts';
import { readChoice } from '../shared/range/rangeAddress.ts';

/** The API's parameters that select a chaincode, its mapping, an asset and a period. */
export type Scope = Readonly<
  Record<'channel' | 'chaincode', string> &
    Record<'mapping' | 'asset' | 'firstBlock' | 'block' | 'from' | 'to', string | undefined>
>;

function periodOf(range: string | null, from: string | null, to: string | null): Pick<Scope, 'from' | 'to'> {
  const choice = readChoice(new URLSearchParams({ range: range ?? '', from: from ?? '', to: to ?? '' }));
  const window = chosenWindow(choice, Date.now());
  // A range such as the last hour has no end, so that a refresh shows new transfers.
  return {
    from: window === null ? undefined : isoOf(window.from),
    to: choice.own === null ? undefined : isoOf(choice.own.to),
  };
}

/** Reads the scope from the page's address. Without parameters, it is the whole ledger. */
export function useScope(): Scope {
  const { channel = '', chaincode = '' } = useParams();
  const [params] = useSearchParams();
  const range = params.get('range');
  const from = params.get('from');
  const to = params.get('to');
  const period = useMemo(() => periodOf(range, from, to), [range, from, to]);
  const given = (name: string) => params.get(name) ?? undefined;
  return {
    channel,
    chaincode,
    mapping: given('mapping'),
    asset: given('asset'),
    firstBlock: given('firstBlock'),
    block: given('block'),
    ...period,
  };
}

/** Holdings exist at one moment, so they depend only on the end of the period. */
export const endOf = ({ firstBlock: _firstBlock, from: _from, ...end }: Scope) => end;

/** What each panel of an asset's page gets. */
export interface PanelProps {
  readonly scope: Scope;
  readonly overview: AssetOverview;
}
