import { statSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';
import { ConfigError } from './loadOptions.ts';
import { flagName, type MonitoringSettings } from './options.ts';
import { type OutgoingTls, readOutgoingTls } from './readOutgoingTls.ts';
import { readText } from '#base/readText.ts';

/** The format of Prometheus' `file_sd_configs`. */
const Groups = z.array(
  z.object({ targets: z.array(z.string()), labels: z.record(z.string(), z.coerce.string()).optional() }),
);
export type OperationsGroups = z.output<typeof Groups>;

/**
 * Returns a function that returns the targets of these files. Like Prometheus, it reads changed files again. If a changed file is
 * invalid, its previous targets are kept.
 *
 * @param make converts the groups of a file; throws RangeError if they are invalid
 * @param onProblem called once for each change that makes a file invalid
 * @throws ConfigError if a file is invalid at the first read
 */
export function operationsTargets<T>(
  files: readonly string[],
  make: (groups: OperationsGroups) => readonly T[],
  onProblem: (problem: ConfigError) => void = () => {},
): () => readonly T[] {
  const read = files.map((file) => ({ file, changed: changeOf(file), targets: targetsOf(file, make) }));
  return () => {
    for (const one of read) {
      const changed = changeOf(one.file);
      if (changed === one.changed) {
        continue;
      }
      one.changed = changed;
      try {
        one.targets = targetsOf(one.file, make);
      } catch (error) {
        // The file may be incomplete because it is being written. It is read again after the next change.
        onProblem(error as ConfigError);
      }
    }
    return read.flatMap(({ targets }) => targets);
  };
}

/**
 * Reads the CA certificates and the client certificate for operations services with TLS; null if none is configured.
 * @throws ConfigError
 */
export function readOperationsTls(options: MonitoringSettings): OutgoingTls | null {
  const pair = `--${flagName('operationsCertificate')} ${options.operationsCertificate} and --${flagName('operationsKey')} ${options.operationsKey}`;
  const tls = readOutgoingTls(options, 'operations', pair);
  return tls.ca === undefined && tls.cert === undefined ? null : tls;
}

function targetsOf<T>(file: string, make: (groups: OperationsGroups) => readonly T[]): readonly T[] {
  let content: unknown;
  try {
    content = parse(readText(file));
  } catch (error) {
    // The YAML parser adds an excerpt of the file after the first line.
    const [why = ''] = (error as Error).message.split('\n');
    throw new ConfigError(`--${flagName('operations')} ${file}: cannot read the file: ${why.replace(/:$/, '')}.`, {
      cause: error,
      file,
    });
  }
  const groups = Groups.safeParse(content);
  if (!groups.success) {
    throw new ConfigError(
      `--${flagName('operations')} ${file} must contain a list of {targets: [HOST:PORT], labels: {node, msp, kind}}.`,
      { file },
    );
  }
  try {
    return make(groups.data);
  } catch (error) {
    throw new ConfigError(`--${flagName('operations')} ${file}: ${(error as Error).message}.`, { cause: error });
  }
}

function changeOf(file: string): number | null {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? null;
}
