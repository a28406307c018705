import { Input } from 'antd';
import { useState } from 'react';
import { definePageTexts } from '../i18n/pageTexts.ts';
import { formatDateTime, isoOf } from '../model/time.ts';
import { readTime } from '../model/timeZone.ts';

const texts = definePageTexts('momentInput', {
  moment: ['Block or time', '区块或时间'],
  momentHint: ['latest', '最新'],
  badMoment: ['Enter a block number, or a time as YYYY-MM-DD HH:MM.', '请输入区块号，或形如 YYYY-MM-DD HH:MM 的时间。'],
});

interface Moment {
  readonly block: string | null;
  readonly time: string | null;
}

interface Props extends Moment {
  readonly onChange: (moment: Moment) => void;
}

/** The block or the time at which a table shows the ledger. */
export function MomentInput({ block, time, onChange }: Props) {
  const shown = block ?? (time === null ? '' : formatDateTime(time).slice(0, 19));
  return <TypedMoment key={shown} shown={shown} onChange={onChange} />;
}

function TypedMoment({ shown, onChange }: Pick<Props, 'onChange'> & { readonly shown: string }) {
  const text = texts.useText();
  const [isInvalid, setInvalid] = useState(false);
  const apply = ({ currentTarget }: { readonly currentTarget: HTMLInputElement }) => {
    const typed = currentTarget.value.trim();
    const isBlock = /^\d*$/.test(typed);
    const millis = isBlock ? null : readTime(typed, 'end');
    setInvalid(!isBlock && millis === null);
    if (typed !== shown && (isBlock || millis !== null)) {
      onChange(millis === null ? { block: typed || null, time: null } : { block: null, time: isoOf(millis) });
    }
  };
  return (
    <>
      <label>
        {text('moment')}
        <Input
          defaultValue={shown}
          placeholder={text('momentHint')}
          aria-invalid={isInvalid}
          onPressEnter={apply}
          onBlur={apply}
        />
      </label>
      {isInvalid && <p role="alert">{text('badMoment')}</p>}
    </>
  );
}
