import type { Question } from '../clue.ts';
import { differingSettings } from './differingSettings.ts';
import { namedSettings } from './namedSettings.ts';

/** Which setting of the two ends fits the fault, however long it has had its value? */
export const whichSetting: Question = (signals) => (scene) => {
  const named = namedSettings(signals, scene);
  // The clue of an error already compares its setting with the twins.
  const further = differingSettings(signals.timeline, scene).filter(
    ({ suspicion }) => !named.some((one) => one.suspicion?.id === suspicion?.id),
  );
  return [...named, ...further];
};
