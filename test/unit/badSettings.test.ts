import { expect, test } from 'vitest';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { readAndClose } from '#test/truth/incidents/readAndClose.ts';
import { english } from '#trace/texts/render.ts';

// Each recording ends while its fault lasts, because that is when an operator asks.

async function openIncidents(name: string) {
  const { report } = await readAndClose(await importedVectors([vectorPath('bad-settings', name)]));
  return report.incidents.filter(({ to }) => to === null);
}

test.for([
  ['backoff', 'General.Backoff.BaseDelay', 'orderer2.example.com', 'ordering_service'],
  ['send-size', 'General.MaxSendMsgSize', 'orderer3.example.com', 'ordering_service'],
  ['connection-timeout', 'peer.deliveryclient.connTimeout', 'peer0.org1.example.com', 'own_node'],
  ['decorator', 'peer.handlers.decorators', 'peer0.org2.example.com', 'own_node'],
  ['gossip-bytes', 'peer.gossip.maxRecvBytesInFlight', 'peer0.bolt.test', 'own_connection'],
] as const)('%s is one open incident, whose first step is to check %s on %s', async ([name, setting, node, side]) => {
  const [incident, ...others] = await openIncidents(name);
  expect(others.map(({ title }) => english(title))).toEqual([]);
  expect(english(incident!.cause)).toContain(setting);
  expect(english(incident!.remedy)).toMatch(new RegExp(`^Check whether ${setting}\\S* on \\S*${node} is right`));
  expect(english(incident!.title)).not.toMatch(/quorum|TLS/);
  expect(incident!.responsibility?.side).toBe(side);
});

test('blames the limit of the orderers, 12 seconds after a peer that they refuse has restarted', async () => {
  const incidents = await openIncidents('deliver-limit');
  expect(incidents.map(({ kind, responsibility }) => [kind, responsibility?.side])).toEqual([
    ['limit_reached', 'ordering_service'],
  ]);
});

test('does not date the failed calls of a restarted orderer by its stop', async () => {
  const { report } = await readAndClose(await importedVectors([vectorPath('bad-settings', 'backoff')]));
  const { cause } = report.incidents.find(({ kind }) => kind === 'quorum_lost')!;
  // orderer1 was stopped at 16:25:05.614, and its next process lost its stream to orderer3.
  expect(english(cause)).toContain('could not reach orderer3.example.com (first seen at 16:25:37.612)');
});
