import type { Decoded, StreamDecoder } from '../decoders/decoder.ts';

/** Called with each line and its result. Results at the end of a stream have an empty line. */
export type DecodedObserver = (line: string, decoded: Decoded, decoder: StreamDecoder) => void;

/** Wraps a decoder and reports its results to an observer. */
export function observed(decoder: StreamDecoder, observe: DecodedObserver): StreamDecoder {
  const report = (line: string, decoded: Decoded): Decoded => {
    observe(line, decoded, decoder);
    return decoded;
  };
  return {
    line: (text, origin) => report(text, decoder.line(text, origin)),
    flush: () => report('', decoder.flush()),
    isHolding: () => decoder.isHolding?.() === true,
    release: () => report('', decoder.release?.() ?? { records: [] }),
    newFile: () => decoder.newFile?.(),
    snapshot: () => decoder.snapshot(),
  };
}
