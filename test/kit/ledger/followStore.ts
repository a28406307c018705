import * as fc from 'fast-check';
import { pino } from 'pino';
import { NetworkIndexThread } from '#app/threads/networkIndexThread.ts';
import type { AssetEntry } from '#ledger/assets/mapping.ts';
import { DIRECTIONS } from '#ledger/lineage/answers.ts';
import { RecordLineage } from '#ledger/lineage/lineageOf.ts';
import { NO_CERTIFICATES } from '#ledger/names/withNames.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { at, stored } from '#store/conformance/exampleRecords.ts';
import { CHANNEL, MVCC } from '#store/conformance/keyBlocks.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import type { IndexPlace } from '#store/ledgerIndex/files/indexFolder.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { cleanIndexFiles } from '#store/ledgerIndex/upkeep.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { contentsOf, contentsRecord } from '#trace/contents/contentsRecord.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { temporaryFolder } from '../temporaryFolder.ts';
import { emptyIndexFile, only, seenBy } from './indexFiles.ts';
import { CHAINCODE, MadeLedger, type MadeTx, madeValue } from './madeLedger.ts';

const BLOCKS = 8;
const ACCOUNTS = ['a', 'b', 'c', 'd'] as const;
const EVENTS: AssetEntry = {
  chaincode: CHAINCODE,
  transfers: ['Transfer', 'Rare'].map((event) => ({
    event,
    from: 'event.from',
    to: 'event.to',
    amount: 'event.value',
  })),
};

const upTo = (max: number) => fc.integer({ min: 0, max });
/** Seconds. Most blocks and transactions have the time of their block number. */
const wrongTime = fc.option(upTo(BLOCKS + 2), { freq: 2 }).chain((time) => fc.constantFrom(time, null));
const transaction = fc.record({
  from: fc.constantFrom(...ACCOUNTS),
  to: fc.constantFrom(...ACCOUNTS),
  n: upTo(2),
  oddity: fc.constantFrom(null, null, null, 'create', 'create', 'blind', 'blind', 'delete', 'invalid', 'dishonest'),
  msp: fc.constantFrom('Org1MSP', 'Org1MSP', 'Org2MSP'),
  time: wrongTime,
});
type Drawn = typeof transaction extends fc.Arbitrary<infer T> ? T : never;

function pay(made: MadeLedger, { from, to, n, oddity }: Drawn): MadeTx {
  const { writes, event } = made.pay(
    oddity === 'create' ? '0x0' : from,
    oddity === 'delete' ? '0x0' : to,
    BigInt(n + 1),
  );
  return { writes, event: [oddity === 'dishonest' ? 'Rare' : 'Transfer', event![1]] };
}

const APPLICATIONS = {
  token: pay,
  events: pay,
  items: (_, { to, n, oddity }) => ({ writes: { [`car${n}`]: oddity === 'delete' ? null : { owner: to } } }),
  papers: (_, { from, to, n, oddity }) => ({
    writes: {
      ...(oddity !== 'create' && { [compositeKey('paper', [from, `${n}`])]: null }),
      [compositeKey('paper', [to, `${n}`])]: { owner: to },
    },
  }),
  coins: (_, { from, to, n }) => ({
    writes: { [compositeKey('utxo', [from, `${n}`])]: null, [compositeKey('utxo', [to, `${(n + 1) % 3}`])]: '5' },
  }),
  lots: (_, { from, to, n, oddity }) => ({
    writes: {
      [`lot-${from}${n}`]: oddity === 'delete' ? null : { kg: 5 - n, holder: to },
      [`lot-${to}${(n + 1) % 3}`]: { kg: 9, holder: to, inputs: [`lot-${from}${n}`, `lot-${to}${n}`] },
    },
  }),
} satisfies Record<string, (made: MadeLedger, drawn: Drawn) => MadeTx>;

const step = fc.record({
  action: fc.constantFrom(
    'arrive',
    'arrive',
    'expire contents',
    'expire contents',
    'expire',
    'expire',
    'mask',
    'restart',
  ),
  block: upTo(BLOCKS - 1),
  sequel: fc.constantFrom('ask', 'ask', 'ask', 'clean', 'wait'),
});

/** A ledger, and what happens to its store. Those of its blocks and contents that are not late are there from the start. */
export const STORE_HISTORY = fc.record({
  application: fc.constantFrom(...(Object.keys(APPLICATIONS) as (keyof typeof APPLICATIONS)[])),
  blocks: fc.array(
    fc.record({
      transactions: fc.array(transaction, { minLength: 1, maxLength: 3 }),
      time: wrongTime,
      late: fc.constantFrom(...Array.from({ length: 10 }, () => null), 'block', 'contents'),
    }),
    { minLength: BLOCKS, maxLength: BLOCKS },
  ),
  steps: fc.array(step, { minLength: 6, maxLength: 6 }),
});
type History = typeof STORE_HISTORY extends fc.Arbitrary<infer T> ? T : never;

function recordsOf({ application, blocks }: History) {
  const made = new MadeLedger();
  return blocks.map(({ transactions, time }, before) => {
    const all = made.next(
      ...transactions.map((drawn) => ({
        ...APPLICATIONS[application](made, drawn),
        msp: drawn.msp,
        isBlind: drawn.oddity === 'blind',
        code: drawn.oddity === 'invalid' ? MVCC : 'VALID',
      })),
    );
    const dated = (seconds: number | null | undefined) => at((seconds ?? time ?? before + 1) * 1000);
    const contents = all.flatMap(({ record }) => contentsOf(record) ?? []);
    const recorded = (isMasked: boolean) =>
      contents.map((one) => {
        const masked = { ...madeValue({ owner: '***' }), masked: ['owner'] };
        const writes = one.writes.map((write) => (isMasked && write.value ? { ...write, value: masked } : write));
        return stored(contentsRecord({ ...one, writes, time: dated(transactions[one.txIndex]!.time) }));
      });
    const block = all
      .filter(({ record }) => record.ftl.contents === undefined)
      .map(({ id, record }): StoredRecord => {
        const ftl = record.ftl.client_time === undefined ? record.ftl : { ...record.ftl, client_time: dated(null) };
        return { id, record: { ...record, '@timestamp': dated(null), ftl } };
      });
    return { block, contents: recorded(false), masked: recorded(true) };
  });
}

async function answersOf(indexes: LedgerIndexes, reader: AnyReader) {
  const ledger = await indexes.open(reader, CHANNEL);
  const assets = await ledger.assets(CHAINCODE);
  const scopes = [{}, { firstBlock: 3, block: 6 }, { from: at(2500), to: at(6500) }];
  const habits = await ledger.habits();
  const sources = { reader: await ledger.links(CHAINCODE), names: NO_CERTIFICATES, choice: {}, holdings: [] };
  return {
    lineage: await Array.fromAsync(ACCOUNTS, (one) =>
      new RecordLineage(sources, `lot-${one}1`).graph(DIRECTIONS, { limit: 20 }),
    ),
    habits: [{}, { from: at(2500), to: at(6500) }].map((range) => habits.read(range)),
    chaincodes: ledger.chaincodes(),
    rejected: await ledger.rejectedMappings(CHAINCODE),
    state: (await Array.fromAsync(ledger.state(CHAINCODE, BLOCKS))).flat(),
    omissions: ledger.omissions(CHAINCODE, BLOCKS),
    periods: scopes.map((scope) => ledger.period(scope, CHAINCODE)),
    assets:
      assets &&
      scopes.map((scope) => ({
        overview: assets.overview(scope),
        holders: (['amount', 'paid', 'received'] as const).map((sort) => assets.holders({ ...scope, sort })),
        discrepancies: assets.discrepancies(scope),
        patterns: assets.patterns(scope),
        largest: assets.largestFlows({ ...scope, asset: CHAINCODE }, 5),
        accounts: ACCOUNTS.map((account) => [
          assets.accounts(account),
          assets.statement(account, scope),
          assets.transfers({ ...scope, account }),
          assets.flows({ ...scope, account, direction: 'back' }),
        ]),
      })),
  };
}

class BusyThread extends NetworkIndexThread {
  override get isBusy(): boolean {
    return true;
  }
}

/** For `followStore`: leaves even the briefest job to the index thread, which opens the store at this URL. */
export const alwaysInThread = (url: string) => (place: IndexPlace) =>
  new BusyThread({ store: { url }, place }, pino({ enabled: false }));

/** Plays a history on an empty store, and passes on the answers of the kept indexes of two visibilities, and those of new ones. */
export async function followStore(
  store: TraceStore,
  history: History,
  check: (kept: object, fresh: object) => void,
  newThread?: ReturnType<typeof alwaysInThread>,
): Promise<void> {
  using data = temporaryFolder();
  const mappings = history.application === 'events' ? [EVENTS] : [];
  const place = { folder: `${data.path}/ledger/store` };
  const options = { ...place, mappings, thread: newThread?.(place) };
  [null, only('Org1MSP')].forEach((visibility) => emptyIndexFile(options, visibility));
  let kept = new LedgerIndexes(options);
  const compare = async () => {
    const fresh = new LedgerIndexes({ mappings });
    for (const reader of [store, seenBy(store, only('Org1MSP'))]) {
      check(await answersOf(kept, reader), await answersOf(fresh, reader));
    }
    fresh.close();
  };
  const blocks = recordsOf(history);
  let ms = 500;
  const actions = {
    arrive: (n: number) => store.append([...blocks[n]!.block, ...blocks[n]!.contents]),
    mask: (n: number) => store.append(blocks[n]!.masked),
    'expire contents': (n: number) => store.dropContentsBefore(at(n * 1000 + 500)),
    expire: (n: number) => applyRetention(store, at(n * 1000 + ms++)),
    restart() {
      kept.close();
      kept = new LedgerIndexes(options);
    },
  };
  try {
    const isEarly = (n: number, part: string) => ![part, 'block'].includes(history.blocks[n]!.late ?? '');
    await store.append(
      blocks.flatMap((one, n) =>
        (['block', 'contents'] as const).flatMap((part) => (isEarly(n, part) ? one[part] : [])),
      ),
    );
    await refreshAll(store);
    await compare();
    // Early steps let only the first blocks expire, so that something is left for the later ones.
    for (const [n, { action, block, sequel }] of history.steps.entries()) {
      await actions[action](action.startsWith('expire') ? Math.min(block, n + 2) : block);
      await refreshAll(store);
      await (sequel === 'ask' ? compare() : sequel === 'clean' && cleanIndexFiles(store, options, true));
    }
    await compare();
  } finally {
    kept.close();
    await options.thread?.close();
  }
}
