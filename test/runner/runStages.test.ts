import { constants } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { runStages } from './runStages.ts';
import { NOTHING } from './stageResult.ts';
import type { Stage } from './stages.ts';

it('runs a stage in the background beside the next, at a low priority, and reports its output and failure last', async () => {
  const [started, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const script = `const { getPriority } = require('node:os');
    setInterval(() => getPriority() === ${constants.priority.PRIORITY_BELOW_NORMAL} && process.stderr.write('low', () => process.exit(1)), 10)`;
  const lint: Stage = {
    name: 'lint',
    mode: 'background',
    files: [],
    async run(_, launch) {
      await started.promise;
      const hasPassed = await launch(['--eval', script]);
      mayEnd.resolve();
      return { ...NOTHING, failures: hasPassed ? [] : ['see its output'] };
    },
  };
  const unit: Stage = {
    name: 'unit',
    mode: 'foreground',
    files: [],
    async run() {
      started.resolve();
      await mayEnd.promise;
      return { ...NOTHING, passed: 1 };
    },
  };
  let printed = '';
  const finished = await runStages([lint, unit], [], (text) => (printed += text));
  expect(printed).toBe('\n── unit\n\n── lint\nlow');
  expect(finished).toHaveLength(2);
  expect(finished.find(({ name }) => name === 'lint')).toMatchObject({ failures: ['see its output'] });
});

it('starts a stage that runs alone only after all other stages have ended', async () => {
  const events: string[] = [];
  const stage = (name: string, mode: Stage['mode'], turns: number): Stage => ({
    name,
    mode,
    files: [],
    async run() {
      events.push(`${name} starts`);
      for (let turn = 0; turn < turns; turn++) {
        await setImmediate();
      }
      events.push(`${name} ends`);
      return NOTHING;
    },
  });
  const stages = [
    stage('chaos', 'alone', 1),
    stage('lint', 'background', 9),
    stage('alerts', 'alone', 1),
    stage('unit', 'foreground', 1),
  ];
  await runStages(stages, [], () => {});
  expect(events.slice(2)).toEqual([
    'unit ends',
    'lint ends',
    'chaos starts',
    'chaos ends',
    'alerts starts',
    'alerts ends',
  ]);
});
