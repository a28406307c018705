import { expect, it } from 'vitest';
import type { Meaning } from '#ledger/lineage/answers.ts';
import { LineageModel } from '#ledger/lineage/lineageModel.ts';
import { RULE_NAMES, type RuleName } from '#ledger/lineage/ruleNames.ts';
import type { MadeTx } from '#test/kit/ledger/madeLedger.ts';
import { madeLineage, tx } from '#test/kit/ledger/madeLineage.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';

type Example = readonly [field: string, meaning: Meaning, ...ledger: MadeTx[]];

const BOX = [tx({ 'lot-1': { farm: 'North' } }), tx({ 'box-1': { content: 'lot-1' } })];
const FARMS = [
  tx({ ann: { town: 'Oslo' }, bob: { town: 'Rome' } }),
  tx({ 'lot-1': { farm: 'ann', owner: 'ann' } }),
  tx({ 'lot-1': { farm: 'ann', owner: 'bob' } }),
];
const NUMBERED = tx({ 1: { sort: 'tea' }, 2: { sort: 'rice' } });
const MILK = tx({ 'milk-1': { litres: 90 } });
const TANKS = tx({ 'tank-1': { litres: 90, other: '' }, 'tank-2': { litres: 50, other: '' } });
const PALLET = tx({ 'pallet-1': { items: [] }, 'item-1': { sort: 'tea', on: '' } });
const ORDER = { sort: 'tea', farm: 'North', state: 'new', town: 'Oslo' };

/** The ledgers of the examples in `ruleTexts.ts`. */
const EXAMPLES: Readonly<Record<RuleName, Example>> = {
  chosen: ['content', 'madeFrom', ...BOX],
  owner: ['owner', 'reference', ...FARMS],
  participant: ['farm', 'reference', ...FARMS],
  index_entry: ['key.2', 'reference', tx({ A1: { kg: 50 }, [compositeKey('sort~id', ['tea', 'A1'])]: '\0' })],
  mere_number: ['grade', 'reference', NUMBERED, tx({ 'lot-7': { source: 1, grade: 2 } }, '1')],
  uncertain_name: ['grade', 'undecided', NUMBERED, tx({ 'lot-7': { grade: 2 } })],
  changing_name: [
    'shelf',
    'undecided',
    tx({ 'shelf-1': { hall: 'A' }, 'shelf-2': { hall: 'B' }, 'lot-1': { shelf: '' } }),
    tx({ 'lot-1': { shelf: 'shelf-1' } }),
    tx({ 'lot-1': { shelf: 'shelf-2' } }),
  ],
  without_quantity: ['of', 'undecided', tx({ A1: { ...ORDER, kg: 50 } }), tx({ A2: { ...ORDER, of: 'A1' } }, 'A1')],
  beside_inputs: [
    'recipe',
    'undecided',
    MILK,
    tx({ 'recipe-1': { title: 'Brie' } }),
    tx({ 'milk-1': null, 'cheese-1': { of: 'milk-1', recipe: 'recipe-1' } }, 'recipe-1'),
  ],
  read_parent: ['of', 'madeFrom', tx({ 'lot-1': { of: '' } }), tx({ 'lot-2': { of: 'lot-1' } }, 'lot-1')],
  only_link: ['of', 'madeFrom', tx({ 'lot-1': { of: [] } }), tx({ 'lot-2': { of: ['lot-1'] } })],
  parent_or_remark: ['like', 'undecided', tx({ 'lot-1': { like: '' } }), tx({ 'lot-2': { like: 'lot-1' } })],
  not_read: ['content', 'undecided', ...BOX],
  split_off: [
    'cut',
    'wentInto',
    tx({ 'log-1': { cm: 500, cut: [] } }),
    tx({ 'log-1': { cm: 300, cut: ['plank-1'] }, 'plank-1': { wood: 'oak' } }),
  ],
  repeated_link: [
    'boxes',
    'reference',
    tx({ 'lot-1': { boxes: [] } }),
    tx({ 'lot-1': { boxes: ['box-1'] }, 'box-1': { content: 'lot-1' } }),
  ],
  late_output: [
    'output',
    'wentInto',
    MILK,
    tx({ 'milk-1': null, 'run-1': { input: 'milk-1', output: '' } }),
    tx({ 'run-1': { input: 'milk-1', output: 'cheese-1' }, 'cheese-1': { wheels: 20 } }),
  ],
  listed_child: [
    'cut',
    'wentInto',
    tx({ 'log-1': { state: 'whole', cut: [] } }),
    tx({ 'log-1': { state: 'sawn', cut: ['plank-1', 'plank-2'] }, 'plank-1': { cm: 20 }, 'plank-2': { cm: 30 } }),
  ],
  child_or_note: [
    'report',
    'undecided',
    tx({ 'lot-1': { report: '' } }),
    tx({ 'lot-1': { report: 'report-1' }, 'report-1': { result: 'passed' } }),
  ],
  activity_output: [
    'output',
    'wentInto',
    MILK,
    tx({ 'milk-1': null, 'run-1': { input: 'milk-1', output: 'cheese-1' }, 'cheese-1': { wheels: 20 } }),
  ],
  attached_note: [
    'of',
    'reference',
    tx({ 'lot-1': { state: 'new' }, 'label-1': { of: 'lot-1' } }),
    tx({ 'lot-1': { state: 'sold' } }),
  ],
  created_together: ['content', 'undecided', tx({ 'lot-1': { farm: 'North' }, 'box-1': { content: 'lot-1' } })],
  used_up: ['of', 'madeFrom', MILK, tx({ 'milk-1': null, 'cheese-1': { of: 'milk-1' } })],
  input_or_payment: [
    'payer',
    'undecided',
    tx({ wallet_ann: { money: 9000 } }),
    tx({ wallet_ann: { money: 8997 }, 'lot-1': { payer: 'ann' } }),
  ],
  poured_out: ['other', 'wentInto', TANKS, tx({ 'tank-1': { litres: 60, other: 'tank-2' } }, 'tank-2')],
  poured_in: ['other', 'madeFrom', TANKS, tx({ 'tank-1': { litres: 140, other: 'tank-2' } }, 'tank-2')],
  listed_content: ['items', 'madeFrom', PALLET, tx({ 'pallet-1': { items: ['item-1'] } }, 'item-1')],
  packed_item: [
    'on',
    'wentInto',
    PALLET,
    tx({ 'pallet-1': { items: ['item-1'] }, 'item-1': { sort: 'tea', on: 'pallet-1' } }),
  ],
  looked_up: [
    'meets',
    'undecided',
    tx({ 'norm-1': { title: 'Organic' } }),
    tx({ 'lot-1': { meets: 'norm-1' } }, 'norm-1'),
  ],
  movement_target: [
    'to',
    'wentInto',
    tx({ 'lot-1': { kg: 90 }, 'lot-2': { kg: 50 } }),
    tx({ 'lot-1': null, 'lot-2': { kg: 140 }, 'move-1': { from: 'lot-1', to: 'lot-2' } }),
  ],
  marked_input: [
    'of',
    'madeFrom',
    tx({ 'harvest-1': { state: 'fresh' } }),
    tx({ 'harvest-1': { state: 'used' }, 'sack-1': { of: 'harvest-1', kg: 50 } }),
  ],
  read_goods: [
    'content',
    'madeFrom',
    tx({ 'lot-1': { of: '' } }),
    tx({ 'lot-1': null, 'lot-2': { of: 'lot-1' } }),
    tx({ 'box-1': { content: 'lot-2', state: 'new' } }, 'lot-2'),
    tx({ 'box-1': { content: 'lot-2', state: 'sold' } }),
  ],
  own_input: [
    'parts',
    'madeFrom',
    tx({ 'wheel-1': { inch: 28 }, 'wheel-2': { inch: 28 } }),
    tx({ 'bike-1': { parts: ['wheel-1', 'wheel-2'] } }, 'wheel-1', 'wheel-2'),
  ],
  same_field: [
    'of>salt',
    'madeFrom',
    MILK,
    tx({ 'salt-1': { mine: 'North' } }),
    tx({ 'milk-1': null, 'cheese-1': { of: ['milk-1', 'salt-1'] } }),
  ],
  against_time: [
    'of',
    'undecided',
    tx({ 'lot-2': { of: ['lot-1'] } }),
    tx({ 'lot-1': { of: [] } }),
    tx({ 'lot-3': { of: ['lot-2'] } }),
  ],
  no_name: [
    '(transaction)>ore',
    'undecided',
    tx({ 'ore-1': { grade: 'high' } }),
    tx({ 'ore-1': null, 'bar-1': { karat: 18 } }),
  ],
};

it.each(RULE_NAMES)('decides its example by the rule %s', async (rule) => {
  const [field, meaning, ...ledger] = EXAMPLES[rule];
  const { reader } = await madeLineage(...ledger);
  const model = new LineageModel(reader.statistics, rule === 'chosen' ? { madeFrom: [field] } : {});
  expect(model.fields.values().find(({ id }) => id.endsWith(`:${field}`))).toMatchObject({ rule, meaning });
});
