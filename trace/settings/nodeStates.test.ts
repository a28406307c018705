import { expect, test } from 'vitest';
import { type ExampleNode, type Fields, O1, P01, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { recordedSettings } from '../record/recordedSettings.ts';
import { goSettingsOf } from '../releases/goSettings.ts';
import { NEWEST_RELEASE } from '../releases/release.ts';
import { buildNetwork } from '../topology/buildNetwork.ts';
import { effectiveSettings, nodeStatesOf } from './nodeStates.ts';

const release = (version: string): Fields => ({ point: 'node.start', node_version: version });
const dump = (...settings: string[]): Fields => ({ point: 'node.identity', settings, settings_rules: 2 });

/** Each record comes a second after the previous one. Returns the release and one setting of each state. */
function statesOf(node: ExampleNode, key: string, ...records: Fields[]) {
  const own = records.map((fields, second) =>
    stored(T0 + second * 1e6, fields.container ? null : node, {
      ...(!fields.container && { sender: node.full }),
      ...fields,
    }),
  );
  const states = nodeStatesOf(buildNetwork(own)).get(node.id)!;
  return states.map(({ release: runs, settings }) => {
    const setting = settings?.get(key);
    return [runs, setting?.value, setting?.origin].join(' ').trim();
  });
}

test('joins the records of one start in the order in which each program logs them', () => {
  const ofOrderer = [dump('General.a=1'), release('v3.1.5'), release('v3.1.5'), dump('General.a=2'), release('v3.1.6')];
  expect(statesOf(O1, 'general.a', ...ofOrderer)).toEqual(['3.1.5 1 stated', '3.1.6 2 stated']);
  const ofPeer = [release('v3.1.5'), dump('peer.a=1'), release('v3.1.6'), release('v3.1.6'), dump('peer.a=2')];
  expect(statesOf(P01, 'peer.a', ...ofPeer)).toEqual(['3.1.5 1 stated', '3.1.6 1 stated', '3.1.6 2 stated']);
});

test('assumes defaults only for a node that has stated its settings, and takes variables for one run', () => {
  const key = 'ledger.state.maxrwsetsize';
  const container = { event: 'started', node: P01.id, role: 'peer', workload: 'peer0' } as const;
  const variables: Fields = { point: 'node.identity', container, environment: [`${key}=9`] };
  expect(statesOf(P01, key, release('v3.1.6'))).toEqual(['3.1.6']);
  expect(statesOf(P01, key, variables, release('v3.1.6'), dump('peer.a=1'), release('v3.1.6'))).toEqual([
    '3.1.6 9 environment',
    '3.1.6 104857600 default',
  ]);
});

test.for(['peer', 'orderer'] as const)(
  'records every number and switch of a %s, although some sound like secrets',
  (role) => {
    const harmless = [...goSettingsOf(role, NEWEST_RELEASE).values()].filter(({ kind }) =>
      ['count', 'duration', 'size', 'switch'].includes(kind),
    );
    expect(harmless.filter(({ name }) => recordedSettings([[name, '1']]).length === 0)).toEqual([]);
  },
);

test('assumes no default for a setting whose value FTL withholds', () => {
  const settings = effectiveSettings('orderer', '3.1.6', ['General.TLS.Enabled=true'], []);
  expect(settings.get('general.tls.clientauthrequired')).toMatchObject({ origin: 'default' });
  expect(settings.has('general.tls.privatekey')).toBe(false);
});
