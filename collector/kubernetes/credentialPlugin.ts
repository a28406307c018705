import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { isatty } from 'node:tty';
import * as z from 'zod';
import { sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { orTimeout } from '#base/race.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { SourceProblem } from '../sourceProblem.ts';
import type { UserEntry } from './kubeconfig.ts';
import { KUBERNETES_TEXTS } from './texts.ts';

/** How long a request waits before FTL reports the plugin. A plugin that has printed something is probably waiting for the user. */
const PATIENCE_MS = { afterOutput: 2000, further: 8000 };
/** The plugin is stopped after this time, because its device code has expired by then and a new run gets a new code. */
const RUN_MS = 15 * MINUTE_MS;
const MAX_OUTPUT = 2000;

const field = z.string().nullish();
const ANSWER = z.object({
  status: z
    .object({ token: field, clientCertificateData: field, clientKeyData: field, expirationTimestamp: field })
    .refine((status) => status.token || (status.clientCertificateData && status.clientKeyData)),
});

export type PluginCredentials = z.infer<typeof ANSWER>['status'];
type Exec = NonNullable<UserEntry['exec']>;

const plugins = new Map<string, CredentialPlugin>();

/**
 * Runs the `exec` entry of a kubeconfig, by the protocol of client.authentication.k8s.io. The official client's runner hides what the
 * plugin prints, starts one process for each request, and cannot be stopped.
 */
export class CredentialPlugin {
  readonly #exec: Exec;
  readonly #cluster: object | undefined;
  #credentials: PluginCredentials | undefined;
  #running: Promise<PluginCredentials> | undefined;
  #stop = new AbortController();
  #output = '';

  private constructor(exec: Exec, cluster: object | undefined) {
    this.#exec = exec;
    this.#cluster = cluster;
  }

  /** The clients of all namespaces share a plugin, so that the user signs in once. */
  static of(exec: Exec, cluster: object | undefined): CredentialPlugin {
    return getOrMake(plugins, JSON.stringify([exec, cluster]), () => new CredentialPlugin(exec, cluster));
  }

  /** @throws SourceProblem, also while the plugin is waiting. It keeps running, and a later call gets its answer. */
  async credentials(): Promise<PluginCredentials> {
    const known = this.#credentials;
    if (known !== undefined && (!known.expirationTimestamp || Date.parse(known.expirationTimestamp) > Date.now())) {
      return known;
    }
    const running = (this.#running ??= this.#run().finally(() => (this.#running = undefined)));
    const answer =
      (await orTimeout(running, PATIENCE_MS.afterOutput, () => null)) ??
      (this.#output === '' ? await orTimeout(running, PATIENCE_MS.further, () => null) : null);
    if (answer === null) {
      const { command } = this.#exec;
      throw new SourceProblem(
        this.#output === ''
          ? KUBERNETES_TEXTS.silentPlugin({ command })
          : KUBERNETES_TEXTS.waitingPlugin({ command, output: this.#said }),
      );
    }
    return answer;
  }

  /** Discards the cached credentials. Called after the server has refused them. */
  forget(): void {
    this.#credentials = undefined;
  }

  /** Ends the process that is running. */
  stop(): void {
    this.#stop.abort();
    this.#stop = new AbortController();
  }

  get #said(): string {
    return this.#output.trim().replaceAll(/\s+/g, ' ');
  }

  async #run(): Promise<PluginCredentials> {
    const { apiVersion, command, args = [], env = [], installHint, interactiveMode } = this.#exec;
    // FTL prints on the terminal too, so only a plugin that cannot do without the terminal gets it.
    const interactive = interactiveMode === 'Always' && isatty(0);
    const info = { apiVersion, kind: 'ExecCredential', spec: { cluster: this.#cluster, interactive } };
    // A separate process group lets FTL end the children of a script. On a terminal, Ctrl-C does that, and the plugin may need /dev/tty.
    const detached = process.platform !== 'win32' && !isatty(0);
    const child = spawn(command, args, {
      env: {
        ...process.env,
        ...Object.fromEntries(env.map(({ name, value = '' }) => [name, value])),
        KUBERNETES_EXEC_INFO: JSON.stringify(info),
      },
      stdio: interactive ? ['inherit', 'pipe', 'inherit'] : ['ignore', 'pipe', 'pipe'],
      detached,
    });
    this.#output = '';
    child.stderr?.setEncoding('utf8').on('data', (more: string) => {
      this.#output = (this.#output + more).slice(-MAX_OUTPUT);
    });
    const kill = (): void => {
      try {
        process.kill(detached ? -child.pid! : child.pid!, 'SIGKILL');
      } catch {
        // The process has already exited.
      }
      child.stdout?.destroy(new Error('the plugin did not finish'));
    };
    const limit = AbortSignal.any([this.#stop.signal, AbortSignal.timeout(RUN_MS)]);
    limit.addEventListener('abort', kill);
    try {
      await once(child, 'spawn').catch((error: unknown) => {
        const reason = { quote: installHint?.trim() ?? textOfError(error) };
        throw new SourceProblem(KUBERNETES_TEXTS.noPlugin({ command, reason }));
      });
      // Wait for `exit` instead of `close`, because a browser that the plugin has opened may keep its standard error open.
      const [printed, [status]] = await Promise.all([text(child.stdout!), once(child, 'exit')]);
      if (status !== 0) {
        await Promise.race([once(child, 'close'), sleep(100)]);
        throw new Error(this.#said || `${command} exited with ${String(status ?? child.signalCode)}`);
      }
      return (this.#credentials = readAnswer(printed));
    } finally {
      limit.removeEventListener('abort', kill);
      child.stderr?.destroy();
    }
  }
}

function readAnswer(printed: string): PluginCredentials {
  try {
    return ANSWER.parse(JSON.parse(printed)).status;
  } catch {
    // Leave out the parser's message, because it quotes the output, which may hold a token.
    throw new Error('its plugin prints no ExecCredential with a token or a certificate');
  }
}
