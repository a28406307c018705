import { expect, test } from 'vitest';
import { otherFile } from './otherFiles.ts';

test.for([
  ['ledger_blockchain_height{channel="c",node="p"} 5\nprocess_open_fds 1.2e+01\n# EOF\n', 'metrics without timestamps'],
  ['# HELP fabric_version The active version\nfabric_version{version="3"} 1\n', 'metrics without timestamps'],
  ['exit_code 1\nsomething else\n', undefined],
])('describes %j as %s', ([text, what]) => {
  expect(otherFile(Buffer.from(text!), text!)?.what).toBe(what);
});
