import type { LimitFunction } from 'p-limit';
import { getOrMake } from '#base/getOrMake.ts';
import type { UserStore } from '#store/traceStore.ts';
import { withoutChaincodeText } from '#store/visible/withoutChaincodeText.ts';
import { FigureCache } from './figureCache.ts';
import { readFigures } from './figures.ts';
import type { SeenNetwork } from './networkApi.ts';

/** The figures have the verdict's headline, which may quote an error. */
const FIGURES = new WeakMap<UserStore, FigureCache>();

/** A network as a user without the right to see contents sees it. */
export function withoutContentsRight(network: SeenNetwork, turns: LimitFunction): SeenNetwork {
  const { ledgers, readSource } = network;
  const context = { ...network.context, store: withoutChaincodeText(network.context.store) };
  const newFigures = () => new FigureCache((range) => readFigures(context, range), turns, context.logger);
  return { context, figures: getOrMake(FIGURES, context.store, newFigures), ledgers, readSource };
}
