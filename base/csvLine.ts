/** Characters that end the text in some programs, act on terminals, or reverse the text after them. */
const INVISIBLE = /(?![\t\r\n])\p{Cc}|[\u202A-\u202E\u2066-\u2069]/gu;
/** Exact amounts are strings. A spreadsheet would leave a negative amount out of its sums if it were marked as text. */
const NEGATIVE_NUMBER = /^-\d+(?:\.\d+)?$/;

/** Spreadsheets read UTF-8 only after this mark. */
export const BYTE_ORDER_MARK = '\uFEFF';

/** A line of a CSV file as in RFC 4180, including the line break. */
export function csvLine(values: readonly (string | number | null)[]): string {
  return `${values.map(cell).join(',')}\r\n`;
}

/** A spreadsheet would run text that begins like a formula, so an apostrophe marks it as text. */
function cell(value: string | number | null): string {
  if (typeof value !== 'string') {
    return value === null ? '' : String(value);
  }
  const plain = value.replaceAll(INVISIBLE, '\uFFFD');
  const text = /^[=+\-@\t\r\n＝＋－＠]/.test(plain) && !NEGATIVE_NUMBER.test(plain) ? `'${plain}` : plain;
  return /[",;\s]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
