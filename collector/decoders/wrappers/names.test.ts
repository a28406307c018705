import { expect, it } from 'vitest';
import { createStreamDecoder } from '../registry.ts';
import { fieldCase } from '#test/kit/logs/fieldCases.ts';
import { decodeAll } from '#test/kit/logs/recordedLogs.ts';

const control = fieldCase('control/peer0-nord.log');
const decode = (lines: readonly string[], fallbackName: string) =>
  decodeAll(lines, createStreamDecoder('auto', { fallbackName }));

it.each([
  ['`gh run view --log`', 'test-network\tShow peer log\tTIME ', 'file'],
  ['steps of a build', 'Step 3/7 | TIME | ', 'file'],
  ['a path of a cluster', 'cluster-a/fabric/org1-peer0-0/peer TIME ', 'org1-peer0-0'],
  ['a job of GitLab', 'TIME 01O ', 'file'],
])("does not take a timestamp before a line as a node's name: %s", (_, prefix, name) => {
  const lines = control.map((line) => `${prefix.replace('TIME', `${line.slice(0, 23).replace(' ', 'T')}456Z`)}${line}`);
  expect(decode(lines, 'file')).toEqual(decode(control, name));
});

it('kail names the pod before each line', () => {
  const lines = control.map((line) => `fabric/org1-peer0-0[peer]: ${line}`);
  expect(decode(lines, 'file')).toEqual(decode(control, 'org1-peer0-0'));
});

it.each(['[%16s] ', '[%s]: ', '(%s) ', '%s> ', '%s: ', '%s ', '0|%s | ', '[fabric] %s >> '])(
  'names each node of a mixed log by its recurring prefix: %s',
  (form) => {
    const names = ['millpeer', 'bakerypeer'];
    const prefixOf = (name: string) => form.replace('%16s', name.padStart(16)).replace('%s', name);
    const { records } = decode(
      control.flatMap((line) => names.map((name) => prefixOf(name) + line)),
      'file',
    );
    for (const name of names) {
      expect(records.filter((record) => record['service.node.name'] === name)).toEqual(decode(control, name).records);
    }
  },
);

it.each(['I ', 'WAR ', '[INFO] ', 'E | ', 'Error: ', '[stderr] '])(
  'takes no node name from a level or an output stream: %s',
  (prefix) => {
    const lines = control.map((line) => prefix + line);
    expect(decode(lines, 'file')).toEqual(decode(control, 'file'));
  },
);
