import { globSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { consoleHead, locateConsole } from '#collector/decoders/fabricLog/consoleLine.ts';
import { locateJson } from '#collector/decoders/fabricLog/jsonLine.ts';
import { isIgnored } from '#collector/decoders/fabricLog/rules/ignoredLines.ts';
import { findCause } from '#diagnosis/causes/findCause.ts';
import { settingsOfError } from '#diagnosis/causes/settingsOfError.ts';
import { wordsWithoutNumbers } from '#base/wordsWithoutNumbers.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';

function warningsIn(file: string): string[] {
  const bytes = readFileSync(file);
  const lines = (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString().split('\n');
  return lines.filter((line) => / (?:WARN|ERRO)\b|"level":"(?:warn|error)"/.test(line.slice(0, 120)));
}

test('the catalogue or a setting explains every warning and error in the recordings that is not ignored on purpose', () => {
  const files = globSync(vectorPath('{fabric-*,field-*,broken-networks}/**/*.{log,log.gz}'));
  const messages = files.flatMap(warningsIn).flatMap((line) => {
    const head = consoleHead(line);
    const located = line.startsWith('{') ? locateJson(line) : head === -1 ? undefined : locateConsole(line, head);
    return located === undefined || 'code' in located || isIgnored(line, located.logger, located.at)
      ? []
      : line.slice(located.at);
  });
  const distinct = [...new Map(messages.map((message) => [wordsWithoutNumbers(message), message])).values()];
  expect(distinct.length).toBeGreaterThan(100);
  expect(distinct.filter((message) => findCause(message) === null && settingsOfError(message).length === 0)).toEqual(
    [],
  );
});
