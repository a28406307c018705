import { terminalText } from '#base/terminalText.ts';
import type { Preflight, ReleasePreflight } from '#server/preflight/schemas.ts';

const messagesOf = (all: readonly { readonly message: string }[]) => all.map(({ message }) => message);

function drawSections(summary: Preflight['summary'], sections: Readonly<Record<string, readonly string[]>>): string {
  const lines = Object.entries(sections).flatMap(([title, own]) =>
    own.length === 0 ? [] : ['', title].concat(own.map((line) => `  ${line}`)),
  );
  return [summary.message, ...lines].map(terminalText).join('\n');
}

const sectionOf = ({ code, severity }: Preflight['findings'][number]) =>
  code === 'own_policies_apply' ? code : severity;

const having = (findings: Preflight['findings'], ...wanted: string[]) =>
  messagesOf(findings.filter((one) => wanted.includes(sectionOf(one))));

export const drawChange = ({ summary, changes, findings, notJudged }: Preflight): string =>
  drawSections(summary, {
    'What changes': changes.flatMap(({ message, before, after }) =>
      [message, before ? `  Before: ${before}` : [], after ? `  After:  ${after}` : []].flat(),
    ),
    Acceptance: having(findings, 'refusal', 'info'),
    Harm: having(findings, 'harm'),
    Warnings: having(findings, 'warning'),
    'Under other policies': having(findings, 'own_policies_apply'),
    'Not judged': messagesOf(notJudged),
  });

export const drawRelease = ({ release, summary, nodes, findings, fixes, notJudged }: ReleasePreflight): string =>
  drawSections(summary, {
    Nodes: Array.from(Map.groupBy(nodes, (node) => `${node.role} ${node.release}`).values(), ({ 0: first, length }) => {
      const from = first!.release ?? 'unknown';
      return `${length} ${first!.role}${length === 1 ? '' : 's'}: ${from === release ? from : `${from} → ${release}`}`;
    }),
    Harm: having(findings, 'harm'),
    Warnings: having(findings, 'warning'),
    Notes: having(findings, 'info'),
    'What it fixes': messagesOf(fixes),
    'Not judged': messagesOf(notJudged),
  });
