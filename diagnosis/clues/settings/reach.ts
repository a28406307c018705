import type { GoRole } from '#trace/releases/goKeys.ts';
import { NEARLY_ALL, shareOf } from '../../basics/statistics.ts';
import type { Scene } from '../../harm/scene.ts';
import { hasFailed } from '../../signals/readTransaction.ts';

type Activity = NonNullable<Scene['place']['stage']> | 'results';

const OF_CONNECTIONS = String.raw`peer\.(?:max|keepalive|client|tls|authentication)`;

/** The sections of a peer's settings that take part in each stage, by their lower-case names. */
const OF_PEER: Readonly<Record<Activity, RegExp>> = {
  results: /^(?:ledger\.(?:state|history)|chaincode\.(?!logging))/,
  endorse: new RegExp(
    String.raw`^(?:${OF_CONNECTIONS}|peer\.(?:gateway|limits|discovery|gossip|handlers)|chaincode\.(?!logging)|ledger\.(?:state|history)|vm)`,
  ),
  order: new RegExp(String.raw`^(?:${OF_CONNECTIONS}|peer\.(?:gateway|limits|deliveryclient))`),
  deliver: new RegExp(String.raw`^(?:${OF_CONNECTIONS}|peer\.(?:deliveryclient|gossip))`),
  commit: /^(?:ledger|peer\.(?:validatorpoolsize|gossip\.pvtdata|gateway|limits))/,
};
/** No call depends on these. */
const OF_MONITORING = /^(?:operations|metrics|debug|admin|channelparticipation)\.|\.(?:profile|logging)\.|networkid/;

const wasNeverSent = (call: Scene['transactions'][number]) => hasFailed(call) && call.submittedAfter === null;

function activityOf({ disagreeing, place, transactions }: Scene): Activity | null {
  if (disagreeing !== undefined) {
    return 'results';
  }
  return place.stage ?? (shareOf(transactions, wasNeverSent) >= NEARLY_ALL ? 'endorse' : null);
}

/** Whether a setting takes part in what went wrong. Null if the scene does not say what that was. */
export function takesPart(scene: Scene, role: GoRole, key: string): boolean | null {
  const activity = activityOf(scene);
  if (OF_MONITORING.test(key)) {
    return false;
  }
  if (activity === null) {
    return null;
  }
  return role === 'orderer' ? activity === 'order' || activity === 'deliver' : OF_PEER[activity].test(key);
}
