import { findInNetwork } from '#diagnosis/configuration/catalogue.ts';
import { checkConfiguration } from '#diagnosis/configuration/checkConfiguration.ts';
import type { NetworkFinding } from '#diagnosis/configuration/networkFinding.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { Journal } from '../journal/journal.ts';
import { compareRegister } from './compareRegister.ts';
import { readActivity } from './readActivity.ts';
import { REGISTER } from './register.ts';
import { allSeen } from './seen.ts';
import { unexpectedFindings } from './unexpectedFindings.ts';

/** The current findings about the network, including the findings from the register. Unordered. */
export async function networkFindings(store: UserStore, journal: Journal): Promise<NetworkFinding[]> {
  const [certificates, nodes, checks, register] = await Promise.all([
    store.certificates(),
    store.nodes(),
    checkConfiguration(store),
    journal.state(REGISTER),
  ]);
  const findings = [...findInNetwork({ certificates, nodes }), ...checks];
  if (register.registered.size > 0) {
    const seen = allSeen({ certificates, nodes, ...(await readActivity(store)) });
    findings.push(...unexpectedFindings(compareRegister(register, seen.items).unregistered));
  }
  return findings;
}
