import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { isFabricNode } from '#trace/checkpoints/foundNodes.ts';
import type { FoundNode } from '#trace/checkpoints/inventory.ts';
import type { Text } from '#trace/texts/text.ts';
import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import { LONG_LINE_HEAD } from '../sources/lineSplitter.ts';
import { ChaincodeOutput } from './chaincodeOutput.ts';
import { CONTAINER_KEY_PREFIX, type ContainerContext } from './containerContext.ts';
import { packageIdOf } from './containerKind.ts';
import type { ContainerNode, PeerLedger } from './containerNode.ts';
import { LogFollower, type LogSink } from './logFollower.ts';
import { LogPosition, positionAt } from './logPosition.ts';
import { LogWriters, Writers } from './logWriters.ts';
import { findOperations, type Operations } from './operations.ts';
import type { Container } from './platform.ts';
import { SECRET_VARIABLES } from './services.ts';
import { TEXTS } from './texts.ts';

const Checkpoint = z.object({
  position: LogPosition.nullable(),
  writers: Writers.optional(),
  decoder: z.unknown().optional(),
  isDecodable: z.boolean().optional(),
});

/** How long to wait for the last lines of a removed container. */
const DRAIN_MS = 10_000;
/** Channel names from a log must match this pattern, because they become part of a file path. */
const CHANNEL = /^[a-z][a-z\d.-]{0,248}$/;
const MAX_CHANNELS = 1000;

export interface FollowedPeer {
  readonly host: FollowedContainer;
  readonly node: ContainerNode;
  readonly ledger: PeerLedger;
}

/** A container of the network, from its discovery to its removal. */
export class FollowedContainer {
  container: Container;
  /** The peer that this CouchDB or chaincode container serves. */
  served: FollowedPeer | undefined;
  /** How many records of its log were about blocks, and of which channels. */
  blockRecords = 0;
  readonly channels = new Set<string>();
  /** How often the platform was reached again after an outage. */
  reconnections = 0;
  readonly nodes: readonly ContainerNode[];
  readonly log: LogFollower;
  readonly writers: LogWriters;
  readonly #context: ContainerContext;
  readonly #key: string;
  readonly #operations = new Map<ContainerNode, Operations>();
  readonly #stop = new AbortController();
  readonly #sink: LogSink | null;
  readonly #running: Promise<void>;
  /** Undefined until a line shows whether the format of its log has all the fields that records need. */
  #isDecodable: boolean | undefined;

  constructor(container: Container, nodes: readonly ContainerNode[], context: ContainerContext, served?: FollowedPeer) {
    this.served = served;
    this.container = container;
    this.nodes = nodes;
    this.#context = context;
    this.#key = `${CONTAINER_KEY_PREFIX}log:${container.id}`;
    const saved = Checkpoint.safeParse(tryParseJson(context.checkpoints.get(this.#key) ?? '')).data;
    const start = context.options.start === 'end' ? positionAt(context.followedSince ?? context.startedAt) : null;
    this.#isDecodable = saved?.isDecodable;
    this.writers = new LogWriters(nodes, saved?.writers);
    this.log = new LogFollower(container, saved?.position ?? start, context);
    context.pipeline.secrets.add(SECRET_VARIABLES.map((name) => container.variable(name)));
    const { kind } = nodes[0]!;
    this.#sink =
      kind === 'peer' || kind === 'orderer'
        ? this.#decodingSink(saved?.decoder)
        : this.#serviceSink(kind, saved?.decoder);
    this.#running = this.#sink === null ? Promise.resolve() : this.log.run(this.#sink, this.#stop.signal);
  }

  get hasFabricNodes(): boolean {
    return this.nodes.some(isFabricNode);
  }

  get peers(): FollowedPeer[] {
    return this.nodes.flatMap((node) => (node.ledger ? { host: this, node, ledger: node.ledger } : []));
  }

  get caughtUp(): boolean {
    return this.#sink === null || this.log.caughtUp;
  }

  /** False while the container's log may still reveal an identity that its settings did not. */
  get isIdentified(): boolean {
    return (
      this.nodes.every((node) => !isFabricNode(node) || this.writers.identityOf(node).msp !== null) ||
      this.log.hasCaughtUp
    );
  }

  get isRunning(): boolean {
    return this.container.run?.exit === null;
  }

  async update(container: Container, wasBlind: boolean): Promise<void> {
    const isNewRun = container.run?.startedAt !== this.container.run?.startedAt;
    this.container = container;
    this.reconnections += Number(wasBlind);
    this.log.update(container, wasBlind);
    // A stopped node keeps its address, so that it is seen to be unreachable.
    for (const node of this.isRunning ? this.nodes : []) {
      if (isNewRun || wasBlind || this.#operations.get(node)?.url === undefined) {
        this.#operations.set(node, await findOperations(this.#context.platform, container, node));
      }
    }
  }

  /** @param outage the reasons why the container's log and its ports are currently unreachable */
  found(node: ContainerNode, outage: Partial<Record<'log' | 'ports', Text | undefined>> = {}): FoundNode {
    const { name, image } = this.container;
    const { url, lack: own }: Operations = this.#operations.get(node) ?? {};
    const authority = node.operations?.authority;
    const tunnel = node.operations && this.#context.platform.tunnelOf?.(this.container, node.operations.port);
    // A pod that has ended has no tunnel, so the tunnel's problem is ignored.
    const cut = node.operations && (outage.ports ?? (this.isRunning ? tunnel?.problem : undefined));
    const lack = cut ?? own;
    const format = this.#isDecodable === false ? TEXTS.badFormat() : undefined;
    const log = this.#sink === null ? TEXTS.notKept() : (outage.log ?? this.log.failure.text ?? format);
    return {
      ...this.writers.identityOf(node),
      container: { name, image, isRunning: this.isRunning },
      ...(url !== undefined && { operations: url }),
      ...(url !== undefined && authority !== undefined && { operationsAuthority: authority }),
      ...(tunnel && { forwardedTo: tunnel.to }),
      ...(cut && { isCut: true }),
      channels: [],
      lacks: { ...(log && { log }), ...(lack && { metrics: lack }) },
    };
  }

  /** Reads the last lines, and empties the checkpoint, because the container ID is never reused. */
  async remove(): Promise<void> {
    const timer = setTimeout(() => this.#stop.abort(), DRAIN_MS);
    this.log.remove();
    await this.#running;
    clearTimeout(timer);
    this.#sink?.flush();
    this.#context.pipeline.addRecords([], [this.#key, '']);
  }

  stop(): Promise<void> {
    this.#stop.abort();
    this.log.remove();
    return this.#running;
  }

  #decodingSink(snapshot: unknown): LogSink {
    const { pipeline, options } = this.#context;
    const intake = pipeline.openStream({
      key: this.#key,
      name: this.nodes.length === 1 ? this.nodes[0]!.name : this.container.workload,
      snapshot,
      file: () => this.container.name,
      position: () => ({
        position: this.log.position,
        writers: this.writers.snapshot(),
        isDecodable: this.#isDecodable,
      }),
      lineNumber: () => 0,
      observe: (_line, { records, dead }) => {
        if (dead?.code === 'bad_format') {
          this.#isDecodable ??= false;
        }
        records.forEach((record) => this.#note(record));
      },
    });
    intake.releaseLater();
    return {
      line: ({ text }) =>
        text.length > options.maxLineBytes
          ? intake.tooLong(Buffer.from(text.slice(0, LONG_LINE_HEAD)), Buffer.byteLength(text), 0)
          : intake.text(text, undefined),
      endChunk: () => intake.endChunk(),
      flush: () => intake.flush(),
    };
  }

  #note(record: TraceRecord): void {
    this.#isDecodable = true;
    const identity = this.writers.note(record);
    if (identity !== undefined) {
      this.#context.pipeline.addToLine(identity);
    }
    const { block, channel } = record.ftl;
    if (block !== undefined && channel !== undefined) {
      this.blockRecords++;
      if (!this.channels.has(channel) && this.channels.size < MAX_CHANNELS && CHANNEL.test(channel)) {
        this.channels.add(channel);
      }
    }
  }

  /** A service's lines are kept as raw logs, and only a chaincode's last words become records. Returns null if raw logs are off. */
  #serviceSink(kind: 'ca' | 'couchdb' | 'chaincode', snapshot: unknown): LogSink | null {
    const { pipeline } = this.#context;
    const chaincode = packageIdOf(this.container)?.split(':')[0];
    const servedPeer = () => this.served?.host.writers.identityOf(this.served.node);
    const peer = servedPeer()?.name;
    const kept = pipeline.lines?.open(
      {
        name: this.container.workload,
        kind,
        ...(chaincode !== undefined && { chaincode }),
        ...(peer !== undefined && { peer }),
      },
      snapshot,
    );
    if (kept === undefined) {
      return null;
    }
    const { name, workload } = this.container;
    const output = kind === 'chaincode' ? new ChaincodeOutput(name, chaincode || workload) : undefined;
    const records: StoredRecord[] = [];
    return {
      line: ({ text, time }) => {
        const at = Date.parse(time);
        kept.line(text, at);
        records.push(...(output?.line(text, at, servedPeer) ?? []));
      },
      endChunk: () =>
        pipeline.addRecords(records.splice(0), [
          this.#key,
          JSON.stringify({ position: this.log.position, decoder: kept.snapshot() }),
        ]),
      flush: () => undefined,
    };
  }
}
