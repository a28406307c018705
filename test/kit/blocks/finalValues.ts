import { readFileSync } from 'node:fs';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { importAll } from '#collector/importAll.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { vectorPath } from '../setup/vectorPath.ts';

/** The assets in the state database of the recorded Go network at its end, by key. */
export function recordedState(): Map<string, unknown> {
  const assets = JSON.parse(readFileSync(vectorPath('fabric-v3.1.5/statedb.json'), 'utf8')) as { ID: string }[];
  return new Map(assets.map((asset) => [asset.ID, asset]));
}

/** Imports the blocks of that network with their contents, and returns the value of the last version of each key. */
export async function finalValues(store: TraceStore): Promise<Map<string, unknown>> {
  await importAll(
    { paths: [vectorPath('fabric-v3.1.5/blocks')], contents: { chaincodes: ['basic'] } },
    { store, registry: new Registry(), logger: pino({ level: 'silent' }) },
  );
  const [channel, namespace] = ['mychannel', 'basic'];
  const { items } = await store.keys({ channel, namespace, limit: 1000 });
  const states = await Promise.all(items.map(({ key }) => store.keyState({ channel, namespace, key })));
  const all = await store.contents(states.map(({ version }) => ({ channel, txId: version?.txId ?? '' })));
  return new Map(
    items.map(({ key }, at) => {
      const { version, gaps = [] } = states[at] ?? {};
      const own = all.find(({ block, txIndex }) => block === version?.block && txIndex === version.index);
      const text = own?.writes.find((write) => write.key === key)?.value?.text;
      return [key, text === undefined || gaps.length > 0 ? { gaps } : JSON.parse(text)];
    }),
  );
}
