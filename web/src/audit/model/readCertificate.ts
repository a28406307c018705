import { tryOr } from '#base/tryOr.ts';
/** Returns the common name of a certificate's subject; null if it has none, or if the bytes (DER) are not a certificate. */
export function commonNameOf(der: Uint8Array): string | null {
  try {
    const [certificate] = elementsOf(der);
    const [signed] = elementsOf(certificate!.content);
    const fields = elementsOf(signed!.content).filter(({ tag }) => tag !== VERSION);
    // The subject follows the serial number, the algorithm, the issuer and the validity.
    const names = elementsOf(fields[4]!.content).flatMap(({ content }) =>
      elementsOf(content).map((attribute) => elementsOf(attribute.content)),
    );
    const name = names.findLast(([type]) => type?.content.join() === COMMON_NAME)?.[1];
    return name === undefined ? null : new TextDecoder(ENCODINGS[name.tag] ?? 'utf-8').decode(name.content);
  } catch {
    return null;
  }
}

/** The certificates of a PEM text, with the line where each begins. */
export function readPem(text: string): { readonly line: number; readonly der: Uint8Array }[] {
  return Array.from(text.matchAll(/-----BEGIN CERTIFICATE-----([^-]*)/g), ({ index, 1: body = '' }) => ({
    line: lineAt(text, index),
    der: bytesOf(body),
  }));
}

/** Line numbers start at 1. */
export const lineAt = (text: string, index: number) => text.slice(0, index).split(/\r\n|\r|\n/).length;

/** Whether the text begins with PEM. JSON can contain PEM too, but does not begin with it. */
export const isPem = (text: string) => /^-----BEGIN [A-Z0-9 ]+-----/m.test(text);

/** UTF-8 text never starts with these bytes, because the second is a continuation byte without a lead byte. */
export const isDer = ([a, b]: Uint8Array) => a === SEQUENCE && (b === 0x81 || b === 0x82);

const SEQUENCE = 0x30;
const VERSION = 0xa0;
/** 2.5.4.3 */
const COMMON_NAME = '85,4,3';
/** The encodings of the string types that are not UTF-8 or ASCII. */
const ENCODINGS: Readonly<Record<number, string>> = { 0x14: 'windows-1252', 0x1e: 'utf-16be' };

interface Element {
  readonly tag: number;
  readonly content: Uint8Array;
}

function elementsOf(bytes: Uint8Array): Element[] {
  const elements: Element[] = [];
  for (let at = 0; at < bytes.length; ) {
    const [tag = 0, short = 0] = bytes.subarray(at, at + 2);
    const lengthBytes = short < 0x80 ? 0 : short - 0x80;
    const begin = at + 2 + lengthBytes;
    const length = lengthBytes === 0 ? short : bytes.subarray(at + 2, begin).reduce((sum, byte) => sum * 256 + byte, 0);
    if (begin + length > bytes.length) {
      throw new RangeError('The element is longer than what contains it.');
    }
    elements.push({ tag, content: bytes.subarray(begin, begin + length) });
    at = begin + length;
  }
  return elements;
}

function bytesOf(base64: string): Uint8Array {
  const decode = () => Uint8Array.from(atob(base64.replaceAll(/\s/g, '')), (character) => character.charCodeAt(0));
  return tryOr(decode, new Uint8Array());
}
