// Plain JavaScript, like ftl.js.
import { fstatSync, readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';

/** The young generation is three times as large. An orderer's garbage holds messages outside V8's heap, so it goes sooner. */
const SEMI_SPACE_MB = new Map([
  ['start', 8],
  ['collect', 8],
  ['serve', 8],
  ['orderer', 4],
]);

/** Less would cost CPU time, and more would exceed the memory of Go's nodes. An orderer's messages lie outside V8's heap. */
const HEAP_GROWTH_PERCENT = new Map([
  ['peer', 70],
  ['orderer', 130],
  // Its batches outlive the young generation, so with less it marks the whole heap for each of them.
  ['import', 130],
]);

/**
 * With a peer's growth, an endorser spends a third of a block's CPU on collections that free little. The peer sets this flag once it has
 * read its role.
 */
export const ENDORSER_HEAP_FLAG = '--heap-growing-percent=150';

/** Node's default. */
const MAX_HELPERS = 4;

/**
 * The flags that V8 reads only when it starts, without those that the user has chosen.
 * @param {string | undefined} command
 * @returns {string[]}
 */
export function startFlags(command = process.argv[2]) {
  const flags = [];
  // On a large machine, V8 lets its young generation grow beyond 100 MB. A service runs beside the nodes it watches, so it spends some
  // percent of CPU time to stay within 24 MB.
  const megabytes = SEMI_SPACE_MB.get(command);
  if (megabytes !== undefined && !/semi[-_]space/.test(nodeFlags())) {
    flags.push(`--max-semi-space-size=${megabytes}`);
  }
  // V8's helper threads collect garbage together. With more of them than free cores, they spend their time waiting for each other.
  const helpers = Math.max(1, availableParallelism() - 1);
  if (isNode(command) && helpers < MAX_HELPERS && !/v8[-_]pool[-_]size/.test(nodeFlags())) {
    flags.push(`--v8-pool-size=${helpers}`);
  }
  return flags;
}

/**
 * The flags that V8 also takes while it runs.
 * @param {string | undefined} command
 * @returns {string[]}
 */
export function heapFlags(command = process.argv[2]) {
  return [
    // On a large machine V8 lets garbage pile up to several times what lives before it looks.
    `--heap-growing-percent=${HEAP_GROWTH_PERCENT.get(command) ?? 50}`,
    // A block outlives a collection, from which V8 concludes that all decoded transactions will. It then allocates them in the old
    // generation, where they and their bytes stay until a major collection.
    ...(isNode(command) ? ['--no-allocation-site-pretenuring'] : []),
    // The tracer's minor collections are so short that waking helper threads costs more than they save.
    ...(isNode(command) ? [] : ['--no-parallel-scavenge']),
  ];
}

function isNode(command) {
  return command === 'peer' || command === 'orderer';
}

/** Replaces this process by one with the `startFlags` and the same ID. Returns if that is needless or impossible, as on Windows. */
export function restartWithFlags() {
  const flags = startFlags();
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
  if (needsDescriptors || isWatched()) {
    return;
  }
  try {
    process.execve(
      process.execPath,
      [process.argv0, ...process.execArgv, ...flags, ...process.argv.slice(1)],
      process.env,
    );
  } catch {
    // The system or Node's permissions do not allow it. That costs only some memory and CPU time.
  }
}

/** Whether a profiler, a debugger or a preloaded module watches this process. */
export const isWatched = () => /-(prof|inspect|require|import)\b|(^| )-r /.test(nodeFlags());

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
