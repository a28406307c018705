import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { inspect } from 'node:util';
import { gzipSync } from 'node:zlib';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import { GoTools } from '../../interop/goTools.ts';
import { Clients } from './clients.ts';
import { Draw } from './draw.ts';
import { FaultNetwork } from './network.ts';
import { type Episode, scenarioOf } from './plan.ts';
import { type SaveSent, startMemberServer } from './production/memberServer.ts';
import { durationOf, hasFailed, type Injection, METRICS_FILE, type Notes, now } from './recording.ts';
import { Scraper } from './scraper.ts';
import { type Consensus, COUCHDB_PEER, nodesOf, organizationOf, PEERS } from './topology.ts';

/** Healthy load before the first episode. */
const BASELINE_MS = 90_000;
/** Healthy load after the last episode, in which watching servers can still send notifications about it. */
const LAST_NOTIFICATIONS_MS = 30_000;
const MAX_REST_MS = 110_000;
const SLOW_CALL_MS = 4500;

/**
 * Runs the episodes on a new network. The folder is saved after each episode, so an interrupted run is still usable.
 * @param checkouts the folders of the checkouts whose servers watch the production network, by name
 */
export async function record(
  folder: string,
  seed: number,
  episodes: readonly Episode[],
  production: Consensus | null,
  checkouts: ReadonlyMap<string, string> = new Map(),
): Promise<void> {
  const draw = new Draw(seed).fork();
  const [go = null] = await GoTools.all();
  const needsCouchDb = episodes.some(({ parts }) => parts.some(({ kind }) => scenarioOf(kind).program === 'couchdb'));
  const options = {
    go,
    production,
    proxiedPeers: draw.shuffled(PEERS).slice(2),
    couchDbPeer: needsCouchDb ? draw.oneOf(PEERS) : null,
    ...(production !== null && { proxiedPeers: [], couchDbPeer: COUCHDB_PEER }),
  };
  await using stack = new AsyncDisposableStack();
  const network = await FaultNetwork.start(options, stack);
  const clients = stack.use(new Clients(network.context.connections));
  await clients.createAssets();
  if (production !== null) {
    await network.createIndex();
  }
  const savers = await Promise.all([...checkouts].map((checkout) => startMemberServer(checkout, network, stack)));
  clients.startLoad(draw.fork(), production !== null);
  using recorder = new Recorder(folder, seed, network, clients, savers);
  await recorder.save();
  console.log(`${now()} the load runs: ${JSON.stringify(options)}`);
  await delay(BASELINE_MS);
  for (const { parts, restMs, pauseMs = 0 } of episodes) {
    await Promise.all(parts.map((part) => recorder.inject(part, draw.fork())));
    const isFinal = parts.some(({ kind }) => scenarioOf(kind).isFinal === true);
    if (isFinal || (!(await recorder.rest(restMs)) && production !== null)) {
      console.log(`${now()} the network does not recover, so the recording ends`);
      break;
    }
    await Promise.all([recorder.save(), delay(pauseMs)]);
  }
  await delay(checkouts.size > 0 ? LAST_NOTIFICATIONS_MS : 0);
  await clients.stop();
  await recorder.save();
}

class Recorder implements Disposable {
  readonly #folder: string;
  readonly #seed: number;
  readonly #network: FaultNetwork;
  readonly #clients: Clients;
  readonly #savers: readonly SaveSent[];
  readonly #loadFrom = now();
  readonly #injections: Injection[] = [];
  readonly #dropped: { readonly host: string; readonly start: number; readonly end: number }[] = [];
  readonly #lastBlocks = new Map<string, number>();
  readonly #scraper: Scraper;

  constructor(folder: string, seed: number, network: FaultNetwork, clients: Clients, savers: readonly SaveSent[]) {
    this.#folder = folder;
    this.#seed = seed;
    this.#network = network;
    this.#clients = clients;
    this.#savers = savers;
    this.#scraper = new Scraper(network.context.layout);
    mkdirSync(join(folder, 'logs'), { recursive: true });
    mkdirSync(join(folder, 'blocks'));
    mkdirSync(join(folder, 'chaincode-logs'));
  }

  [Symbol.dispose](): void {
    this.#scraper[Symbol.dispose]();
  }

  async inject({ kind, afterMs, durationMs }: Episode['parts'][number], draw: Draw): Promise<void> {
    await delay(afterMs);
    const [from, end] = [now(), Date.now() + durationMs];
    const steps: Injection['steps'][number][] = [];
    const note = (what: string): void => {
      steps.push({ at: now(), what });
      console.log(`${now()} ${kind}: ${what}`);
      if (scenarioOf(kind).isFinal === true) {
        // No peer may be left to deliver the blocks at the end.
        void this.#saveLedgers();
      }
    };
    const place = await scenarioOf(kind)
      .run({
        network: this.#network,
        clients: this.#clients,
        draw,
        note,
        durationMs,
        hold: () => delay(Math.max(0, end - Date.now())),
        async repeat(action) {
          while (Date.now() < end) {
            await action();
          }
        },
        dropLog: (host, start, stop) => this.#dropped.push({ host, start, end: stop }),
      })
      .catch((error: unknown) => {
        note(`the scenario failed: ${inspect(error)}`);
        return { node: null };
      });
    note(scenarioOf(kind).isFinal === true ? 'the recording ends' : 'undone');
    this.#injections.push({ kind, ...place, from, to: now(), steps });
  }

  /** Waits until the clients have been unharmed for this long, and returns whether that happened. */
  async rest(restMs: number): Promise<boolean> {
    const start = Date.now();
    let end = start + restMs;
    for (; Date.now() < Math.min(end, start + MAX_REST_MS); await delay(1000)) {
      // A node can die of a fault after it is undone. In production, a supervisor restarts it too.
      await this.#network.processes.startAll().catch(console.log);
      const harmed = this.#clients.calls.findLast(
        (call) => call.tag === 'load' && (hasFailed(call) || durationOf(call) > SLOW_CALL_MS),
      );
      end = Math.max(end, Date.parse(harmed === undefined ? this.#loadFrom : (harmed.client.done ?? now())) + restMs);
    }
    return Date.now() >= end;
  }

  async save(): Promise<void> {
    const { layout } = this.#network.context;
    await this.#saveLedgers();
    this.#savers.forEach((save) => save(this.#folder));
    writeFileSync(join(this.#folder, METRICS_FILE), gzipSync(this.#scraper.dump(), { level: 1 }));
    for (const service of this.#network.packageIds.keys()) {
      this.#saveLog(service, 'chaincode-logs', this.#network.processes.plan(service).log);
    }
    const notes: Notes = {
      seed: this.#seed,
      release: this.#network.options.go?.release ?? 'FTL',
      loadFrom: this.#loadFrom,
      nodes: nodesOf(layout).map(({ host: name }) => ({
        name,
        mspId: `${organizationOf(name)}MSP`,
        log: this.#saveLog(name, 'logs', this.#network.logOf(name)),
      })),
      injections: this.#injections.toSorted((a, b) => a.from.localeCompare(b.from)),
      calls: this.#clients.calls.filter(({ client }) => client.done !== undefined),
    };
    writeFileSync(join(this.#folder, 'notes.json'), JSON.stringify(notes));
  }

  #saveLog(host: string, subfolder: string, source: string): string {
    const name = `${subfolder}/${host.replace('.example.com', '')}${extname(source)}.gz`;
    let bytes = readFileSync(source);
    for (const { start, end } of this.#dropped.filter((one) => one.host === host).toReversed()) {
      bytes = Buffer.concat([bytes.subarray(0, start), bytes.subarray(end)]);
    }
    const text = String(bytes).replaceAll(this.#network.context.folder.path, '/opt/fabric');
    writeFileSync(join(this.#folder, name), gzipSync(text, { level: 1 }));
    return name;
  }

  async #saveLedgers(): Promise<void> {
    const { channels } = this.#network.context.layout;
    await Promise.all(channels.map(({ name }) => this.#saveBlocks(name).catch(console.log)));
  }

  async #saveBlocks(channelId: string): Promise<void> {
    const { connections } = this.#network.context;
    const organization = connections.organization('Org1');
    const blocks = deliverBlocks({
      service: 'peer',
      client: connections.peer(organization, organization.peers[0] as PeerLayout),
      signer: connections.signer(organization, 'Admin'),
      channelId,
      from: this.#lastBlocks.get(channelId) ?? 0,
      to: 'newest',
    });
    for await (const { number, bytes } of blocks) {
      writeFileSync(join(this.#folder, 'blocks', `${channelId}_${number}.block`), bytes);
      this.#lastBlocks.set(channelId, number);
    }
  }
}
