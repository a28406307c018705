import { catching } from '#base/tryOr.ts';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { applicationPolicy, policyReference } from '#fabric/policy/applicationPolicy.ts';
import { PolicyError } from '#fabric/policy/policyError.ts';
import { POLICY_PATHS } from '#fabric/policy/policyManager.ts';
import { SignaturePolicy } from '#fabric/policy/signaturePolicy.ts';
import { implicitOwner } from '#base/implicitCollections.ts';
import { distinct, enumerate } from '#trace/findings/wording.ts';
import type { KeyInChannel } from '#trace/keys/keySet.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { isSystemCall } from './callerHarm.ts';
import type { Call, Rules } from './evidence.ts';
import { breaks, type Change, type Finding, finding, notJudged, shareOf } from './finding.ts';
import { identitiesOf, type Member } from './members.ts';
import { TEXTS } from './texts.ts';

/** A gateway picks its endorsers at random, so it rarely picks the same organisations this often. */
const MIN_PINNED = 10;

type Place = Omit<KeyInChannel, 'key'>;

const placesOf = (keys: readonly Place[] = []): Place[] => [
  ...new Map(
    keys.map(({ namespace, collection }) => [`${namespace} ${collection}`, { namespace, collection }]),
  ).values(),
];
const collectionOf = ({ definitions }: Rules, { namespace, collection = '' }: Place) =>
  definitions.get(namespace)?.collections.byName.get(collection);
const organizationsOf = ({ endorsers }: Call) => distinct(endorsers.map((id) => mspIdOf(id) ?? '')).toSorted();

/** Whether these endorsers may write to a chaincode or collection. True if the definition is unknown. */
export function mayEndorse(rules: Rules, place: Place, endorsers: readonly MspIdentity[]): boolean {
  const { policies, mspManager: msps, application } = rules.bundle;
  const owner = application?.organizations.find(({ mspId }) => mspId === implicitOwner(place.collection ?? ''));
  const bytes = owner
    ? policyReference(`/Channel/Application/${owner.name}/Endorsement`)
    : (collectionOf(rules, place)?.endorsementPolicy ?? rules.definitions.get(place.namespace)?.validationParameter);
  const policy = () =>
    applicationPolicy(bytes?.length ? bytes : policyReference(POLICY_PATHS.endorsement), { policies, msps });
  const counted = endorsers.filter(({ mspId }) => !rules.unapproved?.get(place.namespace)?.includes(mspId));
  return !bytes || catching(PolicyError, () => policy().evaluateIdentities(counted).satisfied, false);
}

function mayAccess(rules: Rules, place: Place, only: 'memberOnlyRead' | 'memberOnlyWrite', caller: Member): boolean {
  const collection = collectionOf(rules, place);
  const policy =
    collection?.[only] && SignaturePolicy.fromEnvelope(collection.memberOrgsPolicy!, rules.bundle.mspManager);
  return !policy || policy.evaluateIdentities(identitiesOf(rules.bundle, [caller])).satisfied;
}

/** Judges calls of one function by one caller that use the same chaincodes and collections. Yields each finding with its calls. */
function* judgeAlike(change: Change, calls: readonly Call[]): Generator<[Finding, readonly Call[]]> {
  const { before, members, nodes } = change;
  const anchored = before.bundle.application?.organizations.filter(({ anchorPeers }) => anchorPeers.length > 0) ?? [];
  const withPeers = new Set([
    ...anchored.map(({ mspId }) => mspId),
    ...nodes.map(({ kind, msp }) => kind === 'peer' && msp),
  ]);
  const peers = change.peers.filter(({ msp }) => withPeers.has(msp));
  const { chaincode, creator, keys, block, function: called } = calls.at(-1)!;
  const [name, who, caller] = [chaincode!, { client: creator ?? '' }, members.get(creator)];
  const [reads, writes] = [placesOf(keys?.reads), placesOf(keys?.writes)];
  for (const place of placesOf([...reads, ...writes])) {
    const isLost = (used: Place[], only: Parameters<typeof mayAccess>[2]) =>
      used.some((one) => one.collection === place.collection) &&
      breaks(change, (rules) => mayAccess(rules, place, only, caller!));
    if (caller && (isLost(reads, 'memberOnlyRead') || isLost(writes, 'memberOnlyWrite'))) {
      yield [finding('harm', 'collection_denied', TEXTS.notMember({ who, name: place.collection! })), calls];
    }
  }
  const validated = writes.some(({ namespace }) => namespace === name) ? writes : [...writes, { namespace: name }];
  const suffice =
    (endorsers: readonly Member[], held: readonly Place[] = []) =>
    (rules: Rules) => {
      const holders = endorsers.filter(({ msp }) =>
        held.every((one) => collectionOf(rules, one)?.isMemberOrg(msp) ?? true),
      );
      return validated.every((place) => mayEndorse(rules, place, identitiesOf(rules.bundle, holders)));
    };
  // Only the members of a collection can read it, and a gateway sends private data to no other peers.
  if ([[], [...reads, ...writes]].some((held) => breaks(change, suffice(peers, held)))) {
    yield [finding('harm', 'no_endorsers', TEXTS.noEndorsers({ name })), calls];
    return;
  }
  const peersOf = (msps: readonly string[]) => peers.filter(({ msp }) => msps.includes(msp));
  const layouts = Map.groupBy(calls, (call) => organizationsOf(call).join());
  for (const own of layouts.values()) {
    const used = organizationsOf(own[0]!);
    if (!breaks(change, suffice(peers.filter(({ id }) => own.at(-1)!.endorsers.includes(id!))))) {
      continue;
    }
    // A gateway always uses its own organisation, so only a choice among the others shows that the client names them.
    const hadChoice = used.some(
      (left) =>
        left !== caller?.msp &&
        used.length > 1 &&
        peers.some(
          ({ id, msp }) =>
            id && suffice(peersOf([...used, msp].filter((one) => one !== left)), [...reads, ...writes])(before),
        ),
    );
    const isCurrent = before.history.definitions.every((one) => one.value.name !== name || one.block < block!.number);
    const isPinned =
      caller &&
      layouts.size === 1 &&
      own.length >= MIN_PINNED &&
      isCurrent &&
      hadChoice &&
      breaks(change, suffice(peersOf(used)));
    const what = TEXTS.outdated({ names: enumerate(used), name });
    const why = isPinned ? TEXTS.pinned({ who, call: called ?? name }) : TEXTS.adapts();
    yield [finding(isPinned ? 'harm' : 'warning', 'endorsements_insufficient', what, why), own];
  }
}

/** Judges the recent endorsements by the policies of their chaincodes and collections. */
export function* endorsementHarm(change: Change): Generator<Finding> {
  const calls = change.calls.filter((call) => call.block !== null && !isSystemCall(call));
  const alike = Map.groupBy(calls, ({ creator, chaincode, function: called, keys }) =>
    JSON.stringify([creator, chaincode, called, placesOf(keys?.reads), placesOf(keys?.writes)]),
  );
  const found = alike.values().flatMap((own) => judgeAlike(change, own));
  for (const same of Map.groupBy(found, ([{ text }]) => JSON.stringify(text)).values()) {
    const [{ severity, code, text }] = same[0]!;
    const affected = same.flatMap(([, own]) => own);
    yield finding(severity, code, text, TEXTS.affects(shareOf(change, affected)));
  }
  for (const name of new Set(calls.map(({ chaincode }) => chaincode!)).difference(change.before.definitions)) {
    yield notJudged(TEXTS.noDefinition({ name }));
  }
}
