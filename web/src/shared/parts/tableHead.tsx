interface Props<Name> {
  /** The names of the texts that head the columns. */
  readonly columns: readonly Name[];
  readonly text: (name: NoInfer<Name>) => string;
}

export function TableHead<Name extends string>({ columns, text }: Props<Name>) {
  return (
    <thead>
      <tr>
        {columns.map((column) => (
          <th key={column} scope="col">
            {text(column)}
          </th>
        ))}
      </tr>
    </thead>
  );
}
