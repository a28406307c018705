import type { Attributes, Link } from '@opentelemetry/api';
import type { ReadableSpan } from '@opentelemetry/sdk-trace';
import { ATTR_ERROR_TYPE, ERROR_TYPE_VALUE_OTHER } from '@opentelemetry/semantic-conventions';
import { isFailed } from '#trace/states.ts';
import { STAGE_NAMES, type Trace } from '#trace/trace.ts';
import { commitSpans, receiveSpans } from './blockSpans.ts';
import { callSpans } from './callSpans.ts';
import type { Resources } from './resources.ts';
import { createSpan, spanIdOf, spanTime, type SpanTime, type StepSpan } from './span.ts';

export interface SpanSettings {
  readonly resources: Resources;
  /** Address of the trace on FTL's page; null if the page's address is unknown. */
  readonly pageOf: (trace: Pick<Trace, 'channel' | 'txId'>) => string | null;
}

const ROOT_KEY = 'transaction';
const stageKey = (stage: string) => `stage ${stage}`;

/**
 * The spans of a transaction: the transaction itself, below it its stages, and below those the calls between nodes and the commits of the
 * peers. Stages whose duration is unknown and steps whose time is unknown are left out. Empty if no time is known at all.
 * @param links to traces of the application that submitted the transaction
 */
export function spansOf(trace: Trace, links: readonly Link[], { resources, pageOf }: SpanSettings): ReadableSpan[] {
  const { traceId } = trace;
  const steps = [callSpans, receiveSpans, commitSpans].flatMap((spans) => spans(trace, resources));
  const time = spanTime(trace) ?? firstTime(steps);
  if (time === null) {
    return [];
  }
  const resource = resources.channel(trace.channel);
  const rootId = spanIdOf(traceId, ROOT_KEY);
  const page = pageOf(trace);
  const error = errorOf(trace);
  const root = createSpan({
    traceId,
    key: ROOT_KEY,
    name: nameOf(trace),
    time,
    resource,
    attributes: { ...transactionAttributes(trace), ...(page === null ? {} : { 'ftl.url': page }) },
    ...(error === null ? {} : { error }),
    events: trace.findings.map(({ code, severity, message }) => ({
      name: 'fabric.finding',
      attributes: {
        'fabric.finding.code': code,
        'fabric.finding.severity': severity,
        'fabric.finding.message': message,
      },
    })),
    links,
  });
  const stages = new Map(
    STAGE_NAMES.flatMap((stage) => {
      const stageTime = spanTime(trace.stages[stage]);
      if (stageTime?.isDurationKnown !== true) {
        return [];
      }
      const content = { traceId, key: stageKey(stage), parentId: rootId, name: stage, resource, attributes: {} };
      return [[stage, createSpan({ ...content, time: stageTime })] as const];
    }),
  );
  const stageId = (stage: StepSpan['stage']) => (stages.has(stage) ? spanIdOf(traceId, stageKey(stage)) : rootId);
  return [
    root,
    ...stages.values(),
    ...steps.map(({ stage, parentKey, ...step }) =>
      createSpan({
        ...step,
        traceId,
        parentId: parentKey === undefined ? stageId(stage) : spanIdOf(traceId, parentKey),
      }),
    ),
  ];
}

/** The time used for a transaction of which only late steps are known, such as the commit of a peer that was catching up. */
function firstTime(steps: readonly StepSpan[]): SpanTime | null {
  const [first] = steps.map(({ time }) => time.start).toSorted((a, b) => a - b);
  return first === undefined ? null : { start: first, end: first, isDurationKnown: false };
}

function nameOf({ chaincode, function: called, type }: Trace): string {
  return chaincode === null ? (type ?? 'transaction') : `${chaincode}${called === null ? '' : ` ${called}`}`;
}

/** Why the transaction failed; null if it did not. */
function errorOf({ state, code, findings }: Trace): string | null {
  if (!isFailed(state)) {
    return null;
  }
  const worst = findings.find(({ severity }) => severity === 'error' || severity === 'critical') ?? findings[0];
  return [state === 'invalid' ? code : null, worst?.message].filter((part) => part != null).join(': ') || state;
}

function transactionAttributes(trace: Trace): Attributes {
  const { channel, txId, type, chaincode, function: called, creator, code, state, block, endorsers, missing } = trace;
  return {
    'fabric.channel': channel,
    'fabric.transaction.id': txId,
    'fabric.transaction.state': state,
    ...(type === null ? {} : { 'fabric.transaction.type': type }),
    ...(code === null ? {} : { 'fabric.transaction.validation_code': code }),
    ...(creator === null ? {} : { 'fabric.transaction.creator': creator }),
    ...(chaincode === null ? {} : { 'fabric.chaincode.name': chaincode }),
    ...(called === null ? {} : { 'fabric.chaincode.function': called }),
    ...(block === null ? {} : { 'fabric.block.number': block.number }),
    ...(endorsers.length === 0 ? {} : { 'fabric.endorsers': [...endorsers] }),
    ...(missing.length === 0 ? {} : { 'fabric.block.missing_peers': [...missing] }),
    ...(isFailed(state) ? { [ATTR_ERROR_TYPE]: code ?? ERROR_TYPE_VALUE_OTHER } : {}),
  };
}
