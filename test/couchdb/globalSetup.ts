import type { TestProject } from 'vitest/node';
import { CouchDbServer } from '../kit/couchdb/couchDbServer.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** `host:port` of the CouchDB that the whole run shares. `couchSettings` gives each test databases of its own. */
    readonly couchDbAddress: string;
  }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const server = await CouchDbServer.start();
  project.provide('couchDbAddress', server.address);
  return () => server[Symbol.asyncDispose]();
}
