import { errorIf, Findings, type Severity } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import type { Server } from '../tls/server.ts';
import { type Channel, isFirst, isInUse } from './channel.ts';
import { isNeeded } from './channelUse.ts';
import { checkConsenters } from './checkConsenters.ts';
import { checkEndpoints } from './checkEndpoints.ts';
import { checkMember, checkRole } from './checkMembers.ts';
import { checkNewRules } from './checkNewRules.ts';
import { ruleFlaws } from './checkRules.ts';
import { isIssuedIn, serversOf } from './networkOf.ts';
import type { Profile } from './readConfigtx.ts';

/**
 * @param severity of a flaw that stops the channel
 * @param reported the findings of the shared rules that another block or profile has already
 */
function checkChannel(
  inspection: Inspection,
  channel: Channel,
  all: readonly Server[],
  severity: Severity,
  reported = new Set<string>(),
): void {
  // Without any of its certificates, nothing tells which nodes a profile is for.
  const servers = channel.isProfile && !isInUse(channel) ? [] : serversOf(channel, all);
  for (const one of ruleFlaws(inspection, channel, servers, severity)) {
    if (!channel.isProfile || !reported.has(one.id)) {
      inspection.findings.add(one.severity, one.flaw);
    }
    reported.add(one.id);
  }
  checkNewRules(channel, servers, severity, inspection.findings);
  checkConsenters(inspection, channel, servers, severity);
  checkEndpoints(channel, servers, severity, inspection.findings);
}

/** An organisation may join later, as Org3 of the test network does. */
function nameIfInNoChannel(findings: Findings, server: Server, channels: readonly Channel[]): void {
  const { node, identity } = server;
  if (node === null || identity === null || channels.length === 0) {
    return;
  }
  const mspId = node.text(node.keys.mspId);
  if (!channels.some((one) => one.organizations.some((member) => member.mspId === mspId) || isIssuedIn(one, server))) {
    findings.skip(node.origin(node.keys.mspId).file, `No given channel has the MSP ${mspId} of ${node.name}.`);
  }
}

/** Checks blocks and the profiles of `configtx.yaml`, each by itself and against the nodes. */
export function checkChannels(
  inspection: Inspection,
  blocks: readonly Channel[],
  profiles: readonly Profile[],
  servers: readonly Server[],
): void {
  const { findings } = inspection;
  // Nodes join with a block, whatever configtx.yaml says by now.
  const hasBlock = blocks.some(isInUse);
  const planned = profiles.map(({ channel }): Channel => (hasBlock ? { ...channel, use: 'unproven' } : channel));
  for (const server of servers) {
    checkRole(inspection, server, blocks.length + planned.length > 0);
    nameIfInNoChannel(findings, server, [...blocks, ...planned]);
    // The profile that a block was made from would only repeat the error.
    const fitsBlocks = blocks.length === 0 || findings.passes(() => checkMember(inspection, server, blocks, servers));
    if (fitsBlocks && planned.length > 0) {
      checkMember(inspection, server, planned, servers);
    }
  }
  const works = (channel: Channel): boolean => {
    const trial = new Findings();
    return (
      isInUse(channel) &&
      trial.passes(() => checkChannel({ ...inspection, findings: trial }, channel, servers, 'error'))
    );
  };
  const hasWorkingBlock = blocks.some(works);
  const plansAnchorPeers = planned.some(({ organizations }) =>
    organizations.some(({ kind, endpoints }) => kind === 'peer' && endpoints.length > 0),
  );
  const reported = new Set<string>();
  for (const block of blocks) {
    // configtxgen leaves the anchor peers out of a channel's creation, and writes separate updates for them.
    const setsAnchorPeersLater = block.setsAnchorPeersLater || (isFirst(block) && plansAnchorPeers);
    checkChannel(
      inspection,
      { ...block, setsAnchorPeersLater },
      servers,
      errorIf(isNeeded(block.use, hasWorkingBlock)),
      reported,
    );
  }
  // configtxgen uses one profile at a time. A profile without orderers only replaces another one without orderers.
  const usable = profiles.filter(({ channel, flaws }) => flaws.length === 0 && works(channel));
  for (const { channel, flaws } of profiles) {
    const hasAlternative = usable.some((one) => one.channel.consensusType !== null || channel.consensusType === null);
    for (const flaw of flaws) {
      findings.add(errorIf(isNeeded(channel.use, hasAlternative)), flaw);
    }
    checkChannel(
      inspection,
      channel,
      servers,
      errorIf(isNeeded(channel.use, hasAlternative || hasWorkingBlock)),
      reported,
    );
  }
}
