import { identityId } from '#trace/record/identity.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { historiesOfNodes, type NodeHistories } from '#trace/settings/nodeHistories.ts';
import { type Certificate, withRevocation } from '#trace/topology/certificates.ts';
import { revocationsOf } from '#trace/topology/revocations.ts';
import { HIDDEN_OF_NODES, type Visibility } from '#trace/visibility.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type {
  ChannelHistory,
  ChannelSummary,
  KnownChannel,
  LeaderTerm,
  NodeSummary,
} from '#trace/topology/summaries.ts';
import type { Statistics } from '#trace/statistics.ts';
import type { TraceStore } from '../traceStore.ts';
import { isOwn, shownClient, type View } from '#trace/search/view.ts';
import { historiesOf, membersOf } from './visibleMembers.ts';
import { VisibleReports } from './visibleReports.ts';

/** Milliseconds for which the list of participants is cached. */
const PARTICIPANTS_MS = 60_000;

/**
 * The nodes, channels and certificates that a limited account sees. Of other organisations' nodes, it shows what Fabric's discovery service
 * tells every channel member. Further details are shown only for the user's organisations.
 */
export class VisibleNetwork {
  readonly #store: TraceStore;
  readonly #visibility: Visibility;
  readonly #view: () => Promise<View>;
  #participants: { readonly until: number; readonly ids: Promise<ReadonlySet<string>> } | null = null;

  constructor(store: TraceStore, visibility: Visibility, view: () => Promise<View>) {
    this.#store = store;
    this.#visibility = visibility;
    this.#view = view;
  }

  #isSeen(channel: string): boolean {
    return this.#visibility.channels?.includes(channel) !== false;
  }

  async nodes(): Promise<readonly NodeSummary[]> {
    const nodes = await this.#withOrganizations(await this.#store.nodes());
    const reports = await VisibleReports.read(this.#store, this.#visibility, nodes);
    return nodes.flatMap((node) => {
      const seen = node.channels.filter(({ channel }) => this.#isSeen(channel));
      const events = node.events.flatMap((event) => reports.event(event) ?? []);
      const own = { ...node, channels: seen, events };
      if (node.kind !== 'peer' && node.kind !== 'orderer') {
        return isOwn(this.#visibility, node.msp) && !reports.isHiddenName(node.id) ? [own] : [];
      }
      if (!reports.showsNode(node.id)) {
        return [];
      }
      return isOwn(this.#visibility, node.msp) ? [own] : [{ ...publicPart(node), channels: seen }];
    });
  }

  async nodeHistories(): Promise<NodeHistories> {
    const own = new Set((await this.nodes()).flatMap(({ id, hidden }) => (hidden ? [] : id)));
    return new Map([...historiesOfNodes(await this.#store.network())].filter(([id]) => own.has(id)));
  }

  /** Adds the organisation of nodes that no facts describe, if they took part in a transaction. Lists have only their names. */
  async #withOrganizations(nodes: readonly NodeSummary[]): Promise<readonly NodeSummary[]> {
    const { organizations } = this.#visibility;
    if (organizations === null || nodes.every(({ msp }) => msp !== null)) {
      return nodes;
    }
    const now = performance.now();
    if (this.#participants === null || this.#participants.until < now) {
      const ids = this.#view()
        .then((view) => this.#store.activity(view))
        .then(({ participants }) => new Set(participants.map(({ id }) => id)));
      this.#participants = { until: now + PARTICIPANTS_MS, ids };
      ids.catch(() => (this.#participants = null));
    }
    const ids = await this.#participants.ids;
    return nodes.map((node) => {
      const msp = node.msp ?? organizations.find((own) => ids.has(identityId(own, node.id))) ?? null;
      return msp === node.msp ? node : Object.assign({}, node, { msp });
    });
  }

  async leaders(channel?: string, isOrderingNow?: boolean): Promise<readonly LeaderTerm[]> {
    const terms =
      channel === undefined || this.#isSeen(channel) ? await this.#store.leaders(channel, isOrderingNow) : [];
    return terms.filter((term) => this.#isSeen(term.channel));
  }

  async channels(): Promise<readonly KnownChannel[]> {
    return (await this.#store.channels()).filter(({ channel }) => this.#isSeen(channel));
  }

  async channelSummaries(): Promise<readonly ChannelSummary[]> {
    const [shown, view] = await Promise.all([this.channels(), this.#view()]);
    return Promise.all(
      shown.map(async (one) => {
        const states = await this.#store.countStates({ view: { ...view, channels: [one.channel] } });
        return Object.assign({}, one, { traces: Object.values(states).reduce((sum, count) => sum + count, 0) });
      }),
    );
  }

  async channelHistory(channel: string): Promise<ChannelHistory | null> {
    return this.#isSeen(channel) ? this.#store.channelHistory(channel) : null;
  }

  /** As in Fabric, only the members of a channel may read its whole configuration. */
  async encodedFacts(channel: string): Promise<readonly StoredRecord[]> {
    const members = (await this.channelHistory(channel))?.configs.at(-1)?.value.organizations ?? [];
    const facts = members.some(({ msp }) => isOwn(this.#visibility, msp))
      ? await this.#store.encodedFacts(channel)
      : [];
    const shown = new Set((await this.certificates()).map(({ fingerprint }) => fingerprint));
    return facts.filter(({ record: { ftl } }) => !ftl.certificate || shown.has(ftl.certificate.fingerprint));
  }

  /** The certificates of the user's organisations or, if the user has no such limit, of the members of visible channels. */
  async certificates(): Promise<readonly Certificate[]> {
    const certificates = await this.#withVisibleRevocations(await this.#store.certificates());
    const { organizations, channels } = this.#visibility;
    if (organizations !== null || channels === null) {
      return certificates.filter(({ msp }) => isOwn(this.#visibility, msp));
    }
    const [members, nodes, { participants }] = await Promise.all([
      historiesOf(this.#store, channels).then(membersOf),
      this.nodes(),
      this.#store.activity(await this.#view()),
    ]);
    const ids = new Set([...nodes, ...participants].map(({ id }) => id));
    return certificates.filter(({ identity, role, msp, name }) =>
      role === 'ca' ? members.has(msp) : ids.has(identity ?? `${msp}/${name}`),
    );
  }

  /** A revocation names its channel. A hidden channel is replaced by a visible channel that has also revoked the certificate. */
  async #withVisibleRevocations(certificates: readonly Certificate[]): Promise<readonly Certificate[]> {
    const isHidden = ({ revoked }: Certificate) => revoked !== undefined && !this.#isSeen(revoked.channel);
    if (!certificates.some(isHidden)) {
      return certificates;
    }
    const visible = await Promise.all(
      (this.#visibility.channels ?? []).map(async (channel) =>
        revocationsOf(channel, (await this.#store.channelHistory(channel))?.configs ?? []),
      ),
    );
    const revocations = visible.flat();
    return certificates.map((certificate) =>
      isHidden(certificate) ? withRevocation(certificate, revocations) : certificate,
    );
  }

  /** Removes the names of other organisations' clients from the calls in statistics, and merges the calls that then look alike. */
  async withoutClients(edges: Statistics['edges']): Promise<Statistics['edges']> {
    const nodes = new Set([...(await this.#store.nodes()).map(({ id }) => id), ...edges.map(({ to }) => to)]);
    const callerOf = (id: string): string =>
      nodes.has(id) || isOwn(this.#visibility, mspIdOf(id)) ? id : (shownClient(id)[0] ?? 'client');
    const groups = Map.groupBy(edges, ({ point, from, to }) => JSON.stringify([point, callerOf(from), to]));
    return [...groups.values()].flatMap((own) => {
      const [first] = own;
      if (first === undefined) {
        return [];
      }
      const sum = (value: (edge: (typeof own)[number]) => number) => own.reduce((all, edge) => all + value(edge), 0);
      return [
        {
          // A merged edge has no median, because it cannot be computed from the medians of the individual clients.
          ...(own.length === 1 ? first : { point: first.point, to: first.to, medianUs: null }),
          from: callerOf(first.from),
          count: sum(({ count }) => count),
          errors: sum(({ errors }) => errors),
        },
      ];
    });
  }
}

function publicPart({ ambiguousZone: _zone, loadedCertificates: _certificates, ...node }: NodeSummary): NodeSummary {
  return {
    ...node,
    addresses: node.addresses.slice(-1),
    firstSeenAt: null,
    lastSeenAt: null,
    starts: [],
    streamBreaks: [],
    events: [],
    hidden: HIDDEN_OF_NODES,
  };
}
