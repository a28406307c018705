import {
  access,
  chmod,
  chown,
  lchown,
  lstat,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  writeFile,
} from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { ChaincodeError } from '../chaincodeError.ts';
import { readTar } from '../packages/tarArchive.ts';
import { Access, deniedBy } from './access.ts';
import type { ProcessUser } from './childSession.ts';

const BUILD_INFO = 'build-info.json';

/** Named as a Go peer's external builders name it (`SanitizeCCIDPath`). */
export function buildFolderName(packageId: string): string {
  return packageId.replaceAll(/[<>:"/\\|?*&]/g, '-');
}

/** Whether the peer made a build itself, to run it as a process. */
export function isOwnBuilder(name: string): boolean {
  return name.startsWith('ftl ');
}

/** Returns the name of the builder that made the build in this folder, or null if there is no build. */
export async function builtBy(folder: string): Promise<string | null> {
  try {
    const info: unknown = JSON.parse(await readFile(join(folder, BUILD_INFO), 'utf8'));
    const name: unknown = typeof info === 'object' && info !== null ? Reflect.get(info, 'builder_name') : null;
    return typeof name === 'string' ? name : null;
  } catch {
    return null;
  }
}

/**
 * Builds in a temporary folder and moves it into place when it is complete, so that an interrupted build leaves nothing that looks like a
 * complete one. Removes the temporary folders of builds during which the peer was killed.
 * @param make returns false if there is nothing to keep
 * @returns whether a build exists now
 */
export async function buildInto(
  folder: string,
  builder: string,
  make: (scratch: string) => Promise<boolean>,
): Promise<boolean> {
  await mkdir(dirname(folder), { recursive: true });
  const scratch = await onlyTemporaryFolder(dirname(folder), `${basename(folder)}.part-`);
  try {
    await chmod(scratch, 0o755);
    if (!(await make(scratch))) {
      return false;
    }
    await writeFile(join(scratch, BUILD_INFO), JSON.stringify({ builder_name: builder }));
    await rm(folder, { recursive: true, force: true });
    await rename(scratch, folder);
    return true;
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Unpacks `code.tar.gz` into a folder. @throws ChaincodeError `bad_package` */
export async function unpack(code: Uint8Array, folder: string): Promise<void> {
  const made = new Set<string>();
  const makeFolder = async (path: string): Promise<void> => {
    if (!made.has(path)) {
      if (path !== folder) {
        await makeFolder(dirname(path));
      }
      await mkdir(path, { recursive: true, mode: 0o755 });
      made.add(path);
    }
  };
  await makeFolder(folder);
  for await (const { name, mode, bytes } of readTar(code)) {
    const file = join(folder, name);
    await makeFolder(dirname(file));
    await writeFile(file, bytes, { mode: 0o644 | (mode & 0o111) });
  }
}

export function exists(path: string): Promise<boolean> {
  return access(path).then(
    () => true,
    () => false,
  );
}

/**
 * Gives a folder to another user while `use` runs. The builder has to write to it, but running chaincode must not change its own code.
 */
export async function lend<T>(folder: string, user: ProcessUser | null, use: () => Promise<T>): Promise<T> {
  if (user === null) {
    return use();
  }
  const { uid, gid } = await stat(folder);
  await ownAll(folder, user);
  try {
    return await use();
  } finally {
    await ownAll(folder, { uid, gid });
  }
}

async function ownAll(path: string, { uid, gid }: ProcessUser): Promise<void> {
  await lchown(path, uid, gid);
  for (const entry of await readdir(path, { withFileTypes: true, recursive: true })) {
    await lchown(join(entry.parentPath, entry.name), uid, gid);
  }
}

/** Lets the chaincode's user read a build that was made under a strict umask. */
export async function shareBuild(folder: string, user: ProcessUser | null): Promise<void> {
  const info = join(folder, BUILD_INFO);
  if ((await deniedBy(info, user, Access.Read)) !== info) {
    return;
  }
  const paths = (await readdir(folder, { withFileTypes: true, recursive: true }))
    .filter((entry) => !entry.isSymbolicLink())
    .map((entry) => join(entry.parentPath, entry.name));
  // The build's info file is changed last, so that an interrupted run is repeated.
  for (const path of [...paths.filter((one) => one !== info), info]) {
    const { mode } = await lstat(path);
    await chmod(path, (mode & 0o777) | (mode & 0o100 ? 0o055 : 0o044));
  }
}

export async function own(path: string, user: ProcessUser | null): Promise<void> {
  if (user !== null) {
    await chown(path, user.uid, user.gid);
  }
}

/**
 * Creates a folder for the settings of one launch, which only its user can open. Removes folders that launches left behind when the peer
 * was killed.
 */
export async function launchFolder(build: string, user: ProcessUser | null): Promise<string> {
  const folder = await onlyTemporaryFolder(build, 'launch-');
  await own(folder, user);
  return folder;
}

/** Creates a temporary folder, and removes earlier ones with the same prefix. */
async function onlyTemporaryFolder(parent: string, prefix: string): Promise<string> {
  for (const name of await readdir(parent)) {
    if (name.startsWith(prefix)) {
      await rm(join(parent, name), { recursive: true, force: true });
    }
  }
  return mkdtemp(join(parent, prefix));
}

/** @throws ChaincodeError `launch_failed` if a parent folder denies this user access */
export async function checkReachable(folder: string, user: ProcessUser | null): Promise<void> {
  const path = await deniedBy(folder, user, Access.Pass);
  if (path !== null) {
    throw new ChaincodeError(
      'launch_failed',
      `chaincode runs as user ${user?.uid}, which cannot access ${folder} because of the permissions of ${path}. Grant others execute permission on it, or run the peer as a non-root user`,
    );
  }
}
