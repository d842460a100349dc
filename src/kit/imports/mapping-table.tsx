import type { VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import type { FormState } from '../http/form.ts';
import { columnLetters } from '../tables/sheet.ts';
import { columnName } from './answers.ts';
import { choiceWords } from './messages.ts';
import { sampleRows } from './propose.ts';
import type { Review } from './review.ts';
import type { ColumnChoice } from './target.ts';

const rowsShown = 5;

interface Props {
  readonly lang: Lang;
  readonly review: Review;
  readonly state: FormState;
  /** Where the suggested columns come from. */
  readonly note: string;
}

/** The file's first rows as a spreadsheet shows them, with the choice of a field above each column. */
export function MappingTable({
  lang,
  review: { target, sheet, choices, rows: kept },
  state,
  note,
}: Props): VNode {
  const w = inLang(choiceWords, lang);
  const { columns } = choices;
  const rows = (kept.length > 0 ? kept : sampleRows(sheet, choices.headerLine)).slice(0, rowsShown);
  const marked = ({ field }: ColumnChoice): Record<string, string | undefined> => ({
    'data-unread': field === null ? '' : undefined,
  });
  const select = (column: ColumnChoice): VNode => {
    const name = `c${column.index}`;
    const label = w.holdsOf(columnName({ ...column, heading: column.heading || w.noHeading }));
    const isFaulty = state.faults.some((fault) => fault.field === name);
    return (
      <>
        <label class="visually-hidden" for={`f-${name}`}>
          {label}
        </label>
        <select name={name} id={`f-${name}`} aria-invalid={isFaulty ? 'true' : undefined}>
          <option value="">{w.ignored}</option>
          {target.fields.map((field) => (
            <option key={field.name} value={field.name} selected={field.name === column.field}>
              {field.label[lang]}
            </option>
          ))}
        </select>
      </>
    );
  };
  return (
    <section class="table-scroll" tabindex={0} aria-labelledby="columns">
      <table class="table import-mapping" data-density="dense">
        <caption id="columns">
          <span>
            {w.tableCaption} <small>{note}</small>
          </span>
        </caption>
        <thead>
          <tr>
            {columns.map((column) => (
              <td key={column.index} {...marked(column)}>
                {select(column)}
              </td>
            ))}
          </tr>
          <tr>
            {columns.map((column) => (
              <th key={column.index} scope="col" {...marked(column)}>
                {columnLetters(column.index + 1)}{' '}
                <bdi>{column.heading || <span class="unknown">{w.noHeading}</span>}</bdi>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ line, cells }) => (
            <tr key={line}>
              {columns.map((column) => (
                <td key={column.index} {...marked(column)}>
                  <bdi>{(cells[column.index] ?? '').slice(0, 60).toWellFormed()}</bdi>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
