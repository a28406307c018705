import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** Delays each fsync of a process, with `strace`. Returns the function that ends the delay. */
export function delayFsync(pid: number, delayMs: number, note: (what: string) => void): () => Promise<unknown> {
  const inject = ['-e', 'trace=fsync,fdatasync', '-e', `inject=fsync,fdatasync:delay_enter=${delayMs * 1000}`];
  const tracer = spawn('strace', ['-f', ...inject, '-p', String(pid)], { stdio: 'ignore' });
  const exited = once(tracer, 'exit');
  return () => {
    if (!tracer.kill()) {
      note('strace could not attach, so nothing was delayed');
    }
    return exited;
  };
}
