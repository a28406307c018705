import type { OtherFile } from './otherFiles.ts';

/** Advice for logs that were saved in office documents or mails. */

const TEXT = 'Save the text as a plain text file and use that';
const TABLE = 'Save it as CSV and use that';
const PART = 'Save the text or the attachment as a file and use that';

const ZIP = '504b0304';
/** Old Office documents and mails saved by Outlook. */
const COMPOUND = 'd0cf11e0a1b11ae1';

/** Names of the first files in an Office document, which is a zip archive. */
const FIRST =
  /^(?:\[Content_Types\]\.xml|_rels\/|docProps\/|customXml\/|xl\/|word\/|ppt\/|mimetypeapplication\/vnd\.oasis\.)/;
const PARTS: readonly (readonly [pattern: RegExp, what: string, way: string])[] = [
  [/\bxl\/|opendocument\.spreadsheet/, 'a spreadsheet', TABLE],
  [/\bword\/|opendocument\.text/, 'a text document', TEXT],
  [/\bppt\/|opendocument\.presentation/, 'a presentation', TEXT],
];

/** Detects an office document from the start of its content; null for other files. */
export function officeFile(head: Buffer): OtherFile | null {
  const start = head.toString('hex', 0, 8);
  if (start === COMPOUND) {
    return head.includes(Buffer.from('__substg1.0_', 'utf16le')) || head.includes(Buffer.from('__nameid_', 'utf16le'))
      ? { what: 'an email saved by Outlook', way: PART }
      : {
          what: 'a document in an old Office format',
          way: 'Save it as plain text, or as CSV for a spreadsheet, and use that',
        };
  }
  if (head.toString('latin1', 0, 5) === '{\\rtf') {
    return { what: 'a text document', way: TEXT };
  }
  if (!start.startsWith(ZIP) || !FIRST.test(head.toString('latin1', 30, 100))) {
    return null;
  }
  const content = head.toString('latin1');
  const found = PARTS.find(([pattern]) => pattern.test(content));
  if (found === undefined) {
    return { what: 'an office document', way: TEXT };
  }
  const [, what, way] = found;
  return { what, way };
}

const HEADERS = /^(?:From [^\n]+\n)?(?:[A-Za-z][\w-]*:[^\n]*\n(?:[ \t][^\n]*\n)*)+\r?\n/;
const OF_MAIL = /^(?:From|Received|Return-Path|Message-ID|MIME-Version):/im;
const ENCODED = /^Content-Transfer-Encoding: *(?:quoted-printable|base64)/im;
/** Parts that only repeat the text, or contain images. */
const BESIDE = /^Content-Type: *(?:text\/html|image\/)/im;

/** Detects a saved mail with encoded text. Mails in plain text are read like logs. */
export function encodedMail(text: string): OtherFile | null {
  const headers = HEADERS.exec(text)?.[0];
  if (headers === undefined || !OF_MAIL.test(headers)) {
    return null;
  }
  const isEncoded = text.split(/\r?\n\r?\n/).some((part) => ENCODED.test(part) && !BESIDE.test(part));
  return isEncoded ? { what: 'an email whose content is encoded', way: PART } : null;
}
