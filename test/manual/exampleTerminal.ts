import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { finished } from '#test/kit/processes/ftlProcess.ts';
import { inCheckout, SHIPPED_RECORDING } from '#test/kit/setup/vectorPath.ts';
import type { Example } from './transcripts.ts';

const COLUMNS = 110;
/** A progress bar saves the cursor, and clears its line at the end. */
// oxlint-disable-next-line no-control-regex -- These are a terminal's control sequences.
const PROGRESS_BAR = /\u001B7[^]*?\u001B\[2K/g;

/** How each folder is filled. docs/examples/README.md gives readers the same commands. */
const DATA: Readonly<Record<string, string>> = {
  recording: `cp -r '${SHIPPED_RECORDING}/logs' '${SHIPPED_RECORDING}/blocks' '${inCheckout('docs/examples/update.json')}' .
    ftl import --contents basic logs blocks`,
  samples: `cp '${inCheckout('docs/examples/samples.tar.gz')}' . && ftl import --contents '*' samples.tar.gz`,
  checkout: 'true',
};

/** Runs the manual's examples in a pseudo-terminal, so that they print what a reader sees. It needs `script` of util-linux. */
export class ExampleTerminal implements Disposable {
  readonly #base = mkdtempSync(join(tmpdir(), 'ftl-examples-'));
  readonly #filled = new Map<string, Promise<string>>();

  constructor() {
    mkdirSync(join(this.#base, 'programs'));
    const launcher = `#!/bin/sh\nexec '${process.execPath}' '${inCheckout('bin/ftl.js')}' "$@"\n`;
    writeFileSync(join(this.#base, 'programs/ftl'), launcher, { mode: 0o755 });
  }

  /** The folder with the data and its store, which callers must not change. */
  folderOf(data: string): Promise<string> {
    const filling = this.#filled.get(data) ?? this.#fill(data);
    this.#filled.set(data, filling);
    return filling;
  }

  /** Runs the examples of one page in their order, in their own copies of the data. Returns what each one printed. */
  async outputsOf(examples: readonly Example[]): Promise<string[]> {
    const folders = new Map<string, string>();
    const outputs: string[] = [];
    for (const { data, command } of examples) {
      if (!folders.has(data)) {
        folders.set(data, mkdtempSync(join(this.#base, 'page-')));
        cpSync(await this.folderOf(data), folders.get(data)!, { recursive: true, preserveTimestamps: true });
      }
      outputs.push((await this.run(command, folders.get(data)!)).printed);
    }
    return outputs;
  }

  async #fill(data: string): Promise<string> {
    const folder = join(this.#base, data);
    mkdirSync(folder);
    if (data === 'checkout') {
      symlinkSync(inCheckout('test'), join(folder, 'test'));
    }
    const { status, printed } = await this.run(DATA[data] ?? `echo 'No data is named ${data}'; false`, folder);
    if (status !== 0) {
      throw new Error(printed);
    }
    return folder;
  }

  async run(command: string, cwd: string) {
    const path = `${join(this.#base, 'programs')}:${process.env['PATH']}`;
    const env = { ...process.env, PATH: path, PACKAGE: inCheckout(''), SHELL: '/bin/sh', NO_COLOR: '1', TZ: 'UTC' };
    const args = ['--quiet', '--return', '--command', `stty cols ${COLUMNS}; ${command}`, '/dev/null'];
    const { status, stdout } = await finished(spawn('script', args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] }));
    const printed = stripVTControlCharacters(stdout.replaceAll(PROGRESS_BAR, '')).replaceAll(/[ \r]+$/gm, '');
    return { status, printed: printed.replaceAll(`${cwd}/`, '') };
  }

  [Symbol.dispose](): void {
    rmSync(this.#base, { recursive: true, force: true });
  }
}
