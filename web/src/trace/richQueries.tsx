import type { Trace } from '../shared/api/types.ts';
import { definePageTexts } from '../shared/i18n/pageTexts.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { commonName } from '../shared/model/names.ts';
import { formatDuration } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';

export const queryTexts = definePageTexts('richQueries', {
  tab: ['rich queries ({count})', '富查询（{count}）'],
  query: ['query', '查询'],
  peer: ['peer', '节点'],
  index: ['index', '索引'],
  examined: ['examined', '已检查'],
  returned: ['returned', '已返回'],
  duration: ['duration', '用时'],
  runs: ['sum of {runs} runs', '{runs} 次执行的总和'],
  inPeer: ['in the peer', '在节点内'],
  noIndex: ['no index', '没有索引'],
  failed: ['error: {error}', '错误：{error}'],
  unknown: ['unknown', '未知'],
  note: [
    'Values are replaced by ?. “Examined” and “returned” count documents.',
    '值以 ? 代替。“已检查”和“已返回”为文档数量。',
  ],
});

type RichQuery = NonNullable<Trace['richQueries']>[number];

export function RichQueries({ queries }: { readonly queries: readonly RichQuery[] }) {
  const text = queryTexts.useText();
  return (
    <div className="commit-table">
      <table className="trace-table">
        <thead>
          <tr>
            {(['query', 'peer', 'index'] as const).map((name) => (
              <th key={name} scope="col">
                {text(name)}
              </th>
            ))}
            {(['examined', 'returned', 'duration'] as const).map((name) => (
              <th key={name} scope="col" className="number">
                {text(name)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {queries.map((one) => (
            <QueryRow key={JSON.stringify(one)} {...one} />
          ))}
        </tbody>
      </table>
      <p className="muted pad">{text('note')}</p>
    </div>
  );
}

function QueryRow({ peer, chaincode, collection, query, database, index, runs, error, ...figures }: RichQuery) {
  const text = queryTexts.useText();
  const indexWords = index === '_all_docs' ? text('noIndex') : index === undefined ? text('unknown') : userText(index);
  return (
    <tr>
      <th scope="row">
        {userText(collection === undefined ? chaincode : `${chaincode}/${collection}`)}{' '}
        <code className="rich-query">{userText(query)}</code>
        {runs > 1 && <span className="muted"> {text('runs', { runs: formatCount(runs) })}</span>}
      </th>
      <td title={peer}>
        {userText(commonName(peer))} <span className="muted">{database === 'peer' ? text('inPeer') : 'CouchDB'}</span>
      </td>
      <td className={error === undefined ? '' : 'bad-text'}>
        {error === undefined ? indexWords : text('failed', { error: userText(error) })}
      </td>
      <td className="number">{figures.examined === undefined ? text('unknown') : formatCount(figures.examined)}</td>
      <td className="number">{formatCount(figures.returned)}</td>
      <td className="number">{formatDuration(figures.durationUs)}</td>
    </tr>
  );
}
