import { isNewerThanKnown, nearestKnown } from '#trace/releases/release.ts';
import { Findings, type Flaw, type Severity } from '../findings.ts';
import { checkNames } from './checkNames.ts';
import { checkRelease } from './checkRelease.ts';
import { checkSettings } from './checkSettings.ts';
import { NodeSetup } from './nodeSetup.ts';
import type { NodeSource } from './nodeSource.ts';

/** The MSP ID of Fabric's sample files. */
export const SAMPLE_MSP_ID = 'SampleOrg';

/** Before Fabric 1.2, the sample MSP had the ID `DEFAULT`. */
export const isSampleMspId = (node: NodeSetup): boolean =>
  [SAMPLE_MSP_ID, 'DEFAULT'].includes(node.text(node.keys.mspId) ?? '');

/** Passes findings on, but errors only as warnings. */
class WarningsOnly extends Findings {
  readonly #findings: Findings;
  readonly #doubt: string;

  /** @param doubt a sentence to add to each error, with a leading space */
  constructor(findings: Findings, doubt = '') {
    super();
    this.#findings = findings;
    this.#doubt = doubt;
  }

  override add(severity: Severity, flaw: Flaw): void {
    super.add(severity, flaw);
    if (severity === 'error') {
      this.#findings.add('warning', { ...flaw, problem: flaw.problem + this.#doubt });
    } else {
      this.#findings.add(severity, flaw);
    }
  }

  override skip(file: string, reason: string): void {
    this.#findings.skip(file, reason);
  }
}

/** Where the findings about a node go. An error needs proof that the node runs with its files. */
export const findingsFor = ({ certainty }: NodeSource, findings: Findings): Findings =>
  certainty === 'proven' ? findings : new WarningsOnly(findings);

/** Where the findings about a node's settings go. A release that FTL does not know may read any setting differently. */
const findingsForSettings = (source: NodeSource, findings: Findings): Findings =>
  isNewerThanKnown(source.release)
    ? new WarningsOnly(findings, ` This holds for Fabric ${nearestKnown(source.release!)}, and may have changed since.`)
    : findingsFor(source, findings);

/** Reads the nodes, and checks each one's settings. @returns the nodes that are more than a fragment */
export function loadNodes(sources: readonly NodeSource[], findings: Findings): NodeSetup[] {
  const nodes = sources.flatMap((source) => NodeSetup.load(source, findingsForSettings(source, findings)) ?? []);
  const whole = nodes.filter(({ source }) => source.certainty !== 'fragment');
  for (const node of nodes) {
    const own = findingsForSettings(node.source, findings);
    if (node.source.doubt !== undefined) {
      findings.skip(node.source.file, node.source.doubt);
    }
    checkNames(node, own, whole);
    if (whole.includes(node)) {
      checkSettings(node, own);
      checkRelease(node, findings);
    }
  }
  return whole;
}
