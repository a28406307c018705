import { sentencesIn } from './sentences.ts';

/** The texts of an alert in the receiver's language. Each is empty if the message has no such topic. */
export type Topics = Readonly<Record<'whose' | 'place' | 'cost' | 'cause' | 'remedy' | 'clues', string>>;

const MAX_SENTENCES = 4;

/** The first sentence, the first two, and so on. */
const growing = (sentences: readonly string[]) =>
  sentences.slice(0, MAX_SENTENCES).map((_, n) => sentences.slice(0, n + 1).join(''));

/**
 * Says whose problem it is, the cost and the first step. Further whole sentences are added while they fit, the most useful first. The end of
 * a fault needs no step.
 */
export function briefTopics(all: Topics, hasEnded: boolean, fits: (topics: Topics) => boolean): Topics {
  const [causes, steps] = [sentencesIn(all.cause), sentencesIn(all.remedy)];
  const least: Topics = { ...all, place: '', cause: '', remedy: hasEnded ? '' : steps[0]!, clues: '' };
  const additions: Partial<Topics>[] = [
    { cause: causes[0] ?? '' },
    { place: all.place },
    ...growing(steps).map((remedy) => ({ remedy })),
    ...growing(causes).map((cause) => ({ cause })),
  ];
  const withAddition = (topics: Topics, addition: Partial<Topics>) =>
    fits({ ...topics, ...addition }) ? { ...topics, ...addition } : topics;
  return hasEnded ? least : additions.reduce(withAddition, least);
}
