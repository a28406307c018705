import type { CommandResult, Environment, GoTools } from './goTools.ts';

/** Runs Go's `peer` command with a given identity. */
export class PeerCommand {
  readonly #tools: GoTools;
  readonly #environment: Environment;

  constructor(tools: GoTools, environment: Environment) {
    this.#tools = tools;
    this.#environment = environment;
  }

  attempt(args: readonly string[], environment: Environment = {}): Promise<CommandResult> {
    return this.#tools.attempt('peer', args, { ...this.#environment, ...environment });
  }

  /** Returns the command's output. @throws Error with that output if the command fails */
  async run(...args: readonly string[]): Promise<string> {
    const { stdout } = await this.#tools.run('peer', args, this.#environment);
    return stdout.trim();
  }

  /** Returns the output of a command that must fail. @throws Error if the command succeeds */
  async fails(...args: readonly string[]): Promise<string> {
    const { status, stdout, stderr } = await this.attempt(args);
    if (status === 0) {
      throw new Error(`peer ${args.join(' ')} did not fail: ${stdout}${stderr}`);
    }
    return stderr;
  }
}
