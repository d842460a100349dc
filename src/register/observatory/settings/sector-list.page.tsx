// The territory's own sectors, on the page of the taxonomy: search, selection, and what can be done to one.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { type Choice, SelectField, TextField } from '#kit/forms/fields.tsx';
import { untouched } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { sectorLabel } from '#register/actors/actors/subdomains.queries.ts';
import { addressOf, everyActor } from '#register/actors/model/filters.rules.ts';
import { noParent } from '#register/actors/model/subdomain.rules.ts';
import { isDomain } from '#register/actors/model/taxonomy.rules.ts';
import { readSectorList, type SectorList, type SectorRow } from './sector-list.queries.ts';
import type { SectorMove } from './sector-moves.rules.ts';
import { sectorListWords, taxonomyWords, termRefusals } from './taxonomy.messages.ts';
import { moveSectors, restoreSectors } from './terms.actions.ts';
import { parentChoices, taxonomyPath } from './terms.page.tsx';

interface Props {
  readonly visit: Visit;
  readonly list: SectorList;
}

const anchor = 'own-sectors';
const pageSize = 25;

function loadList({ ctx, url }: Visit): Promise<SectorList> {
  return readSectorList(ctx, url.searchParams);
}

/** The list's own address, with its filter and its page. */
function listPath({ url }: Visit): string {
  const kept = [...url.searchParams].filter(([name]) => ['q', 'afficher', 'page'].includes(name));
  return kept.length === 0 ? taxonomyPath : `${taxonomyPath}?${new URLSearchParams(kept)}`;
}

function moveText(move: SectorMove, { names }: SectorList, lang: Lang): string {
  const w = inLang(sectorListWords, lang);
  if (move.kind === 'delete') return w.delete;
  if (move.kind === 'merge') return `${w.merge} ${names.get(move.into)?.[lang]}`;
  return move.parent === noParent ? w.detach : `${w.refile} ${names.get(move.parent)?.[lang]}`;
}

function moveChoices({ rows, names }: SectorList, lang: Lang): Choice[] {
  const w = inLang(sectorListWords, lang);
  const parents = parentChoices(lang).filter(({ value }) => isDomain(value));
  const own = [...names]
    .filter(([code]) => !isDomain(code))
    .map(([value, name]) => ({ value, label: name[lang] }));
  const as = (kind: 'merge' | 'refile', group: string, choices: readonly Choice[]): Choice[] =>
    choices.map(({ value, label }) => ({ value: `${kind}:${value}`, label: `${w[kind]} ${label}`, group }));
  return [
    ...(rows.some((one) => one.suggestion) ? [{ value: 'suggested', label: w.suggested }] : []),
    { value: 'delete', label: w.delete },
    { value: `refile:${noParent}`, label: w.detach },
    { value: 'back', label: w.back },
    ...as('refile', w.refile, parents),
    ...as('merge', w.merge, parents),
    ...as('merge', w.title, own),
  ];
}

/** `ticked` is null for a reader who may change nothing. */
function SectorTable({ visit, list, ticked }: Props & { readonly ticked: readonly string[] | null }): VNode {
  const { lang } = visit;
  const w = inLang(sectorListWords, lang);
  const { rows, links } = paged(visit, list.rows, { label: w.title, size: pageSize, anchor });
  const directory = (code: string): string =>
    visit.href(addressOf('/acteurs', { filters: { ...everyActor, domain: [code] } }));
  return (
    <div class="stack">
      <DataTable
        caption={w.title}
        hideCaption
        dense
        scroll
        rows={rows}
        empty={w.noMatch}
        selection={
          ticked !== null && {
            head: w.select,
            cell: (one) => (
              <input
                type="checkbox"
                name="sector"
                value={one.id}
                checked={ticked.includes(one.id)}
                aria-label={sectorLabel(one)[lang]}
              />
            ),
          }
        }
        columns={[
          {
            head: taxonomyWords.name[lang],
            cell: (one) =>
              ticked ? (
                <a href={visit.href(`${taxonomyPath}/${one.id}`)}>{sectorLabel(one)[lang]}</a>
              ) : (
                sectorLabel(one)[lang]
              ),
          },
          { head: w.parent, cell: ({ domain }) => list.names.get(domain)?.[lang] ?? w.noParent },
          rows.some((one) => one.definitionFr || one.definitionEn) && {
            head: taxonomyWords.definition[lang],
            text: true,
            cell: (one) => (lang === 'fr' ? one.definitionFr : one.definitionEn),
          },
          ticked !== null &&
            rows.some((one) => one.suggestion) && {
              head: w.suggestion,
              cell: ({ suggestion }) => suggestion && moveText(suggestion, list, lang),
            },
          {
            head: taxonomyWords.actors[lang],
            num: true,
            cell: ({ code, count }) =>
              count === 0 ? '0' : <a href={directory(code)}>{formatNumber(count, lang)}</a>,
          },
        ]}
      />
      {links}
    </div>
  );
}

/** The boxes are drawn in the table's rows. */
function tableField(visit: Visit, list: SectorList): FormField<readonly SectorRow[] | null> {
  const label = sectorListWords.select[visit.lang];
  const { parts } = ask
    .several(label, list.all, (one) => ({ value: one.id, label: sectorLabel(one)[visit.lang] }))
    .codes({ default: 'SECTOR_GONE' })
    .optional();
  return new FormField({
    ...parts,
    questions: (name, lang) => [
      {
        kind: 'custom',
        name,
        label,
        questions: parts.questions(name, lang),
        draw: ({ state }) => (
          <SectorTable visit={visit} list={list} ticked={state.values[name]?.split('\n') ?? []} />
        ),
      },
    ],
  });
}

export const moveForm: DeclaredForm<SectorList> = fieldForm({
  load: loadList,
  fields: (visit: Visit, list: SectorList) => {
    const w = inLang(sectorListWords, visit.lang);
    return {
      sector: tableField(visit, list),
      all: ask.tick(w.selectAll(list.rows.length)),
      move: ask.one(w.action, moveChoices(list, visit.lang), (choice) => choice, { kind: 'picker' }),
    };
  },
  form: (visit) => ({
    path: listPath(visit),
    hidden: { act: 'move' },
    button: { label: sectorListWords.apply[visit.lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { rows }, { values, key }) =>
    moveSectors(
      { ctx, viewer, once: key },
      (values.all ? rows : (values.sector ?? [])).map(({ id }) => id),
      values.move.value,
    ),
  refusals: termRefusals,
  faultFields: { PARENT_UNKNOWN: 'move', NOTHING_TO_CHANGE: 'move' },
  back: listPath,
});

export const restoreForm: DeclaredForm<SectorList> = fieldForm({
  load: loadList,
  fields: ({ lang }: Visit, { restorable, names }: SectorList) => {
    const w = inLang(sectorListWords, lang);
    return {
      restored: ask.several(w.toRestore, restorable, ({ id, label, into }) => ({
        value: id,
        label: `${label[lang]} (${into === '' ? w.deleted : `${w.mergedInto} ${names.get(into)?.[lang]}`})`,
      })),
    };
  },
  form: ({ lang }) => ({
    path: taxonomyPath,
    hidden: { act: 'restore' },
    folded: sectorListWords.former[lang],
    button: { label: sectorListWords.restore[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, _, { values, key }) =>
    restoreSectors(
      { ctx, viewer, once: key },
      values.restored.map(({ id }) => id),
    ),
  refusals: termRefusals,
  back: () => taxonomyPath,
});

function SectorFilter({ visit, list, keeps }: Props & { readonly keeps: boolean }): VNode {
  const w = inLang(sectorListWords, visit.lang);
  const { q, afficher } = list.filter;
  const choices = [
    { value: '', label: w.all },
    { value: 'rares', label: w.rare },
    ...(keeps ? [{ value: 'suggestions', label: w.withSuggestion }] : []),
    ...parentChoices(visit.lang).filter(
      ({ value }) => value === afficher || list.all.some((one) => one.domain === value),
    ),
  ];
  const field = { state: untouched, sentences: {} };
  return (
    <form class="import-values" method="get" action={visit.href(taxonomyPath)}>
      <TextField {...field} name="q" label={w.search} value={q} />
      <SelectField {...field} name="afficher" label={w.show} value={afficher} choices={choices} />
      <div>
        <button class="button" data-kind="secondary" type="submit">
          {w.filter}
        </button>
      </div>
    </form>
  );
}

export function OwnSectorList({ visit, list, keeps }: Props & { readonly keeps: boolean }): VNode | null {
  const w = inLang(sectorListWords, visit.lang);
  const mayRestore = keeps && list.restorable.length > 0;
  if (list.all.length === 0 && !mayRestore) return null;
  return (
    <section class="stack">
      <h2 id={anchor}>{w.title}</h2>
      {keeps && <p>{w.lead}</p>}
      {(list.all.length > 10 || list.rows.length < list.all.length) && (
        <SectorFilter visit={visit} list={list} keeps={keeps} />
      )}
      {keeps && list.rows.length > 0 ? (
        <moveForm.Form visit={visit} thing={list} />
      ) : (
        <SectorTable visit={visit} list={list} ticked={null} />
      )}
      {mayRestore && <restoreForm.Form visit={visit} thing={list} />}
    </section>
  );
}
