// Scores incidents on generated faults that overlap: node test/perf/overlappingFaults.ts [--seed 1] [--cases 50] [--verbose]
import { parseArgs } from 'node:util';
import { addScore, emptyScore, recordsIn, VIEWS } from '#test/kit/overlaps/score.ts';
import { simulateOverlap } from '#test/kit/overlaps/simulation.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    cases: { type: 'string', default: '50' },
    verbose: { type: 'boolean', default: false },
  },
});
const scores = { 'all sources': emptyScore(), 'each member': emptyScore() };
for (let seed = Number(values.seed); seed < Number(values.seed) + Number(values.cases); seed++) {
  const generated = simulateOverlap(seed);
  for (const view of VIEWS) {
    const score = scores[view === 'all' ? 'all sources' : 'each member'];
    addScore(score, generated, view, await incidentsOf(recordsIn(generated, view)), `seed ${seed}`);
  }
}

const share = (part: number, whole: number) => `${part} of ${whole} (${((100 * part) / whole).toFixed(1)} %)`;
for (const [
  name,
  { mistakes, own, counted, kept, visible, falsePlaces, falseTotals, incidents, ...sides },
] of Object.entries(scores)) {
  console.log(values.verbose ? [...mistakes, name].join('\n') : name);
  console.log(`  calls that are the incident's own: ${share(own, counted)}`);
  console.log(`  visible calls that incidents keep: ${share(kept, visible)}`);
  console.log(`  incidents with a false place:      ${share(falsePlaces, incidents)}`);
  console.log(`  incidents with the right side:     ${share(sides.rightSides, incidents)}`);
  console.log(`  incidents with a wrong side:       ${share(sides.wrongSides, incidents)}`);
  console.log(`  lower bounds given as exact:       ${share(falseTotals, incidents)}`);
}
