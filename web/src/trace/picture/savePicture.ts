import type { Trace } from '../../shared/api/types.ts';
import { FONT } from '../../shared/graph/graphElements.ts';
import { outcomeOf } from '../../shared/model/outcome.ts';
import { saveFile } from '../../shared/model/saveFile.ts';
import { userText } from '../../shared/model/userText.ts';
import { PALETTES } from '../../shared/theme.ts';
import type { FoldedTrace } from '../model/foldTrace.ts';
import { layOut, PAPER_WIDTH } from '../model/graphLayout.ts';
import { errorsOf, graphModelOf } from '../model/graphModel.ts';
import { calledOf } from '../model/terms.ts';
import { traceTexts } from '../texts.ts';
import { type Picture, pictureSvg } from './pictureSvg.ts';
import type { Measure } from './shapes.ts';
import { pictureTexts } from './texts.ts';

const { text } = pictureTexts;
/** For sharp prints. */
const PNG_SCALE = 2;
/** The largest side of an image that all browsers draw, pixels. */
const LARGEST_SIDE = 16_000;

/** The picture of a trace in light colours, and narrow enough to be printed. */
export function pictureOf(trace: Trace, folded: FoldedTrace, caption: readonly string[]): Picture {
  const measure = measureText();
  const drawing = layOut(graphModelOf(trace, folded), PAPER_WIDTH, measure);
  return pictureSvg(drawing, { errors: errorsOf(trace), caption }, PALETTES.light, measure);
}

/** Saves the whole graph of a trace, folded as on the page. */
export async function savePicture(trace: Trace, folded: FoldedTrace, format: 'svg' | 'png'): Promise<void> {
  const picture = pictureOf(trace, folded, captionOf(trace));
  const svg = new Blob([picture.svg], { type: 'image/svg+xml' });
  saveFile(format === 'svg' ? svg : await pngOf(picture, svg), `${trace.txId.slice(0, 16)}.${format}`);
}

function captionOf(trace: Trace): string[] {
  const { symbol, label } = outcomeOf(trace);
  const channel = trace.channel === '' ? traceTexts.text('noChannel') : userText(trace.channel);
  return [
    text('transaction', { id: userText(trace.txId) }),
    [channel, calledOf(trace), `${symbol} ${label}`].join(' · '),
    utcOf(trace.startedAt),
  ];
}

/** In UTC, because the reader may be anywhere. */
function utcOf(iso: string | null): string {
  return iso === null
    ? traceTexts.text('timeUnknown')
    : `${new Date(iso).toISOString().slice(0, -1).replace('T', ' ')} UTC`;
}

export function measureText(): Measure {
  const context = document.createElement('canvas').getContext('2d');
  return (value, size, weight) => {
    if (context === null) {
      return value.length * size * 0.56;
    }
    context.font = `${weight} ${size}px ${FONT}`;
    return context.measureText(value).width;
  };
}

async function pngOf({ width, height }: Picture, svg: Blob): Promise<Blob> {
  const scale = Math.min(PNG_SCALE, LARGEST_SIDE / Math.max(width, height));
  const url = URL.createObjectURL(svg);
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((resolve, reject) => {
      canvas.toBlob((blob) => (blob === null ? reject(new Error('no image')) : resolve(blob)), 'image/png');
    });
  } finally {
    URL.revokeObjectURL(url);
  }
}
