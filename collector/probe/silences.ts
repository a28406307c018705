import type { ProbedNode } from '#trace/record/probe.ts';

/** The failure that shows that a node did not respond. A bad certificate is a response. */
const silenceOf = ({ answers }: ProbedNode) =>
  answers.find(({ outcome, channel, certificate }) => outcome === 'failed' && !channel && !certificate);

/** Tells a silent node from a failure of FTL's own link. */
export class Silences {
  #allSilentAt = -Infinity;

  /**
   * Adds what the other nodes show to each silence. It withholds a silence until another node has responded since, or none does.
   * @returns whether it withheld one
   */
  weigh(nodes: readonly ProbedNode[], now: number): boolean {
    // A node that refuses FTL's handshake is asked too rarely to be a witness.
    const witnesses = nodes.filter(
      ({ hasResponded, answers }) =>
        hasResponded && !answers.some((one) => !one.channel && one.outcome === 'not_allowed'),
    );
    const responding = witnesses.filter((node) => !silenceOf(node));
    if (responding.length === 0 && witnesses.length > 1) {
      this.#allSilentAt = now;
    }
    let hasWithheld = false;
    for (const node of nodes.filter(silenceOf)) {
      const silence = silenceOf(node)!;
      const seeing = responding.filter(({ answers }) => answers.some(({ sees }) => sees?.includes(node.id)));
      silence.sees = node.kind === 'peer' ? seeing.map(({ id }) => id) : undefined;
      if (silence.at <= this.#allSilentAt) {
        silence.all_silent = true;
      } else if (
        responding.length > 0 &&
        !responding.some(({ answers }) => answers.some(({ at }) => at > silence.since))
      ) {
        node.answers = [];
        hasWithheld = true;
      }
    }
    return hasWithheld;
  }
}
