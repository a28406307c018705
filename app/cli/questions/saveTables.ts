import { existsSync } from 'node:fs';
import { open, rm, writeFile } from 'node:fs/promises';
import { ConfigError } from '#app/config/loadOptions.ts';
import type { QuestionContext } from '#server/questions/askTables.ts';
import { withTablesFile } from '#server/questions/tablesFile.ts';
import { COMMAND_LINE } from '../api/withApi.ts';

/** Saves the tables as a new SQLite file, which only its owner can read. @throws ConfigError */
export async function saveTables(
  context: QuestionContext,
  only: Parameters<typeof withTablesFile>[2],
  path: string,
): Promise<void> {
  if (existsSync(path)) {
    throw new ConfigError(`${path} already exists.`);
  }
  await withTablesFile(context, COMMAND_LINE, only, async (bytes) => {
    await using file = await open(path, 'wx', 0o600).catch((error: Error) => {
      throw new ConfigError(`The file cannot be created: ${error.message}`);
    });
    try {
      await writeFile(file, bytes);
    } catch (error) {
      await rm(path, { force: true });
      throw error;
    }
  });
}
