import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isPastedKey } from '#base/pastedKey.ts';
import { MissingFile, SourceProblem } from '../sourceProblem.ts';
import { PROFILE_TEXTS } from './texts.ts';

const MATERIAL_FOLDERS = ['.', 'organizations', 'crypto-config', 'crypto'];
/** The part of a path that stays when its folder is mounted into a container. */
const MOUNTED = /\b(?:peerOrganizations|connection-profile)\/.*/;

/** Finds a file that a profile names. @throws SourceProblem */
export type Locate = (path: string) => string;

export const expandPath = (path: string): string =>
  path.replaceAll(/\$\{(\w+)\}/g, (whole, name: string) => process.env[name] ?? whole).replaceAll('\\', '/');

/**
 * Finds a file that a profile names. Explorer's profiles have the paths of its container, such as `/tmp/crypto/peerOrganizations/…`, so
 * these are also looked for around the profile and the wallet.
 * @throws SourceProblem
 */
export function locate(path: string, profile: string, wallet = ''): string {
  if (isPastedKey(path)) {
    throw new SourceProblem(PROFILE_TEXTS.notAPath({ path: profile }));
  }
  const expanded = expandPath(path);
  const folder = dirname(profile);
  const mounted = MOUNTED.exec(expanded)?.[0];
  const around = [
    folder,
    `${folder}/..`,
    `${folder}/../..`,
    ...(wallet === '' ? [] : [resolve(wallet).replace(/peerOrganizations.*/, '')]),
  ];
  const found = [
    resolve(folder, expanded),
    resolve(expanded),
    ...(mounted === undefined
      ? []
      : around.flatMap((base) => MATERIAL_FOLDERS.map((name) => resolve(base, name, mounted)))),
  ].find((candidate) => existsSync(candidate));
  if (found === undefined) {
    throw new MissingFile(PROFILE_TEXTS[mounted?.startsWith('peer') === true ? 'notMounted' : 'missing']({ path }));
  }
  return found;
}
