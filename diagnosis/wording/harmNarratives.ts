import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { median } from '../basics/statistics.ts';
import { isSpecific } from '../causes/findCause.ts';
import type { Harm } from '../harm/harm.ts';
import { commonErrors } from '../observations/ofCalls/harms.ts';
import { countedText } from '../relations/untracedCalls.ts';
import { durationOf, usualDuration } from '../signals/normal.ts';
import { explained, nodeList } from '../signals/seen.ts';
import { durationValue, timeValue } from '../signals/time.ts';
import type { Narratives } from './narrative.ts';
import { HARM, HARM_TITLES, NEXT_STEPS, STAGES } from './harmTexts.ts';
import type { Report } from '../signals/reports.ts';

const UNTRACED = defineTexts('incident.untracedCalls', {
  place: [' through {nodes}', '（经由 {nodes}）'],
  unused: [
    'After the restart, FTL saw no calls of its own clients on {nodes}, while other calls continued.',
    '重启后，FTL 未在 {nodes} 上看到其自身客户端的调用，而其他调用仍在继续。',
  ],
  cause: [
    'At least {count} calls or connections failed or were slow, and the log does not name their transactions.',
    '至少 {count} 次调用或连接失败或缓慢，日志未指明其交易。',
  ],
  unlogged: [
    '{counted}. FTL has no log of that gateway for this period. At least {count} calls were affected in all.',
    '{counted}。FTL 没有该网关在这段时间的日志。总共至少 {count} 次调用受到影响。',
  ],
});

const ABSENCE = defineTexts('incident.absence', {
  cause: [
    'From about {time}, {organization} was missing from the valid transactions, both as creator and as endorser, although it normally takes part in {share} % of them.',
    '约从 {time} 起，{organization} 既未创建也未背书有效交易，而正常情况下它参与其中的 {share}%。',
  ],
  remedy: ['Read the logs of the peers and clients of {organization}.', '请阅读 {organization} 的节点和客户端的日志。'],
});

export const HARM_NARRATIVES: Narratives<'harm' | 'untraced' | 'absence' | 'idle'> = {
  harm({ fact: { harm, reason, lackEndorsements } }) {
    const { effect, step, from } = harm;
    if (reason !== null) {
      const why = lackEndorsements ? HARM.tooFew() : reason.cause;
      // A general explanation says less than the error's own words, and a short message has room for only the first statement.
      const statements =
        effect === 'rejected' && !isSpecific(reason) ? [describeHarm(harm), why] : [why, describeHarm(harm)];
      return { title: reason.title, statements, nextStep: reason.remedy };
    }
    return {
      title: HARM_TITLES[effect]({ place: placeText(harm) }),
      statements: [describeHarm(harm)],
      nextStep: paragraph(NEXT_STEPS[step ?? 'client'](), NEXT_STEPS.since({ time: timeValue(from) })),
      isUnexplained: true,
    };
  },

  untraced({ fact: { gateways, example, count, isCounted }, main }) {
    const title = main.kind === 'transactions_slow' ? HARM_TITLES.slow : HARM_TITLES.rejected;
    return {
      title: title({ place: UNTRACED.place({ nodes: nodeList(gateways) }) }),
      statements: isCounted
        ? [UNTRACED.unlogged({ counted: countedText(example), count })]
        : [explained(null, example), UNTRACED.cause({ count })],
      nextStep: NEXT_STEPS.client(),
    };
  },

  absence: ({ fact: { organization, share }, main: { from, evidence } }) => ({
    title: evidence[0]!.text,
    statements: [ABSENCE.cause({ organization, time: timeValue(from), share: Math.round(100 * share) })],
    nextStep: ABSENCE.remedy({ organization }),
    isUnexplained: true,
  }),

  idle: ({ main: { nodes, evidence } }) => ({
    title: evidence[0]!.text,
    statements: [UNTRACED.unused({ nodes: nodeList(nodes) })],
    nextStep: NEXT_STEPS.client(),
  }),
};

function placeText({ step: stage, place: { nodes } }: Harm): TextValue {
  if (stage === null || stage === 'client') {
    return stage === null ? '' : HARM.atClient();
  }
  return nodes.length === 0
    ? HARM.inStage({ stage: STAGES[stage]() })
    : HARM.onNodes({ stage: STAGES[stage](), nodes: nodeList(nodes) });
}

/** The function is passed as a key value, which hides it from other organisations. */
function functionText({ place: { chaincode }, effect, function: known, missingFunction }: Harm): TextValue {
  const key = known ?? missingFunction;
  const text = known === null ? HARM.likelyFunction : HARM.function;
  const whole = chaincode !== null && effect === 'rejected' ? HARM.chaincode({ chaincode }) : '';
  return chaincode === null || key === null ? whole : text({ name: { key }, chaincode });
}

/** Says in one sentence what the clients saw. */
export function describeHarm(harm: Harm): Text {
  const { effect, outcome, located, normal, key, step } = harm;
  if (effect === 'waiting') {
    return HARM.waiting({ time: timeValue(harm.from) });
  }
  const { organization, nodes } = harm.place;
  const clients = organization !== null && nodes.length === 0 ? HARM.clients({ organization }) : '';
  const [called, place] = [functionText(harm), placeText(harm)];
  if (effect !== 'slow') {
    const [error] = effect === 'rejected' ? commonErrors(harm) : [];
    const reason = effect === 'invalid' ? HARM.code({ code: outcome }) : error ? errorText(error) : '';
    return HARM.failed({ clients, called, place, reason, key: key ? HARM.key({ key: { key: key.key } }) : '' });
  }
  const own = located.filter(({ stage }) => stage === step);
  const isInStage = step !== null && own.length >= located.length / 2;
  // Take all medians over the same calls. Otherwise one stage could seem longer than the whole call.
  const typical = (isInStage ? own : located).map(({ transaction }) => transaction.summary);
  return HARM.slow({
    clients,
    called,
    time: durationValue(median(typical.map(durationOf))),
    usual: durationValue(median(typical.map((summary) => usualDuration(summary, normal) ?? 0))),
    spent: isInStage ? HARM.spent({ time: durationValue(median(own.map(({ ms }) => ms))), place }) : '',
  });
}

/** The error belongs to the caller. If the caller is unknown, it is hidden from all accounts that are limited to organisations. */
const errorText = ({ message, node, starter }: Report): Text =>
  HARM.error({ quote: { quote: message, ...(starter === mspIdOf(node) && { by: node }) } });
