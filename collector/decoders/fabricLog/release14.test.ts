import { expect, it } from 'vitest';
import { fieldCase } from '#test/kit/logs/fieldCases.ts';
import { recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { isFabric14 } from './release14.ts';

it('distinguishes logs of Fabric 1.4 from supported releases', () => {
  for (const file of ['plain-1.4.log', 'vscode-output.txt']) {
    expect(fieldCase(`vscode-fabric-1.4/${file}`).filter(isFabric14).length).toBeGreaterThan(5);
  }
  expect([' Version: 1.4.9', ' Version: 2.5.9'].map(isFabric14)).toEqual([true, false]);
  const read = [...recordedLogs('fabric-v2.5.9'), ...recordedLogs('fabric-v3.1.5')].flatMap(({ lines }) => lines);
  expect(read.filter(isFabric14)).toEqual([]);
  expect(fieldCase('timestamps-flag/docker-logs-t-2.2.txt').filter(isFabric14)).toEqual([]);
});
