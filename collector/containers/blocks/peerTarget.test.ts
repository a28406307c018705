import { writeFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { CollectorRig } from '#test/kit/collector/collectorRig.ts';
import { MemoryPlatform } from '#test/kit/collector/memoryPlatform.ts';
import { authority, issue } from '#test/kit/organization/authority.ts';
import { english } from '#trace/texts/render.ts';

const ca = authority('ca');
const TLS = { CORE_PEER_TLS_ENABLED: 'true' };
/** The address is checked last, so this error shows that the target has everything else that it needs. */
const COMPLETE = 'port 7051 is not published';

function credentialsOf(unit: string) {
  const { pem, privateKey } = issue(ca, { name: unit, units: [unit] });
  return { certificate: Buffer.from(pem).toString(), privateKey: privateKey.export({ format: 'pem', type: 'pkcs8' }) };
}

it.each([
  { wallet: null, useNodeKeys: false, env: {}, readsKey: false, lack: 'Add --wallet' },
  { wallet: null, useNodeKeys: false, env: TLS, readsKey: false, lack: 'Add --profile and --wallet' },
  { wallet: 'Org1MSP', useNodeKeys: true, env: {}, readsKey: false, lack: COMPLETE },
  { wallet: 'Org2MSP', useNodeKeys: false, env: {}, readsKey: false, lack: 'Org1MSP' },
  { wallet: 'Org2MSP', useNodeKeys: true, env: {}, readsKey: true, lack: COMPLETE },
  { wallet: null, useNodeKeys: true, env: {}, readsKey: true, lack: COMPLETE },
  { wallet: 'Org1MSP', useNodeKeys: false, env: TLS, readsKey: false, lack: '--use-secrets' },
  {
    wallet: 'Org1MSP',
    useNodeKeys: false,
    env: { ...TLS, CORE_PEER_TLS_CLIENTAUTHREQUIRED: 'true' },
    readsKey: false,
    lack: 'TLS client certificate',
  },
])("reads a peer's key only if allowed and needed: wallet of $wallet, useNodeKeys $useNodeKeys, $env", async (one) => {
  const rig = new CollectorRig();
  onTestFinished(() => rig.remove());
  const platform = new MemoryPlatform('kubernetes');
  platform.addressOf = (_container, port) => Promise.reject(new Error(`port ${port} is not published`));
  const { certificate, privateKey } = credentialsOf('peer');
  platform.add(
    { name: 'pod/peer', env: { CORE_PEER_LOCALMSPID: 'Org1MSP', CORE_PEER_MSPCONFIGPATH: '/msp', ...one.env } },
    { '/msp/signcerts/cert.pem': certificate, '/msp/keystore/priv_sk': privateKey },
  );
  const wallet = rig.path('user.id');
  writeFileSync(wallet, JSON.stringify({ type: 'X.509', mspId: one.wallet, credentials: credentialsOf('client') }));
  rig.modules = { platform };
  await rig.start({ logs: [], kubernetes: true, useNodeKeys: one.useNodeKeys, ...(one.wallet !== null && { wallet }) });
  await rig.collector.untilCaughtUp();
  expect(english(rig.collector.status().inventories[0]!.nodes[0]!.lacks.blocks!)).toContain(one.lack);
  expect(platform.copied.some((path) => path.includes('key'))).toBe(one.readsKey);
});
