import { rm, writeFile } from 'node:fs/promises';
import { launchFolder, own } from './buildFolder.ts';
import { type ChildOptions, ChildSession } from './childSession.ts';
import { runEnvironment } from './environment.ts';
import type { Launchable, PeerConnection } from './launchable.ts';
import type { ProgramOptions } from './runBuild.ts';
import { shimSettings } from './shimSettings.ts';

/** A command and its working directory. */
export interface Command extends Pick<ChildOptions, 'command' | 'args' | 'cwd'> {
  /** Environment variables in addition to the ones that every chaincode gets. */
  readonly variables?: Readonly<Record<string, string>>;
}

/**
 * Chaincode that the peer has built and can start as a program.
 * @param build folder of the build
 * @param commandFor returns the command for a connection to the peer
 */
export function programIn(
  build: string,
  packageId: string,
  { environment, user }: Omit<ProgramOptions, 'signal'>,
  commandFor: (connection: PeerConnection) => Command | Promise<Command>,
): Launchable {
  return {
    kind: 'program',
    async start(connection, onLine) {
      const { variables, ...command } = await commandFor(connection);
      const all = { ...runEnvironment(environment), ...connection.variables, ...variables };
      return startProgram(build, { ...command, environment: all, user, onLine }, packageId, connection);
    },
  };
}

/**
 * Starts a chaincode. Its keys are files in a folder that only its user can open. The folder is deleted when the chaincode ends.
 * @throws ChaincodeError `launch_failed`
 */
async function startProgram(
  build: string,
  options: ChildOptions,
  packageId: string,
  connection: PeerConnection,
): Promise<ChildSession> {
  const folder = await launchFolder(build, options.user);
  const remove = (): Promise<void> => rm(folder, { recursive: true, force: true });
  try {
    const { variables, files } = shimSettings(packageId, connection, folder);
    for (const [file, text] of files) {
      await writeFile(file, text, { mode: 0o600 });
      await own(file, options.user);
    }
    return await ChildSession.start({
      ...options,
      environment: { ...options.environment, ...variables, HOME: folder },
      cleanUp: remove,
    });
  } catch (error) {
    await remove();
    throw error;
  }
}
