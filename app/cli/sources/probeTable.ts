import { terminalText } from '#base/terminalText.ts';
import { PROBE_QUESTIONS, type ProbeAnswer, type ProbedNode } from '#trace/record/probe.ts';
import { textTable } from '../textTable.ts';

const OUTCOMES = { ok: '✔', failed: '✖', not_allowed: '(not allowed to ask)', unknown: 'unknown' };

function cell({ question, outcome, reason, chaincode, certificate, height, behind, sees, spare }: ProbeAnswer): string {
  const details = [
    chaincode,
    reason?.replaceAll('_', ' '),
    certificate && `expiry ${certificate.not_after.slice(0, 10)}`,
    question === 'height' && height,
    behind && `behind by ${behind}`,
    question === 'peers' && sees && `sees ${sees.length}`,
    spare !== undefined && `${spare} spare`,
  ];
  return `${OUTCOMES[outcome]} ${details.filter(Boolean).join(', ')}`.trim();
}

/** A row for each node and channel, a column for each question that was asked, and then the errors. */
export function probeTable(nodes: readonly ProbedNode[]): string {
  const asked = PROBE_QUESTIONS.filter((name) =>
    nodes.some(({ answers }) => answers.some((one) => one.question === name)),
  );
  const rows = nodes.flatMap(({ id, channels, answers }) =>
    (channels.length > 0 ? channels : ['-']).map((name) => {
      const own = Object.groupBy(answers, ({ question, channel = name }) => (channel === name ? question : 'other'));
      return [id, name].concat(asked.map((one) => own[one]?.map(cell).join('; ') ?? '-')).map(terminalText);
    }),
  );
  const errors = nodes.flatMap(({ id, address, answers }) =>
    answers.flatMap(({ question, error }) =>
      error ? `${terminalText(`${id} (${address}), ${question}: ${error}`)}\n` : [],
    ),
  );
  const caveat = 'A failure may be this machine’s own link. A node that answers does not prove that ordering works.';
  return `Probes:\n${textTable([['node', 'channel', ...asked], ...rows])}${errors.join('')}${caveat}\n\n`;
}
