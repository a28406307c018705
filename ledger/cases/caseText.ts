import { keyLabel } from '#trace/keys/keyParts.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { Bilingual } from '#trace/texts/text.ts';
import { isSignerName } from '../names/isSignerName.ts';
import type { Omission, OmissionKind } from '../tables/omission.ts';
import { omissionText } from '../tables/omissionText.ts';
import type { CaseFile, CaseStep, Occurrence, Spot } from './answers.ts';

// The words of a case's file, which the page and the terminal share.

const PARTS: Readonly<Record<Spot['part'], Bilingual>> = {
  signer: { en: 'signed by', zh: '签名者' },
  argument: { en: 'argument', zh: '参数' },
  write: { en: 'wrote', zh: '写入' },
  delete: { en: 'deleted', zh: '删除' },
  read: { en: 'read', zh: '读取' },
  privateKey: { en: 'private key in', zh: '私有数据的键，集合' },
  event: { en: 'event', zh: '事件' },
  response: { en: 'return value', zh: '返回值' },
};
/** Only a valid transaction changes a key. */
const ATTEMPTED: Partial<typeof PARTS> = {
  write: { en: 'asked to write', zh: '请求写入' },
  delete: { en: 'asked to delete', zh: '请求删除' },
};

export const partText = ({ part }: Spot, code: string | null): Bilingual =>
  (code === 'VALID' ? undefined : ATTEMPTED[part]) ?? PARTS[part];

/** A composite key in a value reads like a key. */
export const excerptLabel = (text: string): string => text.split('\0').filter(Boolean).join(' / ');

/** Such as `wrote Trade / trade-1 › id`. */
export function occurrenceText(occurrence: Occurrence, code: string | null): Bilingual {
  const { name, field, text } = occurrence;
  const rest = `${name && ` ${keyLabel(name)}`}${field ? ` › ${field}` : ''}${text ? `: ${excerptLabel(text)}` : ''}`;
  const { en, zh } = partText(occurrence, code);
  return { en: en + rest, zh: zh + rest };
}

export const organizationOf = ({ signer }: CaseStep): string | null => mspIdOf(signer ?? '');

const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;
const countOf = (names: readonly (string | null)[]): number => new Set(names.filter((name) => name !== null)).size;

/** Chaincodes and organisations are counted only if all steps are at hand. */
export function caseSummary({ items, total }: Pick<CaseFile, 'items' | 'total'>): Bilingual {
  if (items.length === 0) {
    return { en: 'No step was found that contains exactly this value', zh: '未找到恰好包含此值的步骤' };
  }
  if (items.length < total) {
    const en = `the first ${items.length.toLocaleString('en')} of ${counted(total, 'step')}`;
    return { en, zh: `共 ${total} 个步骤，显示前 ${items.length} 个` };
  }
  const chaincodes = countOf(items.map(({ channel, chaincode }) => chaincode && `${channel} ${chaincode}`));
  const organizations = countOf(items.map(organizationOf));
  const invalid = items.filter(({ code }) => code !== null && code !== 'VALID').length;
  const unchanged = items.filter(({ isUnchanged }) => isUnchanged).length;
  return {
    en: `${counted(items.length, 'step')} in ${counted(chaincodes, 'chaincode')}, by ${counted(organizations, 'organisation')}${invalid > 0 ? `, including ${counted(invalid, 'invalid attempt')}` : ''}${unchanged > 0 ? `. ${counted(unchanged, 'step')} only rewrote a list in which its entry is unchanged` : ''}`,
    zh: `${items.length} 个步骤，涉及 ${chaincodes} 个链码、${organizations} 个组织${invalid > 0 ? `，其中 ${invalid} 次尝试无效` : ''}${unchanged > 0 ? `。${unchanged} 个步骤只是重写了列表，其中的相应条目未变` : ''}`,
  };
}

/** The usual texts of these omissions speak of tables. */
const OMISSIONS: Partial<Record<OmissionKind, Bilingual>> = {
  private: {
    en: 'Some transactions wrote private data, whose values FTL cannot search.',
    zh: '部分交易写入了私有数据，FTL 无法搜索其值。',
  },
  binary: { en: 'Some values are binary, so FTL cannot search them.', zh: '部分值是二进制数据，FTL 无法搜索。' },
};

export const caseOmissionText = (omission: Omission): Bilingual => OMISSIONS[omission.kind] ?? omissionText(omission);

/** Why a file may lack steps, and whether it mixes clients who have the same name. */
export function caseDoubts({ value, items, omissions }: Pick<CaseFile, 'value' | 'items' | 'omissions'>): Bilingual[] {
  const namesakes = [
    ...new Set(items.flatMap(({ signer }) => (signer !== null && isSignerName(value, signer) ? signer : []))),
  ];
  const mixed = {
    en: `Several signers have this name: ${namesakes.join(', ')}. Enter one of them for its own file.`,
    zh: `多个签名者使用此名称：${namesakes.join('、')}。输入其中一个可查看其单独的档案。`,
  };
  return [...omissions.map(caseOmissionText), ...(namesakes.length > 1 ? [mixed] : [])];
}
