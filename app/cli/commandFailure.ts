/** An error of a command that needs its own exit status, because that command uses status 1 for a result. */
export class CommandFailure extends Error {
  override readonly name = 'CommandFailure';
  readonly exitStatus: number;

  constructor(exitStatus: number, cause: unknown) {
    super('The command failed.', { cause });
    this.exitStatus = exitStatus;
  }
}
