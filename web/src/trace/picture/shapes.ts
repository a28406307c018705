import { wrapText } from './wrapText.ts';

/** Width of a text in pixels. */
export type Measure = (text: string, size: number, weight: number) => number;
/** A colour of the palette. */
export type Ink = 'panel' | 'text' | 'muted' | 'line' | 'good' | 'warn' | 'bad' | 'unknown' | 'accent';

/** In pixels, from the top left corner. */
export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}
export interface RectShape extends Area {
  readonly fill: Ink;
  readonly radius: number;
  /** The opacity of the fill. */
  readonly tint?: number;
  readonly stroke?: Ink;
  readonly dashes?: readonly number[];
}
interface Font {
  readonly fill: Ink;
  readonly size: number;
  readonly weight: number;
}
export interface TextShape extends Area, Font {
  readonly text: string;
}
/** The canvas and the saved picture draw the same shapes. */
export type Shape = RectShape | TextShape;

export const LINE_HEIGHT = 18;
const PLAIN: Font = { fill: 'text', size: 12, weight: 400 };
const WORD_GAP = 8;

/** Writes texts below each other. A text that is too wide is wrapped, and never cut. */
export class TextFlow {
  readonly shapes: TextShape[] = [];
  /** The top of the next line. */
  y: number;
  readonly #x: number;
  readonly #width: number;
  readonly #measure: Measure;

  constructor(x: number, y: number, width: number, measure: Measure) {
    this.#x = x;
    this.y = y;
    this.#width = width;
    this.#measure = measure;
  }

  write(text: string, font: Partial<Font> = {}): this {
    for (const line of wrapText(text, this.#width, (part) => this.#shapeOf(part, font).width)) {
      this.shapes.push(this.#shapeOf(line, font));
      this.y += LINE_HEIGHT;
    }
    return this;
  }

  /** Writes at the right end of the last line if there is room, and otherwise below it. */
  writeBeside(text: string, font: Partial<Font>): this {
    const [last, shape] = [this.shapes.at(-1), this.#shapeOf(text, font)];
    if (text === '' || last === undefined || last.width + WORD_GAP + shape.width > this.#width) {
      return this.write(text, font);
    }
    this.shapes.push({ ...shape, x: Math.floor(this.#x + this.#width - shape.width), y: last.y });
    return this;
  }

  #shapeOf(text: string, font: Partial<Font>): TextShape {
    const { fill, size, weight } = { ...PLAIN, ...font };
    const width = this.#measure(text, size, weight);
    return { text, fill, size, weight, x: this.#x, y: this.y, width, height: LINE_HEIGHT };
  }
}
