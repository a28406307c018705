import { lastWordsOf } from '../signals/chaincodeOutput.ts';
import { NOTICE_MS } from '../signals/durations.ts';
import { LAST_WORDS_TEXTS as TEXTS } from '../signals/lastWordsTexts.ts';
import { seenAt } from '../signals/seen.ts';
import { between, timeValue } from '../signals/time.ts';
import { checkOf } from './candidate.ts';

/** Quotes what an unavailable chaincode printed when it ended. A chaincode can print any text, so this proves nothing. */
export const lastWords = checkOf('errors', ({ kind, element, from, to, channel }, { timeline }) => {
  const [name, peers] = [element?.chaincode?.toLowerCase(), element?.nodes ?? []];
  const during =
    kind === 'chaincode_unavailable' ? between(lastWordsOf(timeline), from - NOTICE_MS, to ?? Infinity) : [];
  // The words may lack their peer or their chaincode, but not both. A package's label usually contains the chaincode's name.
  const words = during.find(({ node, chaincode }) => {
    const isNamed = name !== undefined && chaincode?.toLowerCase().includes(name) === true;
    return peers.includes(node)
      ? isNamed || chaincode === null || name === undefined
      : isNamed && !timeline.isPeer(node);
  });
  if (words === undefined) {
    return null;
  }
  const { at, node, message, record } = words;
  const quote = { quote: message, by: node };
  // The words may show what any client has sent, so they belong to no organisation.
  const seen = {
    ...seenAt(at, node, TEXTS.seen({ node: { node }, quote }), record),
    about: { channel, starter: null },
  };
  return {
    name: null,
    reasons: [TEXTS.reason({ quote })],
    evidence: [seen],
    test: TEXTS.test({ time: timeValue(at) }),
  };
});
