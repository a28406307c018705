/** A child process that imports a folder's blocks into a ledger until it is done or killed. It prints each committed block. */
import { importBlocks } from '#app/cli/ledger/importBlocks.ts';

const [ledger, blocks, state, overlap] = process.argv.slice(2) as [string, string, 'leveldb' | 'memory', string];
process.stdout.write('open\n');
await importBlocks({
  ledger,
  paths: [blocks],
  state,
  overlap: overlap === 'true',
  signal: new AbortController().signal,
  onBlock: ({ number, commitHash }) => {
    process.stdout.write(`${number} ${commitHash === null ? '' : Buffer.from(commitHash).toString('hex')}\n`);
  },
});
