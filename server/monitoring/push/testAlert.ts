import { randomUUID } from 'node:crypto';
import { linkTo, type Origin, withNetwork } from './firing.ts';
import type { Delivery, PushedAlert, Receiver } from './receivers/receiver.ts';

interface TestTarget extends Pick<Receiver, 'format'> {
  send(alerts: readonly PushedAlert[]): Promise<Delivery>;
}

interface TestAlertOptions extends Origin {
  /** The name of the user who asked for the test. */
  readonly by: string;
  /** The channels in the receiver's filter that no record contains. */
  readonly unknownChannels?: readonly string[];
  readonly now: () => number;
}

export interface TestDelivery {
  readonly firing: Delivery;
  /** Null if no resolution was sent: the alert was not delivered, or it expires by itself. */
  readonly resolved: Delivery | null;
}

/** Sends the alert `FtlTestAlert` to one receiver and resolves it, without retries. */
export async function deliverTestAlert(target: TestTarget, options: TestAlertOptions): Promise<TestDelivery> {
  const alert = testAlertOf(options);
  const firing = await target.send([alert]);
  // The test alert is not resolved in Alertmanager, where it expires by itself. Resolving it within `group_wait` would suppress it.
  const mustResolve = firing.isDelivered && target.format !== 'alertmanager';
  return { firing, resolved: mustResolve ? await target.send([{ ...alert, endsAt: options.now() }]) : null };
}

function testAlertOf({ by, unknownChannels = [], now, ...origin }: TestAlertOptions): PushedAlert {
  const unknown = unknownChannels.join(', ');
  return {
    // The label `test` is random, because Alertmanager would not notify again about the same labels.
    labels: withNetwork({ alertname: 'FtlTestAlert', severity: 'warning', test: randomUUID().slice(0, 8) }, origin),
    annotations: {
      summary: 'Test alert from FTL',
      summary_zh: '来自 FTL 的测试告警',
      description: `Sent by ${by}. ${unknown === '' ? 'Nothing is wrong.' : `This receiver is limited to channels, and no record of this network contains ${unknown}. If a name is misspelt, the alerts of that channel never arrive here.`}`,
      description_zh: `由 ${by} 发送。${unknown === '' ? '没有任何故障。' : `此接收方仅限于部分通道，而该网络没有记录包含 ${unknown}。如果名称拼写有误，该通道的告警永远不会发送到这里。`}`,
    },
    startsAt: now(),
    endsAt: null,
    link: linkTo('/alerts', origin),
  };
}
