import type { ComponentProps } from 'react';

interface Props extends Omit<ComponentProps<'form'>, 'onSubmit'> {
  /** `field` returns the trimmed text of a named field. */
  readonly onSubmit: (field: (name: string) => string) => void;
}

/** A form that the page handles itself, without loading another document. */
export function PlainForm({ onSubmit, ...form }: Props) {
  return (
    <form
      {...form}
      onSubmit={(event) => {
        event.preventDefault();
        const data = new FormData(event.currentTarget);
        onSubmit((name) => ((data.get(name) ?? '') as string).trim());
      }}
    />
  );
}
