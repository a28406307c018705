import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import { GoTools } from '../../interop/goTools.ts';
import { Clients } from './clients.ts';
import { Draw } from './draw.ts';
import { FaultNetwork } from './network.ts';
import { type Episode, scenarioOf } from './plan.ts';
import { durationOf, hasFailed, type Injection, type Notes, now } from './recording.ts';
import { CHANNEL, ORDERERS, organizationOf, PEERS } from './topology.ts';

/** Healthy load before the first episode. */
const BASELINE_MS = 75_000;
const MAX_REST_MS = 90_000;
const SLOW_CALL_MS = 4500;

/** Runs the episodes on a new network. The folder is saved after each episode, so an interrupted run is still usable. */
export async function record(folder: string, seed: number, episodes: readonly Episode[]): Promise<void> {
  const draw = new Draw(seed).fork();
  const [go = null] = await GoTools.all();
  const needsCouchDb = episodes.some(({ parts }) => parts.some(({ kind }) => scenarioOf(kind).program === 'couchdb'));
  const options = {
    go,
    proxiedPeers: draw.shuffled(PEERS).slice(2),
    couchDbPeer: needsCouchDb ? draw.oneOf(PEERS) : null,
  };
  await using stack = new AsyncDisposableStack();
  const network = await FaultNetwork.start(options, stack);
  const clients = stack.use(new Clients(network.context.connections));
  await clients.start(draw.fork());
  const recorder = new Recorder(folder, seed, network, clients);
  await recorder.save();
  console.log(`${now()} the load runs: ${JSON.stringify(options)}`);
  await delay(BASELINE_MS);
  for (const { parts, restMs } of episodes) {
    await Promise.all(parts.map((part) => recorder.inject(part, draw.fork())));
    await recorder.rest(restMs);
    await recorder.save();
  }
  await clients.stop();
  await recorder.save();
}

class Recorder {
  readonly #folder: string;
  readonly #seed: number;
  readonly #network: FaultNetwork;
  readonly #clients: Clients;
  readonly #loadFrom = now();
  readonly #injections: Injection[] = [];
  readonly #dropped: { readonly host: string; readonly start: number; readonly end: number }[] = [];
  #lastBlock = 0;

  constructor(folder: string, seed: number, network: FaultNetwork, clients: Clients) {
    this.#folder = folder;
    this.#seed = seed;
    this.#network = network;
    this.#clients = clients;
    mkdirSync(join(folder, 'logs'), { recursive: true });
    mkdirSync(join(folder, 'blocks'));
  }

  async inject({ kind, afterMs, durationMs }: Episode['parts'][number], draw: Draw): Promise<void> {
    await delay(afterMs);
    const [from, end] = [now(), Date.now() + durationMs];
    const steps: Injection['steps'][number][] = [];
    const note = (what: string): void => {
      steps.push({ at: now(), what });
      console.log(`${now()} ${kind}: ${what}`);
    };
    const place = await scenarioOf(kind).run({
      network: this.#network,
      clients: this.#clients,
      draw,
      note,
      hold: () => delay(Math.max(0, end - Date.now())),
      async repeat(action) {
        while (Date.now() < end) {
          await action();
        }
      },
      dropLog: (host, start, stop) => this.#dropped.push({ host, start, end: stop }),
    });
    note('undone');
    this.#injections.push({ kind, ...place, from, to: now(), steps });
  }

  /** Waits until the clients have been unharmed for this long. */
  async rest(restMs: number): Promise<void> {
    const start = Date.now();
    for (let end = start + restMs; Date.now() < Math.min(end, start + MAX_REST_MS); await delay(1000)) {
      // A node can die of a fault after it is undone. In production, a supervisor restarts it too.
      await this.#network.processes.startAll();
      const harmed = this.#clients.calls.findLast(
        (call) => call.tag === 'load' && (hasFailed(call) || durationOf(call) > SLOW_CALL_MS),
      );
      end = Math.max(end, Date.parse(harmed?.client.proposed ?? this.#loadFrom) + restMs);
    }
  }

  async save(): Promise<void> {
    await this.#saveBlocks();
    const notes: Notes = {
      seed: this.#seed,
      release: this.#network.options.go?.release ?? 'FTL',
      loadFrom: this.#loadFrom,
      nodes: [...ORDERERS, ...PEERS].map((name) => ({
        name,
        mspId: `${organizationOf(name)}MSP`,
        log: this.#saveLog(name),
      })),
      injections: this.#injections.toSorted((a, b) => a.from.localeCompare(b.from)),
      calls: this.#clients.calls.filter(({ client }) => client.done !== undefined),
    };
    writeFileSync(join(this.#folder, 'notes.json'), JSON.stringify(notes));
  }

  #saveLog(host: string): string {
    const source = this.#network.logOf(host);
    const name = `logs/${host.replace('.example.com', '')}${extname(source)}.gz`;
    let bytes = readFileSync(source);
    for (const { start, end } of this.#dropped.filter((one) => one.host === host).toReversed()) {
      bytes = Buffer.concat([bytes.subarray(0, start), bytes.subarray(end)]);
    }
    const text = String(bytes).replaceAll(this.#network.context.folder.path, '/opt/fabric');
    writeFileSync(join(this.#folder, name), gzipSync(text, { level: 1 }));
    return name;
  }

  async #saveBlocks(): Promise<void> {
    const { connections } = this.#network.context;
    const organization = connections.organization('Org1');
    const blocks = deliverBlocks({
      service: 'peer',
      client: connections.peer(organization, organization.peers[0] as PeerLayout),
      signer: connections.signer(organization, 'Admin'),
      channelId: CHANNEL,
      from: this.#lastBlock,
      to: 'newest',
    });
    for await (const { number, bytes } of blocks) {
      writeFileSync(join(this.#folder, 'blocks', `${CHANNEL}_${number}.block`), bytes);
      this.#lastBlock = number;
    }
  }
}
