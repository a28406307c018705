import { parseDocument, type YAMLError } from 'yaml';

/** Parses YAML that may contain secrets. The parser's own errors and warnings quote the lines around a mistake. */
export function parseSettings(text: string): unknown {
  const document = parseDocument(text);
  document.warnings.forEach((warning) => process.emitWarning(withoutContent(warning), 'YAMLWarning'));
  let [mistake] = document.errors;
  if (mistake === undefined) {
    try {
      return document.toJS();
    } catch (error) {
      mistake = error as YAMLError;
    }
  }
  throw new SyntaxError(withoutContent(mistake));
}

const withoutContent = ({ message, linePos }: YAMLError): string =>
  message.replace(/(?:(?<=\S): | at line ).*/s, '') +
  (linePos ? ` at line ${linePos[0].line}, column ${linePos[0].col}` : '');
