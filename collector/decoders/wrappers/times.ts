import type { Wrapper } from './wrapper.ts';

/** An additional timestamp before the line. */

const DATE =
  '\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d{1,9})?(?: ?(?:Z|[A-Z]{2,5}|[+-]\\d\\d(?::?\\d\\d)?))?';
const MONTH = '[A-Z][a-z]{2} [ \\d]\\d (?:\\d{4} )?\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?';
/** Timestamps in localised formats, such as day/month/year. */
const LOCAL = '\\d{1,2}[/.]\\d{1,2}[/.]\\d{4},? \\d{1,2}:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?(?: ?[AaPp][Mm])?';
const TIME = new RegExp(
  `^\\[?(?:${DATE}|${MONTH}|${LOCAL}|\\d{10,19}(?:\\.\\d{1,9})?|\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?)\\]?(?:\\t|: | \\t?)`,
);
const LABELS = /^\{((?:\w+="(?:[^"\\]|\\.)*"(?:, ?)?)+)\} /;

export const TIMES: readonly Wrapper[] = [
  {
    name: '`docker logs --timestamps`, `kubectl logs --timestamps`, Grafana’s text export',
    examples: [
      '2026-11-21T01:24:48.082471593Z …',
      '2026-11-21T01:24:48.082Z\t…',
      '[2026-11-21 01:24:48] …',
      'Nov 21 01:24:48 …',
      '11/21/2026 1:24:48 AM …',
    ],
    open(line) {
      const match = TIME.exec(line);
      return match === null ? undefined : { text: line.slice(match[0].length) };
    },
  },
  {
    name: 'logcli',
    examples: ['2026-11-21T01:24:48Z {app="peer", pod="org1-peer0-0"} …'],
    open(line) {
      const time = TIME.exec(line)?.[0].length ?? 0;
      const match = LABELS.exec(line.slice(time));
      if (match === null) {
        return undefined;
      }
      const labels = new Map([...(match[1] as string).matchAll(/(\w+)="([^"]*)"/g)].map((pair) => [pair[1], pair[2]]));
      const source =
        labels.get('pod') ?? labels.get('container') ?? labels.get('container_name') ?? labels.get('instance');
      return { text: line.slice(time + match[0].length), ...(source === undefined ? {} : { source }) };
    },
  },
];
