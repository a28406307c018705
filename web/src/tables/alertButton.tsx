import { Button } from 'antd';
import { useNavigate } from 'react-router';
import type { Question } from '#ledger/questions/question.ts';
import { keepingTexts } from './keepingTexts.ts';

/** Opens the form that makes a question a rule. */
export function AlertButton({ question }: { readonly question: Question }) {
  const navigate = useNavigate();
  const path = `/rules?${new URLSearchParams({ question: JSON.stringify(question) })}`;
  return <Button onClick={() => void navigate(path)}>{keepingTexts.useText()('alertMe')}</Button>;
}
