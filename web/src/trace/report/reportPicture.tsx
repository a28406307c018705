import { useMemo } from 'react';
import type { Trace } from '../../shared/api/types.ts';
import { PALETTES } from '../../shared/theme.ts';
import { foldTrace } from '../model/foldTrace.ts';
import { graphModelOf } from '../model/graphModel.ts';
import { pictureSvg } from '../picture/pictureSvg.ts';
import { measureText } from '../picture/savePicture.ts';
import { reportTexts } from './texts.ts';

/** The graph of a trace, always folded, because that fits the width of a printed page. */
export function ReportPicture({ trace }: { readonly trace: Trace }) {
  const text = reportTexts.useText();
  const { svg, width, height } = useMemo(
    () => pictureSvg(graphModelOf(trace, foldTrace(trace)), [], PALETTES.light, measureText()),
    [trace],
  );
  const address = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  return <img className="report-picture" src={address} width={width} height={height} alt={text('picture')} />;
}
