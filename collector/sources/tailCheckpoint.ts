import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';

/** Number of completely read files to remember. */
export const MAX_DONE = 64;

const Mark = z.object({ dev: z.string(), ino: z.string(), head: z.int().min(0), hash: z.string() });

/** The checkpoint of a followed stream, stored as JSON under `tail:<path>` together with the records that it covers. */
export const TailCheckpoint = z.object({
  v: z.literal(1),
  /** Name of the stream, saved so that a later stream with the same name does not change it. Earlier versions did not save it. */
  name: z.string().optional(),
  /** The current file; null between two files. */
  file: z
    .object({
      mark: Mark,
      /** Last known modification time in nanoseconds since 1970. */
      mtime: z.string().regex(/^\d+$/),
      /** Offset in bytes of content. All lines before it have been processed. */
      offset: z.int().min(0),
    })
    .nullable(),
  lines: z.int().min(0),
  /** Completely read files as `<head length>:<hash>` or `0:<size>`, newest last. */
  done: z.array(z.string()),
  /** Files with an earlier modification time (ns) have already been read. */
  after: z.string().regex(/^\d+$/),
  decoder: z.unknown(),
});
export type TailCheckpoint = z.infer<typeof TailCheckpoint>;

/** Returns null for an invalid checkpoint. The stream is then read again from the start, which adds no records. */
export function parseTailCheckpoint(text: string): TailCheckpoint | null {
  return TailCheckpoint.safeParse(tryParseJson(text)).data ?? null;
}
