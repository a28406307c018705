import { Button, Checkbox, Form, Input, Popconfirm, Space } from 'antd';
import { useId, useState } from 'react';
import { useNavigate } from 'react-router';
import type { MappingRules } from '#ledger/assets/mapping.ts';
import { assetPath } from '#trace/pagePaths.ts';
import { useSeen } from '../../shared/api/useSeen.ts';
import { useNameField } from '../../shared/decisions/useNameField.tsx';
import { InlineError } from '../../shared/parts/inlineError.tsx';
import { useEdits } from '../../shared/parts/useEdits.ts';
import { type ListedMapping, type MappingList, useMappingChange } from '../../shared/mappings/queries.ts';
import { mappingTexts } from '../../shared/mappings/texts.ts';

interface Props {
  readonly list: MappingList;
  /** Undefined for a new mapping. */
  readonly edited: ListedMapping | undefined;
  /** Null until the preview has shown what the rules give. */
  readonly rules: MappingRules | null;
  readonly suggestedName: string;
}

/** Confirms a guess, or saves a mapping under a name. It also removes a saved one. */
export function SaveMapping({ list, edited, rules, suggestedName }: Props) {
  const text = mappingTexts.useText();
  const id = useId();
  const navigate = useNavigate();
  const { channel, chaincode, decider } = list;
  const [typed, setTyped] = useState(edited?.isShipped === false && edited.saved ? edited.name : undefined);
  const takesOver = edited === undefined ? list.items.every(({ isAdditional }) => isAdditional) : !edited.isAdditional;
  const [{ wantsDefault }, edit] = useEdits({ wantsDefault: takesOver });
  const { field, by } = useNameField(decider);
  const save = useMappingChange(
    'saveMapping',
    ({ body: saved }) =>
      void navigate(assetPath({ channel, chaincode, mapping: saved.isDefault ? undefined : saved.name })),
  );
  const remove = useMappingChange('removeMapping', () => void navigate('/assets'));
  const error = save.submittedAt > remove.submittedAt ? save.error : remove.error;
  const seen = useSeen(edited?.saved?.at ?? null, error);
  const isStored = list.items.some(({ name, saved }) => name === edited?.name && saved !== undefined);
  // After the person was told that the mapping is gone, the form saves a new one.
  const replaces = isStored || seen !== null ? edited?.name : undefined;
  if (!decider.mayDecide) {
    return <p className="muted">{text('onlyOperators')}</p>;
  }
  const isShipped = rules?.use !== undefined;
  const isDefault = !list.isDefaultInFile && (isShipped || wantsDefault);
  const name = rules?.use ?? (typed ?? suggestedName).trim();
  const isReady = rules !== null && by !== null && name !== '';
  return (
    <Form
      layout="vertical"
      className="stack"
      onFinish={() =>
        isReady && save.mutate({ body: { channel, chaincode, name, rules, isDefault, replaces, seen, ...by } })
      }
    >
      {edited?.isConfigured === true && edited.saved === undefined && <p>{text('ofFile')}</p>}
      <div className="mapping-fields">
        {!isShipped && (
          <Form.Item label={text('name')} htmlFor={id} extra={text('nameHint')}>
            <Input
              id={id}
              value={typed ?? suggestedName}
              maxLength={40}
              onChange={({ target }) => setTyped(target.value)}
            />
          </Form.Item>
        )}
        {field}
      </div>
      {!isShipped && !list.isDefaultInFile && (
        <Checkbox checked={wantsDefault} onChange={({ target }) => edit({ wantsDefault: target.checked })}>
          {text('isDefault')}
        </Checkbox>
      )}
      {error !== null && <InlineError error={error} />}
      <Space wrap>
        {!(isShipped && edited?.isConfigured) && (
          <Button type="primary" htmlType="submit" loading={save.isPending} disabled={!isReady}>
            {text(isShipped ? 'confirm' : 'save')}
          </Button>
        )}
        {replaces !== undefined && (
          <Popconfirm
            title={text('removeQuestion', { name: replaces })}
            okText={text('remove')}
            cancelText={text('cancel')}
            disabled={by === null}
            onConfirm={() => remove.mutate({ body: { channel, chaincode, name: replaces, seen, ...by } })}
          >
            <Button danger loading={remove.isPending} disabled={by === null}>
              {text('remove')}
            </Button>
          </Popconfirm>
        )}
        <span className="muted">{text(list.isLimited ? 'forLimited' : 'forAll')}</span>
      </Space>
    </Form>
  );
}
