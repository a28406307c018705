import { countOf } from '#trace/figures.ts';
import { answerList, entryList, flowList, questionList } from './dashboardSections.ts';
import { changeList, channelList, incidentList, ledgerList, MAX_ROWS, organizationList, unseenList } from './lists.ts';
import { type Content, section, table, tag } from './markup.ts';
import type { Appendix, PeriodReport } from './periodReport.ts';
import { formatCount, UNKNOWN, wordingOf } from './wording.ts';
import { tracePath } from '#trace/pagePaths.ts';

type Part = (report: PeriodReport, appendix: Appendix) => Content;

const code = (text: string) => tag('div', tag('code', text));

function part(report: PeriodReport, title: string, content: Content, omitted = 0): Content {
  const { say } = wordingOf(report);
  const rest = omitted > 0 && tag('p.note', say('omitted', { count: formatCount(omitted) }));
  return section(say('appendix', { title }), content || (!rest && tag('p', say('none'))), rest);
}

const wholeLists: Part = (report) => {
  const { say } = wordingOf(report);
  const { reliance, worthALook, whoDidWhat, questions } = report.dashboard;
  const hasMore = report.organizations.length > MAX_ROWS.organizations || whoDidWhat.flows.length > MAX_ROWS.flows;
  return [
    reliance.answers.some(({ facts }) => facts.length > MAX_ROWS.facts) &&
      part(report, say('reliance'), answerList(report, true)),
    worthALook !== null && part(report, say('worthALook'), entryList(report, true)),
    hasMore && part(report, say('whoDidWhat'), [organizationList(report, true), flowList(report, true)]),
    (questions ?? []).length > MAX_ROWS.questions && part(report, say('questions'), questionList(report, true)),
    report.channels.length > MAX_ROWS.channels && part(report, say('availability'), channelList(report, true)),
    part(report, say('incidents'), incidentList(report, true)),
    part(report, say('changes'), changeList(report, true)),
    part(report, say('unobserved'), unseenList(report, true)),
    part(report, say('ledgers'), ledgerList(report)),
  ];
};

const integrity: Part = (report, appendix) => {
  const { say, span, columns } = wordingOf(report);
  const hashes = table(
    columns({ block: 22, hash: 38, recordedBy: 40 }),
    appendix.hashes.map(({ channel, block, kind, hash, nodes }) => [
      `${channel} ${block}`,
      [say(`${kind}Hash`), code(hash)],
      nodes.join(', '),
    ]),
  );
  const gaps = table(
    columns({ name: 40, reason: 15, when: 45 }),
    report.recordGaps.map((gap) => [gap.node, say(gap.isMissing ? 'missing' : 'altered'), span(gap)]),
  );
  return [part(report, say('hashes'), hashes), part(report, say('recordGaps'), gaps), tag('p.note', say('protection'))];
};

const findings: Part = (report, appendix) => {
  const { say, columns } = wordingOf(report);
  const transactions = columns({ transactions: 22 }, 'number');
  const codes = table(
    [...columns({ name: 78 }), ...transactions],
    appendix.codes.map((one) => [one.code, formatCount(one.count)]),
  );
  const ofTransactions = table(
    [...columns({ name: 60, severity: 18 }), ...transactions],
    appendix.findings.map((one) => [
      [one.title, ' ', tag('code', one.code)],
      say(one.severity),
      formatCount(one.count),
    ]),
  );
  const ofNetwork = table(
    columns({ reason: 82, severity: 18 }),
    appendix.networkFindings.map((one) => [one.message, say(one.severity)]),
  );
  const ofRules = table(
    [...columns({ name: 50, severity: 18 }), ...columns({ total: 16, unacknowledged: 16 }, 'number')],
    appendix.rules.map((one) => [
      [one.name, one.isPartial && tag('div.note', say('partial'))],
      say(one.severity),
      formatCount(one.total),
      formatCount(one.open),
    ]),
  );
  return [
    part(report, say('codes'), codes),
    part(report, say('findings'), ofTransactions),
    part(report, say('networkFindings'), ofNetwork),
    ofRules && part(report, say('rules'), ofRules),
  ];
};

const certificates: Part = (report, appendix) => {
  const { say, time, columns } = wordingOf(report);
  const day = (iso: string) => time(iso).slice(0, 10);
  const rows = appendix.certificates.map((one) => [
    [`${one.msp} · ${one.role} · ${one.subject}`, tag('div.note', one.issuer)],
    [tag('div.note', code(one.serial)), code(`SHA-256:${one.fingerprint}`)],
    [
      say('fromTo', { from: day(one.notBefore), to: day(one.notAfter) }),
      one.revokedAt !== null && tag('div.bad', say('revoked', { time: day(one.revokedAt) })),
    ],
  ]);
  const list = table(columns({ subject: 50, serial: 35, validity: 15 }), rows);
  return part(report, say('certificates'), list, appendix.omittedCertificates);
};

const failures: Part = (report, appendix) => {
  const { say, time, columns } = wordingOf(report);
  const rows = appendix.failures.map(({ channel, txId, startedAt, called, creator, state, reasons }) => {
    const href = tracePath(channel, txId);
    return [
      [startedAt === null ? UNKNOWN : time(startedAt), tag('div.note', channel)],
      [tag('a', tag('code', txId), { href }), tag('div.note', [called, creator].filter(Boolean).join(' · '))],
      [say(state), ...reasons].join(' · '),
    ];
  });
  const list = table(columns({ when: 22, transaction: 40, reason: 38 }), rows);
  return part(report, say('failures'), list, countOf('failed', report.period.states) - rows.length);
};

export const appendixOf: Part = (report, appendix) =>
  [wholeLists, integrity, findings, certificates, failures].map((write) => write(report, appendix));
