import { inBackground, inForeground, type Launch } from './launch.ts';
import type { Stage } from './stages.ts';
import type { FinishedStage } from './summary.ts';

/**
 * Runs the stages in order. A background stage waits for the earlier stages, but later foreground stages do not wait for it. Its output is
 * printed when all of them have ended. The stages that run alone come last.
 */
export async function runStages(
  stages: readonly Stage[],
  vitestArguments: readonly string[],
  print: (text: string) => void,
): Promise<FinishedStage[]> {
  const finished: FinishedStage[] = [];
  const run = async (stage: Stage, launch: Launch, output: (text: string) => void, isBackground: boolean) => {
    output(`\n── ${stage.name}\n`);
    const start = performance.now();
    const result = await stage.run(vitestArguments, launch);
    finished.push({ ...result, name: stage.name, isBackground, ms: performance.now() - start });
  };
  const held: string[] = [];
  const hold = (text: string): void => void held.push(text);
  const hasForeground = stages.some(({ mode }) => mode === 'foreground');
  let background = Promise.resolve();
  for (const stage of stages.filter(({ mode }) => mode !== 'alone')) {
    if (stage.mode === 'background' && hasForeground) {
      background = background.then(() => run(stage, inBackground(hold), hold, true));
    } else {
      await run(stage, inForeground, print, false);
    }
  }
  await background;
  print(held.join(''));
  for (const stage of stages.filter(({ mode }) => mode === 'alone')) {
    await run(stage, inForeground, print, false);
  }
  return finished;
}
