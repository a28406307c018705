import type { StreamPosition } from './beatsStream.ts';
import { markOf, SentLines } from './sentLines.ts';
import type { ShippedLine } from './shippedLine.ts';

/** Log files whose path has the ID of a container or pod, and therefore exists on one host only. */
const CONTAINER_LOG = /[\da-f]{64}(?:-json)?\.log$|\/pods\/[^/]+_[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\//;
/** Host names that last only as long as a container: Docker's short ID, and the generated name of a pod. */
const EPHEMERAL_HOST = /^[\da-f]{12}$|-[bcdfghjklmnpqrstvwxz24-9]{5}$/;
/** A time with milliseconds or finer, as text or as seconds since the epoch. */
const PRECISE_TIME = /(?:\d\d:\d\d:\d\d|"ts":\d{10})\.\d{3}/;
/** Matches a node's first console entry by its number. That entry is identical on all nodes that start in the same millisecond. */
const FIRST_ENTRY = / 0{2,3}1(?: |\p{Cc})/u;
/** Bytes between two lines that no event accounts for: a carriage return and empty lines. */
const MAX_GAP = 4;

/**
 * Whether the first line from a new host name belongs to the stream that has the same path under another name. A Filebeat in a container
 * gets a new host name with each new container. But hosts of one network often have the same paths, and cloned machines also the same
 * inodes and `agent.id`, so none of these is enough alone.
 */
export function continuesStream(line: ShippedLine, host: string, position: StreamPosition): boolean {
  if (line.offset === undefined) {
    return false;
  }
  if (CONTAINER_LOG.test(line.path)) {
    return true;
  }
  // Filebeat stores its ID together with its read positions. A Filebeat with a new ID therefore begins at the start of the file.
  const isSameAgent = line.agent !== '' && line.agent === position.agent;
  const isOtherAgent = line.agent !== '' && (position.agent ?? '') !== '' && !isSameAgent;
  if (isSameAgent && EPHEMERAL_HOST.test(host)) {
    return true;
  }
  const mark = markOf(line.file, line.offset, line.text);
  if (line.offset === 0) {
    return line.file !== '' && isDistinctive(line.text) && (position.heads ?? []).includes(mark);
  }
  if (isOtherAgent) {
    return false;
  }
  const gap = line.offset - (position.next ?? Infinity);
  const isNext = line.file === position.file && gap >= 0 && gap <= MAX_GAP;
  return isNext || (isDistinctive(line.text) && new SentLines(position.sent).has(mark));
}

/** Whether another node is unlikely to write the same line. */
function isDistinctive(text: string): boolean {
  return PRECISE_TIME.test(text) && !FIRST_ENTRY.test(text);
}
