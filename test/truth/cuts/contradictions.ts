import type { Edge, Finding, Trace } from '#trace/trace.ts';
import type { RecordedTruth } from './truthOf.ts';

/** Something that a cut's trace states and the whole recording contradicts. */
export interface Contradiction {
  /** `state`, `commit code`, `edge deliver`, `finding slow_stage` … */
  readonly kind: string;
  readonly said: string;
  readonly truth: string;
  /** The IDs of the records that support the statement, as far as the trace names them. */
  readonly records: readonly string[];
}

/** Findings about the collected evidence ("no answer was recorded") rather than about what happened. */
const ABOUT_EVIDENCE = new Set<string>(['outcome_unknown', 'ambiguous_tx_id', 'records_missing', 'no_response']);

/** Matches text quoted from a node, but not a block number or a code. */
const QUOTED = /^(?!block \d+$).*[a-z]/;

/** A peer that commits this long after the first peer has committed late. */
const LATE_US = 5_000_000;

/** Finds the true trace for a cut's trace, which may have only a prefix of the ID. */
export function trueTraceOf(truth: RecordedTruth, { channel, txId, txIdPrefix }: Trace): Trace | undefined {
  return truth.traces.find(
    (one) =>
      (channel === '' || one.channel === channel) &&
      (one.txId === txId ||
        (txIdPrefix !== undefined && one.txId.startsWith(txIdPrefix)) ||
        (one.txIdPrefix !== undefined && txId.startsWith(one.txIdPrefix))),
  );
}

/** Returns all false statements of a trace. A trace that states less than the truth is not wrong. */
export function contradictionsOf(truth: RecordedTruth, trace: Trace): Contradiction[] {
  const whole = trueTraceOf(truth, trace);
  if (whole === undefined) {
    return [{ kind: 'transaction', said: `${trace.channel} ${trace.txId}`, truth: 'there is none', records: [] }];
  }
  return new Comparison(truth, trace, whole).run();
}

class Comparison {
  readonly #truth: RecordedTruth;
  readonly #trace: Trace;
  readonly #whole: Trace;
  readonly #found: Contradiction[] = [];

  constructor(truth: RecordedTruth, trace: Trace, whole: Trace) {
    this.#truth = truth;
    this.#trace = trace;
    this.#whole = whole;
  }

  run(): Contradiction[] {
    const { state, block, type, chaincode, function: fn, creator, policy, clockOffsets } = this.#trace;
    const whole = this.#whole;
    if (state !== 'unknown' && state !== 'in_progress') {
      this.#same('state', state, whole.state);
    }
    this.#outcome();
    if (block !== null) {
      this.#oneOf('block', String(block.number), this.#copies().map(String));
    }
    this.#same('type', type, whole.type);
    this.#same('chaincode', chaincode, whole.chaincode);
    this.#same('function', fn, whole.function);
    this.#same('creator', this.#who(creator), whole.creator);
    // A reference to a channel policy by its path says less than the policy's expression, so it is not compared.
    if (policy.expression?.startsWith('/') !== true) {
      this.#same('policy', policy.expression, whole.policy.expression);
    }
    this.#same('policy satisfied', policy.satisfied, whole.policy.satisfied);
    // Without the block, endorsers are the peers that endorsed. A gateway leaves out its own endorsement if the policy has no use for it.
    const asked = whole.edges.filter(({ point, error }) => point === 'endorse' && error === undefined);
    const endorsers = block === null || policy.parts === undefined ? asked.map(({ to }) => to) : whole.endorsers;
    for (const id of this.#trace.endorsers) {
      this.#oneOf('endorser', this.#who(id)!, endorsers);
    }
    for (const node of Object.keys(clockOffsets)) {
      this.#oneOf('clock', this.#who(node)!, Object.keys(whole.clockOffsets));
    }
    this.#commits();
    this.#edges();
    for (const finding of this.#trace.findings) {
      this.#finding(finding);
    }
    return this.#found;
  }

  #who(id: string | null): string | null {
    return id === null ? null : (this.#truth.identify(id) ?? `${id} (nobody)`);
  }

  #add(kind: string, said: unknown, truth: unknown, records: readonly string[] = []): void {
    this.#found.push({ kind, said: String(said), truth: String(truth), records });
  }

  #same(kind: string, said: string | boolean | null, truth: string | boolean | null): void {
    if (said !== null && said !== truth) {
      this.#add(kind, said, truth);
    }
  }

  #oneOf(kind: string, said: string, truths: readonly string[], records: readonly string[] = []): void {
    if (!truths.includes(said)) {
      this.#add(kind, said, truths.join(', ') || 'none', records);
    }
  }

  /** Blocks that hold the transaction. */
  #copies(): number[] {
    const { block, duplicates } = this.#whole;
    return block === null ? [] : [block.number, ...duplicates.map((copy) => copy.block)];
  }

  /** Returns the validation code of the transaction's effective copy in this block. */
  #codeIn(block: number | undefined): string | null {
    const { block: first, duplicates, code } = this.#whole;
    if (block === undefined || block === first?.number) {
      return code;
    }
    return duplicates.find((copy) => copy.block === block)?.code ?? null;
  }

  #outcome(): void {
    const { code, block, duplicates } = this.#trace;
    this.#same('code', code, this.#codeIn(block?.number));
    for (const copy of duplicates) {
      const codes = this.#whole.duplicates.filter((one) => one.block === copy.block).map((one) => one.code);
      if (copy.block === this.#whole.block?.number) {
        codes.push(this.#whole.code);
      }
      this.#oneOf(
        'duplicate',
        `${copy.block} ${copy.code ?? codes[0]}`,
        codes.map((one) => `${copy.block} ${one}`),
      );
    }
  }

  #commits(): void {
    const { commits, missing, unobserved, block, channel } = this.#trace;
    if (block === null) {
      return;
    }
    const truths = this.#truth.blocks.get(`${channel}/${block.number}`)?.commits ?? [];
    const newest = commits
      .map(({ at }) => at!)
      .toSorted()
      .at(-1);
    for (const { peer, code, records } of commits) {
      this.#oneOf(
        'commit',
        this.#who(peer)!,
        truths.map((one) => one.peer),
        records,
      );
      if (code !== null && code !== this.#codeIn(block.number)) {
        this.#add('commit code', `${peer} ${code}`, this.#codeIn(block.number), records);
      }
    }
    for (const id of missing) {
      const committed = truths.find(({ peer }) => peer === this.#who(id));
      if (committed !== undefined && (newest === undefined || committed.at! <= newest)) {
        this.#add('missing', id, `committed at ${committed.at}`);
      }
    }
    const members = [...(this.#truth.peers.get(channel) ?? [])];
    for (const id of [...missing, ...unobserved]) {
      this.#oneOf('peer of the channel', this.#who(id)!, members);
    }
  }

  #edges(): void {
    const { edges, block, channel } = this.#trace;
    const ofBlock = block === null ? [] : (this.#truth.blocks.get(`${channel}/${block.number}`)?.edges ?? []);
    const truths = [
      ...this.#whole.edges.filter((edge) => edge.block === null),
      ...ofBlock.filter((edge) => edge.block !== null),
    ];
    for (const edge of edges) {
      const said = this.#describe(edge);
      const between = truths.filter(
        ({ point, from, to }) =>
          // A call to a gateway peer that endorses the proposal itself may be shown as a call for endorsement.
          (point === edge.point || (point === 'endorse' && edge.point === 'gateway')) &&
          to === this.#who(edge.to) &&
          (edge.from === null || this.#from(from) === this.#from(edge.from)),
      );
      if (between.length === 0) {
        const others = truths.filter(({ point }) => point === edge.point).map((one) => this.#describe(one));
        this.#add(`edge ${edge.point}`, said, others.join(', ') || 'none', edge.records);
      } else if (
        edge.status !== null &&
        edge.point !== 'commit' &&
        !between.some(({ status }) => status === null || status === edge.status)
      ) {
        this.#add(`status ${edge.point}`, said, between.map((one) => this.#describe(one)).join(', '), edge.records);
      }
    }
  }

  /** Treats an unnamed client as the true client. */
  #from(id: string | null): string | null {
    const isUnnamed = id === 'client' || id?.endsWith('/client') === true;
    return isUnnamed ? (this.#whole.creator ?? 'client') : this.#who(id);
  }

  #describe({ from, to, status }: Edge): string {
    return `${from ?? '?'} → ${to}${status === null ? '' : ` ${status}`}`;
  }

  #finding({ code, message, records }: Finding): void {
    if (ABOUT_EVIDENCE.has(code) || (code === 'late_commit' && this.#wereLate(message))) {
      return;
    }
    const truth = this.#whole.findings.find((one) => one.code === code);
    if (truth === undefined) {
      this.#add(
        `finding ${code}`,
        message,
        this.#whole.findings.map((one) => one.message).join(' ') || 'none',
        records,
      );
      return;
    }
    const facts = this.#factsIn(truth.message);
    const { troubles } = this.#truth;
    const wrong = [...this.#factsIn(message)].filter(
      (fact) => !facts.has(fact) && !troubles.parties.has(fact) && !(QUOTED.test(fact) && troubles.isTold(fact)),
    );
    if (wrong.length > 0) {
      this.#add(`facts of ${code}`, `${wrong.join(', ')}: ${message}`, truth.message, records);
    }
  }

  /** Whether the peers that a message calls late really were late. The whole recording has no such finding if it shows their start. */
  #wereLate(message: string): boolean {
    const late = new Set(this.#whole.commits.filter(({ delayUs }) => delayUs! >= LATE_US).map(({ peer }) => peer));
    const members = this.#truth.peers.get(this.#whole.channel);
    const named = [...this.#factsIn(message)].filter((fact) => members?.has(fact));
    return named.length > 0 && named.every((peer) => late.has(peer));
  }

  /** Extracts the participants, blocks, codes and quoted text that a message names. */
  #factsIn(message: string): ReadonlySet<string> {
    const facts = new Set<string>();
    for (const [, quoted] of message.matchAll(/“([^”]*)”/g)) {
      facts.add(quoted!);
    }
    const rest = message.replaceAll(/“[^”]*”/g, ' ');
    for (const [, number] of rest.matchAll(/[Bb]lock (\d+)/g)) {
      facts.add(`block ${number}`);
    }
    for (const [word] of rest.matchAll(/[\w@./:-]+/g)) {
      const plain = word.replace(/[.:]+$/, '');
      const who = this.#truth.identify(plain);
      if (who !== undefined) {
        facts.add(who);
      } else if (/^[A-Z]+(_[A-Z]+)+$/.test(plain)) {
        facts.add(plain);
      }
    }
    return facts;
  }
}
