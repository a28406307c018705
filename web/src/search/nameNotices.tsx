import type { TraceList } from '../shared/api/types.ts';
import { ParameterIssues } from '../shared/parts/states.tsx';

/** Lists the names in the search that no record contains, and the known names. They are misspelt or not used yet. */
export function NameNotices({ notices }: Pick<TraceList, 'notices'>) {
  return notices === undefined ? null : (
    <div className="name-notices" role="alert">
      <ParameterIssues issues={notices} />
    </div>
  );
}
