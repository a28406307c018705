import { defineTexts } from '#trace/texts/templates.ts';
import { isBound } from '#trace/visibility.ts';
import { jsonOperation } from '../http/operation.ts';
import { hasRole, type Principal } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import type { Demonstration } from './demonstration.ts';
import { DemonstrationState, NewFault } from './schemas.ts';

const TEXTS = defineTexts('demonstrationRoutes', {
  onlyUnlimited: [
    'Only users who see everything can read the faults of the demonstration.',
    '只有可以查看全部内容的用户才能读取演示网络的故障。',
  ],
  onlyOperators: [
    'Only operators without limits on what they see can break and repair the demonstration.',
    '只有可以查看全部内容的运维人员才能在演示网络中制造和修复故障。',
  ],
  noDemonstration: [
    'This address exists only while FTL runs its own demonstration network.',
    '只有 FTL 运行自己的演示网络时，此地址才存在。',
  ],
  otherFault: ['Repair the current fault first.', '请先修复当前的故障。'],
  notPossible: [
    'The network is starting or stopping, or it has no running peer or chaincode for this fault.',
    '网络正在启动或停止，或者没有适用于此故障且正在运行的节点或链码。',
  ],
});

interface Context {
  readonly options: { readonly demonstration?: Demonstration };
}

const PEER_DOWN = { kind: 'peer_down', target: 'peer1.org2.example.com' } as const;
const TIMES = { since: '2026-11-21T08:00:00.000Z', repairAt: '2026-11-21T08:05:00.000Z' };
const answerWith = (state: 'broken' | 'repairing') => ({
  name: 'DemonstrationState',
  schema: DemonstrationState,
  description: 'The faults on offer, and the current fault',
  example: { phase: 'running', mayBreak: true, offered: [PEER_DOWN], fault: { ...PEER_DOWN, state, ...TIMES } },
});
const COMMON = { shows: 'wholeNetwork', tag: 'service', scope: 'server' } as const;
const ONLY_DEMONSTRATION = 'Answers 404 unless `ftl start` runs its own demonstration network.';
const FOR_OPERATORS = `${ONLY_DEMONSTRATION} Requires the role \`operator\`, without limits on what the user sees.`;

export const getDemonstration = jsonOperation({
  ...COMMON,
  id: 'getDemonstration',
  path: '/api/v1/demonstration',
  summary: 'What can be broken in the demonstration network, and what is broken',
  description: ONLY_DEMONSTRATION,
  answer: answerWith('broken'),
  problems: ['forbidden', 'not_found'],
  async handle({ principal }, context: Context) {
    if (isLimited(principal)) {
      throw new ApiProblem('forbidden', { detail: TEXTS.onlyUnlimited() });
    }
    return stateOf(networkOf(context), principal);
  },
});

export const breakDemonstration = jsonOperation({
  ...COMMON,
  id: 'breakDemonstration',
  method: 'post',
  path: '/api/v1/demonstration/faults',
  summary: 'Cause a fault in the demonstration network',
  description: `FTL repairs the fault by itself at \`repairAt\`, and no fault outlasts a restart. ${FOR_OPERATORS}`,
  body: { name: 'NewFault', schema: NewFault, example: { kind: PEER_DOWN.kind } },
  answer: answerWith('broken'),
  problems: ['forbidden', 'not_found', 'fault_not_possible'],
  async handle({ body, principal }, context: Context) {
    const network = networkToChange(context, principal);
    if (!(await network.faults.cause(body.kind))) {
      const isBroken = (await network.faults.current()) !== null;
      throw new ApiProblem('fault_not_possible', { detail: isBroken ? TEXTS.otherFault() : TEXTS.notPossible() });
    }
    return stateOf(network, principal);
  },
});

export const repairDemonstration = jsonOperation({
  ...COMMON,
  id: 'repairDemonstration',
  method: 'post',
  path: '/api/v1/demonstration/repairs',
  summary: 'Begin to repair the fault of the demonstration network',
  description: `Does nothing if there is no fault. ${FOR_OPERATORS}`,
  answer: answerWith('repairing'),
  problems: ['forbidden', 'not_found'],
  async handle({ principal }, context: Context) {
    const network = networkToChange(context, principal);
    network.faults.repair();
    return stateOf(network, principal);
  },
});

const isLimited = ({ visibility, networks }: Principal): boolean =>
  isBound(visibility) || networks?.includes(null) === false;

const mayBreak = (principal: Principal): boolean => hasRole(principal.role, 'operator') && !isLimited(principal);

/** @throws ApiProblem `not_found` */
function networkOf({ options: { demonstration } }: Context): Required<Demonstration> {
  if (demonstration?.faults === undefined) {
    throw new ApiProblem('not_found', { detail: TEXTS.noDemonstration() });
  }
  return { phase: demonstration.phase, faults: demonstration.faults };
}

/** @throws ApiProblem `forbidden`, `not_found` */
function networkToChange(context: Context, principal: Principal): Required<Demonstration> {
  if (!mayBreak(principal)) {
    throw new ApiProblem('forbidden', { detail: TEXTS.onlyOperators() });
  }
  return networkOf(context);
}

async function stateOf({ phase, faults }: Required<Demonstration>, principal: Principal) {
  const fault = await faults.current();
  return { body: { phase: phase(), mayBreak: mayBreak(principal), offered: faults.offered(), fault } };
}
