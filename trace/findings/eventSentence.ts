import type { NodeEvent } from '../record/nodeEvents.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import { CAUSE_PHRASES, CAUSE_PHRASES_WITH_OTHER } from './causePhrases.ts';
import { reasonGiven } from './wording.ts';

const TEXTS = defineTexts('causes', {
  calledWithExpiredCertificate: ['received a call with an expired certificate', '收到一个使用过期证书的调用'],
  event: ['{node} {what} {when}{reason}.', '{when}，{node} {what}{reason}。'],
  explained: ['{event} {explanation}', '{event}{explanation}'],
  at: ['at {from}', '{from}'],
  fromTo: ['from {from} to {to}', '{from} 至 {to}'],
  since: ['since {from}', '自 {from} 起'],
});

/** The sentence in which a finding describes a node's problem. */
export function eventSentence(event: NodeEvent, explanation: Text | null = null): Text {
  const { node, kind, other, message } = event;
  const withOther = CAUSE_PHRASES_WITH_OTHER[kind];
  const what = isAboutUnknownCaller(event)
    ? TEXTS.calledWithExpiredCertificate()
    : other === null || withOther === undefined
      ? CAUSE_PHRASES[kind]()
      : withOther({ other: { node: other } });
  const sentence = TEXTS.event({
    node: { node },
    what,
    when: periodOf(event),
    reason: reasonGiven(message, node),
  });
  return explanation === null ? sentence : TEXTS.explained({ event: sentence, explanation });
}

/** A caller known only by its address failed TLS or had an expired certificate. Excludes callers that rejected the node's certificate. */
export const isAboutUnknownCaller = ({ kind, other, message }: NodeEvent) =>
  (kind === 'certificate_expired' || kind === 'handshake_failed') &&
  other === null &&
  message.includes('(called from ') &&
  !/remote error: tls: expired certificate/.test(message);

function periodOf({ from, to, ended }: NodeEvent): Text {
  const times = { from: { time: from }, to: { time: to } };
  if (from === to) {
    return TEXTS.at(times);
  }
  return ended ? TEXTS.fromTo(times) : TEXTS.since(times);
}
