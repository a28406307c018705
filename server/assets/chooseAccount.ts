import type { AssetReader } from '#ledger/assets/assetReader.ts';
import type { Account } from '#ledger/names/account.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { joined, SEMICOLON, verbatim } from '#trace/texts/phrases.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { ApiProblem } from '../http/problems.ts';

const TEXTS = defineTexts('chooseAccount', {
  unknown: [
    'No known account of this chaincode has the ID, name or identity “{text}”. The list of transfers shows its accounts.',
    '该链码没有 ID、名称或身份为“{text}”的已知账户。转账列表中列出了它的账户。',
  ],
  several: [
    '“{text}” can mean {count} accounts. Choose one: {choices}.',
    '“{text}”可能指 {count} 个账户。请选择其一：{choices}。',
  ],
  client: ['{choice} (a client)', '{choice}（客户端）'],
  plain: ['{choice} (plain text, not a client ID)', '{choice}（普通文本，不是客户端 ID）'],
  unmatched: ['{choice} (no known certificate matches)', '{choice}（没有匹配的已知证书）'],
  of: ['{choice} (a client ID of {identity})', '{choice}（{identity} 的客户端 ID）'],
});

const ID_MARK = 'id:';
const MAX_CHOICES = 10;

/**
 * Returns the ID of the account that a text means. A program's exact ID always counts. A person who types `bob` may mean the client
 * rather than the plain text, so `byName` treats both alike.
 * @throws ApiProblem `assets_not_found`, or `invalid_request` with the choices
 */
export function chooseAccount(
  assets: AssetReader,
  { account: text, byName = false }: { readonly account: string; readonly byName?: boolean | undefined },
): string {
  const id = byName ? (text.startsWith(ID_MARK) ? text.slice(ID_MARK.length) : null) : text;
  if (id !== null && assets.accounts(id)[0]?.id === id) {
    return id;
  }
  // A long ID may be given in its short form.
  const found = byName && id?.includes('…') ? assets.accounts(id) : accountsCalled(assets, text);
  if (found[0] === undefined) {
    const reasons = assets.transfers({ limit: 1 }).omissions.map((one) => verbatim(omissionText(one)));
    const detail = paragraph(TEXTS.unknown({ text }), ...reasons);
    throw new ApiProblem('assets_not_found', { detail });
  }
  if (found.length > 1) {
    const choices = found.slice(0, MAX_CHOICES).map((one) => choiceText(assets, one, byName ? ID_MARK : ''));
    const detail = TEXTS.several({ text, count: found.length, choices: joined(choices, SEMICOLON) });
    throw new ApiProblem('invalid_request', { detail });
  }
  return found[0].id;
}

/** Returns the query with the ID of its account, if it names one. */
export function withAccountId<Query extends { readonly account?: string | undefined }>(
  assets: AssetReader,
  query: Query,
): Query {
  const { account } = query;
  return account === undefined ? query : { ...query, account: chooseAccount(assets, { ...query, account }) };
}

/** People also copy the labels that FTL prints, such as `bob (Org1MSP)` and `bob#3fa9c1`. */
function accountsCalled(assets: AssetReader, text: string): Account[] {
  const tagged = text.replace(/ \([^ ()]+\)$/, '');
  // The short form of a long name ends with a checksum of its own.
  const names = new Set([tagged, tagged.replace(/#[\da-f]+$/, '')]).difference(new Set([text]));
  const labelled = [...names]
    .flatMap((name) => assets.accounts(name))
    .filter((one) => [one, withShortNames(one)].some((shown) => `${accountLabel(shown)} `.startsWith(`${text} `)));
  return [...assets.accounts(text), ...labelled];
}

function choiceText(assets: AssetReader, { id, name, identity }: Account, mark: string): Text {
  const choice = mark + id;
  if (identity === null) {
    return name === null ? TEXTS.plain({ choice }) : TEXTS.unmatched({ choice });
  }
  return assets.accounts(identity).length === 1 ? TEXTS.client({ choice: identity }) : TEXTS.of({ choice, identity });
}
