import { z } from 'zod';
import { Comparison, DIMENSIONS, LatencyMap } from '#trace/differences/schemas.ts';
import { Iso, Micros } from '../http/schemas.ts';
import { NAME_NOTICES, STRICT } from '../names/nameNotices.ts';
import { FIELD_SCHEMAS } from '../traces/fieldSchemas.ts';

export const LatencyMapQuery = z.strictObject({
  ...FIELD_SCHEMAS,
  ...STRICT,
  estimate: z
    .enum(['true', 'false'])
    .describe('Whether totals may be estimated where counting would take long')
    .transform((value) => value === 'true')
    .optional(),
});

export const DifferencesQuery = LatencyMapQuery.extend({
  slowest: z.coerce.number().positive().max(50).describe('Selects the slowest of the matches, in percent').optional(),
  'area.from': Iso.describe('Selects the matches that started at this time or later').optional(),
  'area.to': Iso.describe('Selects the matches that started before this time').optional(),
  'area.minDurationUs': Micros.describe('Selects the matches that took at least this long').optional(),
  'area.maxDurationUs': Micros.describe('Selects the matches that took at most this long').optional(),
});

const Counted = z.object({
  total: z.int().describe('Number of transactions'),
  read: z.int().describe('Number of transactions read. If it is below `total`, they are a sample'),
  isEstimated: z.literal(true).describe('With `estimate=true`: `total` is scaled up from the sample').optional(),
});

export const LatencyMapAnswer = LatencyMap.extend({ ...Counted.shape, ...NAME_NOTICES });

export const Differences = Comparison.extend({
  selected: Counted,
  rest: Counted,
  area: z
    .object({
      from: z.string().optional(),
      to: z.string().optional(),
      minDurationUs: z.number().optional(),
      maxDurationUs: z.number().optional(),
    })
    .nullable()
    .describe('The selected area, also for `slowest`. Null if all matches are selected'),
  selectedBy: z.array(z.enum(DIMENSIONS)).describe('Dimensions that are left out, because the search filters on them'),
  ...NAME_NOTICES,
});
