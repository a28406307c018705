import { type Facts, readCheckout } from './checkout.ts';
import { disagreements } from './disagreements.ts';
import { messageChanges } from './messages.ts';

function differences(older: Facts, newer: Facts): string[] {
  return [...new Set([...older.keys(), ...newer.keys()])].toSorted().flatMap((name) => {
    const [before, after] = [older.get(name), newer.get(name)];
    if (before === undefined || after === undefined) {
      return `${before === undefined ? '+' : '-'} ${name}: ${before ?? after}`;
    }
    return before === after ? [] : `~ ${name}: ${before} → ${after}`;
  });
}

/** @returns the report, and whether FTL certainly needs a change @throws NotACheckout */
export function compareCheckouts(olderFolder: string, newerFolder: string): { text: string; needsWork: boolean } {
  const [older, newer] = [readCheckout(olderFolder), readCheckout(newerFolder)];
  const { lost, changed } = messageChanges(older.messages, newer.messages);
  const wrong = disagreements(newer);
  const sections = {
    'Settings of the peer': differences(older.settings.peer, newer.settings.peer),
    'Settings of the orderer': differences(older.settings.orderer, newer.settings.orderer),
    Metrics: differences(older.metrics, newer.metrics),
    'Default ACLs': differences(older.acls, newer.acls),
    Dependencies: differences(older.dependencies, newer.dependencies),
    'Messages whose words FTL looks for in vain': lost,
    'Messages that FTL reads, and that have changed': changed,
    'Where FTL’s tables disagree with the newer checkout': wrong,
  };
  const lines = Object.entries(sections).flatMap(([title, own]) =>
    ['', title].concat((own.length > 0 ? own : ['none']).map((line) => `  ${line}`)),
  );
  const title = `Fabric ${older.release ?? olderFolder} → ${newer.release ?? newerFolder}`;
  return { text: `${[title, ...lines].join('\n')}\n`, needsWork: lost.length + wrong.length > 0 };
}
