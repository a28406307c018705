import type { AnyReader } from '#trace/reader.ts';
import { sentenceOf } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ApiProblem } from '../http/problems.ts';
import { absenceText } from '../http/unknownText.ts';

const TEXTS = defineTexts('chaincodeChannel', {
  unknown: ['no transaction is known to use the chaincode {chaincode}', '没有已知使用链码 {chaincode} 的交易'],
  elsewhere: [
    'No transaction is known to use the chaincode {chaincode} on this channel. It is used on {channels}.',
    '该通道中没有已知使用链码 {chaincode} 的交易。使用它的通道：{channels}。',
  ],
  several: [
    'Several channels have the chaincode {chaincode}: {channels}. Set the channel.',
    '多个通道有链码 {chaincode}：{channels}。请指定通道。',
  ],
});

const MAX_SUGGESTIONS = 50;

export interface ChaincodeChoice {
  readonly chaincode: string;
  readonly channel?: string | undefined;
}

/** The names of the channels that the reader shows. */
export const channelNames = async (store: AnyReader): Promise<string[]> =>
  (await store.channels()).map(({ channel }) => channel).filter((name) => name !== '');

/** Whether a request that names this chaincode can mean the channel. */
export const isOnChannel = async (store: AnyReader, choice: ChaincodeChoice, channel: string): Promise<boolean> =>
  choice.channel === undefined
    ? (await usedOn(store, choice.chaincode, [channel])).length > 0
    : choice.channel === channel;

/**
 * Returns the channel that a request names, or else the only channel that has the chaincode.
 * @throws ApiProblem `chaincode_not_found`, `invalid_request`
 */
export async function channelOfChaincode(store: AnyReader, { chaincode, channel }: ChaincodeChoice): Promise<string> {
  if (channel !== undefined && (await usedOn(store, chaincode, [channel])).length > 0) {
    return channel;
  }
  const list = await usedOn(store, chaincode, await channelNames(store));
  const [first] = list;
  if (first === undefined) {
    const called = new Set((await store.activity()).functions.map((one) => one.chaincode));
    const known = [...called].slice(0, MAX_SUGGESTIONS);
    const detail = sentenceOf([absenceText(store, TEXTS.unknown({ chaincode }), chaincode, known)]);
    throw new ApiProblem('chaincode_not_found', { detail });
  }
  if (channel !== undefined) {
    throw new ApiProblem('chaincode_not_found', { detail: TEXTS.elsewhere({ chaincode, channels: { list } }) });
  }
  if (list.length > 1) {
    throw new ApiProblem('invalid_request', { detail: TEXTS.several({ chaincode, channels: { list } }) });
  }
  return first;
}

/** Written keys count before calls, because a client can send a call to a channel that does not have the chaincode. */
async function usedOn(store: AnyReader, chaincode: string, channels: readonly string[]): Promise<string[]> {
  const having = async (ask: (channel: string) => Promise<{ readonly items: readonly unknown[] }>) => {
    const pages = await Promise.all(channels.map(ask));
    return channels.filter((_, n) => pages[n]!.items.length > 0);
  };
  const written = await having((channel) => store.keys({ channel, namespace: chaincode, limit: 1 }));
  return written.length > 0 ? written : having((channel) => store.traces({ channel, chaincode, limit: 1 }));
}
