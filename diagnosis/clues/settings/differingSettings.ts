import { REMOVED } from '#base/redaction.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { type NodeState, stateAt } from '#trace/settings/nodeStates.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { shareOf } from '../../basics/statistics.ts';
import type { Scene } from '../../harm/scene.ts';
import { nodeStatesIn } from '../../signals/nodeSettings.ts';
import { hasFailed } from '../../signals/readTransaction.ts';
import { nodeList } from '../../signals/seen.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Answer } from '../clue.ts';
import { takesPart } from './reach.ts';
import { originText, othersText, quoteOf, SETTING_TEXTS, suspicionOf, valueText } from './settingTexts.ts';
import { isFar, type Standing, standingOf, twinsOf } from './standing.ts';

const MAX_SHOWN = 3;
/** With more odd settings than this, none of them is a suspect. */
const MAX_SUSPECTS = 2;
/** A harm that begins this soon after a node got its settings may show that they never worked. */
const FRESH_MS = 5 * MINUTE_MS;

/** How does the node at fault differ from its twins that work? */
export function differingSettings(timeline: Timeline, scene: Scene): Answer[] {
  const { transactions, disagreeing, place, isOfRequests } = scene;
  if (isOfRequests === true && disagreeing === undefined) {
    return [];
  }
  // A node may get its settings after its outage has begun, and lose them before the incident is over.
  const at = transactions[transactions.length >> 1]?.at ?? scene.from;
  return (disagreeing ?? place.nodes).flatMap((node) => {
    const state = stateAt(nodeStatesIn(timeline).get(node), at);
    if (state?.settings == null) {
      return [];
    }
    // Endorsers that disagree are compared with each other too, because it is open which of them is wrong.
    const twins = twinsOf(timeline, state, at).filter((one) => disagreeing ?? !place.nodes.includes(one.node));
    return answerOf(timeline, scene, state, twins);
  });
}

function answerOf(timeline: Timeline, scene: Scene, state: NodeState, twins: readonly NodeState[]): Answer | [] {
  const { node, role, record } = state;
  const isOfResults = scene.disagreeing !== undefined;
  const odd = [...state.settings!]
    .filter(([key, { value }]) => value !== REMOVED && takesPart(scene, role, key) === true)
    .map(([key]) => standingOf(state, key, twins))
    .filter(({ others, isDefault }) => others.length > 0 && !(isOfResults && isDefault));
  const isUntried = odd.length > 0 && hasNeverWorked(timeline, scene, state);
  const isStriking = (one: Standing) => !one.isDefault && (isOfResults || isUntried || isFar(one));
  const striking = odd.filter(isStriking);
  const shown = [...striking, ...odd.filter((one) => !isStriking(one))].slice(0, MAX_SHOWN);
  const release = isOfResults || shown.length > 0 ? releaseText(state, twins) : null;
  // A node that refuses calls gives its reason, beside which an ordinary difference only distracts.
  if ((shown.length === 0 && release === null) || (scene.isRefused === true && !isOfResults && striking.length === 0)) {
    return [];
  }
  const origin = striking.length === 1 ? originText(timeline, striking[0]!) : null;
  const [first = null, ...further] = shown.map(differenceText);
  const text = paragraph(first, origin, ...further, release);
  const isSuspect = striking.length > 0 && striking.length <= MAX_SUSPECTS;
  const isOnlySlow = scene.transactions.length > 0 && shareOf(scene.transactions, hasFailed) < 0.5;
  const score = !isSuspect ? 0.45 : isOnlySlow ? 0.65 : 0.78;
  const answer = { type: 'setting', at: scene.from, node, text, records: [record], score } as const;
  return isSuspect ? { ...answer, suspicion: suspicionOf(striking, text) } : answer;
}

/** Whether the node got its settings just before the harm, and no call like the harmed ones has gone well on it since. */
function hasNeverWorked({ evidence: { traffic } }: Timeline, { from, transactions }: Scene, state: NodeState): boolean {
  const like = transactions[0]?.summary;
  if (like === undefined || from - state.from >= FRESH_MS) {
    return false;
  }
  return !traffic
    .calls(like, state.from, from)
    .some((call) => call.summary.participants.includes(state.node) && traffic.isUnharmed(call));
}

const differenceText = ({ state: { node }, setting, isAssumed, others }: Standing): Text =>
  SETTING_TEXTS.differs({
    name: quoteOf(node, setting.name),
    value: valueText(node, setting.value, isAssumed),
    nodes: nodeList([node]),
    others: othersText(node, others),
  });

function releaseText({ node, release }: NodeState, twins: readonly NodeState[]): Text | null {
  const others = twins.flatMap((one) => (one.release === undefined ? [] : { node: one.node, value: one.release }));
  return release === undefined || others.length === 0 || others.some(({ value }) => value === release)
    ? null
    : SETTING_TEXTS.release({
        value: quoteOf(node, release),
        nodes: nodeList([node]),
        others: othersText(node, others),
      });
}
