import { Link } from 'react-router';
import { tablesPath } from '#trace/pagePaths.ts';
import { definePageTexts } from '../i18n/pageTexts.ts';
import { useSession } from '../session/useSession.ts';

const texts = definePageTexts('tablesLink', { tables: ['Tables of this chaincode', '此链码的数据表'] });

/** Leads to the tables of a chaincode. Shows nothing to an account that may not see them. */
export function TablesLink({ chaincode }: { readonly chaincode: string }) {
  const text = texts.useText();
  return useSession().data?.contents === true && <Link to={tablesPath(chaincode)}>{text('tables')}</Link>;
}
