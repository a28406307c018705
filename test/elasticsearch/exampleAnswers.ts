import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { readEverything } from '#store/conformance/readEverything.ts';
import { newPlace } from './freshStore.ts';

let answers: unknown;

/** The answers of an undisturbed store for the example records. They are read once per test file. */
export async function exampleAnswers(): Promise<unknown> {
  if (answers === undefined) {
    const place = newPlace();
    const store = await place.open();
    await store.append(exampleRecords());
    answers = await readEverything(store);
    await place.destroy();
  }
  return answers;
}
