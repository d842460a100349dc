// The inbox's two lists: the items to decide, and the decisions that can be undone.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { DataColumn, List } from '#kit/lists/list.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { undoDays } from '#people/public.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import { namesOfAuthors } from './decide.page.ts';
import { type Decision, inboxPath, type OriginId } from './decision.rules.ts';
import { inboxExportNames } from './export-names.rules.ts';
import { inboxWords, originNames, verdictNames } from './messages.ts';
import { type Entry, readEntries } from './origins.page.ts';
import { readDecisions } from './queries.ts';

export const selectionPath = `${inboxPath}/selection`;

export const views = { waiting: '', aside: 'de-cote', handled: 'traites' } as const;
export type View = keyof typeof views;

export function viewOf({ url }: Visit): View {
  const asked = url.searchParams.get('vue');
  return asked === views.aside ? 'aside' : asked === views.handled ? 'handled' : 'waiting';
}

export type InboxList<Row> = List<Row> & { readonly rows: readonly Row[] };

function originColumn<Row>(lang: Lang, value: (row: Row) => OriginId): DataColumn<Row> {
  const choices = choicesOf(inLang(originNames, lang));
  return {
    id: 'origine',
    head: inboxWords.origin[lang],
    type: 'choice',
    filter: true,
    searchable: false,
    choices,
    value,
  };
}

export async function entryList(visit: Visit): Promise<InboxList<Entry>> {
  const { ctx, lang } = visit;
  actingOf(visit);
  const w = inLang(inboxWords, lang);
  const isAside = viewOf(visit) === 'aside';
  const rows = (await readEntries(ctx, lang)).filter((one) => Boolean(one.isAside) === isAside);
  const kinds = [
    ...new Map(rows.flatMap(({ kind }) => (kind ? [[kind.value, kind] as const] : []))).values(),
  ];
  return {
    path: inboxPath,
    title: w.title,
    fileName: 'a-traiter',
    exportNames: inboxExportNames,
    count: w.count,
    rows,
    keptParameters: ['vue'],
    keptValues: { vue: { label: w.title, accepts: (value) => Object.values<string>(views).includes(value) } },
    opensWhole: true,
    key: (row) => row.key,
    name: (row) => `${row.name}, ${originNames[row.origin.id][lang]}`,
    columns: [
      { id: 'organisation', head: w.organisation, type: 'text', value: (row) => row.name },
      originColumn(lang, (row) => row.origin.id),
      { id: 'objet', head: w.subject, type: 'text', searchable: false, value: (row) => row.subject },
      {
        id: 'type',
        head: w.kind,
        type: 'choice',
        filter: true,
        exportOnly: true,
        searchable: false,
        choices: kinds,
        choicesFromRows: true,
        value: (row) => row.kind?.value ?? null,
      },
      { id: 'siren', head: 'SIREN', type: 'text', exportOnly: true, value: (row) => row.siren ?? null },
      { id: 'auteur', head: w.from, type: 'text', searchable: false, value: (row) => row.from },
      { id: 'date', head: w.day, type: 'date', value: (row) => row.day },
    ],
    empty: isAside ? { title: w.emptyAside, text: w.emptyAsideHint } : { title: w.empty, text: w.emptyHint },
    actions: [{ path: selectionPath, label: w.decide }],
  };
}

/** « Lezia », or « 120 éléments (Lezia, Thau Aqua, Bioxa…) ». */
export function decidedText(decisions: readonly Decision[], lang: Lang): string {
  const count = decisions.reduce((sum, one) => sum + one.count, 0);
  const names = [...new Set(decisions.toReversed().flatMap((one) => one.names))];
  const some = names.slice(0, 3).join(', ') + (names.length > 3 ? '…' : '');
  return count === 1 ? some : `${inboxWords.count[lang](count)} (${some})`;
}

export async function decisionList(visit: Visit): Promise<InboxList<Decision>> {
  const { ctx, lang } = visit;
  actingOf(visit);
  const w = inLang(inboxWords, lang);
  const rows = await readDecisions(ctx);
  const name = (row: Decision): string => decidedText([row], lang);
  return {
    path: inboxPath,
    title: w.handled,
    fileName: 'decisions',
    exportNames: inboxExportNames,
    count: w.count,
    rows,
    keptParameters: ['vue'],
    opensWhole: true,
    key: (row) => row.id,
    name,
    columns: [
      {
        id: 'organisation',
        head: w.organisation,
        type: 'text',
        value: (row) => row.names.join(', '),
        cell: name,
      },
      originColumn(lang, (row) => row.origin),
      {
        id: 'objet',
        head: w.subject,
        type: 'text',
        value: (row) => (row.count === 1 ? row.subject[lang] : null),
      },
      {
        id: 'etat',
        head: w.decision,
        type: 'choice',
        filter: true,
        choices: stateChoices(inLang(verdictNames, lang), {
          accepted: 'good',
          amended: 'good',
          refused: 'failed',
          undone: 'neutral',
        }),
        value: (row) => (row.undoneAt ? 'undone' : row.verdict),
      },
      { id: 'motif', head: w.reason, type: 'text', exportOnly: true, value: (row) => row.reason || null },
      { id: 'par', head: w.decidedBy, type: 'text', value: await namesOfAuthors(visit, rows) },
      { id: 'date', head: w.day, type: 'date', value: (row) => civilDay(row.at) },
    ],
    empty: { title: w.emptyHandled, text: w.emptyHandledHint(undoDays) },
    actions: [{ path: selectionPath, label: w.undoSelection }],
  };
}

/** For the exports, which read a row only through its own list's columns. */
export async function inboxList(visit: Visit): Promise<List<unknown>> {
  return (await (viewOf(visit) === 'handled' ? decisionList(visit) : entryList(visit))) as List<unknown>;
}
