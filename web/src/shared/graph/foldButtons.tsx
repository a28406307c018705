import { Button } from 'antd';
import { graphTexts } from './texts.ts';

export interface Fold {
  readonly id: string;
  readonly name: string;
  readonly isOpen: boolean;
  /** The contents of the box, such as `5 peers`. */
  readonly contents: string;
}

interface Props {
  readonly folds: readonly Fold[];
  /** Whether the graph shows every node and call. */
  readonly isWhole: boolean;
  readonly onToggle: (id: string) => void;
  readonly onAll: (open: boolean) => void;
}

/** With more buttons than this, they omit their contents, which would push the graph off the screen. */
const MAX_DETAILED_BUTTONS = 5;

/** Buttons that unfold and fold the groups of a large graph, also by keyboard. */
export function FoldButtons({ folds, isWhole, onToggle, onAll }: Props) {
  const text = graphTexts.useText();
  return (
    <section className="folds" aria-label={text('groups')}>
      {folds.map(({ id, name, isOpen, contents }) => (
        <Button
          key={id}
          size="small"
          shape="round"
          title={contents}
          aria-expanded={isOpen}
          onClick={() => onToggle(id)}
        >
          <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span> {name}
          {folds.length <= MAX_DETAILED_BUTTONS && <span className="muted">{contents}</span>}
        </Button>
      ))}
      <Button size="small" shape="round" onClick={() => onAll(!isWhole)}>
        {text(isWhole ? 'foldAll' : 'unfoldAll')}
      </Button>
    </section>
  );
}
