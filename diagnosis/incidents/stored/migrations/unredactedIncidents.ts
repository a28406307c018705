import { mapStrings } from '#base/mapStrings.ts';
import { redactEarlierQuote } from '#trace/record/redactQuote.ts';
import type { Incident } from '../../../basics/incident.ts';

/** Members that hold IDs, names and keys. Any other text may contain a part of a log line. */
const NOT_QUOTED: ReadonlySet<string> = new Set(['id', 'node', 'client', 'by', 'key', 'channel', 'chaincode']);

/** Releases before 0.2.0 derived incidents from records that still had their secrets. */
export const redactIncident = (incident: Incident): Incident =>
  mapStrings(incident, (text, name) => (NOT_QUOTED.has(name) ? text : redactEarlierQuote(text)));
