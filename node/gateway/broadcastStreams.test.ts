import { setImmediate as turn } from 'node:timers/promises';
import { common } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { Incoming } from '#fabric/grpc/incoming.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { BroadcastStreams } from './broadcastStreams.ts';

const { SUCCESS, BAD_REQUEST } = common.Status;
const nothing = (): void => {};

class ScriptedStream extends Incoming {
  readonly sent: number[] = [];
  answered = 0;
  isOver = false;

  async send([number]: Uint8Array): Promise<void> {
    this.sent.push(number as number);
  }

  /** Answers the open transaction, if there is one, with its number. */
  answer(status: number): void {
    if (this.answered < this.sent.length) {
      this.push(
        new WireWriter()
          .number(1, status)
          .string(2, String(this.sent[this.answered++]))
          .finish(),
      );
    }
  }

  override end(): void {
    this.isOver = true;
  }

  cancel(): void {
    this.finish(new Error('cancelled'));
  }
}

function burstOf(count: number, signalOf: (number: number) => AbortSignal = () => new AbortController().signal) {
  const opened: ScriptedStream[] = [];
  const stream = () => opened[opened.push(new ScriptedStream({ pause: nothing, resume: nothing })) - 1];
  const streams = new BroadcastStreams({ stream } as unknown as GrpcClient);
  const send = (number: number) =>
    streams.send(Uint8Array.of(number), signalOf(number)).then(
      (one) => one?.getInfo(),
      () => 'failed',
    );
  const answerAll = async (status: number): Promise<void> => {
    await turn();
    opened.forEach((one) => one.answer(status));
    await turn();
  };
  return { opened, answerAll, answers: Promise.all(Array.from({ length: count }, (_, number) => send(number))) };
}

const numbers = (count: number): string[] => Array.from({ length: count }, (_, number) => String(number));

describe('the Broadcast streams of a gateway', () => {
  it('open 32 at a time, serve a burst with more and more of them, and leave none open', async () => {
    const { opened, answerAll, answers } = burstOf(192);
    for (const streams of [32, 64, 96]) {
      expect(opened).toHaveLength(streams);
      await answerAll(SUCCESS);
    }
    expect(await answers).toEqual(numbers(192));
    expect(opened.filter(({ isOver }) => !isOver)).toEqual([]);
  });

  it('are not used again after a refusal', async () => {
    const { opened, answerAll, answers } = burstOf(40);
    await answerAll(BAD_REQUEST);
    await answerAll(SUCCESS);
    expect([await answers, opened.length]).toEqual([numbers(40), 40]);
  });

  it('give the places of cancelled transactions to the others', async () => {
    const cancelled = new AbortController();
    const { opened, answerAll, answers } = burstOf(
      50,
      (number) => (number < 40 ? cancelled : new AbortController()).signal,
    );
    await turn();
    cancelled.abort();
    await answerAll(SUCCESS);
    expect(await answers).toEqual(numbers(50).map((one) => (Number(one) < 40 ? 'failed' : one)));
    expect(opened).toHaveLength(42);
  });
});
