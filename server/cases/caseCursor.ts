import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { invalidInput } from '../http/problems.ts';

const TEXTS = defineTexts('caseCursor', {
  notACursor: ['must be the value of next from the previous page', '必须是上一页中 next 的值'],
});

/** The place of the last step of each channel on the earlier pages. */
export type Position = ReadonlyMap<string, number>;

const Entries = z.array(z.tuple([z.string(), z.int().min(0)]));

export const cursorOf = (position: Position): string =>
  Buffer.from(JSON.stringify([...position])).toString('base64url');

/** @throws ApiProblem `invalid_request` */
export function positionOf(cursor: string | undefined): Position {
  const { data } = Entries.safeParse(cursor ? tryParseJson(Buffer.from(cursor, 'base64url').toString()) : []);
  if (data === undefined) {
    throw invalidInput([{ path: 'cursor', ...messageOf(TEXTS.notACursor()) }], 'query');
  }
  return new Map(data);
}
