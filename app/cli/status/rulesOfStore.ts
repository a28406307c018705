import { pino } from 'pino';
import type { Options } from '#app/config/options.ts';
import { readRuleFile } from '#app/serving/ruleFile.ts';
import { OwnRules } from '#server/rules/ownRules.ts';
import { visibleDecisions } from '#server/visibility/visibleDecisions.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { isBound } from '#trace/visibility.ts';
import type { CommandContext } from '../api/withApi.ts';

/**
 * The custom rules for a command that reads the store itself. Nothing is logged, because the command's output marks a rule that fails.
 * Rules on contents are skipped if the command has no right to see contents.
 */
export function rulesOfStore(options: Options, { store, journal, contents }: CommandContext): OwnRules {
  return new OwnRules(options.rules === '' ? [] : readRuleFile(options.rules), {
    store,
    journal,
    storeFor: (scope) => (isBound(scope) ? new VisibleStore(store, scope, visibleDecisions(scope)) : store),
    openLedger: contents.isAllowed ? (reader, channel) => contents.ledger(reader, channel) : null,
    contents,
    isCommand: true,
    logger: pino({ enabled: false }),
  });
}
