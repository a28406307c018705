import { dirname, join, posix } from 'node:path';
import { isAtLeast, isBefore, type Release } from '#trace/releases/release.ts';
import type { Mount, Service } from '../compose/service.ts';
import { isOfAnotherMachine } from './anotherMachine.ts';
import type { Location } from './nodeSource.ts';
import { isUnresolved } from './variables.ts';

export const USUAL_CONFIG_FOLDER = '/etc/hyperledger/fabric';
/** `FABRIC_CFG_PATH` of the images from 2.5.0 to 2.5.5. */
const INTERIM_CONFIG_FOLDER = '/var/hyperledger/fabric/config';
/** Folders of the image's operating system, which hold its CA certificates. */
const SYSTEM_FOLDER = /^\/(?:etc\/ssl|usr)\//;
/** If such parts are mounted one by one, no folder on this machine is the node's MSP. */
const MSP_PART = /^(?:\w*certs|keystore|crls|config\.yaml)(?:\/|$)/;

export const isWithin = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(posix.join(folder, '/'));

/** The folder in which Fabric's image keeps its configuration file and sample MSP. */
export const imageConfigFolder = (release: Release | null): string =>
  isAtLeast(release, '2.5') && isBefore(release, '2.5.6') ? INTERIM_CONFIG_FOLDER : USUAL_CONFIG_FOLDER;

export interface Container {
  readonly service: Service;
  readonly release: Release | null;
  /** Whether the container has no files but those of Fabric's image and its mounts. */
  readonly isClosed: boolean;
  /** The mounts that another Compose file may add. */
  readonly possibleMounts: readonly Mount[];
}

/** Follows an absolute path of a container through its mounts and its image. */
export function locateIn({ service, release, isClosed, possibleMounts }: Container, path: string): Location {
  const { mounts } = service;
  const [mount] = mounts
    .filter(({ target }) => isWithin(path, target))
    .toSorted((a, b) => b.target.length - a.target.length);
  const isAssembled = mounts.some(
    ({ target }) => isWithin(target, path) && MSP_PART.test(posix.relative(path, target)),
  );
  if (isUnresolved(path) || isAssembled || mount?.source === null) {
    return 'unknown';
  }
  if (mount !== undefined) {
    const local = join(mount.source, posix.relative(mount.target, path));
    return isOfAnotherMachine(mount.source, dirname(mount.file)) ? 'unknown' : { path: local, mount };
  }
  const mayBeMounted = [...mounts, ...possibleMounts].some(
    ({ target }) => isUnresolved(target) || isWithin(path, target),
  );
  if (!isClosed || mayBeMounted || SYSTEM_FOLDER.test(path)) {
    return 'unknown';
  }
  const sample = `${imageConfigFolder(release)}/msp`;
  if (isWithin(path, sample) && !isAtLeast(release, '3.1.2')) {
    return path === sample ? 'sample' : 'unknown';
  }
  return release === null && isWithin(path, INTERIM_CONFIG_FOLDER) ? 'unknown' : 'absent';
}
