import pLimit from 'p-limit';
import type { Registry } from 'prom-client';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { ServerContext } from '../context.ts';
import { ApiProblem } from '../http/problems.ts';
import { isBound } from '#trace/visibility.ts';
import type { Principal } from '../http/principal.ts';
import type { NetworkApi, SeenNetwork } from './networkApi.ts';
import { withoutContentsRight } from './withoutContentsRight.ts';

const TEXTS = defineTexts('servedNetworks', {
  starting: ['It is starting.', '它正在启动。'],
  noneUnnamed: ['There is no network without a name.', '没有未命名的网络。'],
  noneNamed: ['There is no network “{name}”.', '没有名为“{name}”的网络。'],
  noVisibleUnnamed: ['There is no network without a name that you may see.', '没有您可查看的未命名网络。'],
  noVisibleNamed: ['There is no network “{name}” that you may see.', '没有您可查看的名为“{name}”的网络。'],
  visibleAt: ['The networks that you may see are at {addresses}.', '您可查看的网络地址：{addresses}。'],
  networksAt: ['The networks are at {addresses}.', '可用的网络地址：{addresses}。'],
});

export interface NetworkName {
  /** Lower-case letters, digits and hyphens; null for the unnamed network. */
  readonly name: string | null;
  /** The display name; null for the unnamed network. */
  readonly title: string | null;
}

/** A network that this server is configured to serve. */
export interface ServedNetwork<Api extends SeenNetwork = SeenNetwork> extends NetworkName {
  /** Null until the network has started. */
  readonly api: Api | null;
  /** Why it has not started; null if it has, or while the first attempt is running. */
  readonly problem: Text | null;
  /** The network has no API because it was created again and is getting a new store, which is not a fault. */
  readonly isRenewing?: boolean;
}

export const STARTING = TEXTS.starting();

/** The address of a network's pages and API, without a slash at the end. */
export const addressOf = ({ name }: Pick<NetworkName, 'name'>): string => (name === null ? '' : `/networks/${name}`);

/** The networks that a user may see. Other networks appear not to exist. */
export interface NetworkList {
  readonly all: readonly ServedNetwork[];
  /** The registries of all networks and of their collectors; none for users who see only a part. */
  readonly registries: readonly Registry[];
  /** @throws ApiProblem `network_not_found`, `network_unavailable` */
  running(name: string | null): SeenNetwork;
}

/** The context for handlers that cover all networks. */
export interface FleetContext extends ServerContext {
  readonly networks: NetworkList;
}

/** The networks of this server, each with its own store. A network can start later than the server. */
export class ServedNetworks {
  /** Several networks are read at once, so that an unresponsive network does not hold up the others. */
  readonly figureTurns = pLimit(4);
  readonly #networks: Map<string | null, ServedNetwork<NetworkApi>>;
  #isStarted = false;

  constructor(networks: readonly NetworkName[]) {
    this.#networks = new Map(networks.map(({ name, title }) => [name, { name, title, api: null, problem: null }]));
  }

  get all(): readonly ServedNetwork<NetworkApi>[] {
    return [...this.#networks.values()];
  }

  get hasNamed(): boolean {
    return this.all.some(({ name }) => name !== null);
  }

  get unnamed(): ServedNetwork | null {
    return this.#networks.get(null) ?? null;
  }

  /** The registries of all networks and of their collectors. */
  get registries(): Registry[] {
    return this.all.flatMap(({ api }) =>
      api === null ? [] : [api.collectorRegistry ?? [], api.context.metrics.registry].flat(),
    );
  }

  open(name: string | null, api: NetworkApi): void {
    this.#set(name, { api, problem: null, isRenewing: false });
    if (this.#isStarted) {
      api.start();
    }
  }

  /** @param problem without paths and secrets, because the API shows it */
  fail(name: string | null, problem: Text, isRenewing = false): void {
    this.#set(name, { api: null, problem, isRenewing });
  }

  running(name: string | null): SeenNetwork {
    return runningIn(this.all, name);
  }

  /** The networks as the principal sees them. */
  seenBy({ networks, visibility, contents }: Principal): NetworkList {
    const seesAll = networks === undefined && !isBound(visibility);
    if (seesAll && contents === true) {
      return this;
    }
    const seen = (api: NetworkApi): SeenNetwork => {
      const visible = isBound(visibility) ? api.seenBy(visibility) : api;
      return contents === true ? visible : withoutContentsRight(visible, this.figureTurns);
    };
    const all = this.all
      .filter(({ name }) => networks?.includes(name) !== false)
      .map((network): ServedNetwork => Object.assign({}, network, { api: network.api && seen(network.api) }));
    const registries = seesAll ? this.registries : [];
    return { all, registries, running: (name) => runningIn(all, name, networks !== undefined) };
  }

  start(): void {
    this.#isStarted = true;
    for (const { api } of this.all) {
      api?.start();
    }
  }

  closeFeeds(): void {
    for (const { api } of this.all) {
      api?.closeFeed();
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.all.map(async ({ api }) => api?.close()));
  }

  #set(name: string | null, state: Pick<ServedNetwork<NetworkApi>, 'api' | 'problem' | 'isRenewing'>): void {
    const network = this.#networks.get(name);
    if (network === undefined) {
      throw new RangeError(`not a network of this server: ${name}`);
    }
    this.#networks.set(name, { ...network, ...state });
  }
}

const noneNamed = (name: string | null): Text =>
  name === null ? TEXTS.noneUnnamed() : TEXTS.noneNamed({ name: name.slice(0, 80) });

const noneVisible = (name: string | null): Text =>
  name === null
    ? TEXTS.noVisibleUnnamed()
    : TEXTS.noVisibleNamed({
        name: name.slice(0, 80),
      });

/** @param isPart whether there can be networks that the user may not see */
function runningIn(all: readonly ServedNetwork[], name: string | null, isPart = false): SeenNetwork {
  const network = all.find((one) => one.name === name);
  if (network === undefined) {
    const addresses = all.map((one) => addressOf(one) || '/').join(', ');
    const asked = isPart ? noneVisible(name) : noneNamed(name);
    const known = isPart ? TEXTS.visibleAt({ addresses }) : TEXTS.networksAt({ addresses });
    const detail = all.length === 0 ? asked : paragraph(asked, known);
    throw new ApiProblem('network_not_found', { detail });
  }
  if (network.api === null) {
    throw new ApiProblem('network_unavailable', {
      detail: network.problem ?? STARTING,
      headers: { 'Retry-After': '5' },
    });
  }
  return network.api;
}
