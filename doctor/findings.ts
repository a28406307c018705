import { isAbsolute, relative, sep } from 'node:path';
import { withoutPastedKeys } from '#base/pastedKey.ts';
import { type BaseFinding, gravestFirst, type Severity } from '#trace/severities.ts';
import { groupByMissingFolder, type MissingFolders } from './missingFolders.ts';

/** An `error` is proven by the files. A `warning` does harm only under a condition that the files do not decide. */
export type { Severity };

export interface Flaw {
  readonly code: string;
  readonly file: string;
  readonly problem: string;
  readonly fix: string;
  /** The files that `file` disagrees with. The mistake may be in one of them instead. */
  readonly related?: readonly string[];
  /** The absolute path whose absence is the flaw. Flaws that follow from one missing folder become one finding. */
  readonly missing?: string;
  /** Whether `missing` has yet to be generated, if the check knows more than the path tells. */
  readonly isAwaited?: boolean;
  /** Whether only an addition to the network needs `missing`, such as an organisation that joins later. */
  readonly isOfAddition?: boolean;
  /** Whether a certificate is refused because its issuer has a namesake with another key, as after generating a network again. */
  readonly isLeftOver?: boolean;
}

type JudgedFlaw = Flaw & BaseFinding;

/** The words of the report for each severity. */
const WORDS = { info: 'note', warning: 'warning', error: 'error', critical: 'error' } as const;

/** A finding as the report has it. */
export interface SetupFinding extends Required<Omit<Flaw, 'missing' | 'isAwaited' | 'isOfAddition' | 'isLeftOver'>> {
  readonly severity: (typeof WORDS)[Severity];
}

/** A finding with what `foldFindings` needs to know about its cause. */
export type UnfoldedFinding = SetupFinding & Pick<Flaw, 'isLeftOver'>;

export interface NotChecked {
  readonly file: string;
  readonly reason: string;
}

/** A path as the user would type it. */
export function shown(path: string): string {
  const near = relative(process.cwd(), path);
  return near.startsWith('..') || isAbsolute(near) ? path : near || '.';
}

export const errorIf = (isProven: boolean): Severity => (isProven ? 'error' : 'warning');

const isAboutMissingPath = (flaw: JudgedFlaw): flaw is JudgedFlaw & { missing: string } => flaw.missing !== undefined;

const MAX_NAMED = 4;

/** Material that a script has yet to generate is a warning, because most repositories leave it out on purpose. */
function oneForAll({ folders, flaws, awaitsGeneration }: MissingFolders<JudgedFlaw>): readonly JudgedFlaw[] {
  if (!awaitsGeneration && flaws.length === 1) {
    return flaws;
  }
  const first = gravestFirst(flaws)[0]!;
  const files = flaws.map(({ file }) => file);
  if (!awaitsGeneration) {
    const problem = `${first.problem} In all, ${flaws.length} settings need ${shown(folders[0]!)}, which does not exist.`;
    return [{ ...first, problem, related: [...files, ...flaws.flatMap(({ related = [] }) => related)] }];
  }
  const [verb, pronoun] = folders.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const named = folders.slice(0, MAX_NAMED).map(shown).join(', ');
  const more = folders.length > MAX_NAMED ? ` and ${folders.length - MAX_NAMED} more` : '';
  if (flaws.every(({ isOfAddition }) => isOfAddition === true)) {
    const problem = `${named}${more} ${verb} missing or empty, so FTL has not checked the certificates of the nodes that need ${pronoun}. The nodes of the other Compose files do not need ${pronoun}.`;
    const fix = 'If you add these nodes, generate their certificates first. Until then, nothing needs to be done.';
    return [{ code: 'path_missing', severity: 'info', file: first.file, problem, fix, related: files }];
  }
  return [
    {
      code: 'path_missing',
      severity: 'warning',
      file: first.file,
      problem: `${named}${more} ${verb} missing or empty, but ${flaws.length === 1 ? 'a setting needs' : `${flaws.length} settings need`} files in ${pronoun}. Certificates, keys and blocks have probably not been generated yet, so FTL has not checked them.`,
      fix: "Generate them before the first start, for example with the project's script, and run `ftl doctor FOLDER` again. If they exist elsewhere, correct the paths.",
      related: files,
    },
  ];
}

const reported = ({ severity, code, file, problem, fix, related = [], isLeftOver }: JudgedFlaw): UnfoldedFinding => ({
  ...(isLeftOver && { isLeftOver }),
  severity: WORDS[severity],
  code,
  file: withoutPastedKeys(shown(file)),
  problem: withoutPastedKeys(problem),
  fix: withoutPastedKeys(fix),
  related: [...new Set(related)].filter((one) => one !== file).map((one) => withoutPastedKeys(shown(one))),
});

/** Collects findings. Several nodes may share a file, so each finding is kept once, with its highest severity. */
export class Findings {
  readonly #findings = new Map<string, JudgedFlaw>();
  readonly #notChecked = new Map<string, NotChecked>();
  readonly #faulty = new Set<string>();
  #errors = 0;

  add(severity: Severity, flaw: Flaw): void {
    const { code, file, problem } = flaw;
    const key = `${code}\n${file}\n${problem}`;
    const [before, added] = [this.#findings.get(key), { ...flaw, severity }];
    this.#findings.set(key, before === undefined ? added : gravestFirst([before, added])[0]!);
    if (severity === 'error') {
      this.#faulty.add(file);
      this.#errors++;
    }
  }

  skip(file: string, reason: string): void {
    this.#notChecked.set(`${file}\n${reason}`, {
      file: withoutPastedKeys(shown(file)),
      reason: withoutPastedKeys(reason),
    });
  }

  /** Lets later checks leave out what only follows from an error that is already reported. */
  hasError(file: string): boolean {
    return this.#faulty.has(file);
  }

  hasErrorBelow(folder: string): boolean {
    return this.#faulty.values().some((file) => file === folder || file.startsWith(folder + sep));
  }

  /** Runs a check, and returns whether it reported no error. */
  passes(check: () => void): boolean {
    const before = this.#errors;
    check();
    return this.#errors === before;
  }

  /** The most severe first. */
  get all(): UnfoldedFinding[] {
    const flaws = [...this.#findings.values()];
    const byCause = groupByMissingFolder(flaws.filter(isAboutMissingPath)).flatMap(oneForAll);
    return gravestFirst([...byCause, ...flaws.filter((one) => !isAboutMissingPath(one))]).map(reported);
  }

  get notChecked(): NotChecked[] {
    return [...this.#notChecked.values()];
  }
}
