import { join } from 'node:path';
import pino from 'pino';
import { afterAll, expect, test } from 'vitest';
import type { AccessOptions } from '#server/access/access.ts';
import { startServer } from '#server/httpServer.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { newPlace } from './freshStore.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

test('a store in Elasticsearch remembers that sign-in was on, until FTL is started with --forget-sign-in', async () => {
  const place = newPlace();
  const serve = async (access: Partial<AccessOptions>): Promise<number> => {
    const options = { port: 0, version: '1', access: { file: join(folder.path, 'accounts.db'), ...access } };
    const server = await startServer(options, { store: await place.open(), logger: pino({ level: 'silent' }) });
    const { status } = await fetch(`${server.url}/api/v1/traces`);
    await server.close();
    return status;
  };
  expect(await serve({ signIn: 'required' })).toBe(401);
  await expect(serve({})).rejects.toMatchObject({ code: 'sign_in_was_on' });
  expect(await serve({ forgetSignIn: true })).toBe(200);
  expect(await serve({})).toBe(200);
});
