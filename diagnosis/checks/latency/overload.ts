import { defineTexts } from '#trace/texts/templates.ts';
import { hypothesisFor, ratesBefore } from '../../hypotheses/ofHarm/describeHarm.ts';
import { commonValues, median, quantile } from '../../basics/statistics.ts';
import type { Check } from '../../hypotheses/check.ts';
import { offerOf } from './peerPace.ts';

const TEXTS = defineTexts('incident.overload', {
  title: ['Overload on {channel}', '通道 {channel} 过载'],
  cause: [
    'The load rose to about {factor} times its normal rate when the delays began.',
    '延迟开始时，负载升至正常水平的约 {factor} 倍。',
  ],
  wouldTell: [
    'The CPU use of the nodes would show whether they are at their limit.',
    '各节点的 CPU 使用率可以说明它们是否已达到极限。',
  ],
  remedy: [
    'Find the client that sent the additional calls. Limit its rate, or spread the calls over more peers.',
    '请找出发送额外调用的客户端，限制其速率，或将调用分散到更多节点。',
  ],
});

const SUSPICIOUS_FACTOR = 3;
/** Only a surge of this factor proves an overload. Calls that pile up during a fault also arrive at once, but stay below it. */
const CERTAIN_FACTOR = 6;
/** Below this many calls per second, no overload is reported, because any network can handle them. */
const LIGHT_LOAD = 10;

/** Finds delays that began with a surge of calls. */
export const overload: Check = (signals) =>
  signals.harms
    .filter(({ effect }) => effect === 'slow')
    .flatMap((harm) => {
      const { channel, from, transactions } = harm;
      const before = ratesBefore(signals.timeline, channel, from).filter((rate) => rate > 0);
      const early = transactions[transactions.length >> 2]!.at;
      const peak = Math.max(...signals.timeline.evidence.traffic.rates({ channel, chaincode: null }, from, early));
      const surge = (harm.isBrief ? CERTAIN_FACTOR : SUSPICIOUS_FACTOR) * quantile(before, 0.75);
      if (before.length === 0 || peak < Math.max(LIGHT_LOAD, surge)) {
        return [];
      }
      const factor = Math.round(peak / median(before));
      const gateways = commonValues(
        transactions.filter(({ isSampled, gateway }) => isSampled && gateway !== null),
        ({ gateway }) => [gateway],
      );
      return hypothesisFor(harm, {
        ...offerOf('overload', TEXTS, { channel }, TEXTS.cause({ factor }), factor >= CERTAIN_FACTOR),
        area: harm.place.party === 'ordering' ? 'ordering' : 'peers',
        nodes: gateways.length > 0 ? gateways : harm.place.nodes,
      });
    });
