import { excerptOf } from '#base/excerpt.ts';
import { dayOf } from '#base/timestamps.ts';
import { type NetworkFinding, networkFinding } from '#diagnosis/configuration/networkFinding.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { NetworkFindingCode } from '#diagnosis/configuration/kinds.ts';
import type { Unregistered } from './compareRegister.ts';
import type { RegisterKind } from './register.ts';

const TEXTS = defineTexts('unexpected', {
  unregistered: ['{subject} is not in the register.', '{subject} 不在登记册中。'],
  removed: [
    '{subject} was removed from the register on {day} ({reason}).',
    '{subject} 已于 {day} 从登记册中移除（{reason}）。',
  ],
  activeAfterwards: ['It was active afterwards.', '此后它仍有活动。'],
  lastSeen: ['Last seen on {day}.', '最后出现于 {day}。'],
  since: [' since {day}', '自 {day} 起，'],
  partOfNetwork: ['It has been part of the network{since}.', '{since}它是网络的一部分。'],
  inNoTransaction: ['Known{since}, but in no transaction.', '{since}它为已知，但未参与任何交易。'],
  inOneTransaction: ['In {transactions} transaction{since}.', '{since}它出现在 {transactions} 笔交易中。'],
  inTransactions: ['In {transactions} transactions{since}.', '{since}它出现在 {transactions} 笔交易中。'],
});

const CODES: Readonly<Record<RegisterKind, NetworkFindingCode>> = {
  identity: 'unexpected_identity',
  organization: 'unexpected_organization',
  chaincode: 'unexpected_chaincode',
  function: 'unexpected_function',
};
const MAX_CHARACTERS = 200;

/** Returns findings about the items that are not in the register. */
export function unexpectedFindings(unregistered: readonly Unregistered[]): NetworkFinding[] {
  return unregistered.flatMap(({ seen, removed, isUnexpected }) => {
    if (!isUnexpected) {
      return [];
    }
    const { kind, name } = seen;
    const from = removed?.wasExpected === true ? removed.at : null;
    const msp = kind === 'organization' ? name : kind === 'identity' ? mspIdOf(name) : null;
    const code = CODES[kind];
    // The removal time makes the ID new, because somebody may have acknowledged the finding before the item was registered.
    return networkFinding(code, [name, ...(removed === null ? [] : [removed.at])], {
      sentences: sentencesOf({ seen, removed }),
      subject: name,
      identities: kind === 'identity' ? [name] : [],
      organizations: msp === null ? [] : [msp],
      firstSeenAt: from ?? seen.firstSeenAt,
      lastSeenAt: seen.lastSeenAt,
      search: { ...SEARCH[kind](name), ...(from !== null && { from }) },
    });
  });
}

function sentencesOf({ seen, removed }: Pick<Unregistered, 'seen' | 'removed'>): Text[] {
  const { name, lastSeenAt } = seen;
  const subject = excerptOf(name, MAX_CHARACTERS);
  return [
    removed === null
      ? TEXTS.unregistered({ subject })
      : TEXTS.removed({ subject, day: dayOf(removed.at), reason: excerptOf(removed.reason, MAX_CHARACTERS) }),
    removed?.wasExpected === true ? TEXTS.activeAfterwards() : activityOf(seen),
    ...(lastSeenAt === null ? [] : [TEXTS.lastSeen({ day: dayOf(lastSeenAt) })]),
  ];
}

function activityOf({ transactions, firstSeenAt }: Unregistered['seen']): Text {
  const since = firstSeenAt === null ? '' : TEXTS.since({ day: dayOf(firstSeenAt) });
  if (transactions === null) {
    return TEXTS.partOfNetwork({ since });
  }
  return transactions === 0
    ? TEXTS.inNoTransaction({ since })
    : TEXTS[transactions === 1 ? 'inOneTransaction' : 'inTransactions']({ transactions, since });
}

/** Parameters of the API's search that select the transactions. */
const SEARCH: Readonly<Record<RegisterKind, (name: string) => Readonly<Record<string, string>>>> = {
  identity: (name) => ({ participant: name }),
  organization: (name) => ({ startedBy: name }),
  chaincode: (name) => ({ chaincode: name }),
  function: (name) => ({
    chaincode: name.slice(0, name.indexOf('.')),
    function: name.slice(name.indexOf('.') + 1),
  }),
};
