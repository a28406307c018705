import { keyLabel } from '#trace/keys/keyParts.ts';
import type { Bilingual } from '#trace/texts/text.ts';
import type { ConnectedGroup, Meaning, Reason, RecordLife, Undecided } from './answers.ts';

type Pair = readonly [en: string, zh: string];

const both = ([en, zh]: Pair): Bilingual => ({ en, zh });

const MEANINGS: Readonly<Record<Meaning, Pair>> = {
  madeFrom: ['made from', '来源于'],
  wentInto: ['went into', '流向'],
  reference: ['refers to', '引用'],
  undecided: ['refers to (undecided)', '引用（未确定）'],
};

const REASONS: Readonly<Record<Reason, Pair>> = {
  chosen: ['A user chose this meaning.', '该含义由用户选定。'],
  used_up: ['The transactions reduced or deleted the named record.', '交易减少或删除了所指的记录。'],
  created_together: [
    'The transactions created the named record together with this one.',
    '交易同时创建了所指的记录和本记录。',
  ],
  changed: ['The transactions that set the field changed the named record.', '设置该字段的交易修改了所指的记录。'],
  read: [
    'The transactions read the named record, and records of its kind are made or used up.',
    '交易读取了所指的记录，且该类记录会被生产或消耗。',
  ],
  same_kind: ['The field names an earlier record of the same kind.', '该字段指向同类的较早记录。'],
  only_link: [
    'No other field connects records of this kind. The transactions did not read the named record.',
    '没有其他字段关联该类记录。交易未读取所指的记录。',
  ],
  packed: ['One existing record was packed or merged into another.', '一条已有记录被装入或并入另一条记录。'],
  listed: ['The field lists records as they are created or added.', '该字段在记录被创建或加入时将其列出。'],
  history: ['The field repeats links that other fields make directly.', '该字段重复了其他字段直接建立的关联。'],
  index: ['The key is an entry of an index.', '该键是索引中的一个条目。'],
  shared: [
    'Many records share the named record, as they share a participant, a counter or a setting.',
    '许多记录共用所指的记录，如同共用参与方、计数器或设置。',
  ],
  replaced: [
    'The field changes during the life of its record, as an owner does.',
    '该字段会像所有者一样随记录而变更。',
  ],
  note: [
    'One record is a note that was created with the other, and nothing is made from it.',
    '其中一条记录是随另一条创建的附注，没有记录由它制成。',
  ],
  unread: ['The transactions neither read nor changed the named record.', '交易既未读取也未修改所指的记录。'],
  only_read: [
    'Nothing shows whether the named record is an input, or only something that was looked up.',
    '无法判断所指的记录是投入物，还是仅被查阅。',
  ],
};

export const meaningText = (meaning: Meaning): Bilingual => both(MEANINGS[meaning]);
export const reasonText = (reason: Reason): Bilingual => both(REASONS[reason]);

/** That an overwritten key has another record is a guess, because an amendment looks the same. */
export function lifeText({ number, firstBlock, isOverwritten, isOverwriting }: RecordLife): Bilingual {
  return isOverwritten || isOverwriting === true
    ? {
        en: `This key was overwritten without being read, by an amendment or by another record. This lineage is of the value from block ${firstBlock}.`,
        zh: `此键曾在未被读取的情况下被覆盖，可能是修订，也可能是另一条记录。此谱系针对始于区块 ${firstBlock} 的值。`,
      }
    : {
        en: `This key was deleted and written again. This is the lineage of record ${number}, which block ${firstBlock} created.`,
        zh: `此键曾被删除后重新写入。这是第 ${number} 条记录的谱系，该记录创建于区块 ${firstBlock}。`,
      };
}

/** Says that a list may lack records. */
export function undecidedText({ field, direction, count, examples }: Undecided): Bilingual {
  const some = examples.map(keyLabel).join(', ') + (count > examples.length ? ', …' : '');
  const [en, zh] = direction === 'madeFrom' ? ['ancestors', '上游记录'] : ['descendants', '下游记录'];
  return {
    en: `The field ${field} leads to further records (${count}) that may be ${en}: ${some}. FTL cannot tell whether it means descent.`,
    zh: `字段 ${field} 还关联到其他记录（${count}），它们可能是${zh}：${some}。FTL 无法判断该字段是否表示来源关系。`,
  };
}

/** Says how the records of a group are connected with those of the earlier steps. */
export function connectionText({ relation, field }: Pick<ConnectedGroup, 'relation' | 'field'>): Bilingual {
  const texts: Record<typeof relation, Pair> = {
    named: [`named in the field ${field}`, `在字段 ${field} 中被提到`],
    naming: [`connected by the field ${field}`, `通过字段 ${field} 关联`],
    used: ['read or changed by the same transactions', '被相同的交易读取或修改'],
    written: ['written by transactions that read or changed the records above', '由读取或修改上述记录的交易写入'],
    earlier: ['with the same key at an earlier time', '此前使用同一个键'],
    later: ['with the same key at a later time', '此后使用同一个键'],
  };
  return both(texts[relation]);
}

export const unknownGroupText = (id: string): Bilingual => ({
  en: `No group of connected records has the ID ${id}, so this choice has no effect.`,
  zh: `没有 ID 为 ${id} 的关联记录分组，因此该选择不起作用。`,
});

export const CONNECTED_CUT: Bilingual = {
  en: 'The search for connected records stopped at a limit, so some may be missing.',
  zh: '对关联记录的搜索已达到上限，因此可能有遗漏。',
};
