// Runs calls through gateways, orderers and peers as Fabric does, and notes which fault harmed each. It uses no code of the diagnosis.
import type { StoredRecord } from '#trace/record/record.ts';
import { Dice } from '../simulation/dice.ts';
import { CHANNEL, type ExampleNode, type Fields, hex } from '../trace/exampleNetwork.ts';
import {
  BATCH_S,
  BATCH_SIZE,
  called,
  definitionOf,
  LEADER,
  LOTS,
  NOTICES,
  ORDERERS,
  PEERS,
  peersOf,
  Records,
  refusedBy,
  seatOf,
  self,
} from './consortium.ts';
import { drawFaults, type Fault, type Period, type Request } from './faultKinds.ts';

const [FAULTS_FROM_S, LOAD_UNTIL_S, CALLS_PER_S] = [60, 185, 2.5];
const SUBMIT_TIMEOUT_S = 5;
/** Discovery offers a peer for this long after it has stopped. */
const ALIVE_S = 12;
/** The shares of calls that a chaincode refuses, that a stranger makes, and that change the key of the call before them. */
const BACKGROUND = { errors: 0.04, strangers: 0.01, sameKey: 0.08 };

export interface TrueCall extends Request {
  readonly txId: string;
  readonly at: number;
  /** `unseen`: it left no record of its failure. */
  outcome: 'valid' | 'invalid' | 'rejected' | 'lost' | 'unseen';
  /** How long its client waited. */
  seconds: number;
  /** The faults that failed the call. A valid call has those that delayed it. An ordinary failure has none. */
  causes: Fault[];
}

export interface OverlapCase {
  readonly faults: readonly Fault[];
  readonly calls: readonly TrueCall[];
  readonly records: readonly StoredRecord[];
}

interface Submitted {
  readonly call: TrueCall;
  readonly at: number;
  readonly endorsers: readonly ExampleNode[];
}

const isIn = (at: number, period: Period | undefined) => period !== undefined && at >= period.from && at < period.to;
const ABORTED = (what: string) =>
  `rpc error: code = Aborted desc = failed to ${what}, see attached details for more info`;
const TOO_FEW = ABORTED('collect enough transaction endorsements');
const NO_COMBINATION =
  'rpc error: code = FailedPrecondition desc = no combination of peers can be derived which satisfy the endorsement policy: no peer combination can satisfy the endorsement policy';

/** The same seed gives the same case. */
export function simulateOverlap(seed: number): OverlapCase {
  const dice = new Dice(seed);
  return new Simulation(dice, seed, drawFaults(dice, FAULTS_FROM_S)).run();
}

class Simulation {
  readonly #dice: Dice;
  readonly #seed: number;
  readonly #faults: readonly Fault[];
  readonly #records: Records;
  /** When each peer has finished its last block. */
  readonly #busyUntil = new Map<ExampleNode, number>();
  /** When and where each key was last written. */
  readonly #written = new Map<string, { readonly at: number; readonly block: number; readonly by: TrueCall }>();
  #height = 3;

  constructor(dice: Dice, seed: number, faults: readonly Fault[]) {
    [this.#dice, this.#seed, this.#faults] = [dice, seed, faults];
    this.#records = new Records((one, at) => this.#stopping(one, at) === undefined);
  }

  run(): OverlapCase {
    this.#faults.forEach(({ log }) => log?.(this.#records));
    const calls = this.#plan();
    this.#order(calls.flatMap((call) => this.#endorse(call) ?? []).filter((one) => this.#submit(one)));
    return { faults: this.#faults, calls, records: this.#records.all };
  }

  #find(at: number, test: (fault: Fault) => unknown): Fault | undefined {
    return this.#faults.find((fault) => isIn(at, fault) && Boolean(test(fault)));
  }

  #stopping(one: ExampleNode, at: number): Fault | undefined {
    return this.#find(at, ({ stopped }) => stopped?.includes(one));
  }

  #plan(): TrueCall[] {
    const dice = this.#dice;
    const planned: (Request & { at: number })[] = [];
    for (let at = 0; at < LOAD_UNTIL_S; at += (0.5 + dice.random()) / CALLS_PER_S) {
      const last = dice.chance(BACKGROUND.sameKey) ? planned.at(-1) : undefined;
      const chaincode = last?.chaincode ?? (dice.chance(0.65) ? LOTS : NOTICES);
      const key = last?.key ?? `asset${planned.length}`;
      planned.push({ at, gateway: dice.pick(PEERS), chaincode, function: dice.pick(chaincode.functions), key });
    }
    for (const { load, from, to } of this.#faults) {
      if (load === undefined) {
        continue;
      }
      for (let index = 0; from + index * load.pauseS < to; index++) {
        planned.push(
          ...load.requests(index).map((one, n) => Object.assign({ at: from + index * load.pauseS + n / 20 }, one)),
        );
      }
    }
    return planned.map((one, index) =>
      Object.assign(one, { txId: hex(`${this.#seed} ${index}`), outcome: 'unseen' as const, seconds: 0, causes: [] }),
    );
  }

  #fail(call: TrueCall, outcome: TrueCall['outcome'], at: number, ...causes: (Fault | undefined)[]): null {
    const gone = this.#stopping(call.gateway, at);
    const failing = gone === undefined ? causes.filter((one) => one !== undefined) : [gone];
    Object.assign(call, { outcome: gone === undefined ? outcome : 'unseen', seconds: at - call.at, causes: failing });
    return null;
  }

  #reject(call: TrueCall, at: number, error: string, ...causes: (Fault | undefined)[]): null {
    const { gateway, txId } = call;
    const failed = { stage: 'failed', receiver: self(gateway), error } as const;
    this.#records.log(at + 0.002, gateway, { point: 'gateway.endorse', channel: CHANNEL, tx_id: txId, ...failed });
    return this.#fail(call, 'rejected', at, ...causes);
  }

  /** The gateway's line about an endorser that failed. */
  #logResult({ gateway, txId, chaincode }: TrueCall, at: number, peer: ExampleNode, error: string): void {
    const status = error.startsWith('chaincode response') && { status: 500 };
    const ends = { sender: self(gateway), receiver: called(peer) };
    const fields = { channel: CHANNEL, tx_id: txId, chaincode: chaincode.name, error, ...ends, ...status };
    this.#records.log(at, gateway, { point: 'endorse.result', ...fields });
  }

  /** Each endorser refuses the caller. @param fault is undefined for a stranger */
  #refuse(call: TrueCall, peers: readonly ExampleNode[], fault: Fault | undefined): null {
    const { gateway, at, txId } = call;
    const denied = `access denied: channel [${CHANNEL}] creator org ${fault ? 'unknown, creator is malformed' : `[${gateway.msp}]`}`;
    const reason = 'access denied: the supplied identity is not valid: x509: certificate signed by unknown authority';
    for (const [index, peer] of peers.entries()) {
      const own = fault
        ? { error: reason, refused_certificate: { msp: gateway.msp, name: 'shop', serial: '7c69' } }
        : { error: denied };
      const fields = { channel: CHANNEL, tx_id_prefix: txId.slice(0, 8), status: 500, receiver: self(peer), ...own };
      this.#records.log(at + 0.005 + index / 100, peer, { point: 'endorse.response', ...fields });
      const wrapper = peer === gateway ? '' : 'rpc error: code = Unknown desc = error validating proposal: ';
      this.#logResult(call, at + 0.01 + index / 100, peer, wrapper + denied);
    }
    return this.#reject(call, at + 0.08, TOO_FEW, fault);
  }

  /** Asks one peer after the other, until enough organisations have endorsed. */
  #endorse(call: TrueCall): Submitted | null {
    const { gateway, chaincode, txId } = call;
    const [dice, records] = [this.#dice, this.#records];
    if (this.#stopping(gateway, call.at)) {
      return this.#fail(call, 'unseen', call.at);
    }
    const raised = this.#find(
      call.at,
      ({ policy }) => policy?.chaincode.name === chaincode.name && policy.outdated !== call.function,
    );
    const needed = raised?.policy!.chaincode.needed ?? chaincode.needed;
    const forgotten = (peer: ExampleNode) => this.#stopping(peer, call.at) && this.#stopping(peer, call.at - ALIVE_S);
    const nearness = (peer: ExampleNode) => Number(peer === gateway) + Number(peer.msp === gateway.msp);
    const eligible = dice.shuffled(chaincode.endorsers.flatMap(peersOf)).toSorted((a, b) => nearness(b) - nearness(a));
    const peers = eligible.filter((peer) => !forgotten(peer));
    const refusal = this.#find(call.at, ({ refuses }) => refuses?.(call));
    if (refusal !== undefined || dice.chance(BACKGROUND.strangers)) {
      return this.#refuse(
        call,
        peers.filter((peer) => !this.#stopping(peer, call.at)),
        refusal,
      );
    }
    const [endorsers, obstacles] = [[] as ExampleNode[], [raised, ...eligible.map(forgotten)]];
    const isOrdinaryError = dice.chance(BACKGROUND.errors);
    const differing = this.#find(call.at, ({ differs }) => differs?.(call));
    let at = call.at;
    for (const peer of peers) {
      if (endorsers.length === needed || endorsers.some(({ msp }) => msp === peer.msp)) {
        continue;
      }
      const slow = this.#find(at, ({ secondsOn }) => secondsOn?.(call, peer));
      const failing = this.#find(at, ({ errorOn }) => errorOn?.(call, peer));
      const took = 0.005 + 0.03 * dice.random() + ((!failing && slow?.secondsOn!(call, peer)) || 0);
      const gone = this.#stopping(peer, at) ?? this.#stopping(peer, at + took);
      if (gone !== undefined) {
        this.#logResult(call, (at += 0.003), peer, `rpc error: code = Unavailable desc = ${refusedBy(peer)}`);
        obstacles.push(gone);
        continue;
      }
      at += took + 0.003;
      call.causes.push(...(slow && !failing ? [slow] : []));
      const ids = { channel: CHANNEL, tx_id_prefix: txId.slice(0, 8), chaincode: chaincode.name };
      const ends = { sender: self(peer), receiver: { kind: 'chaincode', name: chaincode.name } } as const;
      records.log(at, peer, {
        point: 'chaincode.invoke',
        ...ids,
        ...ends,
        duration_us: Math.round(took * 1000) * 1000,
      });
      const error =
        failing?.errorOn!(call, peer) || (isOrdinaryError && `chaincode response 500, ${call.key} does not exist`);
      if (error !== false) {
        this.#logResult(call, at + 0.001, peer, error);
        // A gateway asks no other peer after a chaincode's own error.
        if (error.startsWith('chaincode response')) {
          return this.#reject(call, at, ABORTED('endorse transaction'), failing);
        }
        records.log(at, peer, { point: 'endorse.response', ...ids, status: 500, error, receiver: self(peer) });
        obstacles.push(failing);
      } else if (differing !== undefined && endorsers.length > 0) {
        const [initial, invoked] = [endorsers[0]!, peer].map((one) => hex(txId + one.name).slice(0, 12));
        const difference = {
          type: 'write value mismatch',
          namespace: chaincode.name,
          key: call.key,
          initial: initial!,
          invoked: invoked!,
        };
        const compared = { sender: self(gateway), endorsers: [called(endorsers[0]!), called(peer)], difference };
        records.log(at + 0.001, gateway, {
          point: 'endorse.mismatch',
          channel: CHANNEL,
          tx_id_prefix: ids.tx_id_prefix,
          ...compared,
        });
        obstacles.push(differing);
      } else {
        endorsers.push(peer);
      }
    }
    const isKnown = new Set(peers.map(({ msp }) => msp)).size >= needed;
    return endorsers.length === needed
      ? { call, at: at + 0.005, endorsers }
      : this.#reject(call, at, isKnown ? TOO_FEW : NO_COMBINATION, ...obstacles);
  }

  /** Tries the orderers in random order. Returns whether one accepted the transaction. */
  #submit({ call, at }: Submitted): boolean {
    const { gateway, txId } = call;
    const log = (second: number, fields: Partial<Fields>) =>
      this.#records.log(second, gateway, { point: 'gateway.submit', tx_id: txId, sender: self(gateway), ...fields });
    const cut = this.#find(at, ({ cutOff }) => cutOff?.includes(gateway));
    const halt = this.#faults.find(({ leaderless }) => isIn(at, leaderless));
    if (this.#stopping(gateway, at)) {
      return this.#fail(call, 'unseen', at) ?? false;
    }
    for (const [index, orderer] of this.#dice.shuffled(ORDERERS).entries()) {
      const [now, receiver] = [at + index * 0.002, called(orderer)];
      log(now, { receiver });
      if (!cut && this.#stopping(orderer, now)) {
        log(now + 0.001, {
          receiver,
          stage: 'failed',
          error: `rpc error: code = Unavailable desc = ${refusedBy(orderer)}`,
        });
      } else if (cut || (halt && at < halt.from + 6)) {
        // A follower forwards to its leader until it notices that the leader is gone.
        const end = at + SUBMIT_TIMEOUT_S;
        log(end, { stage: 'failed', error: 'Submit call timed out while broadcasting to ordering service' });
        const error =
          'rpc error: code = DeadlineExceeded desc = submit timeout expired while broadcasting to ordering service';
        log(end, { stage: 'gave_up', error });
        return this.#fail(call, 'rejected', end, cut ?? halt) ?? false;
      } else if (halt) {
        log(now + 0.001, { receiver, stage: 'failed', status: 503, error: 'no Raft leader' });
      } else {
        log(now + 0.01, { receiver, stage: 'response', status: 200 });
        return true;
      }
    }
    log(at + 0.007, {
      stage: 'gave_up',
      error: 'rpc error: code = Unavailable desc = no orderers could successfully process transaction',
    });
    return this.#fail(call, 'rejected', at, halt) ?? false;
  }

  #order(submitted: readonly Submitted[]): void {
    const waiting = submitted.toSorted((a, b) => a.at - b.at);
    const definitions = this.#faults.flatMap(({ policy, from, to }) =>
      policy
        ? [
            { at: from, definition: definitionOf(policy.chaincode, 2) },
            { at: to, definition: definitionOf(LOTS, 3) },
          ]
        : [],
    );
    while (waiting.length > 0) {
      const at = Math.min(waiting[0]!.at + BATCH_S, waiting[BATCH_SIZE - 1]?.at ?? Infinity);
      const batch = waiting.splice(0, waiting.findLastIndex((one) => one.at <= at) + 1);
      const crash = this.#faults.find(
        ({ leaderless }) => leaderless && batch[0]!.at < leaderless.from && leaderless.from <= at,
      );
      if (crash !== undefined) {
        batch.forEach(({ call }) => Object.assign(call, { outcome: 'lost', causes: [crash] }));
        continue;
      }
      const number = this.#height++;
      this.#validate(
        batch,
        number,
        at,
        definitions.length === 1 ? this.#faults.find(({ policy }) => policy) : undefined,
      );
      if ((definitions[0]?.at ?? Infinity) <= at) {
        const { at: requestedAt, definition } = definitions.shift()!;
        this.#records.ofBlock(requestedAt, { point: 'chaincode.definition', block: { number }, definition });
      }
    }
  }

  /** @param raised the fault whose policy is in force */
  #validate(batch: readonly Submitted[], number: number, at: number, raised: Fault | undefined): void {
    const [block, type] = [{ number }, 'ENDORSER_TRANSACTION'];
    const results = batch.map(({ call, endorsers }, index) => {
      const { txId, key, gateway, chaincode } = call;
      const policy = raised?.policy!.chaincode;
      const earlier = this.#written.get(key);
      const code =
        policy?.name === chaincode.name && endorsers.length < policy.needed
          ? 'ENDORSEMENT_POLICY_FAILURE'
          : (earlier?.at ?? -Infinity) > call.at
            ? 'MVCC_READ_CONFLICT'
            : 'VALID';
      call.outcome = code === 'VALID' ? 'valid' : 'invalid';
      if (code === 'VALID') {
        this.#written.set(key, { at, block: number, by: call });
      } else if (code === 'MVCC_READ_CONFLICT') {
        // A delay causes a conflict only with a transaction of an earlier block, which a faster call might have preceded.
        const storm = this.#faults.filter(({ load }) => load?.requests(0)[0]!.function === call.function);
        call.causes = [...storm, ...(earlier!.block < number ? call.causes : [])];
      } else {
        call.causes = [raised!];
      }
      this.#records.ofBlock(call.at, {
        point: 'block.tx',
        tx_id: txId,
        tx_index: index,
        tx_type: type,
        block,
        code,
        chaincode: chaincode.name,
        function: call.function,
        sender: { id: `${gateway.msp}/User1`, kind: 'client', msp: gateway.msp, name: 'User1' },
        endorsers: endorsers.map(({ full }) => full),
        rw_sets: [{ namespace: chaincode.name, reads: [{ key, version: null }], writes: [{ key }] }],
      });
      return { call, code, isSameBlock: earlier?.block === number };
    });
    const txs = results.map(({ call, code }) => ({ id: call.txId, type, code }));
    const signer = ORDERERS.find((one) => !this.#stopping(one, at))!;
    this.#records.ofBlock(batch.at(-1)!.call.at, {
      point: 'block.header',
      block,
      txs,
      signers: [signer.full],
      data_bytes: 3900 * txs.length,
    });
    for (const orderer of ORDERERS) {
      const written = Math.max(at + (orderer === LEADER ? 0 : 0.005), (this.#stopping(orderer, at)?.to ?? 0) + 2);
      const fields = { channel: CHANNEL, block, sender: self(orderer), consensus: { node: seatOf(orderer) } };
      this.#records.log(written, orderer, { point: 'order.block', stage: 'written', ...fields });
    }
    PEERS.forEach((peer) => this.#commit(peer, results, number, at));
  }

  #commit(
    peer: ExampleNode,
    results: readonly { call: TrueCall; code: string; isSameBlock: boolean }[],
    number: number,
    orderedAt: number,
  ): void {
    const away = this.#find(
      orderedAt + 0.1,
      ({ stopped, cutOff }) => stopped?.includes(peer) || cutOff?.includes(peer),
    );
    const from = Math.max(orderedAt + 0.02, away ? away.to + 0.6 : 0, this.#busyUntil.get(peer) ?? 0);
    const disk = this.#faults.find(({ slowDisk }) => slowDisk?.peer === peer);
    const took = isIn(from, disk) ? disk!.slowDisk!.seconds : 0.01 + 0.02 * this.#dice.random();
    const at = from + took;
    this.#busyUntil.set(peer, at);
    const common = { channel: CHANNEL, block: { number }, receiver: self(peer) };
    const us = (share: number) => Math.round(took * share * 1000) * 1000;
    this.#records.log(from, peer, { point: 'validate.block', ...common, duration_us: 5000 });
    const durations = { duration_us: us(1), durations_us: { mvcc: 1000, blockStore: us(0.6), state: us(0.2) } };
    this.#records.log(at, peer, { point: 'gossip.commit', ...common, tx_count: results.length, ...durations });
    for (const [index, { call, code, isSameBlock }] of results.entries()) {
      const { txId, key, chaincode, gateway } = call;
      if (code !== 'VALID') {
        const reason = isSameBlock
          ? 'key in readset has been updated in a prior transaction in this block'
          : 'key in readset has been updated';
        const conflict = code === 'MVCC_READ_CONFLICT' && {
          error: `version mismatch, ${reason} (namespace ${chaincode.name}, key ${key}, readVersion <nil>)`,
          conflict: { namespace: chaincode.name, key, ...(isSameBlock && { same_block: true }) },
        };
        this.#records.log(from + 0.002, peer, {
          point: 'validate.tx',
          ...common,
          tx_id: txId,
          tx_index: index,
          code,
          ...conflict,
        });
      }
      if (gateway === peer) {
        call.seconds = at - call.at;
        const isLate = code === 'VALID' && at - orderedAt > 0.5;
        call.causes.push(...(isLate ? [away, disk].filter((one) => one !== undefined) : []));
      }
    }
  }
}
