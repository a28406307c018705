import { parseGoDuration } from '#base/goDuration.ts';
import { median, quantile } from '#base/quantile.ts';
import { recovering, tryOr } from '#base/tryOr.ts';
import { CHANNEL_DEFAULTS } from '#fabric/channel/aclResources.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import { POLICY_PATHS } from '#fabric/policy/policyManager.ts';
import { enumerate } from '#trace/findings/wording.ts';
import { isBefore } from '#trace/releases/release.ts';
import type { Call, Rules } from './evidence.ts';
import { breaks, type Change, finding, harmIf, notJudged, type PreflightFinding, shareOf } from './finding.ts';
import { allows } from './members.ts';
import { isSystemCall } from './systemCalls.ts';
import { TEXTS } from './texts.ts';

/** A wait that grows by no more than this counts as tuning. */
const HARMFUL_DELAY_US = 3_000_000;
/** How long Fabric's `peer` command waits for a commit. */
const CLIENT_DEADLINE_NS = 30e9;

/** The resources whose ACLs a call has passed. A client that submits is assumed to wait at a gateway, as Fabric's SDKs do. */
function resourcesOf(call: Call, isSubmitChecked: boolean): string[] {
  const { chaincode, keys, block } = call;
  const callsOther =
    keys && [...keys.reads, ...keys.writes].some(({ namespace }) => ![chaincode, 'lscc'].includes(namespace));
  return isSystemCall(call)
    ? [`${chaincode}/${call.function}`]
    : [
        'peer/Propose',
        ...(block && isSubmitChecked ? ['gateway/Submit'] : []),
        ...(block ? ['gateway/CommitStatus'] : []),
        ...(callsOther ? ['peer/ChaincodeToChaincode'] : []),
      ];
}

/** Judges each recent caller by the MSPs, the policy Writers and every ACL. */
export function* callerHarm(change: Change): Generator<PreflightFinding> {
  // Only Go's peers before 3.1.6 pass any submission on.
  const isSubmitChecked = !change.peers.every(({ id }) => isBefore(change.releaseOf(id), '3.1.6'));
  for (const [caller, calls] of Map.groupBy(change.calls, ({ creator }) => change.members.get(creator))) {
    if (caller === undefined) {
      yield notJudged(TEXTS.noCallers(shareOf(change, calls)));
      continue;
    }
    const [who, sent] = [{ client: caller.id! }, TEXTS.sent(shareOf(change, calls))];
    const lost = Object.keys(CHANNEL_DEFAULTS).filter((resource) =>
      breaks(change, ({ bundle }) => allows(bundle, bundle.application?.acls.policyFor(resource) ?? '', caller)),
    );
    const needed = [
      ...new Set(calls.flatMap((call) => resourcesOf(call, isSubmitChecked))).intersection(new Set(lost)),
    ];
    if (
      calls.some(({ block }) => block) &&
      breaks(change, ({ bundle }) => allows(bundle, POLICY_PATHS.channelWriters, caller))
    ) {
      const validate = () => {
        change.after.bundle.mspManager.identityOf(caller.certificate!).validate();
        return null;
      };
      const why = recovering(MspError, validate, ({ message }) => TEXTS.reason({ reason: message }));
      yield finding('error', 'caller_denied', TEXTS.cannotWrite({ who }), sent, why);
    } else if (lost.length > 0) {
      const isNeeded = needed.length > 0;
      const what = TEXTS.cannotUse({ who, resources: enumerate(isNeeded ? needed : lost.toReversed()) });
      yield finding(harmIf(isNeeded), 'acl_denied', what, isNeeded ? sent : TEXTS.mayNeed());
    }
  }
}

const bftOptionsOf = ({ bundle }: Rules) => tryOr(() => bundle.orderer!.bftOptions(), null);

export const sizeLimitOf = (rules: Rules): number =>
  Math.min(rules.bundle.orderer!.batchSize.absoluteMaxBytes, bftOptionsOf(rules)?.getRequestMaxBytes() || Infinity);

/** The 95th percentile of the time from the first transaction of a batch until the batch is full or times out. */
function batchWaitOf(rules: Rules, calls: readonly Call[]) {
  const { batchSize, batchTimeoutNs } = rules.bundle.orderer!;
  const timeoutNs = parseGoDuration(bftOptionsOf(rules)?.getRequestBatchMaxInterval() ?? '') ?? batchTimeoutNs;
  const bytes = median(calls.flatMap(({ keys }) => keys?.bytes ?? [])) ?? 1;
  const count = Math.min(batchSize.maxMessageCount, Math.ceil(batchSize.preferredMaxBytes / bytes));
  const times = calls.map(({ startedAt }) => Date.parse(startedAt!) * 1000);
  const fills = times.slice(count - 1).map((time, first) => time - times[first]!);
  // With a timeout beyond the clients' deadline, even a busy channel fails calls at its first pause.
  const fillUs = count > 1 && timeoutNs >= CLIENT_DEADLINE_NS ? Infinity : (quantile(fills, 0.95) ?? Infinity);
  return { durationUs: Math.min(fillUs, Number(timeoutNs) / 1000) };
}

/** Judges the recent transactions by the orderers' limits. */
export function* batchHarm(change: Change): Generator<PreflightFinding> {
  const ordered = change.calls.filter(({ block }) => block !== null);
  if (breaks(change, ({ bundle }) => !bundle.orderer!.maintenance)) {
    yield finding('error', 'maintenance', TEXTS.maintenance());
  }
  const [oldLimit, limit] = [sizeLimitOf(change.before), sizeLimitOf(change.after)];
  const large = ordered.filter(({ keys }) => keys?.bytes && keys.bytes > limit && keys.bytes <= oldLimit);
  if (large.length > 0) {
    yield finding('error', 'too_large', TEXTS.oversized({ limit }), TEXTS.affects(shareOf(change, large)));
  }
  const [before, after] = [batchWaitOf(change.before, ordered), batchWaitOf(change.after, ordered)];
  const delayUs = after.durationUs - before.durationUs;
  if (delayUs > 0) {
    yield finding(harmIf(delayUs > HARMFUL_DELAY_US), 'slower_blocks', TEXTS.slower({ before, after }));
  }
}
