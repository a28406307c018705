import { useState } from 'react';
import { useChannels } from '../shared/api/channels.ts';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { Preflight } from '../shared/api/types.ts';
import { useAction } from '../shared/api/useAction.ts';
import { Change } from '../shared/changes/ruleUpdates.tsx';
import { changesTexts } from '../shared/changes/texts.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { Findings, NotJudged, words } from './preflightParts.tsx';

type Upload = Partial<{ file: File | undefined; channel: string }>;

/** One byte more than the server accepts, so that it reports a larger file. */
const MAX_SENT = 8 * 1024 * 1024 + 1;

async function send({ file, channel }: Upload): Promise<Preflight> {
  const bytes = new Uint8Array(await file!.slice(0, MAX_SENT).arrayBuffer());
  const encoded = btoa(Array.from(bytes, (byte) => String.fromCodePoint(byte)).join(''));
  return ask('preflight', { body: { file: encoded, ...(channel && { channel }) } });
}

export function PreflightForm() {
  const text = changesTexts.useText();
  const channels = useChannels().data?.items ?? [];
  const [upload, setUpload] = useState<Upload>({});
  const { data, error, isPending, mutate, reset } = useAction<Preflight, ApiError, Upload>({ mutationFn: send });
  const choose = (next: Upload) => {
    setUpload(next);
    return next.file ? mutate(next) : reset();
  };
  return (
    <details className="preflight" aria-busy={isPending}>
      <summary>{text('preflight')}</summary>
      <label>
        {text('file')}
        <input type="file" onChange={({ target }) => choose({ ...upload, file: target.files?.[0] })} />
      </label>
      <label>
        {text('channel')}
        <select onChange={({ target }) => choose({ ...upload, channel: target.value })}>
          <option value="">{text('fromFile')}</option>
          {channels.map(({ channel }) => channel && <option key={channel}>{channel}</option>)}
        </select>
      </label>
      <p className="muted">{text('sendsNothing')}</p>
      {error && <InlineError error={error} />}
      {data && (
        <div aria-live="polite">
          <b className={data.isHarmful || data.acceptance === 'refused' ? 'bad-text' : ''}>{words(data.summary)}</b>
          <Findings findings={data.findings} />
          {data.changes.length > 0 && <h2>{text('whatChanges')}</h2>}
          {data.changes.map((change) => (
            <Change key={change.message} change={change} />
          ))}
          <NotJudged gaps={data.notJudged} />
        </div>
      )}
    </details>
  );
}
