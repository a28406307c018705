import { resultText } from '#trace/findings/endorserResults.ts';
import { partOf, sidesOf } from '#trace/record/resultParts.ts';
import { renderIn } from '#trace/texts/render.ts';
import type { EndorsementDifference } from '#trace/trace.ts';
import type { Trace } from '../../shared/api/types.ts';
import { currentLanguage } from '../../shared/i18n/i18n.ts';
import { organisation } from '../../shared/model/names.ts';
import { type Tone, toneOfEdge } from '../../shared/model/outcome.ts';
import { userText } from '../../shared/model/userText.ts';
import { policyTexts } from './policyTexts.ts';
import { namesOf } from './sentences.ts';

const { text } = policyTexts;

type Part = NonNullable<Trace['policy']['parts']>[number];

/** One line of the endorsement policy. */
export interface PolicyLine {
  readonly key: string;
  readonly depth: number;
  /**
   * `open`: its endorsement may still arrive, or may be in a log that was not collected. `absent`: it has no endorsement, although its
   * policy is satisfied. FTL calls such a part spare only if it knows all policies.
   */
  readonly look: 'met' | 'unmet' | 'spare' | 'open' | 'absent';
  readonly words: string;
  /** Whether it has further lines below it. */
  readonly isGroup: boolean;
  /** Whether another line with the same principal has an endorsement. */
  readonly isUsedUp: boolean;
  /** The endorser that satisfies this line of the policy. */
  readonly endorser: { readonly id: string; readonly name: string } | null;
}

export function policyLines(trace: Trace, parts: readonly Part[] = trace.policy.parts ?? []): PolicyLine[] {
  const names = namesOf(trace);
  return parts.map((part, index): PolicyLine => {
    const id = part.endorser;
    return {
      key: `${index}`,
      depth: part.depth,
      look: lookOf(part, trace, parts[0]?.satisfied === true),
      words: wordsOf(part),
      isGroup: part.principal === undefined,
      isUsedUp: parts.some((other) => other.endorser !== undefined && other.principal === part.principal),
      endorser: id === undefined ? null : { id, name: names.get(id) ?? id },
    };
  });
}

function lookOf(
  { satisfied, spare }: Part,
  { state, policy }: Pick<Trace, 'state' | 'policy'>,
  isMet: boolean,
): PolicyLine['look'] {
  const isOpen = state === 'in_progress' || policy.satisfied === null;
  const withoutEndorsement = isMet ? 'absent' : 'unmet';
  return spare === true ? 'spare' : satisfied ? 'met' : isOpen ? 'open' : withoutEndorsement;
}

/** `Org1, peer` for `Org1MSP.peer`. */
function wordsOf({ principal, required = 0 }: Part): string {
  if (principal === undefined) {
    return text('partRequired', { count: required });
  }
  const dot = principal.lastIndexOf('.');
  const msp = principal.slice(0, dot);
  return text('partPrincipal', { organisation: userText(organisation(msp) ?? msp), role: principal.slice(dot + 1) });
}

/** What one endorser answered. */
export interface Answer {
  readonly seq: number;
  readonly id: string;
  readonly name: string;
  readonly tone: Tone;
  readonly words: string;
  readonly durationUs: number | null;
  /** Whether the block contains its endorsement; null without a block. */
  readonly isInBlock: boolean | null;
}

export function answersOf(trace: Trace): Answer[] {
  const names = namesOf(trace);
  return trace.edges
    .filter(({ point }) => point === 'endorse')
    .map((edge): Answer => {
      const tone = toneOfEdge(edge);
      const status = edge.status === null ? '' : String(edge.status);
      const words =
        edge.source === 'block'
          ? text('answerInBlock')
          : edge.error !== undefined && edge.error !== ''
            ? `${status} ${userText(edge.error)}`.trim()
            : status === ''
              ? text(edge.respondedAt === null ? 'answerNone' : 'answerWithoutStatus')
              : status;
      return {
        seq: edge.seq,
        id: edge.to,
        name: names.get(edge.to) ?? edge.to,
        tone,
        words,
        durationUs: edge.durationUs,
        isInBlock: trace.block === null ? null : trace.endorsers.includes(edge.to),
      };
    });
}

/** A difference between two endorsers' results, in words: where, and what each of them had. */
export interface DifferenceLine {
  readonly key: string;
  readonly place: string;
  /** The public key that differs, if one does. */
  readonly stateKey: { readonly namespace: string; readonly name: string } | null;
  /** Fabric's own word for the difference. */
  readonly type: string;
  readonly values: readonly EndorserValue[];
}

interface EndorserValue {
  readonly id: string;
  readonly name: string;
  /** The text of the gateway's log; null if it is unknown or hidden. */
  readonly value: string | null;
  /** Replaces a value that would mislead: a block number, or what the log has for an endorser that did nothing. */
  readonly meaning: string | null;
}

function meaningOf({ type, endorsers }: EndorsementDifference, n: number): string | null {
  const part = partOf(type);
  const texts = endorsers.map(({ value }) => value);
  const side = sidesOf(type, texts)[n];
  const isPlain = side === undefined || (side !== null && part !== 'read');
  return isPlain ? null : userText(renderIn(currentLanguage(), resultText(part, side)));
}

export function differenceLines(trace: Trace): DifferenceLine[] {
  const names = namesOf(trace);
  return (trace.endorsementDifferences ?? []).map((difference, index) => {
    const { type, namespace, collection, key, endorsers, record } = difference;
    return {
      key: `${record} ${index}`,
      place: userText([namespace, collection, key].filter((part) => part !== undefined).join(' / ')),
      stateKey:
        namespace === undefined || key === undefined || collection !== undefined ? null : { namespace, name: key },
      type: userText(type),
      values: endorsers.map(({ id, value }, n) => ({
        id,
        name: names.get(id) ?? id,
        value: value === undefined ? null : userText(value),
        meaning: meaningOf(difference, n),
      })),
    };
  });
}
