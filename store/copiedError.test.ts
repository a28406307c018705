import { stdSerializers } from 'pino';
import { expect, it } from 'vitest';
import { copyError, restoreError } from './copiedError.ts';
import { StoreError } from './errors.ts';

const inOtherThread = (error: unknown): Error => restoreError(structuredClone(copyError(error)));
const logged = (error: Error): unknown => JSON.parse(JSON.stringify(stdSerializers.err(error)));

it('gives the log the same entry as the original error, with its causes', () => {
  const cause = new TypeError('no such field', { cause: new RangeError('too deep') });
  const error = new StoreError('not_assembled', 'Failed to assemble traces', { cause });
  const copy = inOtherThread(error);
  expect(copy).toBeInstanceOf(StoreError);
  expect(logged(copy)).toEqual(logged(error));
});

it('copies an error that is its own cause, or whose cause cannot be cloned', () => {
  const circular = new Error('circular');
  circular.cause = circular;
  expect(inOtherThread(circular).message).toBe('circular');
  expect(inOtherThread(new Error('odd', { cause: { retry() {} } })).message).toBe('odd');
});
