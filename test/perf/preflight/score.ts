import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { tryOr } from '#base/tryOr.ts';
import { runFtl } from '../../kit/processes/ftlProcess.ts';
import { BLOCKS_FOLDER, type Truth, TRUTH_FILE } from './truth.ts';

interface Prediction {
  readonly acceptance: string;
  readonly isHarmful?: boolean;
}

/** Runs `ftl preflight` on what was known before each change. Its output is saved beside the truth. */
export async function score(folder: string, only: RegExp): Promise<void> {
  const results = new Map<string, boolean[]>();
  for (const name of readdirSync(folder).filter((one) => only.test(one))) {
    const cwd = join(folder, name);
    if (!existsSync(join(cwd, TRUTH_FILE))) {
      console.log(`${name} has no recorded truth`);
      continue;
    }
    const truth = JSON.parse(readFileSync(join(cwd, TRUTH_FILE), 'utf8')) as Truth;
    const { status, stdout, stderr } = await runFtl(['preflight', ...truth.args, '--json', '--blocks', BLOCKS_FOLDER], {
      cwd,
    });
    writeFileSync(join(cwd, 'prediction.json'), stdout);
    const prediction: Prediction = tryOr(() => JSON.parse(stdout) as Prediction, { acceptance: stderr.trim() });
    const goals = Object.entries(goalsMet(truth, prediction, status));
    goals.forEach(([goal, isMet]) => results.set(goal, [...(results.get(goal) ?? []), isMet]));
    if (goals.every(([, isMet]) => isMet)) {
      console.log(`right ${name}`);
    } else {
      console.log(`WRONG ${name}: ${truth.args.join(' ')}`);
      console.log(`  Go:  ${truth.acceptance}, ${truth.refusal ?? truth.harm[0] ?? 'no harm'}`);
      console.log(`  FTL: ${prediction.acceptance}, harmful: ${prediction.isHarmful}, exit status ${status}`);
    }
  }
  for (const [goal, all] of results) {
    console.log(`${goal}: ${all.filter(Boolean).length} of ${all.length}`);
  }
}

/** The harm of a refused change is unknown, so it is not scored. */
function goalsMet(truth: Truth, { acceptance, isHarmful }: Prediction, status: number | null): Record<string, boolean> {
  const agrees = { "Acceptance equals Go's answer": acceptance === truth.acceptance };
  if (truth.acceptance === 'refused') {
    return { ...agrees, 'Refused changes exit with 1': status === 1 };
  }
  return truth.harm.length > 0
    ? { ...agrees, 'Harm is foreseen': isHarmful === true && status === 1 }
    : { ...agrees, 'Harmless changes pass': isHarmful === false && status === 0 };
}
