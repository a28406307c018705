import type { KeySet } from '#trace/keys/keySet.ts';
import { MAX_CALLS, sampleCalls } from '../evidence.ts';
import { finding, harmIf, notJudged, type PreflightFinding } from '../finding.ts';
import { TEXTS } from './texts.ts';
import { defaultOf, type GoNode, settingAfter, type Upgrade } from './upgrade.ts';

const SETTING = 'ledger.state.maxRWSetSize';
/** What Go's peer charges for each entry, in addition to its key and value. */
const [WRITE_BYTES, READ_BYTES] = [512, 384];
/** No entry takes less room in an envelope, if there are so many that their keys must differ in several bytes. */
const MIN_ENTRY_BYTES = 7;
const MIN_CALLS = 1000;

/** The least and the most that a peer counted for a transaction, without private values and the results of range queries. */
function chargeOf({ reads, writes, bytes, truncated }: KeySet): readonly [least: number, most: number] {
  const least = writes.length * WRITE_BYTES + reads.length * READ_BYTES;
  return [least, (bytes ?? 0) + (truncated ? Math.max(least, ((bytes ?? 0) / MIN_ENTRY_BYTES) * WRITE_BYTES) : least)];
}

/** Judges the read-write sets of each channel's last active week by the lowest limit of its peers. */
export async function* simulationLimit(upgrade: Upgrade, nodes: readonly GoNode[]): AsyncGenerator<PreflightFinding> {
  const { store, channels, target } = upgrade;
  const fallback = Number(defaultOf('peer', target, SETTING));
  // The peer replaces a malformed value with the default, and takes 0 or less as no limit.
  const limitOf = (text = '') => (/^-?\d+$/.test(text) ? (Number(text) > 0 ? Number(text) : Infinity) : fallback);
  let examined = 0;
  for (const { name: channel, peers } of channels) {
    const limits = nodes
      .filter(({ id }) => peers.includes(id))
      .map((node) => limitOf(settingAfter(upgrade, node, SETTING)));
    const limit = limits.length > 0 ? Math.min(...limits) : fallback;
    const most = Math.max(MIN_CALLS, Math.ceil(MAX_CALLS / channels.length));
    const calls = (await sampleCalls(store, { channel }, most)).filter(({ keys }) => keys !== undefined);
    examined += calls.length;
    const large = calls.filter(({ keys }) => chargeOf(keys!)[1] > limit);
    for (const own of Map.groupBy(large, (call) => `${call.chaincode} ${call.function}`).values()) {
      const certain = own.findLast(({ keys }) => chargeOf(keys!)[0] > limit);
      const { chaincode, function: call, txId } = certain ?? own.at(-1)!;
      const values = { call: call ?? '?', name: chaincode!, channel, setting: SETTING, limit, txId: txId.slice(0, 12) };
      const text = (certain ? TEXTS.tooLarge : TEXTS.mayBeTooLarge)(values);
      yield finding(harmIf(certain !== undefined), 'simulation_limit', text);
    }
  }
  yield notJudged(TEXTS.simulations({ count: examined, setting: SETTING }));
}
