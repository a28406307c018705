import { changedFiles } from './changedFiles.ts';
import { rotated, type SpareStages } from './deadline.ts';
import { ROOT } from './launch.ts';
import { CHECKS, type Stage, stagesOfFiles, suiteStage } from './stages.ts';
import { OTHER_SUITES, QUICK_SUITES, SUITES } from './suites.ts';
import { filesOf } from './testFiles.ts';
import { thirdOfCheckout, turnOfCheckout } from './thirdOfCheckout.ts';
import { leftOutReport, type Selection, selectThird, THIRDS } from './thirds.ts';
import { touchedTests } from './touchedTests.ts';

export interface Plan {
  readonly stages: readonly Stage[];
  readonly spare?: SpareStages;
  readonly vitestArguments?: readonly string[];
  /** The text to print before the stages. */
  readonly heading?: string;
  /** The text to print after the stages. */
  readonly leftOut?: string;
}

export interface UsageError {
  readonly error: string;
}

async function planThird(args: readonly string[], changed: readonly string[]): Promise<Plan | UsageError> {
  const wanted = args.join(' ');
  const seconds = /^--seconds (-?\d+)$/.exec(wanted)?.[1];
  const third =
    args.length === 0 || seconds !== undefined ? thirdOfCheckout(ROOT) : THIRDS.find((one) => String(one) === wanted);
  if (third === undefined) {
    return { error: `${wanted} is not a third. Choose from: ${THIRDS.join(', ')}` };
  }
  const touched = touchedTests(ROOT, OTHER_SUITES.flatMap(filesOf), changed);
  const selections = await Promise.all(OTHER_SUITES.map((suite) => selectThird(suite, third, touched)));
  const stagesOf = (pick: (selection: Selection) => readonly string[]) =>
    selections.flatMap((one) => stagesOfFiles(one.suite, pick(one)));
  const plan = {
    heading: `Running the checks, the essential files, the ${touched.size} files that the change touches, and others of third ${third}.\n`,
    leftOut: leftOutReport(selections, third),
  };
  if (seconds === undefined) {
    return { ...plan, stages: [...CHECKS, ...stagesOf(({ required, spare }) => required.concat(spare))] };
  }
  return {
    ...plan,
    stages: [...CHECKS, ...stagesOf(({ required }) => required)],
    spare: {
      stages: rotated(
        stagesOf(({ spare }) => spare),
        turnOfCheckout(ROOT),
      ),
      deadline: Date.now() + Number(seconds) * 1000,
    },
  };
}

function planNamed(args: readonly string[]): Plan | UsageError {
  const known = new Map([...CHECKS, ...SUITES.map(suiteStage)].map((stage) => [stage.name, stage]));
  const vitestArguments = [...args];
  const stages: Stage[] = [];
  while (known.has(vitestArguments[0] ?? '')) {
    stages.push(known.get(vitestArguments.shift()!)!);
  }
  return stages.length > 0
    ? { stages, vitestArguments }
    : { error: `${args[0]} is not a suite. Choose from: ${[...known.keys()].join(', ')}` };
}

/** Decides what to run from the arguments of `test/run.ts`. @param changes returns the files of the change under test */
export async function planOf(
  [group, ...args]: readonly string[],
  changes = () => changedFiles(ROOT),
): Promise<Plan | UsageError> {
  if (group === 'third') {
    return planThird(args, changes());
  }
  if (group !== 'quick' && group !== 'all') {
    return { error: 'The first argument must be quick, third or all' };
  }
  if (args.length > 0) {
    return planNamed(args);
  }
  return group === 'quick'
    ? { stages: QUICK_SUITES.map(suiteStage) }
    : { stages: [...CHECKS, ...OTHER_SUITES.flatMap((suite) => stagesOfFiles(suite, filesOf(suite)))] };
}
