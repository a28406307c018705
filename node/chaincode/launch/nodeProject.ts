import { readFile, realpath } from 'node:fs/promises';
import { isIP } from 'node:net';
import { delimiter, dirname, join } from 'node:path';
import { textOfError } from '#base/errorText.ts';
import { NO_DEBUGGER_SIGNAL } from '#base/nodeFlags.ts';
import { hostOf } from '#base/address.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import { exists, lend, unpack } from './buildFolder.ts';
import { LISTENER_NAME } from './chaincodeCertificates.ts';
import type { Environment } from './environment.ts';
import type { Launchable, PeerConnection } from './launchable.ts';
import { linkOwnLibraries, lockFileOf } from './ownLibraries.ts';
import { type Command, programIn } from './program.ts';
import { missingTool, type ProgramOptions, runBuild } from './runBuild.ts';
import { SERVER_NAME_FIX } from './serverNameFix.ts';

const DEBUGGER_GUARD = new URL('../../../bin/debuggerGuard.js', import.meta.url);

interface NodePackage {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly start: string;
}

/** Unpacks a project and installs its dependencies. @throws ChaincodeError `build_failed`, `bad_package` */
export async function buildNodeProject(code: Uint8Array, scratch: string, options: ProgramOptions): Promise<true> {
  await unpack(code, join(scratch, 'code'));
  const project = await projectIn(scratch);
  const { dependencies } = await readPackage(project);
  if (await exists(join(project, 'node_modules'))) {
    return true;
  }
  if (await linkOwnLibraries(project, dependencies)) {
    return true;
  }
  // Fabric's image for Node chaincode does the same: with a lock file, npm installs exactly the locked versions.
  const command = (await lockFileOf(project)) === null ? 'install' : 'ci';
  const install = [command, '--omit=dev', '--no-audit', '--no-fund', '--no-update-notifier'];
  try {
    await lend(scratch, options.user, () => runBuild('npm', install, project, scratch, options));
  } catch (cause) {
    throw missingTool(cause, 'npm', options) ?? cause;
  }
  return true;
}

/** Whether a build can still start. The libraries that it links to may have moved. */
export function isNodeProjectComplete(folder: string): Promise<boolean> {
  return nodeProjectNeeds(folder).then(
    () => true,
    () => false,
  );
}

/** Paths outside its folder that a build needs. */
export async function nodeProjectNeeds(folder: string): Promise<readonly string[]> {
  return [process.execPath, await realpath(join(await projectIn(folder), 'node_modules', 'fabric-shim'))];
}

export function nodeProgram(folder: string, packageId: string, options: Omit<ProgramOptions, 'signal'>): Launchable {
  return programIn(folder, packageId, options, async (connection) => {
    const project = await projectIn(folder);
    const { start } = await readPackage(project);
    const command = await startCommand(start, project, options.environment);
    return {
      ...command,
      args: [...command.args, '--peer.address', connection.address, ...nameOverride(connection)],
    };
  });
}

/**
 * Newer Node releases reject an IP address as a TLS server name, but gRPC for Node passes one. This option gives it a name that is also in
 * the certificate.
 */
export function nameOverride({ address, tls }: PeerConnection): readonly string[] {
  const host = hostOf(address).replace(/^\[|\]$/g, '');
  return tls !== null && isIP(host) !== 0 ? ['--ssl-target-name-override', LISTENER_NAME] : [];
}

/** Does what `npm start` would do, but without npm and without a shell if the script needs none. */
async function startCommand(script: string, project: string, environment: Environment): Promise<Command> {
  const words = script.trim().split(/\s+/);
  const [first, ...rest] = words;
  if (!/[^\w\s./@:=-]/.test(script)) {
    if (first === 'node') {
      return { command: process.execPath, args: [NO_DEBUGGER_SIGNAL, ...SERVER_NAME_FIX, ...rest], cwd: project };
    }
    if (first === 'fabric-chaincode-node') {
      const program = join(project, 'node_modules', '.bin', first);
      return {
        command: process.execPath,
        args: [NO_DEBUGGER_SIGNAL, ...SERVER_NAME_FIX, program, ...rest],
        cwd: project,
      };
    }
  }
  // Use the peer's own Node here too, because another version may not know the options.
  const path = [dirname(process.execPath), environment['PATH'] ?? ''].join(delimiter);
  // npm or the script may still choose an older Node, which would refuse the flag.
  const guard = `--import=data:text/javascript;base64,${await readFile(DEBUGGER_GUARD, 'base64')}`;
  const variables = {
    PATH: path,
    NODE_OPTIONS: `${guard} ${SERVER_NAME_FIX.join('=')}`,
    npm_config_update_notifier: 'false',
  };
  return { command: 'npm', args: ['start', '--'], cwd: project, variables };
}

/** Finds the project in `src/`, where Fabric packs it, or at the top of the archive for packages from other tools. */
async function projectIn(folder: string): Promise<string> {
  for (const project of [join(folder, 'code', 'src'), join(folder, 'code')]) {
    if (await exists(join(project, 'package.json'))) {
      return project;
    }
  }
  throw new ChaincodeError('bad_package', 'no package.json found at the root of the chaincode package');
}

async function readPackage(project: string): Promise<NodePackage> {
  let parsed: unknown;
  try {
    parsed = JSON.parse(await readFile(join(project, 'package.json'), 'utf8'));
  } catch (cause) {
    throw new ChaincodeError('bad_package', `package.json of the chaincode: ${textOfError(cause)}`, { cause });
  }
  const { dependencies = {}, scripts = {} } = (parsed ?? {}) as {
    dependencies?: Record<string, string>;
    scripts?: Record<string, string>;
  };
  // `server.js` is npm's default. A contract that has only run as a service needs no script.
  const fallback = (await exists(join(project, 'server.js'))) ? 'node server.js' : 'fabric-chaincode-node start';
  return { dependencies, start: scripts['start'] ?? fallback };
}
