import { z } from 'zod';

export const MAX_CHOSEN_FIELDS = 50;

const Names = z.array(z.string().min(1).max(512)).max(MAX_CHOSEN_FIELDS);

/**
 * A user's choice of fields, which overrides FTL's judgement of these fields only. A name is the `id` of a linking field, such as
 * `packet:lotId`, or a path alone, which applies to all kinds of records.
 */
export const LineageFields = z.strictObject({
  madeFrom: Names.describe('Fields that name what their record was made from').optional(),
  wentInto: Names.describe('Fields that name what their record went into').optional(),
  references: Names.describe('Fields that only refer to another record, and are not followed').optional(),
  holder: Names.describe(
    "Fields that name a record's holder. The first that a record has counts. `KIND:(none)` rejects a guess",
  ).optional(),
  quantity: Names.describe(
    "Fields with a record's quantity. The first that a record has counts. `KIND:(none)` rejects a guess",
  ).optional(),
  recalled: Names.describe('Groups of connected records that belong to a recall').optional(),
  notRecalled: Names.describe('Groups of connected records that do not belong to a recall').optional(),
});
export type LineageFields = z.infer<typeof LineageFields>;

export const CHOICES = LineageFields.keyof().options;
