import { WRAPPERS } from '#collector/decoders/wrappers/table.ts';

/** Replaces control characters with their Unicode pictures, and escapes bars and backticks for a Markdown table. */
function code(example: string): string {
  const text = Array.from(example, (sign) => (sign < ' ' ? String.fromCharCode(0x2400 + sign.charCodeAt(0)) : sign))
    .join('')
    .replaceAll('\u00a0', '⍽')
    .replaceAll('|', '\\|');
  return text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``;
}

/** `docs/reference/log-forms.md`. */
export function logFormsPage(): string {
  const rows = WRAPPERS.filter(({ examples }) => examples.length > 0).map(
    ({ name, examples }) => `| ${name} | ${examples.map(code).join('<br>')} |`,
  );
  return `<!-- Made by \`npm run docs\` from collector/decoders/wrappers; a test proves it current. -->
# Supported log formats

FTL reads logs as nodes write them, and as they look after they were collected, exported or copied. Import a file as you have it.

## Formats of Fabric

| \`FABRIC_LOGGING_FORMAT\` | supported |
| --- | --- |
| not set, \`json\`, \`logfmt\` | yes |
| a custom format with \`%{time}\` (date and year included), \`%{module}\` and \`%{message}\` | yes. Put \`%{message}\` last |
| such a format in quotation marks, which Compose passes on | yes |
| a custom format without one of them | no (\`bad_format\` in the dead letters) |

JSON has times in microseconds, the console format in milliseconds. Let nodes log in UTC or as JSON: a time zone printed as letters, such as \`CST\`, is ambiguous. Prefer JSON, because [a client can forge console lines](../operate/own-network.md#what-a-log-cannot-guarantee).

## What FTL removes around a line

\`…\` stands for the original line. \`␛\`, \`␍\`, \`␉\` and \`␞\` are control characters, \`⍽\` is a non-breaking space. FTL also removes any other text before an entry, and combinations.

| source | examples |
| --- | --- |
${rows.join('\n')}

## Lines that are not understood

\`ftl import\` and \`ftl doctor\` report the form that they detected, and how many lines of the file they understood: \`16 of 17 lines understood\`. A line is understood if it is an entry or continues one. Most entries give no record. If any line was not understood, the file is marked \`•\` instead of \`✔\`, and the first such line is quoted. Check whether it is from another program or from the node. \`ftl import --json\` has the numbers as \`lines\` and \`linesUnderstood\`.

## Several nodes, several files

- If a log does not name its node, FTL uses the name of the container, pod or file. Name it in [\`nodes.yaml\`](../operate/own-network.md#name-the-nodes).
- One file can hold the logs of several nodes one after the other. If lines of several nodes alternate and nothing in them names the node, import one file per node.
- Overlapping parts of one log, such as downloads of two days, count as one node if you import them together and uncompressed.

## Not supported

- Encoded mail (quoted-printable, base64), spreadsheets and office documents. Save the text as a file, a spreadsheet as CSV.
- Lines that were cut off at the width of a terminal. \`ftl import\` joins lines that were wrapped.
- Logs of Fabric 1.4. They give no traces, but FTL explains their errors.
`;
}
