import type { Severity } from '#trace/severities.ts';
import { isFailed } from '#trace/states.ts';
import type { Edge, Trace, TraceSummary, TxState } from '../api/types.ts';
import { reasonOf } from './codeTexts.ts';
import { modelTexts } from './texts.ts';

/** How to display an outcome. Never shown by colour alone, because `symbol` and `label` have the same meaning. */
export type Tone = 'good' | 'bad' | 'unknown';
/** `calm`: in progress, or an operation that cannot fail. */
export type OutcomeTone = Tone | 'calm';

export interface Outcome {
  /** Each has its own symbol, colour and shape of tag. */
  readonly state: TxState;
  readonly tone: OutcomeTone;
  readonly symbol: string;
  readonly label: string;
  /** An explanation for users who do not know validation codes. */
  readonly plain: string;
}

const { text } = modelTexts;

const STATE_LOOKS: Readonly<Record<TxState, Pick<Outcome, 'tone' | 'symbol'>>> = {
  in_progress: { tone: 'calm', symbol: '…' },
  valid: { tone: 'good', symbol: '✔' },
  invalid: { tone: 'bad', symbol: '✘' },
  rejected: { tone: 'bad', symbol: '⊘' },
  lost: { tone: 'bad', symbol: '⚠' },
  query: { tone: 'calm', symbol: '○' },
  canary: { tone: 'calm', symbol: '◇' },
  reported: { tone: 'unknown', symbol: '△' },
  unknown: { tone: 'unknown', symbol: '?' },
};
export const TX_STATES = Object.keys(STATE_LOOKS) as readonly TxState[];

/** The outcome for a state without a transaction, as in a filter. */
export const stateLook = (state: TxState): Outcome => ({
  state,
  ...STATE_LOOKS[state],
  label: text(state),
  plain: text(`${state}_plain`),
});

/** The outcome for a validation code. In filters and counts, `NONE` means that there is no code. */
export function codeLook(code: string): Outcome {
  if (code === 'VALID') {
    return stateLook('valid');
  }
  if (code === 'NONE') {
    return { state: 'unknown', tone: 'unknown', symbol: '–', label: text('noCode'), plain: text('noCodePlain') };
  }
  const reason = reasonOf(code) ?? text('otherCode', { code });
  return {
    ...stateLook('invalid'),
    label: text('invalidWith', { code }),
    plain: text('invalidBecause', { reason }),
  };
}

/** Whether the peers gave the transaction different validation codes, so that some wrote its changes and others did not. */
export const isDisputed = (findings: readonly { readonly code: string }[]): boolean =>
  findings.some(({ code }) => code === 'codes_diverge');

type Judged = Pick<TraceSummary, 'state' | 'code' | 'block'> & {
  readonly findings?: readonly { readonly code: string }[];
};

/** Returns the outcome of a transaction. This is the only function that puts an outcome into words. */
export function outcomeOf({ state, code, block, findings = [] }: Judged): Outcome {
  if (code !== null && isDisputed(findings)) {
    return { ...codeLook(code), plain: text('disputed', { code }) };
  }
  if (state === 'invalid' && code !== null) {
    return codeLook(code);
  }
  if (state !== 'unknown') {
    return stateLook(state);
  }
  const plain = block === null ? text('unknownNoBlock') : text('unknownNoCode', { block: block.number });
  return { ...stateLook(state), plain };
}

/** Whether a call succeeded: gRPC 0, HTTP-like 2xx and VALID did, and every other status did not. */
export function toneOfStatus(status: number | string | null, error?: string): Tone {
  if (error !== undefined && error !== '') {
    return 'bad';
  }
  if (status === null) {
    return 'unknown';
  }
  if (typeof status === 'string') {
    return status === 'VALID' ? 'good' : 'bad';
  }
  return status === 0 || (status >= 200 && status < 300) ? 'good' : 'bad';
}

/** The outcome of an edge. A block that arrived and the last forward have no status, and count as successes. */
export function toneOfEdge(edge: Pick<Edge, 'point' | 'status' | 'error' | 'source' | 'repeated'>): Tone {
  const tone = toneOfStatus(edge.status, edge.error);
  const arrived = (edge.point === 'deliver' || edge.point === 'gossip') && edge.source === 'record';
  return tone === 'unknown' && (arrived || (edge.point === 'forward' && edge.repeated !== true)) ? 'good' : tone;
}

/** Whether an orderer accepted a transaction that was lost. Another orderer may have lost it. */
export const isLostAt = (edge: Edge, { state }: Partial<Trace>): boolean =>
  state === 'lost' && edge.point === 'broadcast' && toneOfEdge(edge) === 'good';

/** Whether this is the client's call to a gateway peer that returned an error, while no endorser is known to have failed. */
export const isFailedAtGateway = (edge: Edge, { state, edges, findings }: Trace): boolean =>
  state === 'rejected' &&
  toneOfEdge(edge) === 'unknown' &&
  findings.some(({ code, identities }) => code === 'endorsement_failed' && identities?.includes(edge.to)) &&
  edges.every((one) => toneOfEdge(one) !== 'bad' && one.to !== edge.from);

/** The colour of an edge. In a failed transaction, calls are green only if some other call is shown as the failure. */
export function toneInTrace(edge: Edge, trace: Trace): Tone {
  const tone = isFailedAtGateway(edge, trace) ? 'bad' : toneOfEdge(edge);
  const hidesFailure = isFailed(trace.state) && trace.edges.every((one) => toneOfEdge(one) !== 'bad');
  return tone === 'good' && hidesFailure ? 'unknown' : tone;
}

export { gravestFirst, SEVERITIES, type Severity } from '#trace/severities.ts';
export const severityWord = (severity: Severity): string => text(`severity_${severity}`);
export const SEVERITY_SYMBOLS = { info: 'ⓘ', warning: '⚠', error: '✘', critical: '‼' } as const;
