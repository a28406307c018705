// Applies channel updates and chaincode definitions to a Go network, and scores `ftl preflight` against what then happened.
import { parseArgs } from 'node:util';
import { GoTools } from '../interop/goTools.ts';

const USAGE = `FABRIC_BIN=FOLDER node test/perf/preflight.ts record FOLDER [--seed N] [--only PATTERN]
node test/perf/preflight.ts score FOLDER [--only PATTERN]

The seed chooses the form of each file. Recording skips the cases that the folder already has.`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string', default: '1' }, only: { type: 'string', default: '' } },
});
const [command, folder] = positionals;
const only = new RegExp(values.only);
const [go] = await GoTools.all();

if (command === 'record' && folder !== undefined && go !== undefined && /^\d+$/.test(values.seed)) {
  const { record } = await import('./preflight/record.ts');
  await record(go, folder, Number(values.seed), only);
} else if (command === 'score' && folder !== undefined) {
  const { score } = await import('./preflight/score.ts');
  await score(folder, only);
} else {
  console.error(USAGE);
  process.exitCode = 2;
}
