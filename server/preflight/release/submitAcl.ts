import { giveWayIfDue } from '#base/priority.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { finding, harmIf, notJudged, type PreflightFinding } from '../finding.ts';
import { allows } from '../members.ts';
import { SYSTEM_CHAINCODES } from '../systemCalls.ts';
import { TEXTS } from './texts.ts';
import type { Channel, Upgrade } from './upgrade.ts';

const RESOURCE = 'gateway/Submit';
/** A network with an identity for each user may have thousands with the same flaw. */
const MAX_NAMED = 10;
/** So many of a caller's transactions are searched for a gateway's record. Finding none proves nothing. */
const MAX_OPENED = 20;
/** A caller that has been silent for longer may have been retired. */
const ACTIVE_MS = 30 * DAY_MS;

const submitted = (channel: string) => ({
  channel,
  from: new Date(0).toISOString(),
  state: ['valid', 'invalid', 'unknown'] as const,
  not: { chaincode: SYSTEM_CHAINCODES },
});

/** Judges every identity in the stored blocks by the ACL, and names those that fail it and have submitted transactions. */
export async function* submitAcl({ store, channels, members }: Upgrade): AsyncGenerator<PreflightFinding> {
  for (const channel of channels.filter(({ bundle }) => bundle.application !== null)) {
    const { name, bundle } = channel;
    const policy = bundle.application!.acls.policyFor(RESOURCE)!;
    const [last] = (await store.traces({ ...submitted(name), limit: 1 })).items;
    const found: PreflightFinding[] = [];
    let unexamined = 0;
    for (const member of members.filter(
      ({ msp, role }) => role !== 'ca' && role !== 'orderer' && bundle.mspManager.has(msp),
    )) {
      await giveWayIfDue();
      // The orderers already refuse an identity that is not a writer of the channel, such as a revoked one.
      if (allows(bundle, policy, member) || !allows(bundle, '/Channel/Writers', member)) {
        continue;
      }
      if (found.length >= MAX_NAMED) {
        unexamined++;
        continue;
      }
      const query = { ...submitted(name), participant: member.id!, limit: MAX_OPENED };
      const own = (await store.traces(query)).items.filter(
        ({ creator, chaincode }) => creator === member.id && chaincode,
      );
      if (own.length > 0) {
        found.push(await denied(store, channel, policy, own, last));
      }
    }
    yield* found;
    if (unexamined > 0) {
      yield finding('warning', 'submit_denied', TEXTS.moreDenied({ count: unexamined, channel: name, policy }));
    }
    if (last === undefined) {
      yield notJudged(TEXTS.noCallers({ channel: name }));
    }
    if (bundle.mspManager.idemixMspIds.length > 0) {
      yield notJudged(TEXTS.anonymousCallers({ channel: name }));
    }
  }
}

/** @param own the caller's latest transactions, newest first */
async function denied(
  store: UserStore,
  { name: channel }: Channel,
  policy: string,
  own: readonly TraceSummary[],
  last: TraceSummary | undefined,
): Promise<PreflightFinding> {
  const { creator, startedAt } = own[0]!;
  const usesGateway = await anyThroughGateway(store, own);
  const isActive = Date.parse((last ?? own[0]!).startedAt!) - Date.parse(startedAt!) <= ACTIVE_MS;
  return finding(
    harmIf(usesGateway && isActive),
    'submit_denied',
    TEXTS.submitDenied({ who: { client: creator! }, channel, policy }),
    (usesGateway ? TEXTS.usedGateway : TEXTS.mayUseGateway)({ day: startedAt!.slice(0, 10) }),
    TEXTS.allowSubmit({ policy }),
  );
}

async function anyThroughGateway(store: UserStore, traces: readonly TraceSummary[]): Promise<boolean> {
  for (const trace of traces) {
    if ((await store.records(trace)).some(({ record }) => record.ftl.point.startsWith('gateway.'))) {
      return true;
    }
  }
  return false;
}
