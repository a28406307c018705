/** Faulty consenters. Each runs the real core, and a `Liar` changes what goes in and out. Liars know all that was ever sent. */
import { proposalDigest } from '#node/orderer/consensus/bft/core/digests.ts';
import type {
  Message,
  NewView,
  PrePrepare,
  Proposal,
  SignedViewData,
} from '#node/orderer/consensus/bft/core/messages.ts';
import { decodeViewData, encodeViewData } from '#node/orderer/consensus/bft/core/wire.ts';
import type { Dice } from '../simulation/dice.ts';
import * as blocks from './modelBlocks.ts';

/** A twin needs no `Liar`, because it consists of two honest processes that share one key. */
export const FAULTS = ['silent', 'equivocate', 'censor', 'replay', 'twin'] as const;
export type Fault = (typeof FAULTS)[number];

/** The recent messages of all consenters. */
export class Eavesdropper {
  readonly messages: Message[] = [];
  readonly viewData: SignedViewData[] = [];
  readonly proposals = new Map<string, Proposal>();

  hear(message: Message): void {
    if (message.type === 'prePrepare') {
      this.proposals.set(proposalDigest(message.proposal), message.proposal);
    } else if (message.type === 'viewData') {
      this.viewData.push(message);
    }
    if (message.type !== 'heartBeat') {
      this.messages.push(message);
    }
  }
}

export interface LiarContext {
  readonly id: number;
  readonly dice: Dice;
  readonly heard: Eavesdropper;
  readonly members: () => readonly number[];
  readonly send: (to: number, message: Message) => void;
}

export interface Liar {
  /** Called instead of sending a message from the liar's core. */
  readonly send?: (to: readonly number[], message: Message) => void;
  readonly receive?: (from: number, message: Message) => void;
  readonly ignores?: (requestId: string) => boolean;
  readonly round?: () => void;
}

/** A liar that falls silent for long periods, at any point of a phase, and finally for good. */
function silent({ dice, send }: LiarContext): Liar {
  let silence = dice.pick([0, 0, Infinity]);
  return {
    send: (to, message) => {
      for (const one of to) {
        if (silence <= 0 && dice.chance(0.01)) {
          silence = dice.pick([20, 100, 100, Infinity]);
        }
        if (silence <= 0) {
          send(one, message);
        }
      }
    },
    round: () => silence--,
  };
}

/** Sends heartbeats and orders some requests, so only the request timers can depose it. It supports no complaint. */
function censor({ dice, send }: LiarContext): Liar {
  const victims = dice.pick([/./, /[0-4]$/, /7$/]);
  return {
    ignores: (requestId) => victims.test(requestId),
    send: (to, message) => to.forEach((one) => message.type !== 'viewChange' && send(one, message)),
  };
}

/** A liar that replays other consenters' old messages as its own. */
function replay({ dice, heard, members, send }: LiarContext): Liar {
  return {
    round: () => {
      const { messages } = heard;
      const message = messages.at(-1 - dice.below(Math.min(messages.length, dice.pick([10, 100, Infinity]))));
      if (message !== undefined && dice.chance(0.5)) {
        members().forEach((to) => dice.chance(0.6) && send(to, message));
      }
    },
  };
}

/** The messages that a liar has already answered. Without this set, two liars would echo each other's locks for ever. */
const answered = new WeakSet<Message>();

/** A liar that sends each consenter different proposals, votes, view data and new-view messages. */
function equivocate({ id, dice, heard, members, send }: LiarContext): Liar {
  const support = dice.pick([0.3, 0.7, 1]);
  const withholdsCommits = dice.chance(0.3);

  function invent(model: Proposal, ids: readonly string[]): Proposal {
    const proposal = blocks.withRequests(model, ids);
    heard.proposals.set(proposalDigest(proposal), proposal);
    return proposal;
  }

  function rival(message: PrePrepare): PrePrepare {
    const ids = dice.chance(0.15) ? [blocks.FORGED_REQUEST] : [`own ${dice.below(1000)}`];
    return { ...message, proposal: invent(message.proposal, ids) };
  }

  /** Valid view data of this liar, with any proposal for the next sequence in flight, or none. */
  function falseViewData({ rawViewData }: SignedViewData): SignedViewData {
    const data = decodeViewData(rawViewData);
    const next = blocks.numberOf(data.lastDecision ?? blocks.GENESIS.proposal) + 1;
    const known = [...heard.proposals.values()].slice(-8).filter((proposal) => blocks.numberOf(proposal) === next);
    const invented = known.slice(-1).map((proposal) => invent(proposal, [`own ${dice.below(1000)}`]));
    const inFlightProposal = dice.pick([null, null, ...known.slice(-2), ...invented]);
    const inFlightPrepared = inFlightProposal !== null && dice.chance(0.8);
    const anyView = () => dice.pick([0, dice.below(data.nextView + 1), 1e9]);
    const history = dice.pick([null, { votedIn: anyView(), lockedIn: anyView(), dissentedIn: anyView() }]);
    return blocks.signViewData(id, encodeViewData({ ...data, inFlightProposal, inFlightPrepared, history }));
  }

  function falseNewView({ signedViewData }: NewView): NewView {
    const first = signedViewData[0] as SignedViewData;
    const data = decodeViewData(first.rawViewData);
    const recent = heard.viewData.slice(-30).filter(({ signer }) => signer !== id);
    const ofView = (view: number) => {
      const found = recent.filter(({ rawViewData }) => decodeViewData(rawViewData).nextView === view);
      return dice.shuffled([...new Map(found.map((signed) => [signed.signer, signed])).values()]);
    };
    const empty = { ...data, inFlightProposal: null, inFlightPrepared: false };
    const own = blocks.signViewData(id, encodeViewData(empty));
    const behind = encodeViewData({ ...empty, lastDecision: blocks.GENESIS.proposal, lastDecisionSignatures: [] });
    const forged = (rawViewData: Uint8Array) =>
      members().map((signer) => ({ signer, rawViewData, signature: own.signature }));
    const another = () => [falseViewData(first), ...ofView(data.nextView).slice(0, signedViewData.length - 1)];
    const lie = dice.pick([
      another,
      another,
      () => another().slice(0, -1),
      () => signedViewData.map(() => own),
      () => [own, ...ofView(data.nextView - 1)],
      () => forged(own.rawViewData),
      () => forged(behind),
    ]);
    return { type: 'newView', signedViewData: lie() };
  }

  return {
    send: (to, message) => {
      if (message.type === 'prePrepare' && dice.chance(0.6)) {
        const other = rival(message);
        for (const one of to) {
          dice.pick([[message], [message], [other], [other], [message, other], []]).forEach((sent) => send(one, sent));
        }
      } else if (message.type === 'viewData') {
        to.forEach((one) => send(one, { type: 'viewData', ...falseViewData(message) }));
      } else if (message.type === 'newView') {
        to.forEach((one) => send(one, dice.chance(0.2) ? message : falseNewView(message)));
      } else if (message.type !== 'prepare' && message.type !== 'lock' && message.type !== 'commit') {
        to.forEach((one) => send(one, message));
      }
    },
    // The liar agrees with every other consenter.
    receive: (from, message) => {
      if (message.type === 'viewChange' && dice.chance(support / 4)) {
        send(from, message);
      }
      if (message.type === 'lock' && dice.chance(support) && !answered.has(message)) {
        const answer = { ...message };
        answered.add(answer);
        send(from, answer);
      }
      if ((message.type !== 'prepare' && message.type !== 'commit') || message.assist || !dice.chance(support)) {
        return;
      }
      const proposal = heard.proposals.get(message.digest);
      if (message.type === 'prepare') {
        send(from, { ...message, assist: true });
      } else if (proposal !== undefined && !withholdsCommits) {
        const signature = blocks.signProposal(id, proposal);
        const commit = { ...message, assist: true, signature };
        send(dice.pick(members()), commit);
        send(from, dice.chance(0.1) ? { ...commit, signature: { ...signature, value: blocks.NO_BYTES } } : commit);
      }
    },
  };
}

export const LIARS: Readonly<Record<Fault, (context: LiarContext) => Liar>> = {
  silent,
  equivocate,
  censor,
  replay,
  twin: () => ({}),
};
