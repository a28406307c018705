import type { Request } from 'express';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { ApiProblem } from '../http/problems.ts';
import { unknownNames } from '../names/knownNames.ts';
import { NOTICE_HEADER_DESCRIPTION, setNoticeHeader } from '../names/nameNotices.ts';
import { rawOperation, type RequestContext } from '../http/operation.ts';
import type { LiveFeed } from './liveFeed.ts';
import { LiveQuery } from './schemas.ts';
import { readTraceQuery } from '../traces/traceConditions.ts';

const TEXTS = defineTexts('live', {
  unknownEventId: ['Last-Event-ID is not an ID of this stream.', 'Last-Event-ID 不是此流的 ID。'],
  wholeNumber: ['must be a whole number', '必须是整数'],
});

const EXAMPLE = `retry: 2000
id: 4711

event: block
data: {"channel":"mychannel","number":4}

event: trace
data: {"channel":"mychannel","txId":"be8ab01d…","code":"VALID", …}
id: 4712
`;

export const live = rawOperation({
  id: 'live',
  shows: 'recordsAndContents',
  path: '/api/v1/live',
  tag: 'live',
  summary: 'Changes as they happen (server-sent events)',
  description: `Without parameters, the stream starts now and sends every \`trace\` (TraceSummary of a transaction that is new or has changed) and
\`block\` (LiveBlock). \`gap\` (LiveGap) means that some changes were skipped, because the client was too slow or disconnected too long. Reload all data then.

The parameters of a search (\`/traces\`), except \`incident\`, select transactions. \`unmatched\` carries the TraceSummary of a transaction that has changed and no longer
matches. The client may not have received it before. With \`channel\`, only blocks of that channel are sent.

\`events\` selects other events. Notices have no data, and mean that responses may have changed: \`nodes\` for \`/nodes\`, \`/monitoring\`, health and
log specifications, \`alerts\` for \`/alerts\`, \`metrics\` for the metrics of nodes, \`statistics\` for \`/statistics\`, \`/channels\` and \`/leaders\`,
\`health\` for \`/healthz\`, \`incidents\` for \`/status\` and \`/incidents\`. Each is sent at most every five seconds, and once soon after the stream starts.
\`store\` (LiveStoreState) says whether the store can be read. It is sent soon after the stream starts, and whenever that changes.

\`id\` is the store's revision. A stream that resumes with it, by \`Last-Event-ID\` as browsers do or by \`after\`, sends all changes since then.
Events can be repeated: use the latest. Comments keep the connection open.

${NOTICE_HEADER_DESCRIPTION} The stream sends matching transactions once the name is used.`,
  query: LiveQuery,
  headers: { 'Last-Event-ID': 'Last revision received' },
  answer: { mediaType: 'text/event-stream', description: 'The stream', example: EXAMPLE },
  problems: ['forbidden', 'too_many_listeners', 'shutting_down'],
  exampleQuery: 'channel=mychannel&state=invalid',
  async handle(
    { query, request },
    { feed, store, contents }: RequestContext & ContentsContext & { readonly feed: Pick<LiveFeed, 'join'> },
    response,
  ) {
    const { after = null, events = ['trace', 'block'], ...parameters } = query;
    const conditions = await readTraceQuery(store, parameters, contents);
    const seen = lastEventId(request) ?? after;
    setNoticeHeader(response, await unknownNames(store, conditions), query.strict);
    if (request.method === 'HEAD') {
      response.type('text/event-stream').set('Cache-Control', 'no-store').end();
      return;
    }
    await feed.join(response, { events, conditions, after: seen });
  },
});

function lastEventId(request: Request): number | null {
  const text = request.get('Last-Event-ID');
  if (text === undefined || text === '') {
    return null;
  }
  const id = Number(text);
  if (/^\d{1,16}$/.test(text) && Number.isSafeInteger(id)) {
    return id;
  }
  throw new ApiProblem('invalid_request', {
    detail: TEXTS.unknownEventId(),
    issues: [{ path: 'Last-Event-ID', ...messageOf(TEXTS.wholeNumber()) }],
  });
}
