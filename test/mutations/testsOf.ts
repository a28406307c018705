import { readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';

/** The path prefixes of the tests that belong to each room (folder), in addition to the tests inside it. */
const TESTS_ELSEWHERE: Readonly<Record<string, readonly string[]>> = {
  'trace/assemble': ['trace/findings/', 'test/unit/assemble', 'test/unit/cuts', 'test/unit/golden', 'test/unit/truth'],
  'trace/findings': ['trace/assemble/', 'test/unit/cuts', 'test/unit/fieldCases', 'test/unit/golden'],
  'store/sqlite': ['store/'],
  'store/elasticsearch': ['store/', 'test/elasticsearch/conformance'],
  'node/commit': [
    'test/unit/commit',
    'test/unit/endorser/plugins',
    'node/ledger/mvcc/',
    'fabric/policy/',
    'fabric/validation/',
  ],
  'fabric/validation': ['test/unit/commit', 'node/commit/', 'fabric/policy/'],
  'fabric/definitions': ['test/unit/commit', 'test/unit/endorser/', 'node/lifecycle/', 'node/peer/'],
  'node/ledger/mvcc': ['test/unit/commit', 'node/commit/'],
  'fabric/verification': ['test/unit/verification/', 'collector/verification/'],
  'collector/verification': ['test/unit/verification/'],
  'fabric/policy': ['test/unit/commit', 'node/commit/', 'fabric/validation/'],
  'fabric/msp': ['test/unit/commit', 'test/unit/endorser/', 'fabric/policy/'],
  'node/orderer': ['test/unit/operations/'],
  'collector/decoders': ['test/unit/fieldCases', 'test/unit/golden', 'test/unit/compare', 'test/unit/assemble'],
  diagnosis: [
    'test/unit/knownDefects',
    'test/unit/traceExplainer',
    'test/unit/incidentsOfRecordings',
    'test/unit/greyFailures',
    'test/unit/production',
    'test/unit/operationsFaults',
    'test/unit/storedIncidents',
    'test/unit/incidentHorizon',
  ],
  server: ['test/unit/traceMetrics'],
};

export const ROOMS = Object.keys(TESTS_ELSEWHERE);

/** These suites need more than the source code to run. */
const OTHER_SUITES = /^test\/(?:browser|e2e|elasticsearch|interop)\//;

/** Finds the tests that import a file: the tests of its room (folder), nearest first, and tests elsewhere that import it directly. */
export class TestsOf {
  /** The files that import each file. */
  readonly #importers = new Map<string, string[]>();

  constructor(root: string, files: readonly string[]) {
    for (const file of files) {
      const source = readFileSync(join(root, file), 'utf8');
      for (const [, from] of source.matchAll(/(?:from|import)\s*\(?\s*'([.#][^']+)'/g)) {
        const target = from!.startsWith('#') ? from!.slice(1) : normalize(join(dirname(file), from!));
        this.#importers.set(target, [...(this.#importers.get(target) ?? []), file]);
      }
    }
  }

  of(file: string): string[] {
    const reached = new Set([file]);
    // Iterating over a Set also visits the items that are added meanwhile.
    for (const one of reached) {
      for (const importer of this.#importers.get(one) ?? []) {
        reached.add(importer);
      }
    }
    const room = ROOMS.find((one) => file.startsWith(`${one}/`)) ?? dirname(file);
    const places = [file.replace(/ts$/, ''), `${dirname(file)}/`, `${room}/`, ...(TESTS_ELSEWHERE[room] ?? [])];
    const found = [...reached].filter((one) => one.endsWith('.test.ts'));
    const near = places.flatMap((place) => found.filter((one) => one.startsWith(place)));
    const direct = (this.#importers.get(file) ?? []).filter(
      (one) => one.endsWith('.test.ts') && !OTHER_SUITES.test(one),
    );
    return [...new Set([...near, ...direct])];
  }
}
