import { hasForeignText } from '#diagnosis/causes/findCause.ts';
import type { Entry } from '../entry.ts';
import { errorOf } from '../record.ts';
import type { Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { type NodeProblem, reportProblem } from '../nodeProblems.ts';

/**
 * Rules for calls that were rejected early, so that only the access log contains the reason: by the filters before the endorser
 * (core/handlers/auth/filter), or by a gateway without available nodes (internal/pkg/gateway).
 */
const ONLY_HERE = `(?:rpc error: code = \\w+ desc = )?(${[
  'proposal client identity expired',
  'request unauthorized due to incorrect timestamp ',
  'failed parsing (?:proposal|(?:channel |signature )?header)',
  'failed to find any endorsing peers for org',
  'failed to select a set of endorsers that satisfy the endorsement policy',
  "no endorsers found in the gateway's organization",
  'requires endorsement from organisation',
  'no peers available to evaluate chaincode ',
  'no orderer nodes available',
].join('|')})`;
/** The error of an orderer that is not a consenter of the channel (orderer/common/cluster, Raft), and the solution. */
export const NOT_A_CONSENTER = "certificate extracted from TLS connection isn't authorized";
const ADVICE =
  'no consenter in the channel configuration has this TLS certificate; if it was renewed, update the configuration';

/** Errors may contain text from a chaincode, so only their start is matched. */
const BEGINS = new RegExp(`^${ONLY_HERE}`);
const FIELD = new RegExp(`\\berror"?\\s*[:=]\\s*"?${ONLY_HERE}`);
/** Maximum length of the line before the error, which contains the service, method, addresses and the caller's certificate. */
const HEAD = 4000;

export function isRefusedCall(line: string, at: number): boolean {
  const error = line.indexOf('error', at);
  return error !== -1 && FIELD.test(line.slice(error, error + HEAD));
}

/** Handles a rejected call between orderers. */
export function refusedStep(entry: Entry, state: FabricState): Outcome {
  if (entry.field('error') !== NOT_A_CONSENTER) {
    return undefined;
  }
  return callerRefused(entry, state, entry.field('grpc.peer_address') ?? '', `${NOT_A_CONSENTER} (${ADVICE})`);
}

/** Matches a request for a name that no chaincode, channel or organisation can have. It does not mean that a peer is missing. */
const IMPOSSIBLE_NAME =
  /^no peers available to evaluate chaincode (?![\w.+-]+ in channel [\w.-]+$)|^failed to find any endorsing peers for org\(s\): (?![^\s,]+(?:, [^\s,]+)*$)/;

export function refusedCall(entry: Entry, state: FabricState): Outcome {
  const text = entry.field('error') ?? '';
  const words = BEGINS.exec(text)?.[1];
  if (words === undefined) {
    return undefined;
  }
  const error = text.slice(text.indexOf(words));
  if (IMPOSSIBLE_NAME.test(error)) {
    return undefined;
  }
  return callerRefused(entry, state, entry.field('grpc.peer_address') ?? '', error);
}

/** Handles a rejected request. The caller is only known by its TLS certificate or its address. */
export function callerRefused(
  entry: Entry,
  state: FabricState,
  address: string,
  error: string,
  about: Pick<NodeProblem, 'channel' | 'certificate'> = {},
): Outcome {
  const name = state.subjects.get(address);
  return reportProblem(entry, state, {
    event: /\bexpired\b/.test(error) && !hasForeignText(error) ? 'certificate_expired' : 'request_refused',
    ...about,
    ...(name !== undefined && { receiver: { name } }),
    error: errorOf(name === undefined && address !== '' ? `${error} (called from ${address})` : error),
  });
}
