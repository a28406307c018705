import { Table, type TableColumnsType } from 'antd';
import { Link } from 'react-router';
import type { ListedRule } from '../api/rules.ts';
import { severityWord } from '../model/outcome.ts';
import { formatMinute } from '../model/time.ts';
import { userText } from '../model/userText.ts';
import { ParameterIssues } from '../parts/states.tsx';
import { ruleTexts } from './texts.ts';

/** Own rules with the numbers of their findings, and all that makes a number too low. */
export function RuleCounts({ rules }: { readonly rules: readonly ListedRule[] }) {
  const text = ruleTexts.useText();
  const columns: TableColumnsType<ListedRule> = [
    {
      key: 'rule',
      title: text('rule'),
      render: (_, rule) => (
        <>
          <Link to={`/rules?rule=${rule.id}`}>{userText(rule.name)}</Link>
          <Limits rule={rule} />
        </>
      ),
    },
    { key: 'severity', title: text('severity'), render: (_, { severity }) => severityWord(severity) },
    ...(['total', 'open'] as const).map((key) => ({
      key,
      title: text(`${key}Findings`),
      align: 'right' as const,
      render: (_: unknown, { outcome }: ListedRule) => outcome?.[key] ?? text('unknown'),
    })),
  ];
  return <Table size="small" rowKey="id" columns={columns} dataSource={rules} pagination={false} />;
}

function Limits({ rule: { from, scope, hasFailed, outcome } }: { readonly rule: ListedRule }) {
  const text = ruleTexts.useText();
  const { examinedFrom = null, unattributed = 0, notices } = outcome ?? {};
  const limits = [...(scope.organizations ?? []), ...(scope.channels ?? [])].join(', ');
  return (
    <div className="muted">
      {from !== null && <div>{text('since', { time: formatMinute(from) })}</div>}
      {limits !== '' && <div>{text('limited', { limits: userText(limits) })}</div>}
      {hasFailed && <div>{text('failed')}</div>}
      {examinedFrom !== null && <div>{text('incomplete', { time: formatMinute(examinedFrom) })}</div>}
      {unattributed > 0 && <div>{text('unattributed', { count: unattributed })}</div>}
      {notices !== undefined && <ParameterIssues issues={notices} />}
    </div>
  );
}
