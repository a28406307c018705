import type { Decoded, StreamDecoder } from '../decoders/decoder.ts';

/** Called with each line and its result. Results at the end of a stream have an empty line. */
export type DecodedObserver = (line: string, decoded: Decoded, decoder: StreamDecoder) => void;

/** Wraps a decoder and reports its results to an observer. */
export function observed(decoder: StreamDecoder, observe: DecodedObserver): StreamDecoder {
  return {
    line(text, origin) {
      const decoded = decoder.line(text, origin);
      observe(text, decoded, decoder);
      return decoded;
    },
    flush() {
      const decoded = decoder.flush();
      observe('', decoded, decoder);
      return decoded;
    },
    isHolding: () => decoder.isHolding?.() === true,
    release() {
      const decoded = decoder.release?.() ?? { records: [] };
      observe('', decoded, decoder);
      return decoded;
    },
    newFile: () => decoder.newFile?.(),
    snapshot: () => decoder.snapshot(),
  };
}
