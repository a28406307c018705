import { z } from 'zod';
import { PolicyRule } from '#trace/record/recordedNetwork.ts';
import { Identity } from '#trace/record/identity.ts';
import { ReadWriteSummary } from '#trace/record/record.ts';
import { Commit, Edge, Finding, PolicyResult, Stages } from '#trace/trace.ts';
import { PROBLEMS } from '#trace/apiProblems.ts';
import { ChannelSummary, LeaderTerm, NodeSummary } from '#trace/topology/summaries.ts';
import { BlockOverview } from '#trace/block.ts';
import { PROBLEM_TYPE, type ProblemCode, problemDocument, ApiProblem } from '../http/problems.ts';
import { Incident, IncidentSummary } from '../incidents/schemas.ts';
import { methodOf, type Operation } from '../http/operation.ts';
import { LiveBlock, LiveGap, LiveStoreState } from '../live/schemas.ts';
import { Problem } from '../http/schemas.ts';
import { TraceSummary } from '../traces/schemas.ts';
import { API_VERSION } from '../service/routes.ts';

type Json = Record<string, unknown>;
type Writable<T> = { -readonly [K in keyof T]: T[K] };

export interface OpenApiDocument {
  readonly openapi: string;
  readonly info: {
    readonly title: string;
    readonly version: string;
    readonly description: string;
    readonly license: Json;
  };
  readonly servers: readonly ApiServer[];
  readonly tags: readonly { readonly name: string; readonly description: string }[];
  /** Every path supports GET. */
  readonly paths: Readonly<
    Record<
      string,
      { readonly get: OpenApiOperation; readonly put?: OpenApiOperation; readonly delete?: OpenApiOperation }
    >
  >;
  readonly components: { readonly schemas: Readonly<Record<string, Json>> };
}

/** A prefix of the paths. */
interface ApiServer {
  readonly url: string;
  readonly description?: string;
  readonly variables?: Readonly<Record<string, { readonly default: string; readonly description: string }>>;
}

export interface OpenApiParameter {
  readonly name: string;
  readonly in: 'path' | 'query' | 'header';
  readonly required?: boolean;
  readonly description?: string;
  readonly schema: Json;
  readonly example?: string | number;
}

export interface OpenApiOperation {
  readonly operationId: string;
  readonly tags: readonly string[];
  readonly summary: string;
  readonly description?: string;
  /** Defaults to the document's servers. */
  readonly servers?: readonly ApiServer[];
  readonly parameters: readonly OpenApiParameter[];
  readonly requestBody?: { readonly required: true; readonly content: Readonly<Record<string, Json>> };
  readonly responses: Readonly<
    Record<string, { readonly description: string; readonly content: Readonly<Record<string, Json>> }>
  >;
}

const TAGS: Readonly<Record<Operation['tag'], string>> = {
  incidents: 'The verdict about the network, and its incidents',
  traces: 'Transactions',
  network: 'Blocks, nodes, channels and leaders',
  decisions: 'Users’ decisions: acknowledged findings, and the follow-up list',
  monitoring: 'Health, metrics and alerts of the nodes',
  live: 'Live changes',
  access: 'Sign-in, accounts, tokens and the audit trail',
  service: 'The server itself',
};

/** Named schemas that several responses share. */
const SHARED = {
  // A recursive schema needs a name, so that it can refer to itself.
  PolicyRule,
  TraceSummary,
  Incident,
  IncidentSummary,
  Identity,
  Edge,
  Commit,
  Stages,
  PolicyVerdict: PolicyResult,
  Finding,
  ReadWriteSummary,
  Block: BlockOverview,
  Node: NodeSummary,
  Channel: ChannelSummary,
  Leader: LeaderTerm,
  LiveBlock,
  LiveGap,
  LiveStoreState,
  Problem,
};

/** Problems that any operation can return. */
const ANYWHERE: readonly ProblemCode[] = [
  'host_not_served',
  'too_many_requests',
  'store_unavailable',
  'audit_trail_unavailable',
  'busy',
  'interrupted',
  'disk_not_writable',
  'internal',
];

const UNNAMED: ApiServer = { url: '/', description: 'The unnamed network' };
const NAMED: ApiServer = {
  url: '/networks/{network}',
  description: 'A named network',
  variables: { network: { default: 'trade', description: 'A `name` of `/api/v1/networks`' } },
};

const REF = '#/components/schemas/';

/**
 * Builds the OpenAPI 3.1 document from the schemas that also validate requests.
 *
 * @param basePath below which clients reach this server
 */
export function buildOpenApi(operations: readonly Operation[], basePath = ''): OpenApiDocument {
  return {
    openapi: '3.1.1',
    info: {
      title: 'FTL',
      version: API_VERSION,
      description:
        'Traces of the transactions in a Hyperledger Fabric network. Times are in ISO 8601 and UTC, durations are in microseconds, and identities consist of the MSP ID and the common name (`Org1MSP/peer0.org1.example.com`). Errors are problem documents (RFC 9457) with a stable `code`. Responses may gain fields within a version. While older data is missing, the response header `FTL-Complete-From` gives the time from which the data is complete. A server with several networks serves the operations of each named network under `/networks/NAME`, such as `/networks/trade/api/v1/traces`.',
      license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
    },
    servers: [
      { ...UNNAMED, url: basePath || '/' },
      { ...NAMED, url: basePath + NAMED.url },
    ],
    tags: Object.entries(TAGS).map(([name, description]) => ({ name, description })),
    paths: pathsOf(operations, basePath),
    components: { schemas: componentSchemas(operations) },
  };
}

function pathsOf(operations: readonly Operation[], basePath: string): OpenApiDocument['paths'] {
  const paths = Map.groupBy(operations, ({ path }) => path);
  return Object.fromEntries(
    [...paths].map(([path, here]) => {
      const item = Object.fromEntries(here.map((operation) => [methodOf(operation), describe(operation, basePath)]));
      return [path, item as unknown as OpenApiDocument['paths'][string]];
    }),
  );
}

function componentSchemas(operations: readonly Operation[]): Record<string, Json> {
  const registry = z.registry<{ id: string }>();
  for (const [id, schema] of Object.entries(SHARED)) {
    registry.add(schema, { id });
  }
  for (const operation of operations) {
    const { answer } = operation;
    const body = operation.kind === 'json' ? operation.body : undefined;
    if ('schema' in answer && !registry.has(answer.schema)) {
      registry.add(answer.schema, { id: answer.name });
    }
    if (body !== undefined && !registry.has(body.schema)) {
      registry.add(body.schema, { id: body.name });
    }
  }
  // Generate input schemas, which allow additional properties, because responses may gain fields.
  const made = z.toJSONSchema(registry, { io: 'input', uri: (id) => REF + id, override: plainIntegers });
  const schemas = Object.entries(made.schemas as Record<string, Json>);
  return Object.fromEntries(
    schemas
      .map(([id, { $schema: _schema, $id: _id, ...schema }]) => [id, schema] as const)
      .toSorted(([a], [b]) => (a < b ? -1 : 1)),
  );
}

/** Removes the bounds of safe integers, which are not limits of the API. */
function plainIntegers({ jsonSchema }: { readonly jsonSchema: { minimum?: number; maximum?: number } }): void {
  if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) {
    delete jsonSchema.minimum;
  }
  if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) {
    delete jsonSchema.maximum;
  }
}

function describe(operation: Operation, basePath: string): OpenApiOperation {
  const headers = operation.kind === 'raw' ? Object.entries(operation.headers ?? {}) : [];
  const exampleQuery = new URLSearchParams(operation.exampleQuery);
  return {
    operationId: operation.id,
    tags: [operation.tag],
    summary: operation.summary,
    ...(operation.description === undefined
      ? {}
      : { description: operation.description.replaceAll(/(?<!\n)\n(?!\n)/g, ' ') }),
    ...(operation.scope === 'server' ? { servers: [{ url: basePath || '/' }] } : {}),
    parameters: [
      ...parameters(operation.params, 'path', (name) => operation.exampleParams?.[name]),
      ...parameters(operation.query, 'query', (name) => exampleQuery.get(name) ?? undefined),
      ...headers.map(([name, description]) => ({
        name,
        in: 'header' as const,
        description,
        schema: { type: 'string' },
      })),
    ],
    ...bodyOf(operation),
    responses: responses(operation),
  };
}

function bodyOf(operation: Operation): Pick<OpenApiOperation, 'requestBody'> {
  if (operation.kind === 'raw' || operation.body === undefined) {
    return {};
  }
  const { name, example } = operation.body;
  return {
    requestBody: { required: true, content: { 'application/json': { schema: { $ref: REF + name }, example } } },
  };
}

function parameters(
  schema: z.ZodType,
  where: 'path' | 'query',
  example: (name: string) => string | undefined,
): OpenApiParameter[] {
  const made = z.toJSONSchema(schema, { io: 'input', override: plainIntegers }) as {
    properties?: Record<string, Json>;
    required?: string[];
  };
  return Object.entries(made.properties ?? {}).map(([name, property]) => {
    const parameter: Writable<OpenApiParameter> = { name, in: where, schema: property };
    // Remove the pattern, because the `date-time` format already implies it.
    if (property['format'] === 'date-time') {
      delete property['pattern'];
    }
    if (made.required?.includes(name)) {
      parameter.required = true;
    }
    const shown = example(name);
    if (shown !== undefined) {
      parameter.example = property['type'] === 'integer' || property['type'] === 'number' ? Number(shown) : shown;
    }
    return parameter;
  });
}

function responses(operation: Operation): OpenApiOperation['responses'] {
  const success =
    operation.kind === 'json'
      ? { 'application/json': { schema: { $ref: REF + operation.answer.name }, example: operation.answer.example } }
      : {
          [operation.answer.mediaType]: {
            schema: { type: 'string' },
            ...(operation.answer.example === undefined ? {} : { example: operation.answer.example }),
          },
        };
  const result: Record<string, { description: string; content: Record<string, Json> }> = {
    200: { description: operation.answer.description, content: success },
  };
  const ofBody = 'body' in operation ? (['body_too_large', 'body_not_json'] as const) : [];
  for (const code of ['invalid_request' as const, ...(operation.problems ?? []), ...ofBody]) {
    addProblem(result, code, true);
  }
  for (const code of ANYWHERE) {
    addProblem(result, code, false);
  }
  if (operation.kind !== 'json' && /csv|ndjson|sqlite/.test(operation.answer.mediaType)) {
    addProblem(result, 'http_version_too_old', false);
  }
  const others = operation.kind === 'json' ? Object.entries(operation.otherStatuses ?? {}) : [];
  for (const [status, description] of others) {
    const entry = result[status];
    result[status] = {
      description: entry === undefined ? description : `${description}; or ${entry.description}`,
      content: { ...entry?.content, 'application/json': { schema: success['application/json']?.['schema'] } },
    };
  }
  return result;
}

function addProblem(
  result: Record<string, { description: string; content: Record<string, Json> }>,
  code: ProblemCode,
  withExample: boolean,
): void {
  const { status } = PROBLEMS[code];
  const [title] = PROBLEMS[code].title;
  const known = result[status];
  const content: Json = { schema: { $ref: `${REF}Problem` }, ...known?.content[PROBLEM_TYPE] };
  if (withExample) {
    const value = problemDocument(new ApiProblem(code, exampleDetails(code)));
    content['examples'] = { ...(content['examples'] as Json | undefined), [code]: { summary: title, value } };
  }
  result[status] = {
    description: known === undefined ? title : `${known.description}; ${title}`,
    content: { [PROBLEM_TYPE]: content },
  };
}

function exampleDetails(code: ProblemCode) {
  if (code === 'invalid_request') {
    return {
      detail: 'limit: Too big (query)',
      issues: [{ path: 'limit', message: 'Too big: expected number to be <=1000' }],
    };
  }
  if (code === 'ambiguous_trace') {
    const rest = '0'.repeat(55);
    return {
      detail: '2 transactions match. Add characters or set the channel.',
      candidates: ['1', '2'].map((digit) => ({ channel: 'mychannel', txId: `be8ab01d${digit}${rest}` })),
    };
  }
  return {};
}
