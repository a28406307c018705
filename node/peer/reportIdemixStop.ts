import { ChannelError } from '#node/channel/channelError.ts';
import type { NodeProblems } from '#node/tracing/nodeProblems.ts';

/** Records that a channel has stopped at an Idemix MSP, so that it becomes an incident. It lasts as long as the peer runs. */
export function reportIdemixStop(problems: NodeProblems, channelId: string, error: unknown): void {
  if (error instanceof Error && error.cause instanceof ChannelError && error.cause.code === 'unsupported_msp') {
    const [key, problem] = [`idemix ${channelId}`, { event: 'channel_stopped', channelId }] as const;
    problems.began(key, problem, error.message);
    problems.watch(async () => problems.failed(key, problem, error.message));
  }
}
