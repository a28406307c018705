import type { Question } from '#ledger/questions/question.ts';
import { longPart } from '../http/longPart.ts';
import type { Principal } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { type QuestionContext, settledQuestion } from '../questions/askTables.ts';

/** A question with the selectors of its tables. One about a table that does not exist yet stays as it is, and goes by the table's name. */
export const keptForm = longPart({
  id: 'keptForm',
  long: { reads: 'ledger', module: import.meta.url },
  async read(question: Question, context: QuestionContext, principal: Principal): Promise<Question> {
    try {
      return await settledQuestion(context, principal, question);
    } catch (error) {
      if (error instanceof ApiProblem && ['invalid_request', 'chaincode_not_found'].includes(error.code)) {
        return question;
      }
      throw error;
    }
  },
});
