import { FINDINGS } from '#trace/findings/kinds.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import { withMessage } from '#trace/findings/withMessages.ts';
import { mapValues } from '#trace/texts/mapValues.ts';
import { summarise } from '#trace/assemble/summary/summarise.ts';
import type { Edge, Finding, Trace } from '#trace/trace.ts';
import type { HiddenField } from '#trace/visibility.ts';
import { mspIdOf, starterOf } from '#trace/organizationOf.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { isOwn, seenBy, shownClient, type View } from '#trace/search/view.ts';
import { withoutKeys } from './hidePolicies.ts';
import { HIDDEN_TEXT } from './hideText.ts';

// Removes from a trace what a limited account may not see. A view describes the organisations and channels to which it is limited.

const TEXTS = defineTexts('hideTrace', {
  sourceHidden: [
    'Only an account without limits sees the source and the details.',
    '只有不受限制的账户才能看到来源和详情。',
  ],
  detailsHidden: [
    'The details are hidden, because they concern another organisation.',
    '详情涉及其他组织，因此已隐藏。',
  ],
});

/** The Chinese text is empty, because the Chinese page already puts the title before the message. */
const TITLES = defineTexts(
  'findingTitle',
  Object.fromEntries(Object.entries(FINDINGS).map(([code, { title }]) => [code, [`${title[0]}.`, ''] as const])),
) as Readonly<Record<FindingCode, () => Text>>;

/**
 * Returns the trace as the view shows it, or null if the view hides it. Updates of a channel's configuration concern all its members, so
 * they are visible to everybody who sees the channel.
 */
export function traceSeenBy(view: View, trace: Trace): Trace | null {
  const summary = seenBy(view, summarise(trace));
  const isConfig = trace.type === 'CONFIG' && view.channels?.includes(trace.channel) !== false;
  if (summary === null && !isConfig) {
    return null;
  }
  const isWhole = isOwn(view, starterOf(summarise(trace)));
  // An application's report of a call only claims its creator. So the creator can be a reason to hide the report, but never to show it.
  const { application, ...confirmed } = trace;
  const isOwnReport = application?.calls.every(({ creator = '' }) => isOwn(view, mspIdOf(creator))) !== false;
  const whole = isOwnReport ? trace : confirmed;
  return withoutOthersProblems(view, isWhole ? whole : withoutContents(view, confirmed));
}

/** Hides the details of findings about missing or altered records of other organisations' nodes, and the sources of blocks. */
function withoutOthersProblems(view: View, trace: Trace): Trace {
  const isOthers = (id: string) => !isOwn(view, mspIdOf(id));
  const findings = trace.findings.map((finding): Finding => {
    const isAboutRecords = finding.code === 'records_missing' || finding.code === 'records_altered';
    if (finding.code === 'verification_failed' || finding.code === 'block_signature_invalid') {
      return withMessage({ ...finding, text: paragraph(TITLES[finding.code](), TEXTS.sourceHidden()) });
    }
    return isAboutRecords && finding.identities?.some(isOthers) === true ? withoutDetails(finding) : finding;
  });
  return withFindings(trace, findings);
}

const withFindings = (trace: Trace, findings: Finding[]): Trace =>
  findings.every(({ message }, n) => message === trace.findings[n]?.message)
    ? trace
    : hiding('findings', { ...trace, findings });

const hiding = (field: HiddenField, trace: Trace): Trace => ({
  ...trace,
  hidden: [...new Set(trace.hidden).add(field)],
});

/** Changes the values of a finding's text, and writes its message again. */
export function changeValues(finding: Finding, change: (value: TextValue) => TextValue): Finding {
  const { text } = finding;
  return text === undefined ? withoutDetails(finding) : withMessage({ ...finding, text: mapValues(text, change) });
}

function withoutDetails(finding: Finding): Finding {
  return withMessage({ ...finding, text: paragraph(TITLES[finding.code](), TEXTS.detailsHidden()) });
}

/** Removes the request and the identity of another organisation's client. */
function withoutContents(view: View, trace: Trace): Trace {
  const clients = new Set(trace.participants.filter(({ kind }) => kind === 'client').map(({ id }) => id));
  const nameOf = (id: string): string => (clients.has(id) ? (shownClient(id)[0] ?? 'client') : id);
  const {
    anonymousCreator,
    configUpdate,
    endorsementDifferences,
    conflictingWrites: _conflictingWrites,
    richQueries,
    ...others
  } = trace;
  const isClient = trace.creator !== null && clients.has(trace.creator);
  const signers = configUpdate && [
    ...configUpdate.signers,
    ...(configUpdate.author === null ? [] : [configUpdate.author]),
  ];
  const hidden: Partial<Record<HiddenField, boolean>> = {
    function: trace.function !== null,
    creator: isClient || anonymousCreator !== undefined,
    readWriteSets: trace.readWriteSets.length > 0,
    endorsementDifferences: endorsementDifferences !== undefined,
    conflictingWrites: trace.conflictingWrites !== undefined,
    configUpdate: signers?.some((id) => !isOwn(view, mspIdOf(id))) === true,
    errors: trace.edges.some(({ error }) => error !== undefined),
    findings: trace.findings.length > 0,
    richQueries: richQueries !== undefined,
  };
  const member = (id: string): string => (isOwn(view, mspIdOf(id)) ? id : (shownClient(id)[0] ?? 'client'));
  return {
    ...others,
    function: null,
    creator: isClient ? null : trace.creator,
    participants: trace.participants.map(({ id, kind, msp, ...more }) =>
      kind === 'client' ? { id: nameOf(id), kind, msp } : { id, kind, msp, ...more },
    ),
    edges: trace.edges.map(
      ({ error, ...edge }): Edge => ({
        ...edge,
        from: edge.from === null ? null : nameOf(edge.from),
        ...(error !== undefined && { error: HIDDEN_TEXT }),
      }),
    ),
    readWriteSets: [],
    policy: withoutKeys(trace),
    ...(endorsementDifferences !== undefined && {
      endorsementDifferences: endorsementDifferences.map(({ type, endorsers, record }) => ({
        type,
        endorsers: endorsers.map(({ id }) => ({ id })),
        record,
      })),
    }),
    ...(configUpdate !== undefined && {
      configUpdate: {
        ...configUpdate,
        author: configUpdate.author === null ? null : member(configUpdate.author),
        signers: configUpdate.signers.map(member),
      },
    }),
    findings: trace.findings.map(withoutDetails),
    hidden: Object.entries(hidden).flatMap(([field, is]) => (is ? [field as HiddenField] : [])),
  };
}
