import { isDeepStrictEqual } from 'node:util';
import {
  type AffectedTransaction,
  type Clue,
  EFFECTS,
  type Incident,
  type IncidentReport,
  type Citation,
  type ListedCandidate,
  type Place,
  type RetiredIncident,
} from '#diagnosis/basics/incident.ts';
import type { IncidentSubject } from '#diagnosis/basics/subject.ts';
import { CANNOT_TELL, type Responsibility } from '#diagnosis/basics/responsibility.ts';
import { adviceOnSide } from '#diagnosis/responsibility/advice.ts';
import { HIDDEN_VALUE } from '#trace/texts/hiddenValue.ts';
import { isText, mapValues, valuesIn, quotesIn } from '#trace/texts/mapValues.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import type { Visibility } from '#trace/visibility.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { TraceStore } from '../traceStore.ts';
import { textSeenBy } from './hideText.ts';
import { VisibleReports } from './visibleReports.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { isOwn } from '#trace/search/view.ts';

/** Milliseconds for which the counts of an unchanged incident are cached. Later records can make a transaction visible. */
const COUNTS_MS = 60_000;

const NOWHERE = { party: null, organization: null, nodes: [] };

type Counts = Incident['transactions'];
type Limited = Pick<TraceStore, 'countTraces' | 'nodes'>;

/**
 * The incidents that a limited account sees. They are the incidents of the whole store with the hidden parts removed, because deriving them
 * from only the visible records would give different incidents.
 */
export class VisibleIncidents {
  readonly #whole: TraceStore;
  readonly #limited: Limited;
  readonly #visibility: Visibility;
  #counts = new Map<string, { readonly until: number; readonly counts: Counts }>();

  constructor(whole: TraceStore, limited: Limited, visibility: Visibility) {
    this.#whole = whole;
    this.#limited = limited;
    this.#visibility = visibility;
  }

  /** The report's `affected` also lists hidden transactions. Use it only to select among the transactions of the limited store. */
  async report(): Promise<IncidentReport> {
    const [report, nodes, reports] = await Promise.all([
      shownIncidents(this.#whole),
      this.#limited.nodes(),
      VisibleReports.read(this.#whole, this.#visibility),
    ]);
    const now = performance.now();
    this.#counts = new Map([...this.#counts].filter(([, { until }]) => until > now));
    const filter = new IncidentFilter(this.#visibility, nodes, reports);
    const limit = async (incident: Incident, harmed: readonly AffectedTransaction[]): Promise<Incident[]> => {
      if (!reports.showsChannel(incident.channel)) {
        return [];
      }
      const counts = await this.#count(incident, harmed);
      return EFFECTS.some((effect) => counts[effect] > 0) || filter.concerns(incident)
        ? [filter.shown(incident, counts)]
        : [];
    };
    const incidents: Incident[] = [];
    for (const incident of report.incidents) {
      incidents.push(...(await limit(incident, report.affected.get(incident.id) ?? [])));
    }
    // A merged or withdrawn incident is judged by its own last state, so that a merge reveals no notes about a hidden incident.
    const retired = new Map<string, RetiredIncident>();
    for (const [id, one] of report.retired ?? []) {
      for (const incident of await limit(one.incident, one.affected)) {
        retired.set(id, { ...one, incident });
      }
    }
    const affected = new Map(incidents.map(({ id }) => [id, report.affected.get(id) ?? []]));
    for (const [id, one] of retired) {
      if (one.successor !== null && !affected.has(one.successor) && !retired.has(one.successor)) {
        // The incident's successor is hidden, so this user sees the incident as withdrawn.
        const { from, to, evidence } = one.incident;
        retired.set(id, {
          ...one,
          incident: { ...one.incident, to: to ?? evidence.at(-1)?.at ?? from },
          successor: null,
        });
      }
    }
    return {
      at: report.at,
      isLive: report.isLive,
      incidents,
      affected,
      retired,
      // Only the names of failed checks are kept, because their errors may quote anything.
      ...(report.failedChecks && { failedChecks: new Map(report.failedChecks.keys().map((name) => [name, null])) }),
      ...(report.related && { related: report.related }),
    };
  }

  async #count({ id, transactions }: Incident, affected: readonly AffectedTransaction[]): Promise<Counts> {
    const key = JSON.stringify([id, transactions]);
    const known = this.#counts.get(key);
    if (known !== undefined) {
      return known.counts;
    }
    const counts = { lost: 0, rejected: 0, invalid: 0, delayed: 0 };
    for (const [effect, among] of Map.groupBy(affected, (one) => one.effect)) {
      counts[effect] = await this.#limited.countTraces({ among }, among.length);
    }
    this.#counts.set(key, { until: performance.now() + COUNTS_MS, counts });
    return counts;
  }
}

const isQuotedIn = (observations: readonly Citation[], words: string): boolean =>
  observations.some(({ text }) => quotesIn(text).some((quote) => quote.includes(words)));

/** A candidate whose name is hidden is left out, because its test and remedy would reveal it. */
function limitCandidate(candidate: ListedCandidate, limit: (text: Text) => Text): ListedCandidate | [] {
  const { against, test, remedy, isUnranked } = candidate;
  const text = limit(candidate.text);
  const parts = { against: against && limit(against), test: test && limit(test), remedy: remedy && limit(remedy) };
  return isDeepStrictEqual(text, HIDDEN_VALUE) ? [] : { text, ...parts, ...(isUnranked && { isUnranked }) };
}

const withoutDetails = ({ details: _details, ...subject }: IncidentSubject): IncidentSubject => subject;

/** The node or client that a value names or quotes. */
const partyIn = (value: Exclude<TextValue, string | number>): string | undefined =>
  'node' in value ? value.node : 'client' in value ? value.client : 'quote' in value ? value.by : undefined;

/** Decides whether an incident concerns a user, and removes its hidden parts. The incident is on a visible channel, or has no channel. */
class IncidentFilter {
  readonly #visibility: Visibility;
  readonly #nodes: ReadonlyMap<string, NodeSummary>;
  readonly #reports: VisibleReports;

  constructor(visibility: Visibility, nodes: readonly NodeSummary[], reports: VisibleReports) {
    this.#visibility = visibility;
    this.#nodes = new Map(nodes.map((node) => [node.id, node]));
    this.#reports = reports;
  }

  #isOwn(id: string): boolean {
    return this.#nodes.has(id) && isOwn(this.#visibility, this.#nodes.get(id)?.msp ?? mspIdOf(id));
  }

  #isOrderer(id: string): boolean {
    return this.#nodes.get(id)?.kind === 'orderer';
  }

  #isHiddenParty(name: string | null | undefined): boolean {
    return this.#reports.isHiddenName(name ?? '');
  }

  /** @param id a node or an address at one end of a link */
  #showsEnd(id: string): boolean {
    return !this.#isHiddenParty(id) && this.#reports.showsWords(id);
  }

  #isOnVisibleChannel({ about, node }: Citation): boolean {
    return this.#reports.showsChannel(about?.channel ?? null) && !this.#isHiddenParty(node);
  }

  /** The error of a transaction belongs to the organisation that started it, whichever node logged it. */
  #showsWordsOf(observation: Citation): boolean {
    const starter = observation.about?.starter;
    return (
      this.#isOnVisibleChannel(observation) &&
      (starter === undefined || isOwn(this.#visibility, starter)) &&
      quotesIn(observation.text).every((words) => this.#reports.showsWords(words))
    );
  }

  /** A clue that names a hidden channel or chaincode is about that channel, even if it does not say so in `about`. */
  #isOfHiddenChannel(clue: Clue): boolean {
    const isHiddenName = (value: TextValue) => typeof value === 'string' && this.#isHiddenParty(value);
    return !this.#isOnVisibleChannel(clue) || valuesIn(clue.text).some(isHiddenName);
  }

  /** A node's log and metrics belong to its organisation. Changes and failed links concern all members of a channel. */
  #showsClue(clue: Clue): boolean {
    const { type, node } = clue;
    const isOwnSource = this.#visibility.organizations === null || (node !== null && this.#isOwn(node));
    return (
      !this.#isOfHiddenChannel(clue) &&
      (type === 'change' || type === 'link' || (isOwnSource && this.#showsWordsOf(clue)))
    );
  }

  /** Hides what a title, cause or remedy has taken from a hidden clue, unless the user also sees it in `visible`. */
  #withoutClues(text: Text, clues: readonly Clue[], visible: readonly Citation[]): Text {
    const hidden = clues.filter((clue) => !visible.includes(clue));
    const sentences = hidden.filter((clue) => !this.#showsClue(clue)).map((clue) => clue.text);
    const ofChannels = hidden.filter((one) => this.#isOfHiddenChannel(one)).map((one) => one.text);
    // The catalogue's explanation of a clue's message may repeat its numbers.
    const numbers = ofChannels.flatMap(quotesIn).flatMap((quote) => quote.match(/\b\d+\b/g) ?? []);
    const names = new Set([...ofChannels.flatMap(valuesIn), ...numbers]);
    const withoutSentence = <T extends TextValue>(value: T) =>
      sentences.some((one) => isDeepStrictEqual(one, value)) ? HIDDEN_VALUE : value;
    return mapValues(withoutSentence(mapValues(text, withoutSentence)), (value) => {
      const isHidden =
        typeof value === 'object' && 'quote' in value
          ? isQuotedIn(hidden, value.quote) && !isQuotedIn(visible, value.quote)
          : typeof value === 'string' && value !== '' && names.has(value);
      return isHidden ? HIDDEN_VALUE : value;
    });
  }

  /**
   * Whether the user sees an incident even if it affected no visible transaction. All members depend on the ordering service, whereas the
   * problems of a peer concern only its organisation.
   */
  concerns({ area, severity, channel, nodes, evidence, place }: Incident): boolean {
    if (channel === null && this.#isHiddenParty(place.chaincode)) {
      return false;
    }
    const reported = evidence.filter((one) => this.#isOnVisibleChannel(one));
    // Hide an incident that has no channel because it spans several, if all of those channels are hidden.
    if (channel === null && nodes.length === 0 && evidence.length > 0 && reported.length === 0) {
      return false;
    }
    const isShared = area === 'ordering' || severity === 'critical';
    // If no configuration names the orderers, an ordering incident is assumed to concern a visible channel.
    const knowsOrderers = this.#nodes.values().some(({ kind }) => kind === 'orderer');
    const isOnVisibleChannel =
      channel !== null || this.#visibility.channels === null || (area === 'ordering' && !knowsOrderers);
    if (isOnVisibleChannel && (isShared || this.#visibility.organizations === null)) {
      return true;
    }
    const involved = nodes.length > 0 ? nodes : reported.flatMap(({ node }) => node ?? []);
    return involved.some((id) => this.#isOwn(id) || (nodes.includes(id) && this.#isOrderer(id)));
  }

  /** Returns the incident without its hidden parts. @param transactions the counts of the affected transactions that the user sees */
  shown(incident: Incident, transactions: Counts): Incident {
    const { channel, title, cause, evidence, clues = [], lanes, blockTimes } = incident;
    const nodes = incident.nodes.filter((node) => !this.#isHiddenParty(node));
    const isElsewhere = [incident.place.organization, ...incident.place.nodes].some((one) => this.#isHiddenParty(one));
    const place = isElsewhere ? { ...incident.place, ...NOWHERE } : incident.place;
    const mayBeOfHidden = channel === null && this.#reports.hidesChannels;
    const shownPlace = mayBeOfHidden
      ? { ...place, chaincode: null, ...(nodes.length === 0 && place.party !== 'ordering' && NOWHERE) }
      : place;
    // The holder of a revoked certificate is a client, so only its own organisation sees the name.
    const shownNodes = nodes.filter(
      (node) => incident.kind !== 'certificate_revoked' || isOwn(this.#visibility, mspIdOf(node)),
    );
    const responsibility =
      incident.responsibility && this.#responsibility(incident.responsibility, shownPlace, shownNodes);
    const remedy = responsibility ? adviceOnSide(incident, responsibility) : incident.remedy;
    // Causes quote parts of the reports. If some reports are hidden, only text from a visible report is safe to show.
    const shownClues = clues.filter((clue) => this.#showsClue(clue));
    const visible = [...evidence, ...shownClues].filter((one) => this.#showsWordsOf(one));
    const sources = evidence.every((one) => visible.includes(one))
      ? null
      : visible.flatMap(({ text }) => quotesIn(text));
    const limit = (text: Text, quotable = sources) =>
      this.#text(mayBeOfHidden ? this.#withoutCalls(incident, text) : text, quotable);
    const limitWithClues = (text: Text, quotable = sources) =>
      limit(this.#withoutClues(text, clues, visible), quotable);
    const stated = { title: limitWithClues(title), cause: limitWithClues(cause), remedy: limitWithClues(remedy) };
    // A candidate may rest on records that the incident does not cite, so it may only repeat quotes that the user sees anyway.
    const seenQuotes = [...Object.values(stated), ...visible.map(({ text }) => text)].flatMap(quotesIn);
    const candidates = incident.candidates?.flatMap((one) =>
      limitCandidate(one, (text) => limitWithClues(text, seenQuotes)),
    );
    const sourceOf = ({ at, node, records }: Omit<Citation, 'text'>) => ({
      at,
      node,
      records: node !== null && this.#isOwn(node) ? records : [],
    });
    const limitClue = ({ type, text, series, links, block, ...source }: Clue): Clue => ({
      ...sourceOf(source),
      type,
      text: limitWithClues(text),
      ...(block !== undefined && { block }),
      ...(series && { series: series.filter(({ node }) => this.#isOwn(node)) }),
      ...(links && { links: links.filter((link) => this.#showsEnd(link.from) && this.#showsEnd(link.to)) }),
    });
    // Each field is named, so that a new field stays hidden until it is limited here. `errors` and `observations` are left out, because
    // they describe the calls and nodes of all organisations and channels. A proof may cite any node's records.
    const { id, isWithdrawn, kind, area, severity, certainty, proof, accusation, hasUncountedHarm } = incident;
    const { from, to, relapses, isCountPartial, subject, standstills } = incident;
    return {
      id,
      kind,
      area,
      severity,
      channel,
      certainty,
      from,
      to,
      relapses,
      ...(isWithdrawn && { isWithdrawn }),
      ...(incident.isNotice && { isNotice: true }),
      ...(incident.hasGuessInTitle && { hasGuessInTitle: true }),
      ...(incident.restart && { restart: incident.restart }),
      ...(incident.blamedBlocks && { blamedBlocks: incident.blamedBlocks }),
      ...(subject && { subject: withoutDetails(subject) }),
      ...(standstills && {
        standstills: standstills.map((one) =>
          this.#reports.showsChannel(one.channel) ? one : Object.assign({}, one, { channel: null }),
        ),
      }),
      ...(accusation && { accusation }),
      ...(hasUncountedHarm && { hasUncountedHarm }),
      ...(isCountPartial && { isCountPartial }),
      ...(proof && { proof: { kind: proof.kind, records: [] } }),
      place: shownPlace,
      ...(responsibility && { responsibility }),
      nodes: shownNodes,
      ...stated,
      ...(candidates && { candidates }),
      transactions,
      evidence: evidence
        .filter(({ node }) => !this.#isHiddenParty(node))
        .filter(({ node }) => channel !== null || node === null || this.#nodes.has(node) || nodes.includes(node))
        .map((one) => Object.assign(sourceOf(one), { text: limit(one.text) })),
      clues: shownClues.map(limitClue),
      lanes: lanes.filter(({ node }) => this.#isOwn(node) || this.#isOrderer(node) || nodes.includes(node)),
      blockTimes: mayBeOfHidden ? [] : blockTimes,
    };
  }

  /**
   * The side as this account sees it: the organisations whose logs FTL reads are other members unless they are the account's. It names
   * another organisation only if the place or the nodes do, because the side may follow from hidden calls.
   */
  #responsibility(whole: Responsibility, place: Place, nodes: readonly string[]): Responsibility {
    const { organizations: limit } = this.#visibility;
    const named = new Set([place.organization, ...nodes.map(mspIdOf)]);
    const own = whole.organizations.filter((msp) => limit?.includes(msp));
    const organizations = own.length > 0 ? own : whole.organizations.filter((msp) => named.has(msp));
    if (organizations.length === 0) {
      return whole.side === 'ordering_service' ? whole : CANNOT_TELL;
    }
    const isOwnSide = limit === null || own.length > 0;
    // FTL does not read the logs of the account's organisation, so it cannot tell which of its parts is at fault.
    const isUnread = own.length > 0 && whole.side === 'other_member';
    return isUnread ? CANNOT_TELL : { ...whole, organizations, ...(!isOwnSide && { side: 'other_member' }) };
  }

  /** Hides the details of calls, because an incident of several channels describes the calls of one channel, which may be hidden. */
  #withoutCalls({ kind, evidence }: Incident, text: Text): Text {
    const hidesClients = !evidence.every((one) => this.#isOnVisibleChannel(one));
    // An unavailable chaincode stays visible, because it is the same on all channels of the incident.
    const withoutChaincode = (one: Text): Text =>
      'chaincode' in one.values && kind !== 'chaincode_unavailable'
        ? { ...one, values: { ...one.values, chaincode: HIDDEN_VALUE } }
        : one;
    return mapValues(withoutChaincode(text), (value) => {
      if (isText(value)) {
        return withoutChaincode(value);
      }
      return typeof value === 'object' && ('key' in value || (hidesClients && 'client' in value))
        ? HIDDEN_VALUE
        : value;
    });
  }

  /** @param sources the messages that the text may quote; null allows any message that names nothing hidden */
  #text(text: Text, sources: readonly string[] | null): Text {
    const isShown = (words: string) =>
      this.#reports.showsWords(words) && sources?.some((source) => source.includes(words)) !== false;
    return mapValues(textSeenBy(this.#visibility, text), (value) => {
      const isHidden =
        typeof value === 'object'
          ? ('quote' in value && !isShown(value.quote)) || this.#isHiddenParty(partyIn(value))
          : this.#isHiddenParty(`${value}`);
      return isHidden ? HIDDEN_VALUE : value;
    });
  }
}
