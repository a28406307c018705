/** The CSS variables come from FTL's pages. An exported file and a printout lack them, and use light colours. */
export const REPORT_STYLE = `
.doc-report { max-width: 900px; margin: 0 auto; color: var(--text, #1c2430); overflow-wrap: anywhere;
  font: 14px/1.35 system-ui, "Segoe UI", "Noto Sans", "PingFang SC", "Microsoft YaHei", sans-serif; }
.doc-report h1 { margin: 0; font-size: 1.6em; font-weight: 700; line-height: 1.3; }
.doc-report h2 { margin: 1.1em 0 0.2em; font-size: 1.15em; font-weight: 700; line-height: 1.3; break-after: avoid; }
.doc-report p { margin: 0.35em 0; }
.doc-report table { width: 100%; border-collapse: collapse; table-layout: fixed; font-variant-numeric: tabular-nums; }
.doc-report :is(th, td) { box-sizing: border-box; padding: 0.2em 0.7em 0.2em 0; text-align: left; vertical-align: top;
  border-bottom: 1px solid var(--line, #ccd2da); }
.doc-report tr { break-inside: avoid; }
.doc-report a { text-decoration: underline; }
.doc-report code { font: 0.9em ui-monospace, monospace; }
.doc-report th, .doc-note { color: var(--muted, #4b5565); font-size: 0.92em; }
.doc-report .doc-number { text-align: right; }
.doc-conclusion { break-inside: avoid; margin: 0.8em 0; padding: 0.1em 0.8em; border-left: 4px solid; font-size: 1.1em; }
.doc-conclusion p + p { color: var(--text, #1c2430); }
.doc-good { color: var(--good, #187a48); }
.doc-bad { color: var(--bad, #c42b2b); }
.doc-unseen { color: var(--line, #ccd2da); }
.doc-chart { display: block; width: 100%; height: 3em; margin-top: 0.9em; }
.doc-report rect { fill: currentColor; }
.doc-axis { display: flex; justify-content: space-between; gap: 1em; }
.doc-axis span span { display: inline-block; }
.doc-axis svg { display: inline; margin: 0 0.3em 0 0.8em; }
.doc-flow { display: grid; grid-template-columns: 2fr 2fr minmax(5em, 1fr); gap: 0.7em; align-items: center; }
.doc-flow svg { width: 100%; height: 0.6em; color: var(--muted, #4b5565); }
.doc-sheet + .doc-sheet { break-before: page; }
@page { size: A4; margin: 13mm 15mm; @bottom-right { content: counter(page) " / " counter(pages); font: 8pt sans-serif; } }
@media screen { .doc-report td > .doc-lines2 + * { margin-top: 0.45em; } .doc-flow { min-height: 25px; } }
@media screen and (max-width: 600px) {
  .doc-report table { font-size: 12px; }
  .doc-report :is(th, td) { padding: 5px 2px 5px 0; }
  .doc-report th { font-size: 10px; font-weight: 400; }
}
@media print {
  body { margin: 0; }
  .doc-report { --text: initial; --muted: initial; --line: initial; --good: initial; --bad: initial; max-width: none;
    font-size: 9pt; line-height: 1.2; }
  .doc-report :is(th, td) { padding-block: 0.1em; }
  .doc-report a { color: inherit; text-decoration: none; }
  .doc-summary :is(.doc-lines1, .doc-lines2, .doc-lines4, .doc-lines6) { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden; }
  .doc-summary .doc-lines4 { -webkit-line-clamp: 4; }
  .doc-summary .doc-lines6 { -webkit-line-clamp: 6; }
  .doc-summary .doc-lines1 { -webkit-line-clamp: 1; word-break: break-all; }
}
`;
