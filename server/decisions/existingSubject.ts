import { ruleIdOf } from '#trace/rules/ruleFindings.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { requireIncident } from '../incidents/findIncidents.ts';
import { ApiProblem } from '../http/problems.ts';
import type { Input } from '../http/operation.ts';
import { omitFromTrail } from '../http/soughtContents.ts';
import type { Principal } from '../http/principal.ts';
import { isEntryId } from '../journal/entryIds.ts';
import type { JournalContext } from '../journal/journal.ts';
import type { RulesContext } from '../rules/ownRules.ts';
import { networkFindings } from '../register/networkFindings.ts';
import type { Subject } from '../journal/subjects.ts';

const TEXTS = defineTexts('existingSubject', {
  noTransaction: ['No collected record mentions this transaction.', '已收集的记录均未提到这笔交易。'],
  noFinding: ['The transaction has no finding {code}.', '该交易没有问题 {code}。'],
  noParticipant: ['No collected record mentions this node or client.', '已收集的记录均未提到该节点或客户端。'],
  noRuleFinding: ['No rule that you may see has a finding with this ID.', '您可查看的规则中没有具有此 ID 的问题。'],
  noEntry: ['No entry that you may see has this ID.', '您可查看的条目中没有具有此 ID 的条目。'],
  noNetworkFinding: ['There is no finding about the network with this ID.', '没有具有此 ID 的网络问题。'],
});

export type DecisionContext = JournalContext & RulesContext;

const noRuleFinding = () => new ApiProblem('finding_not_found', { detail: TEXTS.noRuleFinding() });
const noEntry = () => new ApiProblem('finding_not_found', { detail: TEXTS.noEntry() });

/**
 * Protects the findings of rules and the entries of "Worth a look", and the notes about them. Call it before anything that reads earlier decisions.
 * @throws ApiProblem `finding_not_found` for a finding of a rule that is hidden, or a hidden entry
 */
export async function requireShown(
  { rules }: RulesContext,
  { principal, request }: Pick<Input<never, never>, 'principal' | 'request'>,
  subject: Subject,
): Promise<void> {
  if (subject.type === 'rule_finding' || subject.type === 'entry') {
    // Keep the finding's ID out of the trail. It is a hash of the transaction ID, and would reveal the match to users without contents.
    const usesContents = !(await rules.shownSubjects({ contents: false }))(subject);
    omitFromTrail(request, 'note', ...(usesContents ? ['subject'] : []));
  }
  if (!(await rules.shownSubjects(principal))(subject)) {
    throw subject.type === 'entry' ? noEntry() : noRuleFinding();
  }
}

/**
 * Checks that the store contains the subject of a decision, so that no typing error is kept for ever.
 * @throws ApiProblem `trace_not_found`, `node_not_found`, `finding_not_found`, `incident_not_found`
 */
export async function requireSubject(
  { store, journal, rules }: DecisionContext,
  principal: Principal,
  subject: Subject,
): Promise<void> {
  switch (subject.type) {
    case 'transaction':
    case 'finding': {
      const trace = await store.trace({ channel: subject.channel, txId: subject.txId });
      if (trace === null) {
        throw new ApiProblem('trace_not_found', {
          detail: TEXTS.noTransaction(),
        });
      }
      if (subject.type === 'finding' && trace.findings.every(({ code }) => code !== subject.code)) {
        throw new ApiProblem('finding_not_found', {
          detail: TEXTS.noFinding({
            code: subject.code,
          }),
        });
      }
      return;
    }
    case 'identity': {
      const nodes = await store.nodes();
      // The transactions are searched too, because most clients appear only as their creators.
      const isKnown = nodes.some(({ id }) => id === subject.id);
      if (!isKnown && (await store.countTraces({ participant: subject.id }, 1)) === 0) {
        throw new ApiProblem('node_not_found', {
          detail: TEXTS.noParticipant(),
        });
      }
      return;
    }
    case 'network_finding': {
      const findings = await networkFindings(store, journal);
      if (findings.every(({ id }) => id !== subject.id)) {
        throw new ApiProblem('finding_not_found', {
          detail: TEXTS.noNetworkFinding(),
        });
      }
      return;
    }
    case 'incident':
      requireIncident(await shownIncidents(store), subject.id);
      return;
    case 'rule_finding': {
      const state = (await rules.states(principal)).find(({ rule }) => rule.id === ruleIdOf(subject.id));
      if (state?.result?.findings.some(({ id }) => id === subject.id) !== true) {
        throw noRuleFinding();
      }
      return;
    }
    case 'entry':
      if (!isEntryId(subject.id)) {
        throw noEntry();
      }
      return;
    case 'finding_kind':
  }
}
