import { useSearchParams } from 'react-router';
import type { Question } from '#ledger/questions/question.ts';
import { useAnswer } from './tableQueries.ts';

/** The page of the answer that the address asks for. */
export function useAskedAnswer(question: Question) {
  const [params] = useSearchParams();
  const offset = Math.max(0, Math.trunc(Number(params.get('offset')))) || 0;
  const isLatest = question.block === undefined && question.time === undefined;
  const isLive = isLatest && params.get('live') === 'true';
  const query = useAnswer(question, offset, isLive);
  return { query, offset, isLatest, isLive, settled: query.data?.question ?? question };
}
