import { SettingChanges } from '../shared/settings/settingChanges.tsx';
import { useChosenRange } from './useChosenRange.ts';

/** The part of `/changes` with the upgrades of nodes and the edits of their settings. */
export function NodeChanges() {
  return (
    <div className="panel pad">
      <SettingChanges {...useChosenRange()} />
    </div>
  );
}
