import { Button } from 'antd';
import { useContext, useState } from 'react';
import { useSearchParams } from 'react-router';
import { addressOf } from '../../shared/api/client.ts';
import { traceRef } from '../../shared/api/inputs.ts';
import type { Trace } from '../../shared/api/types.ts';
import { EvidenceButton } from '../../shared/evidence/evidenceButton.tsx';
import { readOpen } from '../../shared/graph/openFolds.ts';
import { OpenedFile } from '../../shared/traceFile/openedFile.ts';
import { shownFolded } from '../model/foldTrace.ts';
import { savePicture } from './savePicture.ts';
import { pictureTexts } from './texts.ts';

const FORMATS = ['PNG', 'SVG'] as const;

/** Buttons that save the trace as a file. */
export function SaveButtons({ trace }: { readonly trace: Trace }) {
  const text = pictureTexts.useText();
  const file = useContext(OpenedFile);
  const [params] = useSearchParams();
  const [failed, setFailed] = useState(false);
  const save = (format: (typeof FORMATS)[number]) => {
    setFailed(false);
    const folded = shownFolded(trace, readOpen(params.get('open')));
    savePicture(trace, folded, format === 'PNG' ? 'png' : 'svg').catch(() => setFailed(true));
  };
  return (
    <span className="save-buttons">
      <span className="muted">{text('save')}</span>
      {file === null && (
        <Button
          size="small"
          href={addressOf('getTrace', {
            ...traceRef(trace.txId, trace.channel, trace.txIdPrefix === trace.txId),
            records: true,
          })}
          download={`${trace.txId.slice(0, 16)}.json`}
          title={text('saveJson')}
        >
          JSON
        </Button>
      )}
      {FORMATS.map((format) => (
        <Button key={format} size="small" title={text('saveImage', { format })} onClick={() => save(format)}>
          {format}
        </Button>
      ))}
      {file === null && trace.channel !== '' && (
        <EvidenceButton size="small" about={{ txId: trace.txId, channel: trace.channel }} />
      )}
      {failed && (
        <span className="bad-text" role="alert">
          {text('failed')}
        </span>
      )}
    </span>
  );
}
