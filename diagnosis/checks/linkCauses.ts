import { type Candidate, checkOf } from './candidate.ts';
import { starText } from './linkWords.ts';
import { calledInVain, cutOffText, subjectOfOutage } from './nodeWords.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { areMutual } from '../reach/linkPatterns.ts';
import { endOfAll } from '../signals/time.ts';

const TEXTS = defineTexts('incident.oneWay', {
  cutOff: ['The network path is cut off', '网络路径中断'],
  wasCutOff: ['The network path was cut off', '网络路径曾中断'],
  against: [
    'FTL has warnings from only one side, so a wrong address, a proxy or a refused certificate would look the same.',
    'FTL 只有其中一方的警告，因此地址错误、代理或证书被拒也会有同样的表现。',
  ],
});

const ofOneSide = (isOpen: boolean): Candidate => ({
  name: (isOpen ? TEXTS.cutOff : TEXTS.wasCutOff)(),
  reasons: [],
  against: TEXTS.against(),
});

/** A running node whose calls fail while it gets no blocks may be cut off. */
export const cutOffNode = checkOf('outage', ({ fact }, { timeline }) => {
  const { outage, state } = fact;
  if (state.name !== 'calling_in_vain') {
    return null;
  }
  const others = calledInVain(timeline, outage, state.called);
  return outage.failedContacts.some(({ by }) => state.called.includes(by))
    ? { name: cutOffText(subjectOfOutage(fact), others, outage.to === null), reasons: [] }
    : ofOneSide(outage.to === null);
});

/** A node that all failed links have in common may be cut off. */
export const cutLinks = checkOf('links', ({ fact: { links, pattern }, from }, { timeline }) => {
  if (pattern.name !== 'star') {
    return null;
  }
  return areMutual(links)
    ? { name: starText(timeline, links, pattern.centre, from), reasons: [] }
    : ofOneSide(endOfAll(links) === null);
});
