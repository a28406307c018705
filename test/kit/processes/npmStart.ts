import { type ChildProcess, spawn } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { signalProcessTree } from '#base/processTree.ts';
import { inCheckout } from '../setup/vectorPath.ts';
import { asForUsers, type Finished, finished } from './ftlProcess.ts';
import { OrphanGuard } from './orphanGuard.ts';

/** npm runs its scripts in the folder of package.json. Links to these files make another folder act as the checkout. */
const LINKED = ['package.json', '.npmrc', 'bin', 'build'];

/** A user's `npm start`, and a second terminal beside it. `ftl-data` is created in the given folder, not in the checkout. */
export class NpmStart implements AsyncDisposable {
  readonly #folder: string;
  readonly #npm: ChildProcess;
  readonly #ended: Promise<Finished>;
  readonly #guard: OrphanGuard;
  #printed = '';

  /** @param folder an empty folder */
  constructor(folder: string) {
    this.#folder = folder;
    LINKED.forEach((name) => symlinkSync(inCheckout(name), join(folder, name)));
    // npm gets a process group of its own, as in a terminal.
    this.#npm = spawn('npm', ['start', '--', '--port', '0', '--no-open'], {
      cwd: folder,
      detached: true,
      env: userEnvironment(),
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#guard = new OrphanGuard(this.#npm.pid!, folder);
    this.#ended = finished(this.#npm);
    this.#npm.stdout?.on('data', (text: string) => (this.#printed += text));
  }

  /** Waits until the first terminal shows this text, and returns all that it shows. @throws Error if `npm start` ends before that */
  printed(text: string): Promise<string> {
    const { promise, resolve, reject } = Promise.withResolvers<string>();
    const look = (): void => {
      if (this.#printed.includes(text)) {
        resolve(this.#printed);
      }
    };
    look();
    this.#npm.stdout?.on('data', look);
    void this.#ended.then(
      ({ stdout, stderr }) => reject(new Error(`npm start has ended:\n${stdout}${stderr}`)),
      reject,
    );
    return promise;
  }

  /** Runs a line in the second terminal. */
  run(line: string): Promise<Finished> {
    // npx would run the script `prepare`, which rebuilds files of the checkout that other tests are using.
    const env = { ...userEnvironment(), npm_config_ignore_scripts: 'true' };
    return finished(spawn('sh', ['-c', line], { cwd: this.#folder, env, stdio: ['ignore', 'pipe', 'pipe'] }));
  }

  /** Resolves when npm and FTL have exited. */
  pressCtrlC(): Promise<Finished> {
    if (this.#npm.exitCode === null && this.#npm.signalCode === null) {
      signalProcessTree(this.#npm.pid!, 'SIGINT');
    }
    return this.#ended;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.pressCtrlC();
    await this.#guard.kill();
  }
}

/** Also leaves out the settings of the npm that runs the tests. */
function userEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(asForUsers(process.env)).filter(([name]) => !/^npm_/i.test(name));
  return { ...Object.fromEntries(kept), npm_config_offline: 'true', npm_config_update_notifier: 'false' };
}
