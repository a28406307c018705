import { sleep } from '#base/clock.ts';
import { untilTick } from '#base/ticks.ts';
import { compareText } from '#base/compareText.ts';
import type { FoundNode } from '#trace/checkpoints/inventory.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { DELIVER_DEFAULTS, DeliverSource } from '../../deliver/deliverSource.ts';
import { type DeliverTarget, targetName } from '../../deliver/targets.ts';
import { DELIVER_TEXTS } from '../../deliver/texts.ts';
import type { ContainerContext } from '../containerContext.ts';
import type { ContainerNode } from '../containerNode.ts';
import { problemOf } from '../failure.ts';
import type { FollowedPeer } from '../followedContainer.ts';
import { LedgerIntake } from './ledgerIntake.ts';
import { PeerFiles } from './peerFiles.ts';
import { peerTarget } from './peerTarget.ts';

interface PeerBlocks {
  readonly peer: FollowedPeer;
  readonly files: PeerFiles;
  hasLooked: boolean;
  /** Set only while the peer's files cannot be read. `basis` changes when the inputs of `target` change. */
  pull?: { readonly basis: string; readonly target?: DeliverTarget; readonly lack?: Text } | undefined;
}

/** A ledger is read when the log shows a block, and otherwise once in this many rounds. With many peers, the interval grows. */
const MIN_ROUNDS = 5;
/** The first inventory waits at most this long for a large ledger. */
const SEARCH_MS = 3000;

/** Reads the blocks of each peer from its files, or else pulls them. */
export class ContainerBlocks {
  readonly #context: ContainerContext;
  readonly #intake: LedgerIntake;
  readonly #deliver: DeliverSource;
  readonly #stop = new AbortController();
  readonly #running: Promise<void>;
  #peers = new Map<ContainerNode, PeerBlocks>();
  #wake = new AbortController();
  #isLooking = false;
  #round = 0;

  constructor(context: ContainerContext) {
    this.#context = context;
    this.#intake = new LedgerIntake(context);
    const channelsMs = 10 * context.options.discoverMs;
    this.#deliver = new DeliverSource({ ...DELIVER_DEFAULTS, channelsMs, targets: [] }, context);
    this.#deliver.start();
    this.#running = this.#run(this.#stop.signal);
  }

  setPeers(peers: readonly FollowedPeer[]): void {
    const blocksOf = (peer: FollowedPeer): PeerBlocks =>
      this.#peers.get(peer.node) ?? { peer, files: new PeerFiles(peer, this.#intake, this.#context), hasLooked: false };
    this.#peers = new Map(peers.map((peer) => [peer.node, blocksOf(peer)]));
    this.#wake.abort();
  }

  readAll(): void {
    this.#round = 0;
    this.#wake.abort();
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    this.#wake.abort();
    await Promise.all([this.#running, this.#deliver.stop()]);
  }

  get hasSearched(): boolean {
    return (
      (this.#hasLooked && this.#deliver.hasSearched) || this.#context.clock() - this.#context.startedAt > SEARCH_MS
    );
  }

  get caughtUp(): boolean {
    return !this.#isLooking && !this.#wake.signal.aborted && this.#deliver.caughtUp;
  }

  get hasOldBlocks(): boolean {
    return !this.#hasLooked || this.#deliver.hasOldBlocks;
  }

  /** Whether blocks arrive live. If not, they may be late or missing, so a transaction without a block must not count as lost. */
  get hasLiveBlocks(): boolean {
    return (
      this.#deliver.hasLiveBlocks &&
      this.#peers.values().every(({ peer, pull }) => pull?.target !== undefined || !peer.host.isRunning)
    );
  }

  /** Returns a function that adds the channels of a node, and the reasons why its blocks are missing. */
  describer(): (node: ContainerNode, found: FoundNode) => FoundNode {
    const pulled = this.#pulled();
    return (node, found) => {
      const one = this.#peers.get(node);
      if (one === undefined) {
        return found;
      }
      const { files, pull, hasLooked } = one;
      const told = pull?.target && pulled.get(targetName(pull.target));
      const { channels } = told ?? files;
      const isEmpty = hasLooked && !files.isUnreadable && !files.hasHadChannel;
      const reasons = [files.failure.text, pull?.lack].filter((text) => text !== undefined);
      const blocks = told
        ? told.lacks.blocks && (found.isCut ? found.lacks.metrics : told.lacks.blocks)
        : reasons.length > 1
          ? paragraph(...reasons)
          : (reasons[0] ?? (isEmpty && DELIVER_TEXTS.noChannelYet({ address: found.name })));
      const hasNoChannel = !told && reasons.length === 0 && isEmpty;
      return {
        ...found,
        channels,
        ...(hasNoChannel && { hasNoChannel }),
        lacks: { ...found.lacks, ...(blocks && { blocks }) },
      };
    };
  }

  get #hasLooked(): boolean {
    return this.#peers.values().every(({ hasLooked }) => hasLooked);
  }

  #pulled(): Map<string, FoundNode> {
    return new Map(this.#deliver.nodes().map((node) => [node.id, node]));
  }

  async #run(signal: AbortSignal): Promise<void> {
    let targets: DeliverTarget[] = [];
    while (!signal.aborted) {
      this.#wake = new AbortController();
      this.#isLooking = true;
      const isThorough = this.#round++ % Math.max(MIN_ROUNDS, this.#peers.size) === 0;
      const peers = [...this.#peers.values()];
      // Read the peers one after another, so that each channel's blocks are decoded in order.
      for (const one of peers.values().filter(() => !signal.aborted)) {
        await one.files.look(isThorough, signal);
        one.pull = one.files.isUnreadable && one.peer.host.isRunning ? await this.#pullOf(one, isThorough) : undefined;
      }
      const before = targets;
      targets = peers.flatMap(({ pull }) => pull?.target ?? []);
      if (targets.length !== before.length || targets.some((target, index) => target !== before[index])) {
        this.#deliver.setTargets(byOrganization(targets));
      }
      peers.forEach((one) => (one.hasLooked = true));
      this.#isLooking = false;
      await sleep(untilTick(this.#context.options.discoverMs), this.#wake.signal);
    }
  }

  /** A failing target is rebuilt, because the wallet or the certificates may have been replaced. */
  async #pullOf({ peer, pull }: PeerBlocks, mayRetry: boolean): Promise<PeerBlocks['pull']> {
    const basis = `${peer.host.container.run?.startedAt} ${peer.host.writers.identityOf(peer.node).id}`;
    const fails = () =>
      pull?.target === undefined || this.#pulled().get(targetName(pull.target))?.lacks.blocks !== undefined;
    if (pull?.basis === basis && !(mayRetry && fails())) {
      return pull;
    }
    try {
      return { basis, target: await peerTarget(peer, this.#context) };
    } catch (error) {
      return { basis, lack: problemOf(error) };
    }
  }
}

/** Makes an organisation's peers fallbacks of each other, so that each channel is pulled from only one of them. */
function byOrganization(targets: readonly DeliverTarget[]): DeliverTarget[] {
  const sorted = targets.toSorted((a, b) => compareText(targetName(a), targetName(b)));
  return Array.from(Map.groupBy(sorted, ({ mspId }) => mspId).values(), ([first, ...fallbacks]) => ({
    ...first!,
    fallbacks,
  }));
}
