import { tryParseJson } from '#base/json.ts';
import { isTooWide } from '../lineLimits.ts';
import type { Wrapper } from './wrapper.ts';

/**
 * Log files of container runtimes. Their format is unambiguous. They split long lines into parts of 16 KiB. In Docker's format, the last
 * part ends with a line feed. In the format of the Container Runtime Interface (Kubernetes, Podman), it is marked F, and the others P.
 */

const CRI = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d) (stdout|stderr) ([FP])(?::[^ ]*)? /;

export const cri: Wrapper = {
  name: 'Container Runtime Interface (`/var/log/pods`)',
  examples: ['2026-11-21T01:24:48.082471593Z stderr F …'],
  open(line) {
    // The T at position 11 distinguishes it from the console format.
    if (line.charCodeAt(10) !== 84) {
      return undefined;
    }
    const match = CRI.exec(line);
    if (match === null) {
      return undefined;
    }
    const piece = { of: match[1] as string, more: match[2] === 'P' };
    return { text: line.slice(match[0].length), piece };
  },
};

export const dockerFile: Wrapper = {
  name: 'Docker’s json-file driver',
  examples: ['{"log":"…\\n","stream":"stderr","time":"2026-11-21T01:24:48.082471593Z"}'],
  writing: 'json',
  open(line) {
    if (!line.startsWith('{"log":"')) {
      return undefined;
    }
    const value = isTooWide(line) ? undefined : tryParseJson(line);
    if (value === undefined) {
      return { text: line, dead: { code: 'bad_json', reason: "invalid line of Docker's json-file driver" } };
    }
    return inDockerFile(value as Record<string, unknown>);
  },
};

const DOCKER_MEMBERS = new Set(['log', 'stream', 'time', 'attrs']);

/** Returns undefined if a log shipper has changed the object. It has joined the parts then, and may have removed the line feed. */
export function inDockerFile(value: Readonly<Record<string, unknown>>): ReturnType<Wrapper['open']> {
  const { log, stream, time } = value;
  if (
    typeof log !== 'string' ||
    typeof time !== 'string' ||
    Object.keys(value).some((key) => !DOCKER_MEMBERS.has(key))
  ) {
    return undefined;
  }
  const isLast = log.endsWith('\n');
  const piece = { of: stream === 'stdout' ? 'stdout' : 'stderr', more: !isLast };
  return { text: isLast ? log.slice(0, -1) : log, piece };
}

export const RUNTIMES: readonly Wrapper[] = [dockerFile, cri];
