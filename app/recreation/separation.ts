import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { defineTexts } from '#trace/texts/templates.ts';

/** A checkpoint that says when an earlier network was last moved out of the store, and the name of its file. */
export const SEPARATION_MARK = 'recreated';

const Separation = z.object({ at: z.number(), file: z.string() });
export type Separation = z.infer<typeof Separation>;

export function parseSeparation(text: string | undefined): Separation | null {
  return Separation.safeParse(tryParseJson(text ?? '')).data ?? null;
}

// These texts name no channel, because limited accounts read them too.
export const RECREATION_TEXTS = defineTexts('recreation', {
  separating: [
    'The network was created again. FTL is moving the earlier traces to a separate store.',
    '网络已重新创建。FTL 正在将之前的追踪移至单独的存储。',
  ],
  separated: [
    'The network was created again with a new genesis block, and FTL follows the new one. The earlier traces are in {file}, beside the store',
    '网络已使用新的创世区块重新创建，FTL 正在跟踪新网络。之前的追踪保存在存储所在目录的 {file} 中',
  ],
  mixed: [
    'The network was created again with a new genesis block. This store mixes both networks, so traces and incidents may be wrong. Collect the new network into a separate store (--store)',
    '网络已使用新的创世区块重新创建。此存储混合了两个网络，因此追踪和故障可能有误。请将新网络读入单独的存储（--store）',
  ],
});
