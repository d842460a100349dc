import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { withParameters } from '#kit/lists/query.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { undoDays } from '#people/public.ts';
import { ownColumns } from '#register/actors/fields/queries.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { tablePath } from '../table/change.rules.ts';
import { tableWords } from '../table/messages.ts';
import { addColumn, moveColumn, setRemoved } from './actions.ts';
import { columnRefusals, columnWords, typeNames } from './messages.ts';
import { type ColumnUse, valueCounts, viewsOfRemovedChoices } from './queries.ts';

export const listPath = '/territoire/colonnes';

export function columnPath(key: string): string {
  return `${listPath}/${key.replace('col_', '')}`;
}

export function afterChange(key: string): string {
  return `${listPath}?colonne=${key}`;
}

export function askedKey({ params }: Visit): string {
  return `col_${params['number']}`;
}

/** The view of the team's table that the form was opened from, and returns to. */
export async function tableAddress(visit: Visit): Promise<string | null> {
  const isPost = visit.request.method === 'POST';
  const asked = isPost ? (await visit.form()).text('retour') : visit.url.searchParams.get('retour');
  const [, path, query] = /^([^?]*)\??(.*)$/.exec(asked ?? '') ?? [];
  return path === tablePath || path === membersPath
    ? withParameters(path, [...new URLSearchParams(query)])
    : null;
}

export function fromTable({ lang }: Visit, table: string | null): Partial<ActPage> {
  return table === null
    ? {}
    : { crumbs: [{ path: table, label: tableWords.title[lang] }], hidden: { retour: table } };
}

/** A view that names its columns gets the new one too. */
function withColumn(table: string, key: string): string {
  return /[?&]colonne=/.test(table) ? `${table}&colonne=${key}` : table;
}

export const newColumnForm: ActScreens = actScreens({
  load: async (visit: Visit) => ({ table: await tableAddress(visit) }),
  page: (visit, { table }) => {
    const { lang } = visit;
    const w = inLang(columnWords, lang);
    return {
      title: w.add,
      crumbs: [{ path: listPath, label: w.title }],
      ...fromTable(visit, table),
      questions: [
        { kind: 'text', name: 'nameFr', label: w.name, maxlength: 100 },
        {
          kind: 'choice',
          name: 'type',
          label: w.type,
          choices: choicesOf(inLang(typeNames, lang)),
          prompt: false,
        },
        {
          kind: 'long',
          name: 'choices',
          label: w.choices,
          hint: w.onePerLine,
          when: { name: 'type', is: ['choice', 'choices'] },
        },
        { kind: 'text', name: 'nameEn', label: w.nameEn, optional: true, maxlength: 100 },
        { kind: 'tick', name: 'public', label: w.showPublicly },
      ],
      values: { type: 'text' },
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, _, { form, once }) => addColumn({ ctx, viewer, once }, form),
  refusals: columnRefusals,
  next: (key, _, { table }) => (table === null ? afterChange(key) : withColumn(table, key)),
});

export const moveForm: DeclaredForm<string> = declareForm({
  load: askedKey,
  form: ({ lang }, key) => ({ path: `${columnPath(key)}/ordre`, button: columnWords.up[lang] }),
  act: ({ ctx, viewer }, key, { form, once }) =>
    moveColumn({ ctx, viewer, once }, key, form.text('direction') === 'down' ? 1 : -1),
  refusals: columnRefusals,
  back: () => listPath,
});

export const restoreForm: DeclaredForm<string> = declareForm({
  load: askedKey,
  form: ({ lang }, key) => ({
    path: `${columnPath(key)}/restauration`,
    button: { label: columnWords.restore[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, key, { once }) => setRemoved({ ctx, viewer, once }, key, false),
  refusals: columnRefusals,
  next: afterChange,
  back: () => listPath,
});

function ViewsToCorrect({ visit, views }: { visit: Visit; views: readonly ColumnUse[] }): VNode | null {
  if (views.length === 0) return null;
  return (
    <Notice kind="warning" text={columnWords.viewsToCorrect[visit.lang]}>
      <ul>
        {views.map(({ name, path }) => (
          <li key={path}>
            <a href={visit.href(path)}>{name[visit.lang]}</a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}

/** GET /territoire/colonnes: the territory's own columns, in their order, then the removed ones. */
export async function showColumns(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(columnWords, lang);
  const [columns, counts] = [await ownColumns(ctx), await valueCounts(ctx)];
  const [shown, removed] = [columns.filter((one) => !one.removed), columns.filter((one) => one.removed)];
  const changed = columns.find((one) => one.key === visit.url.searchParams.get('colonne'));
  const views = changed && !changed.removed ? await viewsOfRemovedChoices(ctx, changed) : [];
  const filled = ({ key }: { key: string }): string => formatNumber(counts.get(key) ?? 0, lang);
  const moves = (index: number): Button[] =>
    (['up', 'down'] as const)
      .filter((value) => index !== (value === 'up' ? 0 : shown.length - 1))
      .map((value) => ({ label: w[value], kind: 'quiet', name: 'direction', value }));
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    actions: [
      { path: '/territoire/acteurs', label: w.openTable },
      ...(shown.length > 0 ? [{ path: `${listPath}/affichage`, label: w.chooseShown }] : []),
      { path: `${listPath}/nouvelle`, label: w.add, main: true },
    ],
    body: (
      <>
        {changed && (
          <Notice kind="success" text={(changed.removed ? w.removedNotice : w.saved)(changed.label[lang])}>
            {changed.removed && (
              <restoreForm.Form
                visit={visit}
                thing={changed.key}
                button={{ label: w.undo, kind: 'secondary' }}
              />
            )}
          </Notice>
        )}
        <ViewsToCorrect visit={visit} views={views} />
        <DataTable
          caption={w.title}
          hideCaption
          rows={shown}
          empty={w.none}
          columns={[
            {
              head: w.name,
              cell: ({ key, label }) => <a href={visit.href(columnPath(key))}>{label[lang]}</a>,
            },
            { head: w.type, cell: ({ type }) => typeNames[type][lang] },
            { head: w.visibility, cell: (one) => (one.public ? w.public : w.private) },
            { head: w.inTable, cell: (one) => (one.hidden ? w.hidden : w.shown) },
            { head: w.filled, num: true, cell: filled },
            shown.length > 1 && {
              head: w.order,
              cell: ({ key, label }, index) => (
                <moveForm.Form visit={visit} thing={key} about={label[lang]} button={moves(index)} />
              ),
            },
          ]}
        />
        <DataTable
          caption={w.removed}
          note={w.restoreHint(undoDays)}
          rows={removed}
          columns={[
            { head: w.name, cell: ({ label }) => label[lang] },
            { head: w.filled, num: true, cell: filled },
            {
              head: w.action,
              cell: ({ key, label }) => <restoreForm.Form visit={visit} thing={key} about={label[lang]} />,
            },
          ]}
        />
      </>
    ),
  });
}
