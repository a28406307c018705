import { sleep } from '#base/clock.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { tryParseJson } from '#base/json.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import type { ConfigView } from '#fabric/protos/configView.ts';
import { hasStarvedAnswer, PROBE_SAVE_MS, type ProbeAnswer, type ProbedNode, ProbeState } from '#trace/record/probe.ts';
import { messageOf } from '#trace/texts/render.ts';
import type { Network } from '#trace/topology/network.ts';
import { printable } from '../blocks/printable.ts';
import type { Route } from '../deliver/targets.ts';
import type { Source } from '../source.ts';
import type { BlockSourceModules } from '../sources/blockFiles.ts';
import { compareLedger, GRACE_MS, heightAt, type Ledger } from './comparisons.ts';
import { NodeProber, type ProbeRequest, ROUND_MS } from './nodeProber.ts';
import { type ChannelSearch, probeGaps } from './probeGaps.ts';
import { ProbeJournal, probeRecord } from './probeJournal.ts';
import { configuredMembers, type Member, type ProbeTarget, probeTargets, routeKey } from './probeTargets.ts';
import { type Call, type Canary, ChannelQuestions, MAX_PEERS, sendCanary } from './questions.ts';
import { Silences } from './silences.ts';
import { withStarvation } from './starvedAnswers.ts';

const TICK_MS = 1000;
const EVERY_MS = { members: 30_000, query: 20_000, transaction: 60_000 };
const MAX_FIRST_ROUND_MS = 90_000;
/** Discovery drops a dead peer within a minute. FTL keeps asking it for this long, and then takes it for retired. */
const FORGET_MS = 24 * 3_600_000;

export interface ProbeOptions {
  readonly scope: ProbeState['scope'];
  readonly canaries: readonly Canary[];
  /** The one link-local IP address at which the sources' own routes may end. */
  readonly allowedAddress?: string | undefined;
}

interface Modules extends Pick<BlockSourceModules, 'pipeline' | 'logger' | 'checkpoints'> {
  readonly sources: readonly Source[];
  readonly network: () => Promise<Network>;
}

interface Node {
  readonly prober: NodeProber;
  readonly channels: Map<string, ChannelQuestions>;
}

interface Channel {
  config?: ConfigView | undefined;
  /** Whether it has more members than FTL probes. */
  isTruncated?: boolean;
  /** By address. */
  readonly peers: Map<string, { readonly member: Member; readonly listedAt: number }>;
  /** The heights that the other sources have read. They show in which of many channels a node must be asked first. */
  followed: Ledger['tips'];
  ledgers: readonly Ledger[];
}

/** Asks the nodes of all channels, with the identities of the other sources. Only those sources' own nodes may name further nodes. */
export class ProbeSource implements Source {
  readonly carries = 'probes';
  /** Whether the first round is over. */
  caughtUp = false;
  readonly #key: string;
  readonly #options: ProbeOptions;
  readonly #modules: Modules;
  readonly #journal: ProbeJournal;
  readonly #nodes = new Map<string, Node>();
  readonly #channels = new Map<string, Channel>();
  readonly #responded: Set<string>;
  readonly #silences = new Silences();
  readonly #stop = new AbortController();
  readonly #startedAt = Date.now();
  #network!: Network;
  #facts = new Set<string>();
  #routes: readonly Route[] = [];
  #loggedGaps = new Set<string>();
  #running: Promise<void> | undefined;
  #unsettledAt = Date.now();
  #savedAt = 0;
  #hasContact = false;

  constructor(key: string, options: ProbeOptions, modules: Modules) {
    this.#key = key;
    this.#options = options;
    this.#modules = modules;
    const saved = ProbeState.safeParse(tryParseJson(modules.checkpoints.get(key) ?? '')).data;
    this.#journal = new ProbeJournal(saved);
    this.#responded = new Set(saved?.nodes.filter((node) => node.hasResponded).map(({ id }) => id));
    for (const { kind, msp, address, channels, answers } of saved?.nodes.filter((node) => node.kind === 'peer') ?? []) {
      const listedAt = answers.find(({ outcome }) => outcome === 'failed')?.since ?? saved!.savedAt;
      const member = { kind, address, msp: msp ?? undefined };
      channels.forEach((name) => this.#channel(name).peers.set(address, { member, listedAt }));
    }
  }

  start(): void {
    this.#running = this.#run(this.#stop.signal);
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#running;
    await Promise.all(this.#nodes.values().map(({ prober }) => prober.stop()));
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { sources, network, logger } = this.#modules;
    while (!signal.aborted) {
      try {
        this.#network = await network();
        const routes = sources.flatMap((source) => source.routes?.() ?? []);
        // This is read together with the routes, because a search that ends a moment later is not part of them.
        const isSearching = !this.caughtUp && sources.some((one) => one.pendingRoutes || one.inventories?.() === null);
        this.#routes = routes.toSorted((a, b) => Number('client' in b) - Number('client' in a));
        await this.#plan();
        this.#nodes.forEach(({ prober }) => prober.tick());
        this.#save(Date.now(), isSearching);
      } catch (error) {
        logger.warn({ err: error }, 'failed to probe, retrying');
        await sleep(ROUND_MS, signal);
      }
      await sleep(TICK_MS, signal);
    }
  }

  #channel(name: string): Channel {
    return getOrMake(this.#channels, name, () => ({ peers: new Map(), followed: [], ledgers: [] }));
  }

  /** The channels of the nodes for which the user gave an identity. */
  get #channelNames(): string[] {
    return [...new Set(this.#routes.flatMap(({ client }) => client?.channels ?? []))];
  }

  #isInScope(msp: string | undefined): boolean {
    return this.#options.scope === 'all' || this.#routes.some(({ client }) => client && client.mspId === msp);
  }

  /** Updates the list of nodes from the latest answers. */
  async #plan(): Promise<void> {
    const routes = this.#routes;
    const known = this.#channelNames.flatMap((name) => {
      const channel = this.#learn(name, Math.max(...routes.map(({ heights }) => heights?.get(name) ?? 0)));
      const { config, peers } = channel;
      if (config === undefined) {
        return [];
      }
      const members = [...configuredMembers(config), ...peers.values().map(({ member }) => member)];
      channel.isTruncated = members.length > MAX_PEERS;
      return [[name, { config, members: members.slice(0, MAX_PEERS) }] as const];
    });
    const located = routes.map((route) => {
      const views = [...(this.#nodes.get(routeKey(route))?.channels.values() ?? [])];
      const self = views.map(({ peers }) => peers.filter((one) => one.isUnsigned)).find(({ length }) => length === 1);
      return Object.assign({ advertised: route.client && self?.[0]?.address }, route);
    });
    const isWanted = ({ member, route }: ProbeTarget) => this.#isInScope(member.msp ?? route.client?.mspId);
    const all = probeTargets(located, new Map(known), this.#options.allowedAddress);
    const targets = new Map(all.entries().filter(([, target]) => isWanted(target)));
    for (const [key, target] of targets) {
      const node: Node = getOrMake(this.#nodes, key, () => ({
        prober: new NodeProber(target, () =>
          [...node.prober.target.channels.keys()].flatMap((name) => this.#requests(node, name)),
        ),
        channels: new Map(),
      }));
      node.prober.target = target;
    }
    for (const [key, { prober }] of this.#nodes.entries().filter(([one]) => !targets.has(one))) {
      this.#nodes.delete(key);
      await prober.stop();
    }
  }

  #learn(name: string, height: number): Channel {
    const channel = this.#channel(name);
    const now = Date.now();
    const views = [...this.#nodes.values()].flatMap(({ prober, channels }) => {
      const { route, member } = prober.target;
      const view = channels.get(name);
      if (view !== undefined && prober.isUnreachable) {
        view.tips = [];
      }
      const isRaft = member.kind === 'orderer' && channel.config?.consensusType !== 'BFT';
      return view === undefined || prober.isUnreachable ? [] : [{ view, isGiven: 'client' in route, isRaft }];
    });
    const given = views.filter(({ isGiven }) => isGiven).map(({ view }) => view);
    channel.config =
      given.flatMap(({ config }) => config ?? []).toSorted((a, b) => b.sequence - a.sequence)[0] ?? channel.config;
    const listed = given.flatMap(({ peers }) => peers.map(({ identity }) => identity));
    // A listed peer is removed first, because it may have moved to another address.
    const ids = new Set(listed.map((member) => this.#network.resolve(member).id));
    for (const [address, { member, listedAt }] of channel.peers) {
      if (now - listedAt > FORGET_MS || ids.has(this.#network.resolve(member).id)) {
        channel.peers.delete(address);
      }
    }
    listed.forEach((member) => channel.peers.set(member.address, { member, listedAt: now }));
    channel.followed = [...channel.followed.filter(({ at }) => now - at < MAX_FIRST_ROUND_MS), { at: now, height }];
    channel.ledgers = [
      { isTrusted: true, tips: channel.followed },
      ...views.map(({ view, isGiven, isRaft }) => ({ isTrusted: isGiven || isRaft, tips: view.tips })),
    ];
    return channel;
  }

  #requests(node: Node, channel: string): ProbeRequest[] {
    const { member, route, channels } = node.prober.target;
    const { msp, mspId } = channels.get(channel)!;
    const view = getOrMake(node.channels, channel, () => new ChannelQuestions(channel, member.kind));
    const request = (name: string, everyMs: number, ask: (call: Call) => Promise<ProbeAnswer[]>): ProbeRequest => ({
      key: `${channel} ${name}`,
      everyMs,
      send: (client, signal) => ask({ client, signal, signer: typeof msp === 'string' ? readSigner(msp, mspId) : msp }),
    });
    const isUrgent = (view.tips.at(-1)?.height ?? 0) < heightAt(this.#channel(channel).ledgers, Date.now() - GRACE_MS);
    const requests: ProbeRequest[] = [{ ...request('newest', ROUND_MS, (call) => view.newest(call)), isUrgent }];
    if ('client' in route && view.unreadConfig !== undefined) {
      requests.push(request(`config ${view.unreadConfig}`, ROUND_MS, (call) => view.configuration(call)));
    }
    // A peer logs a warning if discovery or a proposal names a channel that it lacks.
    if (member.kind === 'peer' && view.hasJoined) {
      const own = 'client' in route ? (member.msp ?? mspId) : null;
      requests.push(request('members', EVERY_MS.members, (call) => view.members(call, this.#network, own)));
      for (const canary of this.#options.canaries.filter((one) => one.channel === channel && this.#takes(node, one))) {
        const fields = { channel, chaincode: canary.chaincode, function: canary.args[0], stage: canary.question };
        const mark = (tx_id: string) =>
          this.#modules.pipeline.addRecords([probeRecord('probe.canary', { ...fields, tx_id })]);
        requests.push(
          request(JSON.stringify(canary), EVERY_MS[canary.question], (call) => sendCanary(call, canary, mark)),
        );
      }
    }
    return requests;
  }

  /** A query goes to each peer that has the chaincode, and a transaction to the first of the user's own peers that responds. */
  #takes(node: Node, { question, channel, chaincode }: Canary): boolean {
    const holders = node.channels.get(channel)!.peers.filter(({ chaincodes }) => chaincodes.includes(chaincode));
    const isGateway = ({ prober, channels }: Node) =>
      prober.target.route.client?.service === 'peer' && !prober.isUnreachable && channels.get(channel)?.hasJoined;
    return question === 'query'
      ? holders.some(({ address }) => address === node.prober.target.member.address)
      : this.#nodes.values().find(isGateway) === node;
  }

  #describe({ prober, channels: views }: Node): ProbedNode {
    const { member, channels } = prober.target;
    const { id, msp } = this.#network.resolve(member);
    const answers = structuredClone(prober.answers);
    if (answers.some((one) => one.certificate || (one.question === 'respond' && one.outcome === 'ok'))) {
      this.#responded.add(id);
      this.#hasContact = true;
    }
    for (const [channel, { tips }] of views) {
      const at = tips.at(-1)?.at;
      if (at !== undefined && channels.has(channel)) {
        const compared = compareLedger(tips, this.#channel(channel).ledgers);
        answers.push(...compared.map((one) => Object.assign(one, { channel, at, since: at })));
      }
    }
    const hasResponded = this.#responded.has(id);
    for (const answer of answers) {
      answer.sees &&= answer.sees.filter((other) => other !== id);
      answer.never_reached = hasResponded ? undefined : true;
    }
    const address = printable(member.address);
    return { id, kind: member.kind, msp, address, channels: [...channels.keys()], hasResponded, answers };
  }

  #search(channel: string): ChannelSearch {
    const { config, isTruncated = false } = this.#channel(channel);
    const given = [...this.#nodes.values()]
      .filter(({ prober: { target } }) => 'client' in target.route && target.channels.has(channel))
      .map(({ prober, channels }) => ({ prober, view: channels.get(channel) }));
    return {
      channel,
      given: given.map(({ prober, view }) => ({
        kind: prober.target.member.kind,
        answers: prober.answers,
        configError: view?.configError,
        isStarved: prober.starvedAt !== undefined,
      })),
      hasConfig: config !== undefined,
      isTruncated,
      withoutAddress: given
        .flatMap(({ view }) => view?.peers ?? [])
        .filter(({ address, msp }) => address === '' && this.#isInScope(msp))
        .map(({ identity }) => this.#network.resolve(identity).id),
    };
  }

  #save(now: number, isSearching: boolean): void {
    const { pipeline, logger } = this.#modules;
    const nodes = Array.from(this.#nodes.values(), (node) => this.#describe(node));
    if (this.#silences.weigh(nodes, now)) {
      this.#unsettledAt = now;
    }
    const facts = Array.from(this.#nodes.values(), ({ prober }) => prober.target.member)
      .filter(({ fingerprint, address }) => fingerprint && address)
      .map((sender) => probeRecord('node.identity', { sender }));
    const endsRound = !this.caughtUp && this.#isRoundOver(now, isSearching);
    this.caughtUp ||= endsRound;
    // While no node has responded, the network may be starting together with FTL.
    const isStarting = !this.#hasContact && now - this.#startedAt < MAX_FIRST_ROUND_MS;
    const records = [
      ...facts.filter(({ id }) => !this.#facts.has(id)),
      ...(isStarting ? [] : this.#journal.observe(nodes, now, this.caughtUp)),
    ];
    this.#facts = new Set(facts.map(({ id }) => id));
    // Only the displayed answers show starvation. The journal must not see it, because it neither begins nor ends a failure.
    const shown = Array.from(this.#nodes.values(), ({ prober }, n) => withStarvation(nodes[n]!, prober.starvedAt));
    const problems = this.caughtUp && !shown.some(hasStarvedAnswer) ? probeProblems(this.#options, nodes) : [];
    if (endsRound && (this.#hasContact || nodes.length === 0)) {
      problems.forEach((problem) => logger.warn(problem));
    }
    const searches = this.#channelNames.map((channel) => this.#search(channel));
    const gaps = this.caughtUp ? probeGaps(shown, searches).map(messageOf) : [];
    if (!isStarting) {
      const messages = new Set(gaps.map(({ message }) => message));
      messages.difference(this.#loggedGaps).forEach((message) => logger.warn(message));
      this.#loggedGaps = messages;
    }
    if (records.length > 0 || endsRound || now - this.#savedAt >= PROBE_SAVE_MS - TICK_MS) {
      this.#savedAt = now;
      const { covered, ordered } = this.#journal;
      const state: ProbeState = {
        scope: this.#options.scope,
        savedAt: now,
        covered,
        ordered,
        nodes: shown,
        problems,
        gaps,
      };
      pipeline.addRecords(records, [this.#key, JSON.stringify(state)]);
    }
  }

  #isRoundOver(now: number, isSearching: boolean): boolean {
    if (isSearching || this.#nodes.values().some(({ prober }) => !prober.isSettled)) {
      this.#unsettledAt = now;
    }
    // If the heights differ, only later answers tell whether a node is behind or a block was on its way.
    const waitMs = this.#channels.values().some(heightsDiffer) ? GRACE_MS + ROUND_MS : TICK_MS;
    return now - this.#unsettledAt >= waitMs || now - this.#startedAt >= MAX_FIRST_ROUND_MS;
  }
}

const heightsDiffer = ({ ledgers }: Channel) =>
  new Set(ledgers.flatMap(({ tips }) => tips.at(-1)?.height || [])).size > 1;

const callName = ({ question, channel, chaincode }: Canary | ProbeAnswer) => `${question} of ${channel}/${chaincode}`;

/** What the user asked for, and a whole round did not do. */
function probeProblems({ canaries }: ProbeOptions, nodes: readonly ProbedNode[]): string[] {
  const asked = new Set(nodes.flatMap(({ answers }) => answers.map(callName)));
  const unsent = canaries.map(callName).filter((one) => !asked.has(one));
  return nodes.length === 0
    ? ['FTL found no node to probe. Check that the identity belongs to the organisation of a peer that FTL can reach.']
    : unsent.map(
        (one) => `FTL found no peer for the canary ${one}. Check both names, and that the identity may write.`,
      );
}
