import { isObject, tryParseJson } from '#base/json.ts';
import { tryOr } from '#base/tryOr.ts';
import { type Topics, topicsOf } from '#trace/auditTopics.ts';
import { ROUTES } from '../../shared/api/routes.ts';
import type { AuditEntry } from '../../shared/api/types.ts';
import { ACTIVITIES, type Activity } from '../activityTexts.ts';

/** A request or a command, as far as its entry in the audit trail describes it. */
export interface RecordedRequest {
  readonly activity: Activity;
  readonly topics: Topics;
  /** Null for the unnamed network. */
  readonly network: string | null;
  /** The key of the ledger, unless the entry omits it. */
  readonly key: string | null;
  /** The request was answered with an error. */
  readonly hasFailed: boolean;
  /** How many refusals the entry stands for, if they were too many to record each one. It describes the last of them. */
  readonly refusals?: number;
}

const OMITTED = '(omitted)';
/** These commands do the same as a request. */
const COMMANDS = new Map([
  ['ftl silence add', 'POST /api/v1/silences'],
  ['ftl silence end', 'POST /api/v1/silences/ends'],
  ['ftl audit-trail export', 'GET /api/v1/audit-trail.ndjson'],
]);
/** In the entries of other actions, the subject is an account, a token or a person. */
const OF_REQUESTS = /^(refused|export|change|contents_|logs_)/;

const WITH_PARAMETERS = Object.values(ROUTES)
  .filter(({ path }) => path.includes('{'))
  .map(({ path }) => ({ path, pattern: new RegExp(`^${path.replaceAll(/\{(\w+)\}/g, '(?<$1>[^/]+)')}/?$`) }));

/** Returns null for an entry that is not about a request. */
export function recordedRequest({
  action,
  subject,
  detail,
  about,
}: Pick<AuditEntry, 'action' | 'subject' | 'detail' | 'about'>): RecordedRequest | null {
  const request = /^([A-Z]+) (?:\/networks\/([^/]+))?(\/.*)$/s.exec(COMMANDS.get(subject ?? '') ?? subject ?? '');
  if (request === null || !OF_REQUESTS.test(action)) {
    return null;
  }
  const [, method = '', network, asked = ''] = request;
  const route = WITH_PARAMETERS.find(({ pattern }) => pattern.test(asked));
  const path = route?.path ?? asked;
  const parameters = Object.entries(route?.pattern.exec(asked)?.groups ?? {});
  const inPath = Object.fromEntries(parameters.map(([name, value]) => [name, decoded(value)]));
  const [, status = '200', json = ''] = /^(?:status (\d+)(?:, )?)?(.*)$/s.exec(detail ?? '') ?? [];
  const input = tryParseJson(json);
  const inDetail = Object.fromEntries(
    Object.entries(isObject(input) ? input : {}).filter(([, value]) => value !== OMITTED),
  );
  // An older entry has no topics, and neither has a request that was refused before its input was read.
  const derived = topicsOf([inPath, inDetail].map((fields) => ({ path, fields })));
  const refusals = /^(\d+) more requests, this one last$/.exec(detail ?? '')?.[1];
  return {
    activity: activityOf(method, path),
    topics: { ...derived, ...about },
    network: network === undefined ? null : decoded(network),
    key: typeof inDetail['key'] === 'string' ? inDetail['key'] : null,
    hasFailed: Number(status) >= 400,
    ...(refusals !== undefined && { refusals: Number(refusals) }),
  };
}

const decoded = (segment: string): string => tryOr(() => decodeURIComponent(segment), segment);

function activityOf(method: string, path: string): Activity {
  const verb = method === 'HEAD' ? 'get' : method.toLowerCase();
  const segments = path
    .replaceAll(/^\/api\/v1|\/\{\w+\}|\.\w+$/g, '')
    .split('/')
    .filter((segment) => segment !== '')
    .map((segment) => segment.replaceAll(/(?:^|-)(\w)/g, (_all, first: string) => first.toUpperCase()));
  const names = segments.map((_segment, at) => verb + segments.slice(0, at + 1).join(''));
  const candidates = verb === 'get' ? names : names.slice(-1);
  return (candidates.findLast((name) => Object.hasOwn(ACTIVITIES, name)) as Activity | undefined) ?? 'other';
}
