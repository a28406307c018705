import { formatTime } from '#base/timestamps.ts';
import { exampleSpan } from '#store/conformance/exampleSpans.ts';
import { type StoredRecord, traceIdOf } from '#trace/record/record.ts';
import {
  CHANNEL,
  CLIENT,
  type ExampleNode,
  type Fields,
  hex,
  O1,
  O2,
  P01,
  P02,
  P12,
  PEERS,
  stored,
  T0,
} from '../trace/exampleNetwork.ts';
import { contentValue } from '../server/ledgerWithContents.ts';
import { Scenario } from '../trace/scenario.ts';
import { MARKERS } from './markers.ts';
import { callFields } from '../trace/callFields.ts';

/** A client of Org2, and the marker words that its transactions contain. */
export const OF_ORG2 = {
  ...MARKERS,
  creator: { id: `Org2MSP/${MARKERS.client}`, kind: 'client', msp: 'Org2MSP', name: MARKERS.client },
} as const;
export const OF_ORG1 = {
  creator: CLIENT,
  function: 'Transfer',
  key: 'asset',
  error: 'refused',
  query: 'colour',
  span: 'checkout',
  value: MARKERS.org1Value,
} as const;
export const PAYEE = 'bob';
type Starter = typeof OF_ORG1 | typeof OF_ORG2;

interface Outcome {
  readonly code?: string;
  readonly reason?: string;
  readonly header?: Partial<Fields>;
  readonly tx?: Partial<Fields>;
  /** Seconds by which the last peer commits later; null for never. */
  readonly delay?: number | null;
}

/** A scenario of consecutive transactions, each in its own block. */
export class Transactions extends Scenario {
  second = 0;
  block = 100;
  id = '';
  #by: Starter = OF_ORG1;

  /** Starts the next transaction. */
  next(by: Starter, pause = 20, id = hex(`${this.second} ${by.key}`)): this {
    this.#by = by;
    this.second += pause;
    this.id = id;
    return this.step(0, P01, { point: 'endorse.request' }).step(0.002, P02, { point: 'endorse.request' });
  }

  /** Adds a record at a time after the start of the transaction. */
  after(seconds: number, node: ExampleNode | null, fields: Fields): this {
    this.records.push(stored(T0 + Math.round((this.second + seconds) * 1e6), node, { channel: CHANNEL, ...fields }));
    return this;
  }

  step(seconds: number, node: ExampleNode | null, fields: Fields): this {
    const call = { tx_id: this.id, chaincode: 'basic', function: this.#by.function, sender: this.#by.creator };
    return this.after(seconds, node, { ...call, ...(node && { receiver: node.full }), ...fields });
  }

  answer(fields: Partial<Fields> = {}): this {
    const response = { point: 'endorse.response', status: 200, ...fields } as const;
    return this.step(0.01, P01, response).step(0.011, P02, response);
  }

  submit(fields: Partial<Fields> = {}): this {
    return this.answer()
      .step(0.02, O1, { point: 'broadcast.request' })
      .step(0.021, O1, { point: 'broadcast.response', status: 200, ...fields });
  }

  commit({ code = 'VALID', reason, header, tx, delay = 0 }: Outcome = {}): this {
    const { key } = this.#by;
    const block = { number: ++this.block, hash: hex(`block ${this.block}`) };
    const listed = { id: this.id, type: 'ENDORSER_TRANSACTION', code };
    this.submit()
      .after(0, null, { point: 'block.header', block, txs: [listed], ...header })
      .step(0, null, {
        point: 'block.tx',
        block,
        tx_index: 0,
        tx_type: listed.type,
        code,
        endorsers: [P01.full, P02.full],
        rw_sets: [{ namespace: 'basic', reads: [{ key, version: '1:0' }], writes: [{ key }] }],
        ...tx,
      })
      .after(0.1, O2, { point: 'order.block', stage: 'created', block, sender: O2.full });
    const txs = [{ ...listed, ...(reason !== undefined && { reason }) }];
    for (const peer of PEERS.filter((one) => one !== P12 || delay !== null)) {
      const late = peer === P12 ? (delay ?? 0) : 0;
      this.after(0.2 + late, peer, { point: 'gossip.commit', block, txs, sender: O2.full, receiver: peer.full });
    }
    return this;
  }

  /** Commits the transaction as invalid, with the reason that FTL's peers record and that Go's peers log. */
  invalid(code: string, reason: string, logged: Partial<Fields> = {}, tx: Partial<Fields> = {}): this {
    this.commit({ code, reason, tx });
    const place = { tx_id: this.id, block: { number: this.block }, tx_index: 0, receiver: P01.full };
    return this.after(0.15, P01, { point: 'validate.tx', source: 'log', ...place, code, error: reason, ...logged });
  }
}

/** Transactions of one client with every kind of finding. */
export function everyFinding(by: Starter): StoredRecord[] {
  const { key, value, error } = by;
  const all = new Transactions();
  const next = () => all.next(by);
  const block = () => ({ number: all.block, hash: hex(`block ${all.block}`) });

  next().commit();
  const contents = {
    writes: [{ namespace: 'basic', key, value: { form: 'text' as const, text: value, size: value.length } }],
    // The payee has no marker, so that a request can name it. The routes of assets have it in their examples.
    event: { name: 'Transfer', payload: contentValue({ from: value, to: PAYEE, value: 5 }) },
  };
  all.step(0, null, { point: 'block.contents', block: block(), tx_index: 0, contents });
  all.records.push(exampleSpan({ trace: traceIdOf(CHANNEL, all.id), id: 1, txId: all.id, name: by.span }));
  const call = { creator: by.creator.id, function: by.function, service: by.span, error };
  for (const id of [all.id, ...[1, 2, 3].map((n) => hex(`unanswered ${n} ${key}`))]) {
    all.after(0, null, callFields(id, call));
  }
  all.commit({ code: 'DUPLICATE_TXID' });
  next().answer({ status: 500, error });
  next().report(all.second, P02, 'state_database_unreachable', 'connection refused');
  next()
    .answer()
    .step(0.015, P01, {
      point: 'endorse.mismatch',
      endorsers: [P01.full, P02.full],
      difference: { type: 'write value mismatch', namespace: 'basic', key, initial: `${value}1`, invoked: `${value}2` },
    });
  next().submit();
  next().submit({ status: 403, error });
  next()
    .answer()
    .step(0.02, P01, { point: 'gateway.submit', sender: P01.full, receiver: undefined, stage: 'refused', error });
  next().invalid('ENDORSEMENT_POLICY_FAILURE', `the policy of ${key} is not satisfied`);
  next().invalid('BAD_PAYLOAD', error);
  next().invalid('BAD_CREATOR_SIGNATURE', error);
  next().invalid('MVCC_READ_CONFLICT', `${key} changed`, { conflict: { namespace: 'basic', key } });

  // Org2 adds a key to the range twice: in a transaction that Org1 endorsed, and in a transaction that Org1 cannot see.
  const range = { namespace: 'basic', reads: [], writes: [], range_queries: [{ start_key: 'm', end_key: 'n' }] };
  const phantom = () =>
    next().invalid(
      'PHANTOM_READ_CONFLICT',
      `key "${MARKERS.key}" was added`,
      { conflict: { key: MARKERS.key } },
      { rw_sets: [range] },
    );
  all.next(OF_ORG2).commit();
  phantom();
  const unseen = all.records.length;
  all.next(OF_ORG2).commit({ tx: { endorsers: [P02.full] } });
  all.records.push(...all.records.splice(unseen).filter(({ record }) => !record.ftl.point.startsWith('endorse.')));
  phantom();

  const purge = { name: 'lots', reads: [], writes: [{ key_hash: hex(key), is_delete: true, is_purge: true }] };
  next().commit({ tx: { rw_sets: [{ namespace: 'basic', reads: [], writes: [], collections: [purge] }] } });
  next().commit({ delay: 15 });
  next().commit({ header: { signatures: { state: 'invalid', reason: 'no signature' } } });
  next().commit();
  const tx = { id: all.id, index: 0, recorded: 'VALID', expected: 'MVCC_READ_CONFLICT' };
  const faults = [{ kind: 'code' as const, tx, reason: `key "${key}" was read`, source: '/ledgers/peer0' }];
  all.after(0, null, { point: 'block.fault', source: 'block', block: { number: all.block }, faults });
  next()
    .commit()
    .step(0.15, P02, {
      point: 'private_data.missing',
      block: block(),
      collections: [{ namespace: 'basic', collection: 'quotes' }],
    });
  const query = { query: `{"selector":{"${by.query}":"?"}}`, database: 'couchdb', index: '_all_docs' } as const;
  next()
    .commit()
    .step(0.009, P01, {
      point: 'chaincode.invoke',
      sender: P01.full,
      rich_queries: [{ ...query, runs: 1, returned: 1, examined: 9000, duration_us: 5000 }],
    });
  next().answer({ unchecked: 'rewritten' });
  next().step(-200, P12, { point: 'endorse.request', zone: 'CST' });
  next().commit({ delay: -5 });
  next()
    .commit()
    .after(0.11, O2, {
      point: 'order.block',
      stage: 'created',
      sender: O2.full,
      block: block(),
      txs: [{ id: hex('unknown') }],
    });
  next()
    .commit()
    .after(0.3, P02, {
      point: 'gossip.commit',
      receiver: P02.full,
      block: { number: all.block, hash: hex('fork') },
      txs: [{ id: all.id, code: 'MVCC_READ_CONFLICT', reason: `${key} changed` }],
    });
  next().commit();
  const [since, until] = [formatTime(T0 + (all.second - 1) * 1e6), formatTime(T0 + (all.second + 1) * 1e6)];
  for (const stage of ['missing', 'altered']) {
    all.add(all.second, P02, {
      point: 'stream.check',
      stage,
      check: { stream: stage, from: 1, to: 2, since, until, fault: 'hash' },
    });
  }
  const prefix = next().commit().id.slice(0, 8);
  all.after(0.005, P01, { point: 'chaincode.invoke', source: 'log', tx_id_prefix: prefix });
  all.next(by, 20, prefix.padEnd(64, 'a')).commit();
  next().commit({ delay: null }).report(all.second, P12, 'disk_full', 'no space left on device');
  // Only the message shows which channel this line is about.
  all.add(all.second, P12, {
    point: 'node.event',
    event: 'panic',
    stage: 'began',
    error: `cannot write chains/${MARKERS.channel}0/blockfile_000000`,
  });
  next().step(15, P01, { point: 'endorse.response', status: 200 });
  next().submit();
  return all.records;
}
