import { Link } from 'react-router';
import { settingsPath } from '#trace/pagePaths.ts';
import { useApi } from '../shared/api/useApi.ts';
import { userText } from '../shared/model/userText.ts';
import { ReleaseWarnings } from '../shared/settings/releaseWarnings.tsx';
import { settingsTexts } from '../shared/settings/texts.ts';

/** The node's release, what is known against it, and a link to its settings. Renders nothing if none of its starts was collected. */
export function NodeRelease({ id, hasVersion }: { readonly id: string; readonly hasVersion: boolean }) {
  const text = settingsTexts.useText();
  const table = useApi(['nodes', 'settings', id], 'getSettings', { node: id }).data;
  const group = table?.groups.find(({ columns }) => columns[0]?.nodes[0] === id);
  const own = group?.columns[0];
  if (group === undefined || own === undefined) {
    return null;
  }
  const count = group.counts.different;
  return (
    <>
      <p>
        {!hasVersion && own.release !== null && `${text('releaseOf', { release: userText(own.release) })} · `}
        <Link to={settingsPath({ node: id })}>{count > 0 ? text('twinsDiffer', { count }) : text('settingsLink')}</Link>
      </p>
      <ReleaseWarnings warnings={own.warnings} />
    </>
  );
}
