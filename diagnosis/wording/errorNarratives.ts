import { EXACT_LINE_COUNT } from '#trace/record/nodeEvents.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { theOnly } from '../basics/distinct.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import { declareFigures } from '../basics/runningFigures.ts';
import type { Observation } from '../observations/observation.ts';
import { clearestOf, withRelapses } from '../observations/ofErrors/errorEpisodes.ts';
import { isOfOpenFiles } from '../observations/ofErrors/nodeLimits.ts';
import type { Errors } from '../observations/ofErrors/reportedCauses.ts';
import { revokedHolder } from '../observations/ofErrors/revocations.ts';
import { changeBehind } from '../observations/ofErrors/settings.ts';
import type { Signals } from '../observations/signals.ts';
import { explained, nodeList } from '../signals/seen.ts';
import { runsOf, timeValue } from '../signals/time.ts';
import type { Narratives, ErrorWording, ErrorWords } from './narrative.ts';
import { certificateWords } from './certificateWords.ts';
import { chaincodeWords } from './chaincodeWords.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('incident.cause', {
  title: ['{nodes} logged the same error repeatedly', '{nodes} 反复记录同一错误'],
  errors: ['Errors on {nodes}', '{nodes} 上出现错误'],
  remedy: [
    'FTL does not know the cause of this error. Read the log of {nodes} before {time}, and check what changed then.',
    'FTL 不知道此错误的原因。请阅读 {nodes} 在 {time} 之前的日志，并检查当时发生了什么变更。',
  ],
  caller: ['The caller presented itself as {client}.', '调用方自称为 {client}。'],
  called: ['It concerns the chaincode {chaincode}.', '涉及链码 {chaincode}。'],
});

const LIMIT = defineTexts('incident.limit', {
  noFiles: ['{node} has too many open files', '{node} 打开的文件过多'],
  hadNoFiles: ['{node} had too many open files', '{node} 曾打开过多文件'],
  refused: ['{count} calls were refused.', '有 {count} 次调用被拒绝。'],
  manyRefused: ['At least {count} calls were refused.', '至少有 {count} 次调用被拒绝。'],
});
declareFigures({ count: 'total' }, LIMIT.refused, LIMIT.manyRefused);

const REVOCATION = defineTexts('incident.revocation', {
  title: ['The revoked certificate of {client} was used', '使用了 {client} 已被吊销的证书'],
  revoked: ['Block {block} revoked it.', '区块 {block} 吊销了该证书。'],
});

const BY_KIND: Partial<Record<IncidentKind, ErrorWording>> = {
  certificate_expired: certificateWords,
  certificate_wrong_name: certificateWords,
  certificate_revoked: revocationWords,
  chaincode_unavailable: chaincodeWords,
  limit_reached: limitWords,
  state_database_unavailable: limitWords,
  misconfiguration: settingWords,
  transactions_failing: settingWords,
  repeated_error: callerWords,
};

export const ERROR_NARRATIVES: Narratives<'errors'> = {
  // The catalogue's title restates the error. It claims too much if a passing fault can cause the same error.
  errors(group, signals) {
    // The counts include the relapses.
    const main = withRelapses(group);
    const { cause, report } = clearestOf(main.fact.errors);
    const {
      details,
      reason = explained(cause, report),
      ...known
    } = BY_KIND[main.kind]?.(main, signals) ?? { details: [] };
    const values = { nodes: nodeList(main.affectedNodes!), time: timeValue(main.from) };
    return {
      title: cause?.title ?? TEXTS.title(values),
      statements: [reason, ...details],
      nextStep: cause?.remedy ?? TEXTS.remedy(values),
      isUnexplained: cause === null && main.kind === 'repeated_error',
      ...known,
      ...(main.isAmbiguous && main.kind !== 'repeated_error' && { title: TEXTS.errors(values) }),
    };
  },
};

function revocationWords({ fact }: Observation<'errors'>, { timeline }: Signals): ErrorWords {
  const holder = revokedHolder(timeline, fact.errors);
  return holder === null
    ? { details: [] }
    : {
        title: REVOCATION.title({ client: { client: holder.client } }),
        details: [REVOCATION.revoked({ block: holder.block })],
      };
}

function limitWords({ fact: { errors }, nodes, to }: Observation<'errors'>): ErrorWords {
  const title = (to === null ? LIMIT.noFiles : LIMIT.hadNoFiles)({ node: { node: nodes[0]! } });
  return { ...(isOfOpenFiles(errors[0]!) && { title }), details: [refusedCalls(errors)] };
}

/** A peer refuses a call over its limit before reading it, so the log does not name the transaction. */
function refusedCalls(errors: Errors): Text | null {
  const reports = errors.map(({ report }) => report).filter(({ says }) => says.has('call_over_limit'));
  const count = [...Map.groupBy(reports, ({ message }) => message).values()]
    .map((all) => all.toSorted((a, b) => a.at - b.at || (a.count ?? 1) - (b.count ?? 1)))
    .flatMap((all) => runsOf(all, (a, b) => (b.count ?? 1) <= (a.count ?? 1)))
    .reduce((sum, burst) => sum + (burst.at(-1)!.count ?? 1), 0);
  // The total is exact if it is small or all reports have a count. Only the first lines of a burst are recorded without one.
  const isExact = count < EXACT_LINE_COUNT || reports.every((one) => one.count !== undefined);
  return count < 2 ? null : (isExact ? LIMIT.refused : LIMIT.manyRefused)({ count });
}

function settingWords(errors: Observation<'errors'>, { timeline }: Signals): ErrorWords {
  const chaincode = errors.element?.chaincode ?? null;
  const change = changeBehind(timeline, errors);
  return { details: [change?.text ?? (chaincode === null ? null : TEXTS.called({ chaincode }))] };
}

function callerWords({ fact: { errors } }: Observation<'errors'>): ErrorWords {
  const client = theOnly(errors.flatMap(({ report }) => report.refused ?? []));
  return { details: [client === null ? null : TEXTS.caller({ client: { client } })] };
}
