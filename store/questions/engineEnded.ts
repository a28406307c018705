import { CodedError } from '#base/codedError.ts';
import { english } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';

const TEXTS = defineTexts('engineEnded', {
  ended: [
    'The process that answers questions has ended unexpectedly, usually because the machine ran out of memory. Ask again. If it happens again, narrow the question, or ask the operator to give FTL more memory.',
    '回答问题的进程意外终止，通常是因为机器内存不足。请重新提问。如果再次发生，请缩小问题的范围，或请运维人员为 FTL 分配更多内存。',
  ],
});

export const ENGINE_ENDED = TEXTS.ended();

/** The process for questions was killed, or could not start. The next question starts another. */
export class EngineEndedError extends CodedError<'engine_ended'> {
  override readonly name = 'EngineEndedError';

  constructor(cause: Error) {
    super('engine_ended', english(ENGINE_ENDED), { cause });
  }
}

/** It looks at the code, because an error loses its class on the way from another thread. */
export const hasEngineEnded = (error: unknown): boolean =>
  (error as Partial<EngineEndedError> | null)?.code === 'engine_ended';
