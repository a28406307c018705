import { useMemo } from 'react';
import type { Trace } from '../../shared/api/types.ts';
import { foldTrace } from '../model/foldTrace.ts';
import { pictureOf } from '../picture/savePicture.ts';
import { reportTexts } from './texts.ts';

/** The graph of a trace, always folded, because that fits a printed page. */
export function ReportPicture({ trace }: { readonly trace: Trace }) {
  const text = reportTexts.useText();
  const { svg, width, height } = useMemo(() => pictureOf(trace, foldTrace(trace), []), [trace]);
  const address = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  return <img className="report-picture" src={address} width={width} height={height} alt={text('picture')} />;
}
