/**
 * Drives traffic, faults, new clients and page requests through the service on a virtual clock, and prints its live heap as lines of JSON:
 * `node test/perf/week.ts [--hours 168] [--every 24] [--rate 0.01] [--step 60] [--fault-every 360] [--retention 1d] [--snapshots FOLDER]`.
 * `Drive` explains the options. To see what has grown, compare two heap snapshots in Chrome's developer tools.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { writeHeapSnapshot } from 'node:v8';
import { T0 } from '../kit/trace/exampleNetwork.ts';
import { installProcessClock } from '../kit/week/processClock.ts';

const { values } = parseArgs({
  options: {
    hours: { type: 'string', default: '168' },
    every: { type: 'string', default: '24' },
    rate: { type: 'string', default: '0.01' },
    step: { type: 'string', default: '60' },
    'fault-every': { type: 'string', default: '360' },
    retention: { type: 'string', default: '' },
    snapshots: { type: 'string' },
  },
});
const drive = {
  hours: Number(values.hours),
  every: Number(values.every),
  rate: Number(values.rate),
  step: Number(values.step),
  faultEvery: Number(values['fault-every']),
  retention: values.retention,
};
const advance = installProcessClock(T0 / 1000);
const { driveService } = await import('../kit/week/driveService.ts');
for await (const measurement of driveService(drive, advance)) {
  process.stdout.write(`${JSON.stringify(measurement)}\n`);
  if (values.snapshots !== undefined) {
    writeHeapSnapshot(join(values.snapshots, `${measurement.hours}.heapsnapshot`));
  }
}
