import type { Logger } from 'pino';
import { z } from 'zod';
import { EvidenceError } from '#evidence/evidenceError.ts';
import { Missing, type Subject } from '#evidence/format.ts';
import { isBound } from '#trace/visibility.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { chooseAccount } from '../assets/chooseAccount.ts';
import { type AssetsContext, openAssets } from '../assets/openAssets.ts';
import { StatementQuery } from '../assets/schemas.ts';
import type { ContentsAccess, ContentsContext } from '../contents/contentsAccess.ts';
import type { EvidenceExport, EvidenceRequest, EvidenceTopic } from './evidenceExport.ts';
import { type Principal, requireOperator } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { ALONE, type ReplicaOptions } from '../http/replicas.ts';
import { issueMessage } from '../http/issueTexts.ts';
import { asUtc, given } from '../http/given.ts';
import { longPart } from '../http/longPart.ts';
import { untilDoneOrSlow } from '../http/transport/slowClients.ts';
import { nameKeyInTrail } from '../http/soughtContents.ts';
import { KeyQuery } from '../keys/schemas.ts';
import { channelNotices } from '../names/knownNames.ts';
import { jsonOperation, rawOperation, type RequestContext } from '../http/operation.ts';
import { StatisticsQuery } from '../statistics/schemas.ts';
import { resolveKey } from '../traces/traceKeys.ts';
import { CaseQuery } from '../cases/routes.ts';
import { caseEvidence } from './caseEvidence.ts';
import { keyOrPeriod } from './keyOrPeriod.ts';
import { statementEvidence } from './statementEvidence.ts';

const TEXTS = defineTexts('evidenceExport', {
  busy: ['Other exports are running.', '其他导出正在进行。'],
  tooMany: [
    'More than {most} transactions match. Choose a shorter period, or use `ftl evidence export`.',
    '匹配的交易超过 {most} 笔。请选择更短的期间，或使用 `ftl evidence export`。',
  ],
  eitherOr: ['set either txId, or organization, from or to', '请只设置 txId，或者设置 organization、from 或 to'],
  keyAlone: [
    'set key and chaincode together, without txId, organization, from or to',
    '请同时设置 key 和 chaincode，且不要设置 txId、organization、from 或 to',
  ],
  statementAlone: [
    'set statement and chaincode together, without txId, organization or key. Only a statement takes asset, firstBlock and block',
    '请同时设置 statement 和 chaincode，且不要设置 txId、organization 或 key。asset、firstBlock 和 block 仅用于 statement',
  ],
  caseAlone: ['set case without any other parameter', '请单独设置 case，不要设置其他参数'],
  longCase: [
    'The value occurs in more than {most} transactions. `ftl evidence export --case` has a higher limit.',
    '该值出现在超过 {most} 笔交易中。`ftl evidence export --case` 的上限更高。',
  ],
  longHistory: [
    'The history of the key has more than {most} transactions. `ftl evidence export` has a higher limit.',
    '该键的历史中有超过 {most} 笔交易。`ftl evidence export` 的上限更高。',
  ],
  exportWithoutSignIn: ['export evidence without signing in', '在未登录时导出证据'],
  noMatch: ['No transactions match.', '没有匹配的交易。'],
});

/** Larger exports would keep a server busy for minutes. The command has a higher limit. */
const MAX_TRANSACTIONS = 1000;
const MAX_CONCURRENT_EXPORTS = 2;
let running = 0;

const OTHERS = TEXTS.busy();
const TOO_MANY = TEXTS.tooMany({ most: MAX_TRANSACTIONS });

interface EvidenceContext extends RequestContext, ContentsContext {
  readonly logger: Logger;
  readonly options: ReplicaOptions & { readonly evidence?: EvidenceExport };
}

const EvidenceQuery = StatisticsQuery.pick({ from: true, to: true, channel: true })
  .extend({
    txId: z.string().min(1).max(256).describe('Transaction ID, or at least its first 8 characters').optional(),
    organization: z.string().min(1).max(256).describe('MSP ID of a creator or endorser').optional(),
  })
  .extend(KeyQuery.pick({ chaincode: true, collection: true, key: true }).partial().shape)
  .extend({
    statement: StatementQuery.shape.account.optional(),
    ...StatementQuery.pick({ mapping: true, asset: true, firstBlock: true, block: true }).shape,
    case: CaseQuery.shape.value.optional(),
  })
  .refine(
    ({ case: value, ...others }) => value === undefined || Object.values(others).every((one) => one === undefined),
    {
      path: ['case'],
      message: issueMessage(TEXTS.caseAlone()),
    },
  )
  .refine(
    ({ statement, mapping, asset, firstBlock, block, chaincode, collection, key, txId, organization }) =>
      statement === undefined
        ? (mapping ?? asset ?? firstBlock ?? block) === undefined
        : chaincode !== undefined && (txId ?? organization ?? key ?? collection) === undefined,
    { path: ['statement'], message: issueMessage(TEXTS.statementAlone()) },
  )
  .refine(
    ({ statement, chaincode, collection, key, txId, organization, from, to }) =>
      key === undefined
        ? statement !== undefined || (chaincode ?? collection) === undefined
        : chaincode !== undefined && (txId ?? organization ?? from ?? to) === undefined,
    { path: ['key'], message: issueMessage(TEXTS.keyAlone()) },
  )
  .refine(
    ({ txId, organization, from, to, key, statement, case: value }) =>
      txId === undefined
        ? (organization ?? from ?? to ?? key ?? statement ?? value) !== undefined
        : organization === undefined && from === undefined && to === undefined,
    {
      path: ['txId'],
      message: issueMessage(TEXTS.eitherOr()),
    },
  );

const PROBLEMS = [
  'forbidden',
  'trace_not_found',
  'ambiguous_trace',
  'key_not_found',
  'chaincode_not_found',
  'assets_not_found',
  'evidence_too_large',
  'evidence_unavailable',
  'busy',
] as const;

export const exportEvidence = rawOperation({
  id: 'exportEvidence',
  shows: 'onlyContents',
  path: '/api/v1/evidence.zip',
  tag: 'traces',
  summary: 'Transactions with their proofs',
  description: `A signed ZIP file that \`ftl evidence verify\` checks offline, as \`ftl evidence export\` writes it. It covers a transaction, the transactions that an organisation started or endorsed, the history of a key, the statement of an account, the steps of a case, or a whole time range. At most ${MAX_TRANSACTIONS} transactions. The user must be signed in or an operator, and needs the right to see contents, because blocks contain unmasked arguments and values. Users who may see only some organisations get blocks that contain only the transactions that these organisations started. If the server cannot complete the file, it aborts the connection.`,
  query: EvidenceQuery,
  answer: { mediaType: 'application/zip', description: 'The evidence file' },
  problems: PROBLEMS,
  exampleQuery: 'txId=be8ab01d',
  async handle({ query, principal, request }, context: EvidenceContext, response) {
    const { store, options, logger, contents } = context;
    await admitBlocks(query, context);
    const evidence = admitted(principal, options);
    const topic = await topicOf(query, principal, context);
    const { subject } = topic;
    if (subject.kind === 'key') {
      nameKeyInTrail(response, subject.key);
    }
    const name = `evidence-${(query.txId ?? query.organization ?? query.key ?? (query.case === undefined ? subject.kind : 'case')).replaceAll(/\W/g, '_').slice(0, 16)}.zip`;
    if (request.method === 'HEAD') {
      response.status(200).attachment(name).type('application/zip').end();
      return;
    }
    // Other exports may have begun while the ledger was read.
    admitted(principal, options);
    const output = () =>
      response.status(200).attachment(name).set({ 'Content-Type': 'application/zip', 'Cache-Control': 'no-store' });
    running++;
    const written = requestOf(topic, store, principal, contents).then((asked) => evidence.write(asked, output));
    void untilDoneOrSlow(response, written).then(() => running--);
    try {
      await written;
    } catch (error) {
      if (request.destroyed || response.destroyed) {
        // The client has cancelled the download, or sees that the file is incomplete.
        logger.debug({ err: error }, 'evidence export was interrupted');
        return;
      }
      throw await problemOf(error, query, store);
    }
  },
});

export const MissingEvidenceList = z.object({
  items: z
    .array(Missing)
    .describe('`what` is `block`, `configuration` or `headers`. Empty if the server has all blocks for the file'),
  server: z.string().optional().describe('The server that looked for the blocks, if several share the store'),
  differentSigners: z
    .array(z.object({ server: z.string(), key: z.string() }))
    .optional()
    .describe('The servers and the fingerprints of their keys, if they do not all sign with the same key'),
});

export const listMissingEvidence = jsonOperation({
  id: 'listMissingEvidence',
  shows: 'onlyContents',
  path: '/api/v1/evidence/missing',
  tag: 'traces',
  summary: 'Blocks that an evidence file would lack',
  description:
    'Takes the parameters of `/api/v1/evidence.zip`, and looks for the blocks without exporting anything. The store does not keep full blocks, so the server takes them from its options `blocks` and `deliver`, and from imported files.',
  query: EvidenceQuery,
  answer: {
    name: 'MissingEvidenceList',
    schema: MissingEvidenceList,
    description: 'What is missing',
    example: { items: [{ what: 'block', text: 'The exporter had no copy of block 4 of mychannel.' }] },
  },
  problems: PROBLEMS,
  exampleQuery: 'txId=be8ab01d',
  async handle({ query, principal }, context: EvidenceContext) {
    const { store, options, contents } = context;
    await admitBlocks(query, context);
    const evidence = admitted(principal, options);
    running++;
    try {
      const topic = await topicOf(query, principal, context);
      const items = await evidence.missingBlocks(await requestOf(topic, store, principal, contents));
      const { name: server, differentSigners } = options.replicas ?? ALONE;
      return {
        body: {
          items,
          ...(server !== undefined && { server }),
          ...(differentSigners.length > 0 && { differentSigners }),
        },
      };
    } catch (error) {
      throw await problemOf(error, query, store);
    } finally {
      running--;
    }
  },
});

/** A statement and a case enter the audit trail when a ledger is opened. */
async function admitBlocks(query: z.output<typeof EvidenceQuery>, { store, contents }: EvidenceContext): Promise<void> {
  if ((query.statement ?? query.case) === undefined) {
    await contents.admitBlocks(store);
  } else {
    contents.require();
  }
}

/** @throws ApiProblem unless this user may export, and the server can do it now */
function admitted(principal: Principal, { evidence }: EvidenceContext['options']): EvidenceExport {
  if (principal.isAnonymous === true) {
    requireOperator(principal, TEXTS.exportWithoutSignIn());
  }
  if (evidence === undefined) {
    throw new ApiProblem('evidence_unavailable');
  }
  if (running >= MAX_CONCURRENT_EXPORTS) {
    throw new ApiProblem('busy', { detail: OTHERS, headers: { 'Retry-After': '10' } });
  }
  return evidence;
}

async function requestOf(
  topic: EvidenceTopic,
  store: EvidenceRequest['store'],
  { visibility }: Principal,
  contents: ContentsAccess,
): Promise<EvidenceRequest> {
  return {
    ...topic,
    store,
    visibility: isBound(visibility) ? visibility : null,
    withoutEndorsedValues: !(await contents.showsEndorsedValues(store)),
    mostTransactions: MAX_TRANSACTIONS,
  };
}

async function topicOf(
  query: z.output<typeof EvidenceQuery>,
  principal: Principal,
  context: EvidenceContext,
): Promise<EvidenceTopic> {
  const { statement: account, chaincode, case: value } = query;
  if (value !== undefined) {
    return caseOfEvidence.ask({ value }, principal, context);
  }
  return account === undefined || chaincode === undefined
    ? { subject: await subjectOf(query, context.store) }
    : statementOfEvidence.ask({ account, chaincode, query }, principal, context);
}

interface StatementQuestion {
  readonly account: string;
  readonly chaincode: string;
  readonly query: z.output<typeof EvidenceQuery>;
}

const statementOfEvidence = longPart({
  id: 'statementOfEvidence',
  long: { reads: 'ledger', module: import.meta.url },
  async read({ account, chaincode, query }: StatementQuestion, context: AssetsContext) {
    const { channel, mapping, from, to } = query;
    const assets = await openAssets(context, { chaincode, channel, mapping }, true);
    const scope = { ...query, from: from && asUtc(from), to: to && asUtc(to) };
    try {
      return await statementEvidence(assets, chooseAccount(assets, { account }), scope, MAX_TRANSACTIONS);
    } catch (error) {
      throw await problemOf(error, query, context.store);
    }
  },
});

const caseOfEvidence = longPart({
  id: 'caseOfEvidence',
  long: { reads: 'ledger', module: import.meta.url },
  async read({ value }: { readonly value: string }, context: RequestContext & ContentsContext) {
    try {
      return await caseEvidence(context, value, MAX_TRANSACTIONS);
    } catch (error) {
      throw await problemOf(error, { case: value }, context.store);
    }
  },
});

async function subjectOf(
  { txId, from, to, ...query }: z.output<typeof EvidenceQuery>,
  store: Parameters<typeof resolveKey>[0],
): Promise<Subject> {
  return txId === undefined
    ? keyOrPeriod(store, { ...query, from: from && asUtc(from), to: to && asUtc(to) })
    : { kind: 'transaction', ...(await resolveKey(store, txId, given({ channel: query.channel }))) };
}

async function problemOf(
  error: unknown,
  { channel, key, case: value }: z.output<typeof EvidenceQuery>,
  store: Parameters<typeof resolveKey>[0],
): Promise<unknown> {
  if (!(error instanceof EvidenceError)) {
    return error;
  }
  if (error.code === 'not_found') {
    // An empty evidence file is never written, so an unknown channel is always an error.
    await channelNotices(store, { channel, strict: true }, true);
    return new ApiProblem('trace_not_found', { detail: TEXTS.noMatch() });
  }
  const ofOne = value === undefined ? TEXTS.longHistory : TEXTS.longCase;
  return error.code === 'too_large'
    ? new ApiProblem('evidence_too_large', {
        detail: (key ?? value) === undefined ? TOO_MANY : ofOne({ most: MAX_TRANSACTIONS }),
      })
    : new ApiProblem('evidence_unavailable', { cause: error });
}
