import * as fs from 'node:fs';
import { gzipSync } from 'node:zlib';
import { range } from './collectorRig.ts';

export const ROTATIONS = ['rename', 'compress', 'copytruncate'] as const;
export type Rotation = (typeof ROTATIONS)[number];
const MAX_ROTATED = 40;

/** Does what logrotate does, and yields after each call, so that a collector can see every state in between. */
export function* rotationSteps(path: string, rotation: Rotation): Generator<void> {
  for (const number of range(1, MAX_ROTATED + 1).toReversed()) {
    for (const ending of ['', '.gz'].filter((one) => fs.existsSync(`${path}.${number}${one}`))) {
      yield fs.renameSync(`${path}.${number}${ending}`, `${path}.${number + 1}${ending}`);
    }
  }
  if (rotation === 'copytruncate') {
    yield fs.writeFileSync(`${path}.1`, '');
    yield fs.appendFileSync(`${path}.1`, fs.readFileSync(path));
    yield fs.truncateSync(path);
    return;
  }
  yield fs.renameSync(path, `${path}.1`);
  yield fs.writeFileSync(path, '');
  const plain = `${path}.2`;
  if (rotation === 'compress' && fs.existsSync(plain)) {
    const { atime, mtime } = fs.statSync(plain);
    yield fs.writeFileSync(`${plain}.gz`, '');
    yield fs.appendFileSync(`${plain}.gz`, gzipSync(fs.readFileSync(plain)));
    yield fs.utimesSync(`${plain}.gz`, atime, mtime);
    yield fs.rmSync(plain);
  }
}

export function rotateAtOnce(path: string, rotation: Rotation): void {
  Array.from(rotationSteps(path, rotation));
}
