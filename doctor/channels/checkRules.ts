import { type ConfigFinding, flawsOfConfig } from '#diagnosis/configuration/configRules.ts';
import { STOPPED_ON_FABRIC_3 } from '#diagnosis/configuration/fabric3Obstacles.ts';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { isAtLeast } from '#trace/releases/release.ts';
import { english } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Flaw, Severity } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import type { Server } from '../tls/server.ts';
import type { Channel } from './channel.ts';
import { holdersOf } from './checkConsenters.ts';
import { consenterRecord } from './configOfProfile.ts';

/** The flaws that `ftl status` would report about a configuration. Files show neither chaincodes nor what nodes logged. */
const flawsOf = (channel: string, config: ChannelConfig, now: Date): ConfigFinding[] =>
  flawsOfConfig(config, { channel, history: { configs: [], definitions: [] }, nodes: [], now: now.getTime() });

/** The file of the certificate that each consenter presents, if it is among the files. */
const presentedBy = ({ consenters }: Channel, servers: readonly Server[]) =>
  consenters.map((one) => holdersOf(one, servers)[0]?.cluster?.server ?? null);

/** An orderer may have renewed its certificate with the same key. Its file then tells the names, and is checked for expiry itself. */
function withPresentedCertificates(channel: Channel, servers: readonly Server[]): ChannelConfig {
  const presented = presentedBy(channel, servers);
  const consenters = channel.config.consenters?.map((listed, index) => {
    const server = presented[index]?.certificates[0];
    if (server === undefined) {
      return listed;
    }
    const { not_after: _, ...record } = consenterRecord({ ...channel.consenters[index]!, server }, index);
    return record;
  });
  return { ...channel.config, ...(consenters && { consenters }) };
}

/** Whether the nodes' files prove that a flaw stops the channel. */
function isFatal({ code, key, severity }: ConfigFinding, servers: readonly Server[]): boolean {
  if (code === 'fabric_3') {
    const nodes = servers.flatMap(({ kind, node }) => (kind === STOPPED_ON_FABRIC_3[key[0]!] ? (node ?? []) : []));
    return nodes.length > 0 && nodes.every(({ source }) => isAtLeast(source.release, '3'));
  }
  return code === 'consenter_wrong_name' && severity === 'warning';
}

/** The shared rules speak of channels, but a profile's name is not the name of a channel. */
const withTitle = (text: string, { isProfile, name, title }: Channel): string =>
  isProfile
    ? text
        .replaceAll(`channel ${name}`, () => `the channel of ${title}`)
        .replaceAll(`Channel ${name}`, () => `The channel of ${title}`)
    : text;

export interface RuleFlaw {
  /** The same for a block and for the profile that it was made from. */
  readonly id: string;
  readonly severity: Severity;
  readonly flaw: Flaw;
}

/**
 * Runs the rules that `ftl status` and `ftl preflight` have too, and keeps their words.
 * @param proven the severity of a flaw that stops the channel
 */
export function ruleFlaws(
  { now }: Inspection,
  channel: Channel,
  servers: readonly Server[],
  proven: Severity,
): RuleFlaw[] {
  const basis = channel.isProfile
    ? 'This is based on the profile, not on a block.'
    : 'The file does not show later updates.';
  return flawsOf(channel.name, withPresentedCertificates(channel, servers), now).flatMap((found) => {
    const { code, key, sentences } = found;
    const isAboutAnchors = code === 'no_anchor_peers';
    if (isAboutAnchors && channel.setsAnchorPeersLater) {
      return [];
    }
    const consenter = channel.config.consenters?.findIndex(({ address }) => address === key[0]) ?? -1;
    const file = (code === 'consenter_wrong_name' && presentedBy(channel, servers)[consenter]?.file) || channel.file;
    // Most scripts add the anchor peers after they have created the channel.
    const usual = isAboutAnchors && channel.isProfile ? 'info' : found.severity;
    const [problem, fix] = [sentences.slice(0, -1), sentences.slice(-1)].map((some) =>
      withTitle(english(paragraph(...some)), channel),
    );
    return {
      id: JSON.stringify([code, key, code === 'policy_unsatisfiable' ? found.subject : null]),
      severity: isFatal(found, servers) ? proven : usual,
      flaw: {
        // The doctor has one code for every name that a TLS certificate lacks, and released programs rely on it.
        code: code === 'consenter_wrong_name' ? 'tls_name_missing' : code,
        file,
        problem: file === channel.file ? `${problem} ${basis}` : problem!,
        fix: fix!,
        related: [channel.file],
      },
    };
  });
}
