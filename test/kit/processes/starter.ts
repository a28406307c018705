import { startProcess } from '#localnet/processes.ts';

/** Starts a process that exits with this process, and then waits to be killed. The argument is the process's specification as JSON. */
await startProcess(JSON.parse(process.argv[2] as string), { exitsWithParent: true });
process.stdout.write('started\n');
setInterval(() => {}, 1000);
