import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { HOST } from '#localnet/ports.ts';
import type { GoTools } from '../../interop/goTools.ts';
import { until } from '../../interop/until.ts';
import { Draw } from '../faults/draw.ts';
import { FaultNetwork } from '../faults/network.ts';
import { CHANNEL, ORDERERS, ORGANIZATIONS, PEERS } from '../faults/topology.ts';
import { Administrators, ALL_SIGNERS, type Refusal } from './administrators.ts';
import { Applications } from './applications.ts';
import { BATCH_TIMEOUT, CONSENSUS, edited, type Tree } from './configJson.ts';
import { COMMITTED, DEFINITION_CASES, type DefinitionCase, definitionFlags, TERMS } from './definitions.ts';
import { Material } from './material.ts';
import { BLOCKS_FOLDER, type Truth, TRUTH_FILE } from './truth.ts';
import { type UpdateCase, updateCases } from './updates.ts';

const NODES = [...ORDERERS, ...PEERS];
const ENVELOPES = ['envelope.pb', 'envelope.json'];
const UNSIGNED_FORMS = [...ENVELOPES, 'update.pb', 'update.json', 'modified.pb', 'modified.json'];
const COLLECTIONS_FILE = 'collections.json';
const HISTORY_ROUNDS = 8;
/** A change has reached all nodes after this time. */
const SETTLE_MS = 1200;
/** With these settings, a restarted network works again within seconds. */
const QUICK_ORDERING = { [BATCH_TIMEOUT]: '200ms', [`${CONSENSUS}.metadata.options.tick_interval`]: '100ms' };
const QUICK_DISCOVERY = {
  CORE_PEER_GOSSIP_REQUESTSTATEINFOINTERVAL: '500ms',
  CORE_PEER_GOSSIP_PUBLISHSTATEINFOINTERVAL: '500ms',
  CORE_PEER_GOSSIP_RECONNECTINTERVAL: '500ms',
  CORE_PEER_GOSSIP_ALIVETIMEINTERVAL: '1s',
};

/** Runs the cases on a new network, and saves each in a folder of its own. */
export async function record(go: GoTools, folder: string, seed: number, only: RegExp): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const dead = stack.use(createServer((socket) => socket.destroy()).listen(0, HOST));
  await once(dead, 'listening');
  const network = await FaultNetwork.start({ go, proxiedPeers: [], couchDbPeer: null, production: null }, stack);
  const { connections } = network.context;
  const trial = new Trial(network, new Administrators(go, network), stack.use(new Applications(connections)));
  const material = new Material(await trial.createBaseline(), connections, (dead.address() as AddressInfo).port);
  const draws = new Draw(seed);
  for (const [name, one] of draws.shuffled(Object.entries({ ...updateCases(material), ...DEFINITION_CASES }))) {
    const [path, draw] = [join(folder, name), draws.fork()];
    if (!only.test(name) || existsSync(join(path, TRUTH_FILE))) {
      continue;
    }
    rmSync(path, { recursive: true, force: true });
    mkdirSync(join(path, BLOCKS_FOLDER), { recursive: true });
    await trial.restoreBaseline();
    try {
      const truth = await ('edits' in one ? trial.update(one, path, draw) : trial.define(one, path));
      writeFileSync(join(path, TRUTH_FILE), JSON.stringify(truth, null, 2));
      console.log(`${name}: ${truth.acceptance}, ${truth.refusal ?? truth.harm[0] ?? 'no harm'}`);
    } catch (error) {
      console.log(`${name} was not recorded:`, error);
      process.exitCode = 1;
    }
  }
}

/** Applies changes to a network. It undoes them from a backup, because some changes cannot be reversed. */
class Trial {
  readonly #network: FaultNetwork;
  readonly #admins: Administrators;
  readonly #applications: Applications;
  #baseline: Tree = {};
  #isChanged = true;

  constructor(network: FaultNetwork, admins: Administrators, applications: Applications) {
    this.#network = network;
    this.#admins = admins;
    this.#applications = applications;
  }

  /** Creates the history with which each case starts, and returns its configuration. */
  async createBaseline(): Promise<Tree> {
    const { processes, context } = this.#network;
    this.#baseline = await this.#configure(await this.#admins.config(), QUICK_ORDERING);
    assertAccepted(await this.#admins.define(this.#flags(COMMITTED)));
    for (let count = 0; count < HISTORY_ROUNDS; count++) {
      await this.#untilHealthy();
    }
    await processes.kill(...NODES);
    for (const host of NODES) {
      const [{ data }, plan] = [context.folder.node(host), processes.plan(host)];
      cpSync(data, `${data}.backup`, { recursive: true });
      processes.add({ ...plan, environment: { ...plan.environment, ...QUICK_DISCOVERY } });
    }
    return this.#baseline;
  }

  async restoreBaseline(): Promise<void> {
    const { processes, context } = this.#network;
    if (this.#isChanged) {
      await processes.kill(...NODES);
      for (const { data } of NODES.map((host) => context.folder.node(host))) {
        rmSync(data, { recursive: true });
        cpSync(`${data}.backup`, data, { recursive: true });
      }
      await processes.startAll();
      await this.#untilHealthy();
    }
    this.#isChanged = true;
  }

  async update({ edits, signers, before, isStale }: UpdateCase, path: string, draw: Draw): Promise<Truth> {
    const admins = this.#admins;
    const current = before === undefined ? this.#baseline : await this.#configure(this.#baseline, before);
    const failedBefore = new Set(before === undefined ? [] : (await this.#applications.round(2)).map(actionOf));
    const original = isStale ? this.#baseline : current;
    const signed = signers ?? draw.oneOf([ALL_SIGNERS, []]);
    const file = draw.oneOf(signed.length > 0 ? ENVELOPES : UNSIGNED_FORMS);
    await admins.prepare(original, edited(original, edits));
    await admins.sign(signed);
    writeFileSync(join(path, file), readFileSync(admins.file(file)));
    await this.#saveBlocks(path);
    const outcome = await this.#apply(
      () => admins.send(),
      () => admins.sign(ALL_SIGNERS.filter((name) => !signed.includes(name))).then(() => admins.send()),
    );
    const harm = outcome.harm.filter((failure) => !failedBefore.has(actionOf(failure)));
    if (outcome.refusal === null && harm.length === 0) {
      harm.push(...(await this.#harmToAdministrators(current)));
    }
    this.#isChanged = outcome.refusal === null || before !== undefined;
    return { ...outcome, harm, args: [file] };
  }

  async define(definition: DefinitionCase, path: string): Promise<Truth> {
    const [admins, flags] = [this.#admins, this.#flags(definition)];
    const { approvers = ORGANIZATIONS } = definition;
    const others = ORGANIZATIONS.filter((name) => !approvers.includes(name));
    cpSync(admins.file(COLLECTIONS_FILE), join(path, COLLECTIONS_FILE));
    const isApproved = (await admins.approve(flags, approvers)) === null;
    await this.#saveBlocks(path);
    const outcome = await this.#apply(
      () => admins.commit(flags, approvers),
      () => admins.define(flags, others),
    );
    this.#isChanged = isApproved || outcome.refusal === null;
    return { ...outcome, args: definitionFlags(definition, COLLECTIONS_FILE) };
  }

  /** Sends a change while the applications work. */
  async #apply(asItIs: () => Promise<Refusal>, signedByAll: () => Promise<Refusal>): Promise<Omit<Truth, 'args'>> {
    const load: Promise<unknown>[] = [];
    const underLoad = (send: () => Promise<Refusal>): Promise<Refusal> => {
      load.push(this.#applications.round());
      return send();
    };
    const first = await underLoad(asItIs);
    if (first?.includes('SERVICE_UNAVAILABLE') === true) {
      throw new Error(`the orderer did not judge the change: ${first}`);
    }
    const refusal = first === null ? null : await underLoad(signedByAll);
    await Promise.all([...load, delay(refusal === null ? SETTLE_MS : 0)]);
    if (refusal !== null) {
      return { acceptance: 'refused', refusal, harm: [] };
    }
    const harm = await this.#applications.round(2);
    return { acceptance: first === null ? 'accepted' : 'needs_signatures', refusal, harm };
  }

  /** Tests whether the administrators together can still define a chaincode and reverse the update. */
  async #harmToAdministrators(previous: Tree): Promise<string[]> {
    const refusals = [
      await this.#admins.define(this.#flags({})),
      await this.#admins.update(await this.#admins.config(), previous),
    ];
    return refusals.flatMap((refusal) => (refusal === null ? [] : [`administrators: ${refusal}`]));
  }

  async #configure(current: Tree, edits: Tree): Promise<Tree> {
    assertAccepted(await this.#admins.update(current, edited(current, edits)));
    await delay(SETTLE_MS);
    return this.#admins.config();
  }

  #flags(definition: DefinitionCase): string[] {
    const file = this.#admins.file(COLLECTIONS_FILE);
    writeFileSync(file, JSON.stringify(definition.collections ?? [TERMS]));
    return definitionFlags(definition, file);
  }

  #untilHealthy(): Promise<void> {
    return until(
      'all applications work',
      async () => {
        await this.#applications.reachEndorsers();
        assertAccepted((await this.#applications.round())[0] ?? null);
        return true;
      },
      60_000,
      400,
    );
  }

  #saveBlocks(path: string): Promise<void> {
    return this.#network.administer(async (connections) => {
      const organization = connections.organization('Org1');
      const blocks = deliverBlocks({
        service: 'peer',
        client: connections.peer(organization, organization.peers[0]!),
        signer: connections.signer(organization, 'Admin'),
        channelId: CHANNEL,
        from: 0,
        to: 'newest',
      });
      for await (const { number, bytes } of blocks) {
        writeFileSync(join(path, BLOCKS_FOLDER, `${CHANNEL}_${number}.block`), bytes);
      }
    });
  }
}

const actionOf = (failure: string): string => failure.slice(0, failure.indexOf(':'));

function assertAccepted(refusal: Refusal): void {
  if (refusal !== null) {
    throw new Error(refusal);
  }
}
