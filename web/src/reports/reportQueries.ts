import { useQuery } from '@tanstack/react-query';
import { type ApiError, getJson, paths } from '../shared/api/client.ts';
import type {
  BlockDetails,
  ConfigUpdateList,
  IncidentList,
  IncidentSummary,
  Statistics,
  TraceList,
  TraceListQuery,
} from '../shared/api/types.ts';
import { effectsOf } from '../shared/incidents/incidentWords.ts';
import { isoOf } from '../shared/model/time.ts';
import type { TimeWindow } from '../shared/model/range.ts';

export type Count = NonNullable<TraceList['total']>;

/** The figures of a report, of all transactions or of those that one organisation started. */
export interface Figures {
  readonly total: Count;
  readonly codes: readonly (readonly [code: string, Count])[];
  readonly findings: readonly (Pick<Statistics['findings'][number], 'code' | 'severity'> & { readonly count: Count })[];
  /** Of all organisations, most transactions first. */
  readonly organizations: NonNullable<NonNullable<Statistics['breakdown']>['organization']>;
  readonly states: Statistics['states'];
  readonly latency: Pick<Statistics['latency']['total'], 'p50' | 'p95' | 'rankError'>;
  /** Transactions that the organisation endorsed; null in a report of all. */
  readonly endorsed: Count | null;
  readonly expired: Statistics['expired'];
}

export const conditionsOf = ({ from, to }: TimeWindow, msp: string | null) => ({
  from: isoOf(from),
  to: isoOf(to),
  ...(msp === null ? {} : { startedBy: msp }),
});

async function countOf(conditions: TraceListQuery, signal: AbortSignal): Promise<Count> {
  // A report about a misspelt organisation must not read as one without transactions.
  const { total } = await getJson<TraceList>(
    paths.traces({ ...conditions, limit: 1, count: true, strict: true }),
    signal,
  );
  return total ?? { count: 0, isExact: false };
}

const exactly = (count: number): Count => ({ count, isExact: true });

export function useFigures(period: TimeWindow, msp: string | null) {
  return useQuery<Figures, ApiError>({
    queryKey: ['report', 'figures', period, msp],
    queryFn: async ({ signal }) => {
      const { startedBy, ...window } = conditionsOf(period, msp);
      const all = await getJson<Statistics>(paths.statistics({ ...window, by: ['organization', 'finding'] }), signal);
      const organizations = all.breakdown?.organization ?? [];
      const codes = Object.entries(all.outcomes).filter(([code]) => code !== 'NONE');
      if (startedBy === undefined) {
        return {
          total: exactly(Object.values(all.states).reduce((sum, one) => sum + one, 0)),
          codes: codes.map(([code, count]) => [code, exactly(count)] as const),
          findings: all.findings.map((one) => ({ ...one, count: exactly(one.count) })),
          organizations,
          states: all.states,
          latency: all.latency.total,
          endorsed: null,
          expired: all.expired,
        };
      }
      const own = organizations.find((one) => one.msp === msp);
      const count = (conditions: TraceListQuery) => countOf({ ...window, ...conditions }, signal);
      return {
        total: exactly(own?.count ?? 0),
        codes: await Promise.all(codes.map(async ([code]) => [code, await count({ startedBy, code })] as const)),
        // A search cannot count them, because the findings of one code differ in their severity.
        findings: (all.breakdown?.finding ?? []).map(({ code, severity, organizations: starters }) => ({
          code,
          severity,
          count: exactly(starters.find((one) => one.msp === msp)?.count ?? 0),
        })),
        organizations,
        states: own?.states ?? {},
        latency: own?.latency.total ?? { p50: null, p95: null },
        endorsed: await count({ endorsedBy: startedBy }),
        expired: all.expired,
      };
    },
  });
}

export interface ReportedIncidents {
  /** `own`: the number of affected transactions that the organisation started; null in a report of all, or if there are none. */
  readonly items: readonly { readonly incident: IncidentSummary; readonly own: number | null }[];
  /** Number of earlier ones that did not fit into the response. */
  readonly omitted: number;
}

/** The incidents of the period; of an organisation, those of its nodes and those that affected its transactions. */
export function useReportedIncidents(period: TimeWindow, msp: string | null) {
  return useQuery<ReportedIncidents, ApiError>({
    queryKey: ['report', 'incidents', period, msp],
    queryFn: async ({ signal }) => {
      const list = await getJson<IncidentList>(paths.incidents({ ...conditionsOf(period, null), limit: 1000 }), signal);
      const counted = list.items.map(async (incident) => {
        const isCounted = msp !== null && effectsOf(incident).length > 0;
        return {
          incident,
          own: isCounted ? (await countOf({ incident: incident.id, startedBy: msp }, signal)).count : null,
        };
      });
      const items = (await Promise.all(counted))
        .filter(
          ({ incident, own }) =>
            msp === null || (own ?? 0) > 0 || incident.nodes.some((id) => id.startsWith(`${msp}/`)),
        )
        .toSorted((a, b) => a.incident.from.localeCompare(b.incident.from));
      return { items, omitted: list.total - list.items.length };
    },
  });
}

/** The first matching transactions, and how many there are. */
export function useFirst(conditions: TraceListQuery, limit: number) {
  return useQuery<TraceList, ApiError>({
    queryKey: ['report', 'traces', conditions, limit],
    queryFn: ({ signal }) =>
      getJson<TraceList>(
        paths.traces({ ...conditions, sort: 'startedAt', order: 'asc', limit, count: true, strict: true }),
        signal,
      ),
  });
}

/** The last block with transactions of the period, by channel. */
export function useLastBlocks(channels: readonly string[] | undefined, period: TimeWindow) {
  return useQuery<ReadonlyMap<string, BlockDetails>, ApiError>({
    queryKey: ['report', 'blocks', channels, period],
    enabled: channels !== undefined,
    queryFn: async ({ signal }) => {
      const found = (channels ?? []).map(async (channel) => {
        const last = { ...conditionsOf(period, null), channel, sort: 'block', order: 'desc', limit: 1 } as const;
        const { items } = await getJson<TraceList>(paths.traces(last), signal);
        const number = items[0]?.block?.number;
        return number === undefined
          ? []
          : [[channel, await getJson<BlockDetails>(paths.block(channel, number), signal)] as const];
      });
      return new Map((await Promise.all(found)).flat());
    },
  });
}

export type ConfigChange = ConfigUpdateList['items'][number] & { readonly channel: string };

/** Changes of the channels' configurations in the period, the latest first, that members of the organisation requested or signed. */
export function useConfigChanges(channels: readonly string[], period: TimeWindow, msp: string) {
  const isOwn = (id: string | null) => id?.startsWith(`${msp}/`) === true;
  return useQuery<readonly ConfigChange[], ApiError>({
    queryKey: ['report', 'configuration', channels, period, msp],
    queryFn: async ({ signal }) => {
      const found = await Promise.all(channels.map((channel) => updatesSince(channel, period.from, signal)));
      return found
        .flat()
        .filter(({ at, author, signers }) => Date.parse(at) < period.to && [author, ...signers].some(isOwn));
    },
  });
}

async function updatesSince(channel: string, from: number, signal: AbortSignal): Promise<ConfigChange[]> {
  const found: ConfigChange[] = [];
  for (let before: number | null = null; ; ) {
    const page: ConfigUpdateList = await getJson<ConfigUpdateList>(paths.configUpdates(channel, before), signal);
    const inTime = page.items.filter(({ at }) => Date.parse(at) >= from);
    found.push(...inTime.map((one) => Object.assign({}, one, { channel })));
    before = page.next;
    if (before === null || inTime.length < page.items.length) {
      return found;
    }
  }
}
