// The recent changes, the line that follows a bulk action, and their undo.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { undoDays } from '#people/public.ts';
import { whoText } from '#register/actors/core/author.component.ts';
import { whoDecided } from '#register/actors/core/author.queries.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import { type CellPlace, withChange } from '#register/actors/fields/change.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { stillPublishedNotice } from '#register/observatory/open-data/still-published.page.tsx';
import { actingOf } from './change.actions.ts';
import { type ChangedCell, tablePath } from './change.rules.ts';
import { type Change, namesOf, readChanges } from './changes.queries.ts';
import { countsText, tableWords } from './messages.ts';
import { readTableFields } from './rows.queries.ts';
import { undoChange } from './undo.actions.ts';

interface Naming {
  readonly lang: Lang;
  readonly fields: readonly Field[];
  readonly names: ReadonlyMap<string, string>;
}

export function undoAddress(visit: Visit, changeId: string): string {
  return visit.href(`${tablePath}/annulation.json?modification=${changeId}`);
}

function placeText({ actorId, key }: CellPlace, { lang, fields, names }: Naming): string {
  const column = fields.find((field) => field.key === key)?.label[lang];
  return `${names.get(actorId) ?? '…'}${column ? ` (${column})` : ''}`;
}

function cellText(cell: ChangedCell, naming: Naming): string {
  const { lang, fields, names } = naming;
  const field = fields.find((one) => one.key === cell.key);
  if (!field || !names.has(cell.actorId)) return placeText(cell, naming);
  const text = (value: CellValue): string => field.show(value, lang).slice(0, 120) || tableWords.blank[lang];
  return `${placeText(cell, naming)}${lang === 'fr' ? ' :' : ':'} ${text(cell.before)} → ${text(cell.value)}`;
}

/** « 2 cellules modifiées. Colonne : Commune. » More than two columns are not named. */
function changeText({ counts, keys }: Change, fields: readonly Field[], lang: Lang): string {
  const text = countsText(counts, lang);
  const labels = fields.filter((field) => keys.includes(field.key)).map((field) => field.label[lang]);
  if (!counts.edited || labels.length === 0 || labels.length < keys.length || keys.length > 2) return text;
  return `${text} ${tableWords.changedColumns[lang](labels)}`;
}

export function skippedText({ skipped, skippedCount }: Change, naming: Naming): string {
  if (skippedCount === 0) return '';
  const w = inLang(tableWords, naming.lang);
  const more = skippedCount > skipped.length ? ` ${w.andMore(skippedCount - skipped.length)}` : '';
  return w.skipped(skipped.map((one) => placeText(one, naming)).join(', ') + more);
}

/** Says what the change in the address did, and offers to undo it. The undo returns to the table with this query, or to this profile. */
export async function changeNotice(
  visit: Visit,
  { query = '', slug = '' }: Partial<ReturnPlace> = {},
): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const id = visit.url.searchParams.get('modification');
  if (id === 'aucune') return <Notice kind="info" role="status" text={tableWords.nothingChanged[lang]} />;
  const [change] = id === null ? [] : await readChanges(ctx, id);
  if (!change) return null;
  const fields = await readTableFields(ctx);
  if (change.undoneAt) {
    const skipped = skippedText(change, {
      lang,
      fields,
      names: await namesOf(ctx, [change]),
    });
    const text = `${tableWords.undone[lang]} ${skipped}`;
    return <Notice kind={skipped ? 'warning' : 'success'} role="status" text={text} />;
  }
  // A profile has its own notice, and `keys` holds three columns at most.
  const mayHaveHidden = !slug && (change.keys.includes(visibilityKey) || change.keys.length > 2);
  return (
    <div data-change={undoAddress(visit, change.id)}>
      <Notice kind="success">
        <div class="row">
          <p>
            {slug && change.counts.edited ? tableWords.profileSaved[lang] : changeText(change, fields, lang)}
          </p>
          <undoForm.Form
            visit={visit}
            thing={{
              id: change.id,
              query,
              slug: change.counts.edited || change.cells[0]?.recordId ? slug : '',
            }}
          />
        </div>
      </Notice>
      {mayHaveHidden && (await stillPublishedNotice(visit, change.id))}
    </div>
  );
}

interface ReturnPlace {
  readonly query: string;
  readonly slug: string;
}

interface Undone extends ReturnPlace {
  readonly id: string;
}

/** POST /territoire/acteurs/annulation */
export const undoForm: DeclaredForm<Undone> = declareForm({
  load: async (visit: Visit): Promise<Undone> => {
    const form = await visit.form();
    const slug = /^[a-z0-9-]+$/.exec(form.text('profile'))?.[0] ?? '';
    return { id: form.text('change'), query: String(new URLSearchParams(form.text('list'))), slug };
  },
  form: ({ lang }, { id, query, slug }) => ({
    path: `${tablePath}/annulation`,
    hidden: { change: id, list: query, profile: slug },
    button: { label: tableWords.undo[lang], kind: 'secondary' },
  }),
  act: (visit, { id }) => undoChange(visit, id),
  refusals: {},
  back: (_, { id, query, slug }) =>
    withChange(slug ? `/acteurs/${slug}` : `${tablePath}${query && `?${query}`}`, id),
});

/** GET /territoire/acteurs/historique */
export const showHistory: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(tableWords, lang);
  const { organisationId } = actingOf(visit);
  const changes = await readChanges(ctx);
  const naming = { lang, fields: await readTableFields(ctx), names: await namesOf(ctx, changes) };
  const mandates = changes.flatMap((one) => [one.mandateId, one.undoneBy ?? one.mandateId]);
  const people = await whoDecided(ctx, mandates, organisationId);
  const who = (id: string | null): string =>
    people.get(id ?? '')?.name ?? whoText(people.get(id ?? ''), lang);
  const what = (change: Change): VNode => (
    <>
      {changeText(change, naming.fields, lang)}
      <ul class="change-cells">
        {change.cells.map((cell, rank) => (
          <li key={rank}>{cellText(cell, naming)}</li>
        ))}
        {change.cellCount > change.cells.length && <li>…</li>}
      </ul>
    </>
  );
  const undo = (one: Change): VNode | string =>
    one.undoneAt ? (
      `${w.undoneBy(who(one.undoneBy), formatInstant(one.undoneAt, lang))} ${skippedText(one, naming)}`
    ) : (
      <undoForm.Form
        visit={visit}
        thing={{ id: one.id, query: '', slug: '' }}
        about={countsText(one.counts, lang)}
      />
    );
  return page(visit, {
    title: w.history,
    crumbs: [{ path: tablePath, label: w.title }],
    heading: { lead: w.historyLead(undoDays) },
    body: (
      <PagedTable
        visit={visit}
        id="historique"
        caption={w.history}
        hideCaption
        empty={w.noHistory}
        rows={changes}
        columns={[
          { head: w.what, cell: what, text: true },
          { head: w.when, cell: (one) => formatInstant(one.at, lang) },
          { head: w.who, cell: (one) => who(one.mandateId) },
          { head: w.undo, cell: undo, text: true },
        ]}
      />
    ),
  });
};
