import { existsSync } from 'node:fs';
import { withLinesFile } from '#store/lines/linesFile.ts';
import { hasMasks } from '#trace/checkpoints/maskMarks.ts';
import { isLimited } from '#trace/reader.ts';
import type { Network } from '#trace/topology/network.ts';
import type { Access } from '../access/access.ts';
import { recordContents } from '../access/recordContents.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { requireRawLogs } from '../http/principal.ts';
import { ALONE, type ReplicaOptions } from '../http/replicas.ts';
import { scopeOf } from '../traces/routes.ts';
import { resolveKey } from '../traces/traceKeys.ts';
import { logPage } from './logPage.ts';
import { LogPage, LogQuery } from './schemas.ts';

export interface RawLogs {
  readonly path: string;
  /** Whether lines are shown although the store has masks. */
  readonly ignoresMasks: boolean;
}

interface LogsContext extends RequestContext {
  readonly access: Access | null;
  readonly options: ReplicaOptions & { readonly rawLogs?: RawLogs | undefined };
}

const EMPTY: LogPage = { items: [], next: null, readFrom: null, readTo: null, nodes: [], isOn: true };
const PEER = 'Org1MSP/peer0.org1.example.com';
const EXAMPLE: LogPage = {
  ...EMPTY,
  items: [
    {
      id: '1795224288082_41_7',
      at: '2026-11-21T01:24:48.082Z',
      node: PEER,
      kind: 'node',
      tie: 'id',
      text: '2026-11-21 01:24:48.082 UTC 0051 INFO [endorser] callChaincode -> finished chaincode: basic duration: 4ms channel=mychannel txID=be8ab01d',
    },
  ],
  nodes: [PEER],
};

/** The list of nodes changes only when the network does, so all pages read in between share it. */
const KNOWN_NODES = new WeakMap<Network, ReadonlySet<string>>();

export const listLogLines = jsonOperation({
  id: 'listLogLines',
  shows: 'rawLogs',
  path: '/api/v1/logs',
  tag: 'network',
  summary: 'The raw log lines around a moment',
  description:
    'The lines of all nodes, merged by time, without known secrets. This needs the right to read raw logs, and is recorded in the audit trail.',
  query: LogQuery,
  exampleQuery: 'txId=be8ab01d&direction=later',
  answer: { name: 'LogPage', schema: LogPage, description: 'A page of lines', example: EXAMPLE },
  problems: ['forbidden', 'trace_not_found', 'ambiguous_trace', 'audit_trail_unavailable'],
  async handle({ query, principal, request }, { store, access, options: { rawLogs, replicas = ALONE } }: LogsContext) {
    requireRawLogs(principal);
    const { name: server, linesElsewhere: elsewhere } = replicas;
    const place = server === undefined ? {} : { server, elsewhere };
    if (rawLogs === undefined || isLimited(store) || (!rawLogs.ignoresMasks && (await hasMasks(store)))) {
      return { body: { ...EMPTY, ...place, isOn: false } };
    }
    const withoutLines = { ...EMPTY, ...place, isOn: elsewhere.length === 0 };
    // Nothing is read here, so nothing enters the audit trail.
    if (server !== undefined && ((query.server ?? server) !== server || !existsSync(rawLogs.path))) {
      return { body: withoutLines };
    }
    const trace =
      query.txId === undefined ? null : await store.trace(await resolveKey(store, query.txId, scopeOf(query)));
    const network = await store.network();
    const known = KNOWN_NODES.get(network) ?? new Set((await store.nodes()).map(({ id }) => id));
    KNOWN_NODES.set(network, known);
    recordContents(access, request, 'logs_viewed');
    const page = withLinesFile(rawLogs.path, 'read', (db) => logPage(db, query, network, known, trace));
    return { body: { ...(page ?? EMPTY), ...place, isOn: Boolean(page?.nodes.length) || withoutLines.isOn } };
  },
});
