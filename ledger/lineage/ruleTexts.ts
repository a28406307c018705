import type { Bilingual } from '#trace/texts/text.ts';
import type { RuleName } from './ruleNames.ts';

type Texts = readonly [title: string, example: string, titleZh: string, exampleZh: string];

/** `store/ledgerIndex/lineage/rules.test.ts` runs each example. */
const RULES: Readonly<Record<RuleName, Texts>> = {
  chosen: [
    'User’s choice',
    'A user follows the field by which boxes name a lot.',
    '用户的选择',
    '用户选择追踪箱子指向批次的字段。',
  ],
  owner: ['Owner', 'A lot names Ann, and later Bob instead.', '所有者', '某批次先指向 Ann，后来改为指向 Bob。'],
  participant: [
    'Participant',
    'A lot names its farm, and that farm also owns lots.',
    '参与方',
    '某批次指向其农场，而该农场也拥有批次。',
  ],
  index_entry: [
    'Index entry',
    'A key without a value lists a lot under its sort.',
    '索引条目',
    '一个没有值的键按品种列出某批次。',
  ],
  mere_number: [
    'Mere number',
    'A lot has two numbers that equal IDs. Its transaction read only the record of the other number.',
    '普通数字',
    '某批次有两个与 ID 相同的数字，其交易只读取了另一个数字所指的记录。',
  ],
  uncertain_name: [
    'Uncertain name',
    'A number equals the ID of a record that the transaction did not read.',
    '不确定的名称',
    '某个数字与一条记录的 ID 相同，但交易未读取该记录。',
  ],
  changing_name: [
    'Changing name',
    'A lot names no shelf at first, then one, and then another.',
    '变动的名称',
    '某批次起初不指向货架，之后先后指向两个货架。',
  ],
  without_quantity: [
    'Record without a quantity',
    'An order looks like the lot that it names, but has no quantity.',
    '没有数量的记录',
    '某订单与其所指的批次相似，但没有数量。',
  ],
  beside_inputs: [
    'Beside the inputs',
    'A cheese names the milk that was used up, and a recipe that was only read.',
    '投入物之外的记录',
    '奶酪指向被消耗的牛奶，以及一份仅被读取的配方。',
  ],
  read_parent: [
    'Parent that was read',
    'A new lot names an earlier lot, which its transaction read.',
    '被读取的上游记录',
    '新批次指向较早的批次，且交易读取了它。',
  ],
  only_link: [
    'Only link',
    'New lots list earlier lots, and no other field connects lots.',
    '唯一的关联',
    '新批次列出较早的批次，且没有其他字段关联批次。',
  ],
  parent_or_remark: [
    'Parent or remark',
    'One lot names a similar lot, which its transaction did not read.',
    '上游记录或备注',
    '某批次指向一个相似的批次，但交易未读取它。',
  ],
  not_read: [
    'Not read',
    'A box names a lot, which its transaction did not read.',
    '未被读取',
    '某箱子指向一个批次，但交易未读取它。',
  ],
  split_off: ['Split', 'A log gets shorter, and lists a new plank.', '拆分', '一根原木变短，并列出一块新木板。'],
  repeated_link: [
    'Repeated link',
    'A lot lists a new box, which names that lot itself.',
    '重复的关联',
    '某批次列出一个新箱子，而该箱子本身也指向该批次。',
  ],
  late_output: [
    'Later output',
    'A production names its milk, and later its new cheese.',
    '后续产出',
    '某次生产先指向所用的牛奶，之后指向新的奶酪。',
  ],
  listed_child: [
    'Listed product',
    'A log is marked as sawn, and lists two new planks.',
    '列出的产品',
    '一根原木被标记为已锯开，并列出两块新木板。',
  ],
  child_or_note: [
    'Product or note',
    'A lot gets the name of a new report, and nothing else changes.',
    '产品或附注',
    '某批次加入了一份新报告的名称，其他均未改变。',
  ],
  activity_output: [
    'Output of an activity',
    'A production names the milk that it used, and a new cheese.',
    '活动的产出',
    '某次生产指向所用的牛奶和一块新奶酪。',
  ],
  attached_note: [
    'Attached note',
    'A label is created with its lot, and only the lot changes later.',
    '附注',
    '标签与其批次同时创建，之后只有批次发生变化。',
  ],
  created_together: [
    'Created together',
    'A new box names a new lot, and nothing else happens to them.',
    '同时创建',
    '新箱子指向新批次，此后两者均无变化。',
  ],
  used_up: [
    'Used up',
    'A new cheese names milk, which its transaction deleted.',
    '被消耗',
    '新奶酪指向牛奶，且交易删除了该牛奶。',
  ],
  input_or_payment: [
    'Input or payment',
    'A new lot names a wallet, which its transaction reduced by a fee.',
    '投入或付款',
    '新批次指向一个钱包，且交易从中扣除了费用。',
  ],
  poured_out: [
    'Poured out',
    'A tank gets emptier, and names another tank.',
    '倒出',
    '一个储罐的存量减少，并指向另一个储罐。',
  ],
  poured_in: [
    'Poured in',
    'A tank gets fuller, and names another tank, which its transaction read.',
    '倒入',
    '一个储罐的存量增加，并指向交易读取过的另一个储罐。',
  ],
  listed_content: [
    'Listed content',
    'A pallet adds an existing item to its list.',
    '列出的内容物',
    '托盘将一件已有物品加入其清单。',
  ],
  packed_item: [
    'Packed item',
    'An item gets the name of a pallet, which also lists that item.',
    '已装箱的物品',
    '某物品加入了托盘的名称，该托盘也列出了此物品。',
  ],
  looked_up: [
    'Looked up',
    'A new lot names a standard, which its transaction only read.',
    '仅被查阅',
    '新批次指向一项标准，交易仅读取了它。',
  ],
  movement_target: [
    'Target of a movement',
    'A movement names a lot that shrinks, and a lot that grows.',
    '转移的去向',
    '某次转移指向一个减少的批次和一个增加的批次。',
  ],
  marked_input: [
    'Marked input',
    'A new sack names a harvest, which its transaction marked as used.',
    '被标记的投入',
    '新麻袋指向一批收成，且交易将其标记为已使用。',
  ],
  read_goods: [
    'Goods that were read',
    'A box is sold later, and names a lot that was read. Other lots are used up.',
    '被读取的货物',
    '某箱子后来被售出，它指向一个被读取的批次，而其他批次会被消耗。',
  ],
  own_input: [
    'Own parts',
    'A new bicycle lists two wheels, which were read and which no other record names.',
    '专属部件',
    '新自行车列出两个被读取的车轮，且没有其他记录指向它们。',
  ],
  same_field: [
    'Same field',
    'A field names used-up milk, so it also names an input where it names salt.',
    '同一字段',
    '某字段指向被消耗的牛奶，因此它指向盐时也表示投入。',
  ],
  against_time: [
    'Against time',
    'A lot names a lot that was created only later.',
    '时间顺序不符',
    '某批次指向一个之后才创建的批次。',
  ],
  no_name: [
    'No name',
    'A transaction deletes ore and creates a bar, which does not name the ore.',
    '没有名称',
    '交易删除了矿石并创建了金条，但金条并未指向该矿石。',
  ],
};

export const ruleTitle = (rule: RuleName): Bilingual => ({ en: RULES[rule][0], zh: RULES[rule][2] });
export const ruleExample = (rule: RuleName): Bilingual => ({ en: RULES[rule][1], zh: RULES[rule][3] });
