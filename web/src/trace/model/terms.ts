import type { Edge, Trace } from '../../shared/api/types.ts';
import { calledText } from '../../shared/model/hidden.ts';
import { traceTexts } from '../texts.ts';

const POINTS = {
  gateway: 'pointGateway',
  endorse: 'pointEndorse',
  broadcast: 'pointBroadcast',
  forward: 'pointForward',
  deliver: 'pointDeliver',
  gossip: 'pointGossip',
  commit: 'pointCommit',
} as const satisfies Readonly<Record<Edge['point'], string>>;

const ROLES = {
  client: 'client',
  gateway: 'roleGateway',
  endorser: 'endorser',
  orderer: 'orderer',
  leader: 'leader',
  peer: 'peer',
  chaincode: 'chaincode',
} as const;

/** Name of a trace point in the user's language. */
export const pointWord = (point: Edge['point']): string => traceTexts.text(POINTS[point]);

/** Name of a participant's role or kind. */
export const roleWord = (role: string): string =>
  role in ROLES ? traceTexts.text(ROLES[role as keyof typeof ROLES]) : role;

/** The called chaincode and function, `basic.CreateAsset`; the transaction's type if it called none. */
export function calledOf(trace: Pick<Trace, 'chaincode' | 'function' | 'type' | 'hidden'>): string {
  const { chaincode, type } = trace;
  return chaincode === null ? (type ?? traceTexts.text('typeUnknown')) : calledText({ ...trace, chaincode });
}
