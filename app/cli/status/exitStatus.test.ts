import { expect, it, onTestFinished, vi } from 'vitest';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { statusCommand } from '../commands/status.ts';

it('exits with 3 if the verdict is unknown', async () => {
  onTestFinished(() => void (process.exitCode = undefined));
  using out = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const block = vectorPath('user-reports', 'replay-from-package/blocks/mychannel_0.pb');
  await statusCommand().parseAsync(['--json', '--quiet', block], { from: 'user' });
  expect(JSON.parse(String(out.mock.calls.at(-1)?.[0]))).toMatchObject({ state: 'unknown' });
  expect(process.exitCode).toBe(3);
});
