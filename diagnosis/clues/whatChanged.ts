import { MINUTE_MS } from '#base/timeUnits.ts';
import { paragraph } from '#trace/texts/templates.ts';
import { hasFailed } from '../signals/readTransaction.ts';
import { type Change, CHANGE_REACH_MS, isJoin } from '../signals/changes.ts';
import { timeValue } from '../signals/time.ts';
import type { Answer, Question } from './clue.ts';
import { EFFECT_MS, effectsOn } from '../harm/changeEffects.ts';
import type { Scene } from '../harm/scene.ts';
import type { Timeline } from '../signals/timeline.ts';
import { SLOT_MS } from '../signals/traffic.ts';
import { CHANGE_TEXTS, remedyFor } from './changeTexts.ts';

function matchOf(scene: Scene, effect: ReturnType<typeof effectsOn>[number]): number {
  const { change, isAtPlace, isNamed, isBatching, endedWithNext } = effect;
  const { at, next, node, element, isUndoing, isUndone } = change;
  // Logging can only slow calls down, and operators also raise its level to examine a fault.
  const isSlow = scene.transactions.length > 0 && !scene.transactions.some(hasFailed);
  const isBystander = element === 'logging' && (!isSlow || at > scene.from + EFFECT_MS);
  // A start or a join alone breaks nothing that FTL knows of, and an undoing restores a state that worked.
  if (isBystander || element === 'start' || isJoin(change) || (isUndoing && !(isUndone && endedWithNext))) {
    return isAtPlace ? (isUndoing ? 0.28 : 0.4) : 0;
  }
  if (isNamed || isBatching || (isAtPlace && endedWithNext)) {
    return 1;
  }
  // A harm that has ended while the change stayed in force probably had another cause.
  const hasLasted = (scene.to ?? Infinity) >= (next?.at ?? Infinity);
  const isNear = isAtPlace || (node !== undefined && scene.place.nodes.length === 0);
  // A later change of a node may be an attempt to repair it.
  if (hasLasted && isNear && (node === undefined || at <= scene.from + EFFECT_MS)) {
    return isAtPlace && node !== undefined ? 0.95 : 0.7;
  }
  return endedWithNext ? 0.7 : isAtPlace ? 0.4 : 0.3;
}

/** Every call follows the starts, the joins and the first definition that set a network up. So these are clues only if no call has worked. */
function isWorkingSetup({ evidence: { network, traffic } }: Timeline, scene: Scene, change: Change): boolean {
  const { at, block = 0, element } = change;
  const isOfNode = element === 'start' || isJoin(change);
  const { channel, chaincode } = (isOfNode ? scene.transactions[0]?.summary : change) ?? {};
  if (!channel || !chaincode) {
    return false;
  }
  // Calls are counted by slots, and the slot of the change may hold later calls.
  const isFirst = isOfNode
    ? traffic.count({ channel, chaincode }, at - CHANGE_REACH_MS, at - SLOT_MS) === 0
    : element.endsWith('/definition') && network.definition(channel, chaincode, block + 1)?.sequence === 1;
  return (
    isFirst &&
    traffic.calls({ channel, chaincode }, at, at + MINUTE_MS).some(({ summary }) => summary.state === 'valid')
  );
}

/** The changes that came just before a harm. Those with the same text are one change of several nodes. */
function changesBefore(timeline: Timeline, scene: Scene) {
  const effects = effectsOn(timeline, scene).filter(
    ({ change, isNamed }) => isNamed || !isWorkingSetup(timeline, scene, change),
  );
  return Map.groupBy(effects, ({ change }) => change.text).values();
}

/** Ranks the changes that came just before a harm. */
export const whatChanged: Question =
  ({ timeline }) =>
  (scene) =>
    Array.from(changesBefore(timeline, scene), (effects): Answer => {
      const { change } = effects[0]!;
      const { at, name, text, node = null, channel = null, block, group = [change] } = change;
      const match = Math.max(...effects.map((effect) => matchOf(scene, effect)));
      // Of two changes that match equally well, the one closer to the harm comes first.
      const score = match - Math.min(0.02, Math.abs(scene.from - at) / CHANGE_REACH_MS);
      // The title of an incident without a channel also reaches accounts that must not see the channel of an update.
      const isPublic = node !== null || scene.channel !== null || timeline.channels.length === 1;
      // An update that is certain to be involved gives the incident its channel instead.
      const givesChannel =
        !isPublic && match === 1 && scene.transactions.every(({ summary }) => summary.channel === channel);
      const place = node === null ? givesChannel && { channel: channel! } : { suspects: change.nodes ?? [] };
      const id = JSON.stringify(name);
      const suspicion = {
        id,
        name: CHANGE_TEXTS.suspected({ name }),
        reasons: [text],
        test: remedyFor(change),
        ...place,
      };
      const undoneAt = Math.max(...group.map(({ isUndone, next }) => (isUndone ? next!.at : Infinity)));
      const told = undoneAt < Infinity ? paragraph(text, CHANGE_TEXTS.undone({ time: timeValue(undoneAt) })) : text;
      const answer = { type: 'change', at, node, text: told, records: [], about: { channel }, score } as const;
      return Object.assign(
        answer,
        block === undefined ? {} : { block },
        score > 0.5 && (isPublic || givesChannel) ? { suspicion } : {},
      );
    });
