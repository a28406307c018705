import { Button } from 'antd';
import { useSearchParams } from 'react-router';
import { NEWEST_PATCHES, NEWEST_RELEASE } from '#trace/releases/release.ts';
import type { ReleasePreflight } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { changesTexts } from '../shared/changes/texts.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { Findings, NotJudged, words } from './preflightParts.tsx';

/** `/changes?release=3.1.6`: what a change of Fabric's release would break. */
export function ReleaseForm() {
  const text = changesTexts.useText();
  const [params, setParams] = useSearchParams();
  const release = params.get('release') ?? '';
  const { data, error, isFetching, refetch } = useApi(
    ['preflightRelease', release],
    'preflightRelease',
    { release },
    { enabled: release !== '', staleTime: Infinity },
  );
  const submit = (typed: string) => {
    if (typed === release) {
      void refetch();
    } else {
      setParams((before) => new URLSearchParams({ ...Object.fromEntries(before), release: typed }), { replace: true });
    }
  };
  return (
    <details className="preflight" aria-busy={isFetching} open={release !== ''}>
      <summary>{text('testRelease')}</summary>
      <PlainForm onSubmit={(field) => submit(field('release'))}>
        <label>
          {text('release')}
          <input name="release" list="releases" required maxLength={20} defaultValue={release || NEWEST_RELEASE} />
        </label>
        <datalist id="releases">
          {NEWEST_PATCHES.slice(-4).map((one) => (
            <option key={one}>{one}</option>
          ))}
        </datalist>
        <Button htmlType="submit" loading={isFetching}>
          {text('test')}
        </Button>
      </PlainForm>
      {error && <InlineError error={error} />}
      {data && (
        <div aria-live="polite">
          <p>
            <b className={data.isHarmful ? 'bad-text' : ''}>{words(data.summary)}</b>
          </p>
          <Moves result={data} />
          <Findings findings={data.findings} />
          {data.fixes.length > 0 && (
            <details>
              <summary>{text('fixes', { count: data.fixes.length })}</summary>
              <ul>
                {data.fixes.map((one) => (
                  <li key={one.message}>{words(one)}</li>
                ))}
              </ul>
            </details>
          )}
          <NotJudged gaps={data.notJudged} />
        </div>
      )}
    </details>
  );
}

/** How many nodes of each role run each release now. */
function Moves({ result }: { readonly result: ReleasePreflight }) {
  const text = changesTexts.useText();
  const groups = Map.groupBy(result.nodes, ({ role, release }) => `${role} ${release}`);
  return (
    <ul className="release-moves">
      {Array.from(groups, ([key, nodes]) => {
        const { role, release } = nodes[0]!;
        return (
          <li key={key}>
            {text(`${role}Count`, { count: nodes.length })}: {release ?? text('unknownRelease')}
            {release !== result.release && ` → ${result.release}`}
          </li>
        );
      })}
    </ul>
  );
}
