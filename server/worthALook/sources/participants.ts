import { searchPath } from '#trace/pagePaths.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { given } from '../../http/given.ts';
import type { JournalContext } from '../../journal/journal.ts';
import { compareRegister } from '../../register/compareRegister.ts';
import { readActivity } from '../../register/readActivity.ts';
import { REGISTER } from '../../register/register.ts';
import { allSeen } from '../../register/seen.ts';
import { unexpectedFindings } from '../../register/unexpectedFindings.ts';
import { type Found, isInPeriod, latestOf, partial, type Scope, searched, type SourceResult } from '../found.ts';
import { searchOfFilters, SELECTIONS } from '../ruleDrafts.ts';
import { TEXTS as COMMON } from '../texts.ts';
import { foundChange, updatesOf } from './changes.ts';
import { MAX_EXAMINED, newClients } from './newClients.ts';

const TEXTS = defineTexts('worthALookParticipants', {
  channel: [
    'A channel is a ledger that its members share. This is {channel}.',
    '通道是其成员共享的账本，此处为 {channel}。',
  ],
  noRegister: [
    'The register of expected participants is empty, so nobody counts as unregistered.',
    '预期参与方的登记册为空，因此没有参与方被视为未登记。',
  ],
});

/** Unregistered participants, then organisations that joined a channel, then clients with their first transaction. */
export async function newParticipants(context: JournalContext, scope: Scope): Promise<SourceResult> {
  const { store, journal } = context;
  const [certificates, nodes, activity, register, { updates, lacks }] = await Promise.all([
    store.certificates(),
    store.nodes(),
    readActivity(store),
    journal.state(REGISTER),
    updatesOf(context, scope),
  ]);
  const seen = allSeen({ certificates, nodes, ...activity }).items;
  const unregistered = unexpectedFindings(compareRegister(register, seen).unregistered)
    .filter(
      ({ firstSeenAt, lastSeenAt }) => lastSeenAt !== null && isInPeriod(scope, firstSeenAt ?? lastSeenAt, lastSeenAt),
    )
    .toSorted((a, b) => Date.parse(b.lastSeenAt!) - Date.parse(a.lastSeenAt!));
  const found: Found[] = [];
  for (const { id, text, search, firstSeenAt, lastSeenAt } of unregistered.slice(0, MAX_EXAMINED)) {
    const { from: since, startedBy: org, ...filters } = search ?? {};
    const starts = [since, scope.from].filter((time) => time !== undefined);
    const period = given({ from: starts.length === 0 ? undefined : latestOf(starts), to: scope.to });
    const words = searchOfFilters({ ...filters, org });
    found.push({
      identity: { type: 'network_finding', id },
      text,
      at: isInPeriod(scope, lastSeenAt!) ? lastSeenAt! : (firstSeenAt ?? lastSeenAt!),
      channel: null,
      chaincode: filters['chaincode'] ?? null,
      ...(await searched(store, { ...search, ...period })),
      path: searchPath(searchOfFilters({ ...filters, org, since })),
      rule: { search: words },
      selects: since === undefined ? 'exact' : SELECTIONS.earlier(),
    });
  }
  for (const update of updates) {
    for (const change of update.changes.filter(({ effect }) => effect === 'joins' || effect === 'founds')) {
      const text = paragraph(change.text, TEXTS.channel({ channel: update.channel }));
      found.push(foundChange(update, change, text));
    }
  }
  const clients = await newClients(context, scope, seen, activity.activity);
  const isCut = unregistered.length > MAX_EXAMINED || clients.isCut;
  return {
    found: [...found, ...clients.found],
    lacks: [
      ...lacks,
      ...(register.registered.size === 0 ? [partial(TEXTS.noRegister())] : []),
      ...(isCut ? [partial(COMMON.newest({ count: MAX_EXAMINED }))] : []),
    ],
  };
}
