import type { z } from 'zod';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Frozen } from '#base/frozen.ts';
import { checkHealth } from '../health/health.ts';
import type { Health } from '../health/schemas.ts';
import { warningOf } from '../http/warnings.ts';
import type { NetworkList, ServedNetwork } from './servedNetworks.ts';

const TEXTS = defineTexts('networksHealth', {
  starting: ['starting', '正在启动'],
});

type Checked = Frozen<z.output<typeof Health>>;

export async function isHealthy({ api }: ServedNetwork): Promise<boolean> {
  return api !== null && (await checkHealth(api.context)).status === 'OK';
}

/**
 * The health of a server with several networks. It is unhealthy only if all of them are, because a supervisor would otherwise stop the
 * healthy ones too. `failed_checks` contains the unhealthy ones in any case.
 *
 * @param named names of the networks that `failed_checks` may contain. Defaults to all.
 */
export async function checkNetworks(
  { all }: Pick<NetworkList, 'all'>,
  named?: readonly (string | null)[],
): Promise<Checked> {
  const checked = await Promise.all(all.map(async (network) => ({ network, ...(await checkNetwork(network)) })));
  const failed = checked.flatMap((one) => (named?.includes(one.network.name) === false ? [] : one.failed));
  const isUnhealthy = checked.every((one) => !one.isOk);
  return {
    status: isUnhealthy ? 'Service Unavailable' : 'OK',
    time: new Date().toISOString(),
    backlog: null,
    ...(failed.length === 0 ? {} : { failed_checks: failed }),
  };
}

interface CheckedNetwork {
  readonly isOk: boolean;
  readonly failed: NonNullable<Checked['failed_checks']>;
}

async function checkNetwork({ name, api, problem, isRenewing = false }: ServedNetwork): Promise<CheckedNetwork> {
  const prefix = name === null ? '' : `network ${name}: `;
  if (api === null) {
    const reason = problem ?? TEXTS.starting();
    return { isOk: isRenewing, failed: [warningOf(prefix + (isRenewing ? 'new-network' : 'start'), reason)] };
  }
  const { status, failed_checks: failed = [] } = await checkHealth(api.context);
  return {
    isOk: status === 'OK',
    failed: failed.map((one) => Object.assign({}, one, { component: prefix + one.component })),
  };
}
