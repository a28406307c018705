import { spawn } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '#localnet/ports.ts';
import { finished } from '#test/kit/processes/ftlProcess.ts';
import { inCheckout } from '#test/kit/setup/vectorPath.ts';

const textAt = async (url: string) => (await fetch(url).catch(() => null))?.text();

test('npm run dev serves the sources of the page with the API, and stops both servers on a signal', async () => {
  const [port] = await freePorts(1);
  const args = [inCheckout('build/dev.ts'), 'start', '--store', 'sqlite:dev.db'];
  const child = spawn(process.execPath, args, { env: { ...process.env, FTL_PORT: `${port}` } });
  const ended = finished(child);
  onTestFinished(() => void child.kill());

  await expect.poll(() => textAt(`http://127.0.0.1:${port}/api/v1/status`)).toContain('nothing_read');
  expect(await textAt(`http://127.0.0.1:${port}/network`)).toContain('/@vite/client');

  child.kill();
  const { status, stdout } = await ended;
  expect(status).toBe(0);
  const [, api] = /FTL is at (\S+)/.exec(stdout)!;
  expect([await textAt(`${api}/livez`), await textAt(`http://127.0.0.1:${port}/`)]).toEqual([undefined, undefined]);
});
