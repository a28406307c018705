import './contents.css';
import { withOptionNames } from '#trace/texts/optionNames.ts';
import { contentsTexts } from './texts.ts';

interface Props {
  readonly reason: 'no_right' | 'not_stored' | 'hidden';
  readonly chaincode?: string | null | undefined;
}

/** The names that Fabric allows. Other names are left out of the suggested flag, because people copy it into a shell. */
const CHAINCODE_NAME = /^\w[\w-]*$/;

/** Says why there are no contents, and what would show them. */
export function ContentsHint({ reason, chaincode }: Props) {
  contentsTexts.useText();
  const name = CHAINCODE_NAME.test(chaincode ?? '') ? chaincode : 'NAME';
  return (
    <p className="muted contents-hint">
      {contentsTexts.rich(reason, { flag: <code>{`${withOptionNames('--contents')} ${name}`}</code> })}
    </p>
  );
}
