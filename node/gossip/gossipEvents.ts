import type { LogSink } from '#base/logSink.ts';
import type { PkiId } from './message/gossipMessage.ts';

/** What gossip reports to the log. Peers are named by their addresses. */
export type GossipEvent =
  | {
      readonly kind: 'members';
      readonly channel: string;
      readonly online: readonly string[];
      readonly offline: readonly string[];
    }
  | { readonly kind: 'elected' | 'resigned'; readonly channel: string }
  /** A member has been dead for a long time, and no configuration names it. */
  | { readonly kind: 'forgotten'; readonly endpoint: string }
  | { readonly kind: 'expired'; readonly pkiId: PkiId; readonly mspId: string };

/** The lines begin like those of Go's peer and come from its loggers, because scripts wait for them. */
export function gossipLog(logs: { named(logger: string): LogSink }): (event: GossipEvent) => void {
  const channels = logs.named('gossip.channel');
  const service = logs.named('gossip.service');
  const discovery = logs.named('gossip.discovery');
  return (event) => {
    const { kind: _kind, ...fields } = event;
    switch (event.kind) {
      case 'members':
        return channels.info(fields, `Membership view has changed. ${changesOf(event)}`);
      case 'elected':
        return service.info(fields, `Elected as a leader, starting delivery service for channel ${event.channel}`);
      case 'resigned':
        return service.info(fields, `Renounced leadership, stopping delivery service for channel ${event.channel}`);
      case 'forgotten':
        return discovery.info({}, `Removing member: Endpoint: ${event.endpoint}`);
      case 'expired':
        return discovery.warn(fields, 'gossipping peer identity expired');
    }
  };
}

function changesOf(change: Readonly<Record<'online' | 'offline', readonly string[]>>): string {
  return (['online', 'offline'] as const)
    .filter((state) => change[state].length > 0)
    .map((state) => `peers went ${state}: [${change[state].join(' ')}]`)
    .join(', ');
}
