import type { VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { formatNumber } from '../base/numbers.ts';
import { offered } from '../context/areas.ts';
import type { Visit } from '../http/visit.ts';
import { Icon } from '../ui/icons/icon.tsx';
import { HiddenFields } from './hidden-fields.tsx';
import { type BulkAction, type List, mailPath } from './list.ts';
import { listWords } from './messages.ts';
import { selectionForm } from './names.ts';
import type { ListProps } from './props.ts';
import { queryParameters } from './query.ts';

export function bulkActions<Row>(list: List<Row>, { ctx, lang }: Visit): BulkAction[] {
  const mail = list.recipients ? [{ path: mailPath(list.path), label: listWords.write[lang] }] : [];
  return [...mail, ...offered(ctx, list.actions ?? [])];
}

interface Props<Row> extends ListProps<Row> {
  readonly total: number;
  readonly pages: readonly [string, string][];
}

/** The style sheet shows it once a box is ticked. The boxes belong to this form, so Enter on one opens the first action. */
export function SelectionBar<Row>({ visit, list, query, total, pages }: Props<Row>): VNode | null {
  const w = inLang(listWords, visit.lang);
  const actions = bulkActions(list, visit);
  if (!actions[0]) return null;
  const rare = actions.filter(({ isRare }) => isRare);
  const button = ({ path, label, act }: BulkAction): VNode => (
    <button
      key={label}
      class="tool"
      type="submit"
      name={act && 'act'}
      value={act}
      formaction={visit.href(path)}
    >
      {label}
    </button>
  );
  return (
    <form
      id={selectionForm}
      class="list-selection no-print"
      method="get"
      action={visit.href(actions[0].path)}
      aria-label={w.selection}
      data-total={total}
    >
      <p class="list-selected">
        {w.selected} <b id="list-selected-count" data-total={formatNumber(total, visit.lang)} />
      </p>
      <label>
        <input id="list-all" type="checkbox" name="selection" value="tout" />
        <span>{w.selectAll(formatNumber(total, visit.lang))}</span>
      </label>
      {actions.filter(({ isRare }) => !isRare).map(button)}
      <button class="tool" type="submit" formaction={visit.href(`${list.path}.xlsx`)} data-turbo="false">
        {w.exportSelection}
      </button>
      {list.downloads?.map(({ path, label }) => (
        <button key={path} class="tool" type="submit" formaction={visit.href(path)} data-turbo="false">
          {label}
        </button>
      ))}
      {rare.length > 0 && (
        <details>
          <summary class="tool">{w.otherActions}</summary>
          <div>{rare.map(button)}</div>
        </details>
      )}
      <button class="tool" type="reset" aria-label={w.clearSelection}>
        <Icon name="close" />
      </button>
      <HiddenFields parameters={[...queryParameters(query), ...pages, ['selection', 'lignes']]} />
    </form>
  );
}
