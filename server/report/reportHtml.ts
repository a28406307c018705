import { documentOf } from '#diagnosis/report/document.ts';
import type { Markup } from '#diagnosis/report/markup.ts';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { REPORT_STYLE } from '#diagnosis/report/style.ts';
import { fileNameOf } from '#diagnosis/report/wording.ts';
import { escapeHtml, plainPage } from '../http/html.ts';

/** A self-contained file. It has no links, because its reader may have no access to FTL. */
export const reportHtml = (report: PeriodReport): string =>
  plainPage(fileNameOf(report), htmlOf(documentOf(report)), report.language === 'zh' ? 'zh-CN' : 'en', REPORT_STYLE);

function htmlOf(markup: Markup): string {
  if (typeof markup === 'string') {
    return escapeHtml(markup);
  }
  const { name, attributes, children } = markup;
  const inner = children.map(htmlOf).join('');
  const written = Object.entries(attributes).map(([key, value]) => ` ${key}="${escapeHtml(String(value))}"`);
  return name === 'a' ? inner : `<${name}${written.join('')}>${inner}</${name}>`;
}
