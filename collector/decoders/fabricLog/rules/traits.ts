import { makeRecord } from '../record.ts';
import type { LoggerRules, Rule } from '../rule.ts';

/** @param rest matches the message after its start, and captures the subject and then the value */
const trait = (name: string, starts: string, rest = /^([a-z][a-z\d.-]*)/, has?: string): Rule => ({
  starts,
  has,
  // A record of a peer that has not logged its name yet would add a second node.
  wanted: (_line, _at, state) => state.isNamed || state.kind === 'orderer',
  apply: (entry, state) => {
    const [, of, value = ''] = rest.exec(entry.message.slice(starts.length)) ?? [];
    const sender = state.self();
    return of === undefined ? [] : makeRecord(entry, state, 'node.identity', { sender, trait: { name, of, value } });
  },
});

/** Rules for what a node says about its certificates and channels. */
export const traitRules: Readonly<Record<string, LoggerRules>> = {
  certmonitor: { rules: [trait('expiry', 'The ', /^([\w ]+) certificate .* on (\S+ \S+)/, ' will expire on ')] },
  ledgermgmt: { rules: [trait('opened', 'Opened ledger with id = '), trait('joined', 'Created ledger [')] },
  'gossip.state': { rules: [trait('height', 'Updating metadata information for channel ', /^(\S+), .* = (\d+)$/)] },
  nodeCmd: { rules: [trait('ready', 'Starting peer with ID=', /()/)] },
  'orderer.common.multichannel': { rules: [trait('joined', 'Joining channel: {'), trait('left', 'Removed channel: ')] },
};
