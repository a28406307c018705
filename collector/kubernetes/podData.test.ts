import { expect, test } from 'vitest';
import type { ApiClient } from './apiClient.ts';
import { PodData } from './podData.ts';

const api = {
  read: ({ resource }: { readonly resource: string }) =>
    Promise.resolve({
      data: resource === 'secrets' ? { size: btoa('4711'), HOST: btoa('hidden') } : { CORE_PEER_ID: 'peer0' },
    }),
} as unknown as ApiClient;

test.each([true, false])(
  'records no value from a Secret as a setting, if reading Secrets is %s',
  async (useSecrets) => {
    const spec = {
      name: 'peer',
      envFrom: [{ configMapRef: { name: 'c' } }, { secretRef: { name: 's' } }],
      env: [
        { name: 'CORE_LEDGER_STATE_MAXRWSETSIZE', valueFrom: { secretKeyRef: { name: 's', key: 'size' } } },
        { name: 'CORE_PEER_ADDRESS', value: '$(HOST):7051' },
      ],
    };
    expect((await new PodData(api, useSecrets).variables({}, spec)).environment.peer).toEqual([
      'ledger.state.maxrwsetsize=(removed)',
      'peer.address=(removed)',
      'peer.id=peer0',
    ]);
  },
);
