import { paragraph } from '#trace/texts/templates.ts';
import { CHANGE_TEXTS as TEXTS, EFFECT_MS, effectsOn, remedyFor } from '../signals/changeEffects.ts';
import { CHANGE_REACH_MS } from '../signals/changes.ts';
import { timeValue } from '../signals/time.ts';
import type { Answer, Question } from './clue.ts';

/** Ranks the changes that came just before a harm. */
export const whatChanged: Question =
  ({ timeline }) =>
  (scene) =>
    effectsOn(timeline, scene).flatMap(({ change, isAtPlace, isNamed, isBatching, endedWithNext }): Answer | [] => {
      const { at, name, text, next, node = null, channel = null, isUndoing, element } = change;
      // A start alone changes nothing that FTL knows of, and an undoing restores a state that worked.
      const isHarmless = element === 'start' || (isUndoing === true && !(change.isUndone && endedWithNext));
      const isShown = isNamed || isBatching || (isAtPlace && endedWithNext);
      // A harm that has ended while the change stayed in force probably had another cause.
      const isPossible = endedWithNext || (isAtPlace && (scene.to ?? Infinity) >= (next?.at ?? Infinity));
      const likely = isAtPlace && node !== null && at <= scene.from + EFFECT_MS ? 0.95 : 0.7;
      const match = isHarmless || !(isShown || isPossible) ? (isAtPlace ? 0.4 : 0.3) : isShown ? 1 : likely;
      // Of two changes that match equally well, the one closer to the harm comes first.
      const score = match - Math.min(0.02, Math.abs(scene.from - at) / CHANGE_REACH_MS);
      // The title of an incident without a channel also reaches accounts that must not see the channel of the change.
      const isPublic = channel === null || scene.channel !== null || timeline.channels.length === 1;
      const place = node === null ? {} : { nodes: [node] };
      const suspicion = { title: TEXTS.suspected({ name }), cause: text, remedy: remedyFor(change), ...place };
      const told = next?.isUndoing === true ? paragraph(text, TEXTS.undone({ time: timeValue(next.at) })) : text;
      const answer = { type: 'change', at, node, text: told, records: [], about: { channel }, score } as const;
      return isHarmless && !isAtPlace ? [] : Object.assign(answer, score > 0.5 && isPublic ? { suspicion } : {});
    });
