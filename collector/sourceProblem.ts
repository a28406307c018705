import { english } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';

/** Why a source cannot read something, in one sentence with the remedy. The other sources continue. */
export class SourceProblem extends Error {
  override readonly name = 'SourceProblem';
  readonly text: Text;

  constructor(text: Text) {
    super(english(text));
    this.text = text;
  }
}

/** A file that a source needs does not exist. */
export class MissingFile extends SourceProblem {}
