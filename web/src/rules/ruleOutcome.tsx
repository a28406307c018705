import { Alert, Button, Space, Table, type TableColumnsType } from 'antd';
import { useState } from 'react';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import type { Question } from '#ledger/questions/question.ts';
import type { RuleFinding, RuleOutcome } from '../shared/api/rules.ts';
import { Omissions } from '../shared/contents/omissions.tsx';
import { AcknowledgeButton } from '../shared/decisions/acknowledgeButton.tsx';
import { FollowUpButton } from '../shared/decisions/followUpButton.tsx';
import { formatDateTime, formatDuration, microsOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { OutcomeTag } from '../shared/parts/outcomeTag.tsx';
import { ParameterIssues } from '../shared/parts/states.tsx';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { ruleTexts } from '../shared/rules/texts.ts';
import { questionRuleTexts } from './questionTexts.ts';
import { AnswerFacts, GainedRow } from './ruleQuestion.tsx';

/** Further findings are shown on request. */
const SHOWN = 5;
const timeOf = (iso: string | null) => formatDateTime(iso).slice(0, 19);

interface Props {
  readonly outcome: RuleOutcome;
  /** The findings of a preview cannot be acknowledged or followed up. */
  readonly isSaved: boolean;
  readonly question?: Question | undefined;
}

/** The findings of a rule, preceded by notices about anything that limits them. */
export function RuleOutcomeView({ outcome, isSaved, question }: Props) {
  const rowText = questionRuleTexts.useText();
  const text = ruleTexts.useText();
  const { findings, total, notices, examinedFrom, unattributed, unsummed, omissions = [], answer } = outcome;
  const asked = question && answer && { question, answer };
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? findings : findings.slice(0, SHOWN);
  const columns: TableColumnsType<RuleFinding> = [
    {
      key: 'time',
      title: asked ? rowText('noticed') : text('time'),
      width: 180,
      render: (_, { firstAt }) => <time dateTime={firstAt}>{timeOf(firstAt)}</time>,
    },
  ];
  if (asked) {
    columns.push({
      key: 'row',
      title: rowText('row'),
      render: (_, { row }) => row && <GainedRow {...asked} row={row} />,
    });
  } else {
    columns.push(
      { key: 'who', title: text('who'), width: '28%', render: (_, { subject }) => userText(subject ?? '–') },
      { key: 'what', title: text('what'), render: (_, finding) => <Transactions finding={finding} /> },
    );
  }
  if (findings.some(({ sum }) => sum !== undefined)) {
    columns.push({
      key: 'sum',
      title: text('findingSum'),
      align: 'right',
      render: (_, { sum = '', sumOnce }) =>
        sumOnce === undefined
          ? formatDecimal(sum)
          : text('sumOnce', { once: formatDecimal(sumOnce), all: formatDecimal(sum) }),
    });
  }
  if (isSaved) {
    columns.push({
      key: 'decisions',
      title: text('decisions'),
      width: 260,
      render: (_, { id, isOpen }) => (
        <Space wrap>
          <AcknowledgeButton subject={{ type: 'rule_finding', id }} isCovered={!isOpen} />
          <FollowUpButton subject={{ type: 'rule_finding', id }} />
        </Space>
      ),
    });
  }
  return (
    <>
      {notices !== undefined && <Alert type="warning" title={<ParameterIssues issues={notices} />} />}
      {asked && <AnswerFacts {...asked} />}
      <Omissions items={omissions} />
      {examinedFrom !== null && <Alert type="warning" title={text('incomplete', { time: timeOf(examinedFrom) })} />}
      {unattributed > 0 && <p className="muted">{text('unattributed', { count: unattributed })}</p>}
      {unsummed !== undefined && <p className="muted">{text('unsummed', { count: unsummed })}</p>}
      {findings.length > 0 && (
        <div className={`rule-findings${asked ? ' rule-rows' : ''}`}>
          <Table size="small" rowKey="id" columns={columns} dataSource={shown} pagination={false} />
        </div>
      )}
      {shown.length < findings.length && (
        <p>
          <Button size="small" onClick={() => setShowsAll(true)}>
            {text('more', { count: findings.length - shown.length })}
          </Button>
        </p>
      )}
      {showsAll && total > findings.length && (
        <p className="muted">{text('listed', { shown: findings.length, total })}</p>
      )}
    </>
  );
}

function Transactions({ finding: { count, firstAt, lastAt, transactions } }: { readonly finding: RuleFinding }) {
  const text = ruleTexts.useText();
  const list = transactions.map((one) => (
    <p key={`${one.channel} ${one.txId}`}>
      <TraceLink of={one} /> {userText([one.chaincode, one.function].filter((name) => name !== null).join('.'))}{' '}
      <OutcomeTag of={one} />{' '}
      {one.key !== undefined && <KeyLink channel={one.channel} namespace={one.chaincode ?? ''} name={one.key} />}
    </p>
  ));
  if (count === 1) {
    return list;
  }
  const duration = formatDuration((microsOf(lastAt) ?? 0) - (microsOf(firstAt) ?? 0));
  return (
    <details>
      <summary>{text('transactions', { count, duration })}</summary>
      {count > list.length && <p className="muted">{text('firstOnly', { count: list.length })}</p>}
      {list}
    </details>
  );
}
