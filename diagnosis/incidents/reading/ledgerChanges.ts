import { chaincodeChanges, configurationChanges, TEXTS } from '#trace/changes/networkChanges.ts';
import { policySetterOf } from '#trace/keys/policySetter.ts';
import type { KeyEntry } from '#trace/keys/keyHistory.ts';
import type { WholeReader } from '#trace/reader.ts';
import type { ConfigChange } from '#trace/record/recordedNetwork.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { Change } from '../../signals/changes.ts';
import { failedPolicy, isEndorsedEnough } from '../../signals/endorsements.ts';
import { MINUTE, runsBy } from '../../signals/time.ts';
import type { GrowingEvidence } from './recentEvidence.ts';

/** Only this many of the latest updates of a channel, and of the latest runs of policy failures, are looked up. */
const MAX_LOOKUPS = 50;
/** A run of failures is attributed to key-level policies if its first transactions all wrote a key that has such a policy. */
const PROBES = 3;

/** Reads the changes that the blocks contain. */
export class LedgerChanges {
  readonly #store: WholeReader;
  readonly #updates = new WeakMap<object, readonly ConfigChange[] | undefined>();
  readonly #setters = new WeakMap<TraceSummary, KeyEntry | null>();

  constructor(store: WholeReader) {
    this.#store = store;
  }

  async read({ network, transactions }: GrowingEvidence): Promise<Change[]> {
    const changes: Change[] = [];
    for (const channel of network.channels) {
      for (const { block, value } of network.configs(channel).slice(-MAX_LOOKUPS)) {
        // The transaction of the latest update may be stored later than its configuration.
        const isAwaited = value === network.config(channel, Infinity) && this.#updates.get(value) === undefined;
        if (block > 0 && (isAwaited || !this.#updates.has(value))) {
          const txId = (await this.#store.block(channel, block))?.txs[0]?.id || `block:${block}:0`;
          this.#updates.set(value, (await this.#store.trace({ channel, txId }))?.configUpdate?.changes);
        }
      }
      changes.push(...configurationChanges(network, channel, this.#updates), ...chaincodeChanges(network, channel));
    }
    const failed = transactions.flatMap(({ at, summary }) =>
      failedPolicy(summary) ? { at, summary, call: [summary.channel, summary.chaincode, summary.function].join() } : [],
    );
    for (const run of runsBy(failed, ['call'], (a, b) => b.at - a.at > MINUTE).slice(-MAX_LOOKUPS)) {
      const probes = run.slice(0, PROBES).filter(({ summary }) => isEndorsedEnough(network, summary));
      for (const { summary } of probes.filter((one) => !this.#setters.has(one.summary))) {
        this.#setters.set(summary, await policySetterOf(this.#store, summary));
      }
      const setters = probes.flatMap(({ summary }) => this.#setters.get(summary) ?? []);
      if (setters.length === PROBES) {
        const [{ block, time }, { at, summary }] = [setters[0]!, run[0]!];
        const [channel, chaincode] = [summary.channel, summary.chaincode!];
        const name = TEXTS.keyPolicy({ chaincode });
        const place = { at: Date.parse(time ?? '') || at, block, channel, chaincode, element: summary.txId };
        const ids = new Set(run.map((one) => one.summary.txId));
        changes.push({ ...place, name, text: TEXTS.byTransaction({ block, name }), words: [], failed: ids });
      }
    }
    return changes;
  }
}
