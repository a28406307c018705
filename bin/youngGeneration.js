// Plain JavaScript, like ftl.js.
import { fstatSync, readdirSync } from 'node:fs';

/** The young generation is three times as large. An orderer's garbage holds messages outside V8's heap, so it goes sooner. */
const SEMI_SPACE_MB = new Map([
  ['start', 8],
  ['collect', 8],
  ['serve', 8],
  ['orderer', 4],
]);

/**
 * On a large machine, V8 lets its young generation grow beyond 100 MB. A service runs beside the nodes it watches, so it spends some
 * percent of CPU time to stay within 24 MB. V8 reads this flag only when it starts.
 * @returns {string[]} the flags that Node needs for this command, unless the user has chosen a size
 */
export function youngGenerationFlags() {
  const megabytes = SEMI_SPACE_MB.get(process.argv[2]);
  const isChosen = /semi[-_]space/.test(nodeFlags());
  return megabytes === undefined || isChosen ? [] : [`--max-semi-space-size=${megabytes}`];
}

/** Replaces this process by one with these flags and the same ID. Returns if that is needless or impossible, as on Windows. */
export function limitYoungGeneration() {
  const flags = youngGenerationFlags();
  if (flags.length === 0) {
    return;
  }
  // Only the standard streams stay open.
  const needsDescriptors =
    process.channel !== undefined ||
    process.env.FTL_ENDS_WITH_STARTER !== undefined ||
    [...process.argv, ...Object.values(process.env)].some((value) => value.includes('/fd/')) ||
    hasInheritedFiles();
  // The signal of a profiler would kill the new process, a debugger would lose it, and preloaded modules would run twice.
  const isWatched = /-(prof|inspect|require|import)\b|(^| )-r /.test(nodeFlags());
  if (needsDescriptors || isWatched) {
    return;
  }
  try {
    process.execve(
      process.execPath,
      [process.argv0, ...process.execArgv, ...flags, ...process.argv.slice(1)],
      process.env,
    );
  } catch {
    // The system or Node's permissions do not allow it. That costs only memory.
  }
}

function nodeFlags() {
  return [...process.execArgv, process.env.NODE_OPTIONS].join(' ');
}

/** Such as the lock of `flock`, or a socket of systemd. Node itself has opened only pipes and devices so far. */
function hasInheritedFiles() {
  try {
    return readdirSync('/dev/fd').some((name) => Number(name) > 2 && isFileOrSocket(Number(name)));
  } catch {
    return false;
  }
}

function isFileOrSocket(descriptor) {
  try {
    const stats = fstatSync(descriptor);
    return stats.isFile() || stats.isDirectory() || stats.isSocket();
  } catch {
    // It was that of the listing.
    return false;
  }
}
