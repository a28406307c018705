import { english } from '#trace/texts/render.ts';
import { EXACT_LINE_COUNT } from '#trace/record/nodeEvents.ts';
import { styleText } from 'node:util';
import type { IncidentJson, IncidentSummaryJson } from '#server/incidents/describeIncident.ts';
import type { StatusJson } from '#server/incidents/describeVerdict.ts';
import { formatMillis } from '#base/duration.ts';
import { nameOf, quote } from '#trace/findings/wording.ts';
import { EFFECTS } from '#diagnosis/basics/incident.ts';
import { alikeErrors } from '#diagnosis/verdict/alikeErrors.ts';
import type { Moment, VerdictState } from '#diagnosis/verdict/verdict.ts';
import { terminalTexts } from '#base/terminalText.ts';
import { useColor } from '../terminal/useColor.ts';
import { beside as besideLabel, terminalWidth } from '../terminal/wrapText.ts';
import { placeText } from '#diagnosis/wording/placeText.ts';
import { secondOf } from '../terminal/secondOf.ts';

type Style = Parameters<typeof styleText>[0];
type Paint = (style: Style, text: string) => string;

export interface Drawing {
  readonly color: boolean;
  /** Whether lists name their columns. */
  readonly headings?: boolean;
  /** Longer lines are wrapped. */
  readonly width?: number | undefined;
}

/** For standard output. A pipe gets no headings and no wrapping, because scripts read its lines. */
export const outputDrawing = (): Drawing => ({
  color: useColor(),
  headings: process.stdout.isTTY,
  width: terminalWidth(),
});

const STATES: Readonly<Record<VerdictState, readonly [mark: string, style: 'green' | 'red' | 'yellow']>> = {
  ok: ['✔', 'green'],
  incident: ['✖', 'red'],
  unknown: ['?', 'yellow'],
};
const MOMENTS: Readonly<Record<Moment, string>> = {
  now: 'Now',
  collector_stopped: 'At the last record',
  end_of_logs: 'At the end of the logs',
  nothing_read: '',
};
const CAUSE_LABELS = { established: 'Cause', suspected: 'Suspicion', unknown: 'Observed' } as const;
/** Maximum number of lines for ended incidents, and for unrecognised errors. */
const MAX_LINES = 5;

const painter =
  ({ color }: Drawing): Paint =>
  (style, text) =>
    color ? styleText(style, text, { validateStream: false }) : text;

const beside = (label: string, text: string, { width }: Drawing) => besideLabel(label, text, width);

const asText = (sections: readonly (readonly string[])[]) =>
  `${sections.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n')}\n`;

/**
 * Draws the verdict: the headline, open incidents, the areas, and a short list of ended incidents.
 * @param listCommand the command that lists all incidents
 */
export function drawStatus(unsafe: StatusJson, drawing: Drawing, listCommand = 'ftl incidents'): string {
  const status = terminalTexts(unsafe);
  const { state, about, at, headline, detail, areas, open, ended, endedCount, checks } = status;
  const unrecognized = alikeErrors(status.unrecognized);
  const paint = painter(drawing);
  const [mark, style] = STATES[state];
  const head = [
    paint([style, 'bold'], beside(`${mark} `, headline, drawing)),
    ...(detail === null ? [] : [beside('  ', detail, drawing)]),
  ];
  if (about === 'nothing_read') {
    return asText([head]);
  }
  const when = about === 'end_of_logs' && status.read.nodes === 0 ? 'At the last record' : MOMENTS[about];
  const moment = at === null ? [] : [paint('dim', `${when}, ${secondOf(at)} UTC:`)];
  const [first, ...others] = open;
  const earlier = endedCount - MAX_LINES;
  return asText([
    [...head, ...(first === undefined ? [] : incidentBody(first, at, drawing))],
    ...others.map((incident) => incidentLines(incident, at, drawing)),
    [...moment, ...areas.map((area) => areaLine(area, drawing))],
    titled('Ended incidents:', [
      ...endedLines(ended.slice(0, MAX_LINES), at, drawing),
      ...(earlier > 0 ? [`  and ${earlier} earlier: ${listCommand}`] : []),
    ]).map((line) => paint('dim', line)),
    titled(
      'Configuration:',
      checks.map(({ severity, message }) => beside(`  ${severity}: `, message, drawing)),
    ),
    titled('Errors that FTL does not recognise:', [
      ...unrecognized
        .slice(0, MAX_LINES)
        .map(({ nodes, to, message, differs, count, isLast }) =>
          beside(
            `  ${secondOf(to)}  `,
            `${nameOf(nodes[0]!)}${nodes.length > 1 ? ` and ${nodes.length - 1} more` : ''}${count > 1 ? `, ${count < EXACT_LINE_COUNT ? '' : 'at least '}${count} times` : ''}${isLast ? ', last line' : ''}: ${differs ? 'like ' : ''}“${quote(message)}”`,
            drawing,
          ),
        ),
      ...(unrecognized.length > MAX_LINES ? ['  and more: see the pages of the nodes'] : []),
    ]),
  ]);
}

const titled = (title: string, lines: readonly string[]) => (lines.length === 0 ? [] : [title, ...lines]);

function areaLine({ area, state, summary, hint }: StatusJson['areas'][number], drawing: Drawing): string {
  const [mark, style] = STATES[state];
  const label = `  ${painter(drawing)(style, mark)} ${area.padEnd(13)} `;
  return beside(label, hint === null ? summary : `${summary}. ${hint}`, drawing);
}

/** Open incidents in full, then one line for each ended one. */
export function drawIncidents(unsafe: readonly IncidentSummaryJson[], at: string | null, drawing: Drawing): string {
  const { open = [], ended = [] } = Object.groupBy(terminalTexts(unsafe), ({ to }) => (to === null ? 'open' : 'ended'));
  return asText([
    ...open.map((incident) => incidentLines(incident, at, drawing)),
    titled('Ended incidents (UTC):', endedLines(ended, at, drawing)),
  ]);
}

/** One incident with its possible causes, observations, clues and evidence. */
export function drawIncident(unsafe: IncidentJson, at: string | null, drawing: Drawing): string {
  const incident = terminalTexts(unsafe);
  const sources = incident.evidence.map(({ node }) => (node === null ? 'blocks' : nameOf(node)));
  const width = Math.max(0, ...sources.map(({ length }) => length));
  const { accusation, clues, errors, observations, ...summary } = incident;
  return asText([
    incidentLines({ ...summary, clues: [] }, at, drawing),
    ...candidateSections(incident, drawing),
    titled('Errors of the failed calls:', [
      ...errors.map(({ message }) => beside('  ', message, drawing)),
      ...(incident.mayHaveMoreErrors
        ? [`  FTL keeps only the ${errors.length} largest groups. There may be more.`]
        : []),
    ]),
    titled(
      'Also observed (UTC):',
      observations.map(({ at: time, message, relation }) =>
        beside(`  ${time.slice(11, 19)}  `, `${message} (${relation.message})`, drawing),
      ),
    ),
    titled(
      'Clues, the best match first (UTC):',
      clues.map(({ type, at: time, message }, n) =>
        beside(`  ${n + 1}. ${time.slice(11, 19)}  ${type.padEnd(7)}  `, message, drawing),
      ),
    ),
    ...(accusation?.proof ? proofSections(accusation.proof) : []),
    titled(
      'Evidence (UTC):',
      incident.evidence.map(({ at: time, message }, n) =>
        beside(`  ${time.slice(11, 23)}  ${sources[n]?.padEnd(width)}  `, message, drawing),
      ),
    ),
  ]);
}

/** The causes for which no evidence speaks have their own list, so that its first entry does not look like the most likely. */
function candidateSections({ candidates }: IncidentJson, drawing: Drawing): string[][] {
  const paint = painter(drawing);
  const listed = candidates.filter(({ isStated }) => !isStated);
  const linesOf = ({ cause, against, test, remedy }: (typeof listed)[number]) => [
    beside('  • ', cause, drawing),
    ...Object.entries({ Against: against, 'How to tell': test, 'If so': remedy }).flatMap(([name, value]) =>
      value === null ? [] : beside(`    ${paint('dim', name.padEnd(11))} `, value, drawing),
    ),
  ];
  const { ranked = [], unranked = [] } = Object.groupBy(listed, (one) => (one.isUnranked ? 'unranked' : 'ranked'));
  return [
    titled(listed.length < candidates.length ? 'Other possible causes:' : 'Possible causes:', ranked.flatMap(linesOf)),
    titled('Possible causes of the error, in no particular order:', unranked.flatMap(linesOf)),
  ];
}

function proofSections(proof: NonNullable<NonNullable<IncidentJson['accusation']>['proof']>): string[][] {
  const { consenter, configBlock, number, view, previousHash, commits, commands } = proof;
  return [
    [
      'Proof:',
      `  Signer        consenter ${consenter}, with its certificate in configuration block ${configBlock}`,
      `  Signed        block ${number} in view ${view}, twice`,
      `  Previous hash ${previousHash}`,
      ...commits.map(({ blockHash }) => `  Block hash    ${blockHash}`),
    ],
    ['To check it without FTL, run this in an empty folder:', ...commands.map((line) => `  ${line}`)],
  ];
}

function incidentLines(incident: IncidentSummaryJson, at: string | null, drawing: Drawing): string[] {
  const paint = painter(drawing);
  const title =
    incident.to === null && !incident.isNotice
      ? paint(['red', 'bold'], beside('✖ ', incident.title, drawing))
      : paint('bold', beside('• ', `${incident.title} (${incident.to === null ? 'notice' : 'ended'})`, drawing));
  return [title, ...incidentBody(incident, at, drawing)];
}

function incidentBody(incident: IncidentSummaryJson, at: string | null, drawing: Drawing): string[] {
  const { id, channel, from, to, cause, remedy, acknowledgement: by } = incident;
  const period = to === null ? `since ${secondOf(from)} UTC` : `${secondOf(from)} to ${secondOf(to)} UTC`;
  const duration = durationOf(incident, at);
  const place = placeText(incident.place);
  const clue = incident.clues[0]?.message ?? '';
  const fields = {
    Whose: incident.responsibility?.message ?? '',
    When: `${period}${duration === '' ? '' : ` (${duration})`}${channel === null ? '' : `, channel ${channel}`}`,
    Where: place === null ? '' : english(place),
    [CAUSE_LABELS[incident.certainty]]: cause,
    'Known because': incident.proof?.message ?? '',
    'First clue': cause.includes(clue) ? '' : clue,
    Proof: incident.accusation?.proof ? `ftl incidents ${id} shows the proof and how to verify it` : '',
    Transactions: impactOf(incident) || (incident.isCountPartial ? 'calls may have failed that FTL cannot see' : ''),
    'What to do': remedy,
    Acknowledged: by === null ? '' : `by ${by.by}, ${secondOf(by.at)} UTC${by.note === null ? '' : `: ${by.note}`}`,
    Incident: id,
  };
  return Object.entries(fields).flatMap(([name, value]) =>
    value === '' ? [] : [beside(`  ${painter(drawing)('dim', name.padEnd(13))} `, value, drawing)],
  );
}

function endedLines(ended: readonly IncidentSummaryJson[], at: string | null, drawing: Drawing): string[] {
  const lines = ended.map((incident) => incidentLine(incident, at, drawing));
  return drawing.headings === true ? titled('  STARTED                DURATION  INCIDENT, ID', lines) : lines;
}

function incidentLine(incident: IncidentSummaryJson, at: string | null, drawing: Drawing): string {
  const impact = incident.isNotice ? 'notice' : impactOf(incident);
  const title = impact === '' ? incident.title : `${incident.title} (${impact})`;
  const label = `  ${secondOf(incident.from)}  ${durationOf(incident, at).padStart(10)}  `;
  return beside(label, `${title}  ${incident.id}`, drawing);
}

/** Empty if all evidence of the incident has the same time. */
function durationOf({ from, to }: IncidentSummaryJson, at: string | null): string {
  const ms = Date.parse(to ?? at ?? from) - Date.parse(from);
  return ms > 0 ? formatMillis(ms) : '';
}

function impactOf({ transactions, isCountPartial }: IncidentSummaryJson): string {
  const counts = EFFECTS.flatMap((effect) => (transactions[effect] === 0 ? [] : `${transactions[effect]} ${effect}`));
  return `${isCountPartial && counts.length > 0 ? 'at least ' : ''}${counts.join(', ')}`;
}
