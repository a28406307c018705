import { PROBE_PREFIX, type ProbeAnswer, type ProbeState } from '#trace/record/probe.ts';

/** The checkpoint of a prober that got these answers from peers of `mychannel` at a time. */
export function probeCheckpoint(at: number, byPeer: Readonly<Record<string, readonly ProbeAnswer[]>>) {
  const nodes = Object.entries(byPeer).map(([id, own]) => {
    const [msp = '', address = ''] = id.split('/');
    const answers = own.map((one) => Object.assign({ at, since: at }, one));
    return { id, kind: 'peer' as const, msp, address, channels: ['mychannel'], hasResponded: true, answers };
  });
  const state: ProbeState = { scope: 'all', savedAt: at, covered: {}, nodes };
  return new Map([[`${PROBE_PREFIX}test`, JSON.stringify(state)]]);
}
