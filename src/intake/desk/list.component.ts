import { inLang, type Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { foldedText } from '#kit/base/text.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { sheetOf } from '#kit/lists/export.ts';
import { exportedColumns } from '#kit/lists/exported-columns.ts';
import { type BulkAction, type DataColumn, dataColumns, type List, type ListSheet } from '#kit/lists/list.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { textOf } from '#kit/lists/values.ts';
import {
  type AnswerSource,
  answerColumns,
  answerSheets,
  type SheetRow,
} from '#kit/questionnaire/reading/columns.ts';
import { distinct } from '#kit/questionnaire/reading/shown.ts';
import { completenessNames, completenessWords } from '../completeness/messages.ts';
import { type Completeness, completenessStates } from '../completeness/rules.ts';
import { deskExportNames, ownerExportNames } from './export-names.rules.ts';
import { deskWords } from './messages.ts';
import {
  type AnsweredCall,
  type Desk,
  type DeskList,
  type DeskStep,
  deskSteps,
  examinationPath,
} from './rules.ts';

const completenessMeanings = { unchecked: 'neutral', incomplete: 'waiting', complete: 'good' } as const;
const juryIds = {
  rank: 'rang-jury',
  mean: 'moyenne-jury',
  firstRank: 'rang-premier-tour',
  firstMean: 'moyenne-premier-tour',
  position: 'attente',
} as const;

interface Options {
  /** Whether the reader may read any application, and examine any. Needed when the rows are not an array. */
  readonly reads?: boolean;
  readonly examines?: boolean;
  /** For a list whose states already tell it. */
  readonly hidesCompleteness?: boolean;
}

/** The list with the desk's columns, sheets, zip and actions. The page, the exports and every bulk action must start from it. */
export function deskList<Row extends object>(
  { lang, viewer }: Visit,
  list: List<Row>,
  desk: Desk<Row>,
  options: Options = {},
): DeskList<Row> {
  const rows = typeof list.rows === 'function' ? [] : list.rows;
  const {
    reads = rows.some(desk.mayRead),
    examines = eachMandate(viewer).some((one) => rows.some((row) => desk.mayExamine(one, row))),
  } = options;
  const own = reads ? progressColumns(list, desk, lang, !examines || !!options.hidesCompleteness) : [];
  const exportNames = { ...deskExportNames, ...list.exportNames };
  const takenHeads = exportedColumns([...dataColumns(list), ...own], exportNames, lang).map(
    (one) => one.head,
  );
  const actions = deskSteps.map(
    (act): BulkAction => ({ path: examinationPath(list.path), act, label: stepName(act, lang) }),
  );
  const sheets = [...replySheets(list, desk, lang), ...(list.sheets ?? [])];
  const answersOf = searchedAnswers(desk.calls, lang);
  // It ties the lines of the other sheets to their row.
  const key = { type: 'text', id: 'identifiant', head: deskWords.key[lang], value: list.key } as const;
  return {
    ...list,
    desk,
    exportNames,
    columns: [
      ...list.columns,
      ...own,
      ...replyColumns(desk.calls, takenHeads, lang),
      sheets.length > 0 && { ...key, exportOnly: true, searchable: false },
    ],
    removableFilters: /^(completude$|reponse-)/,
    alsoSearched: (row) => `${list.alsoSearched?.(row) ?? ''} ${answersOf(row)}`,
    sheets,
    downloads: reads ? [{ path: `${list.path}.zip`, label: deskWords.attachments[lang] }] : [],
    actions: [...(examines ? actions : []), ...(list.actions ?? [])],
    notMerged: [...(list.notMerged ?? []), ...Object.values(juryIds)],
  };
}

export function stepName(step: DeskStep, lang: Lang): string {
  return (step === 'completude' ? completenessWords.check : deskWords.ask)[lang];
}

function progressColumns<Row>(
  list: List<Row>,
  desk: Desk<Row>,
  lang: Lang,
  hidesCompleteness: boolean,
): DataColumn<Row>[] {
  const w = inLang(deskWords, lang);
  const { jury, openRequests, waiting } = desk;
  const columns: DataColumn<Row>[] = [
    {
      type: 'choice',
      id: 'completude',
      head: completenessWords.completeness[lang],
      value: (row) => (desk.mayRead(row) ? desk.completeness(row) : null),
      choices: stateChoices(inLang(completenessNames, lang), completenessMeanings, completenessStates),
      filter: !hidesCompleteness,
      exportOnly: hidesCompleteness,
      searchable: false,
    },
  ];
  if (openRequests)
    columns.push({
      type: 'number',
      id: 'demandes',
      head: w.openRequests,
      value: openRequests,
      exportOnly: true,
    });
  for (const figure of jury ? (['rank', 'mean'] as const) : [])
    columns.push({
      type: 'number',
      id: juryIds[figure],
      head: w[figure],
      value: (row) => jury?.get(list.key(row))?.[figure] ?? null,
      summed: false,
    });
  if ([...(jury?.values() ?? [])].some((one) => one.firstRound))
    for (const [name, figure] of [
      ['firstRank', 'rank'],
      ['firstMean', 'mean'],
    ] as const)
      columns.push({
        type: 'number',
        id: juryIds[name],
        head: w[name],
        value: (row) => jury?.get(list.key(row))?.firstRound?.[figure] ?? null,
        summed: false,
      });
  if (waiting?.size)
    columns.push({
      type: 'number',
      id: juryIds.position,
      head: w.position,
      value: (row) => waiting.get(list.key(row)) ?? null,
      summed: false,
    });
  return columns;
}

/** What whoever decides on an application should know of its examination. */
export function deskWarnings(completeness: Completeness, openRequests: number, lang: Lang): string[] {
  return [
    ...(completeness === 'incomplete' ? [completenessNames.incomplete[lang]] : []),
    ...(openRequests > 0 ? [`${deskWords.openRequests[lang]} (${openRequests})`] : []),
  ];
}

function titled<Row>(calls: readonly AnsweredCall<Row>[], call: AnsweredCall<Row>, name: string): string {
  return calls.length > 1 ? `${call.title} – ${name}` : name;
}

function replyColumns<Row>(
  calls: readonly AnsweredCall<Row>[],
  takenHeads: readonly string[],
  lang: Lang,
): DataColumn<Row>[] {
  const columns = calls.flatMap((call) =>
    answerColumns(call.source, lang).map((one) => ({ ...one, head: titled(calls, call, one.head) })),
  );
  const heads = distinct([...takenHeads, ...columns.map((one) => one.head)]).slice(takenHeads.length);
  return columns.map((one, rank) => ({
    ...one,
    head: heads[rank] ?? one.head,
    exportOnly: true,
    filter: false,
    searchable: false,
  }));
}

/** Kept as long as the row's object, whose answers never change. */
const foldedAnswers = { fr: new WeakMap<object, string>(), en: new WeakMap<object, string>() };

function searchedAnswers<Row extends object>(
  calls: readonly AnsweredCall<Row>[],
  lang: Lang,
): (row: Row) => string {
  const textsOf = memoize((source: AnswerSource<Row>) =>
    answerColumns(source, lang).flatMap((one) =>
      one.type === 'text' || one.type === 'choice' || one.type === 'choices' ? [textOf(one)] : [],
    ),
  );
  return (row) => {
    const known = foldedAnswers[lang].get(row);
    if (known !== undefined) return known;
    const source = calls.find((one) => one.source.of(row) !== null)?.source;
    if (!source) return '';
    const folded = foldedText(
      textsOf(source)
        .map((text) => text(row) ?? '')
        .join(' '),
    );
    foldedAnswers[lang].set(row, folded);
    return folded;
  };
}

/** The first columns of a sheet whose lines each belong to an application. */
export function ownerColumns<Row>(
  list: Pick<List<Row>, 'key' | 'name'>,
  applicant: Desk<Row>['applicant'],
  lang: Lang,
): DataColumn<{ readonly owner: Row }>[] {
  const w = inLang(ownerExportNames, lang);
  return [
    { type: 'text', id: 'dossier', head: w.dossier, value: ({ owner }) => list.name(owner) },
    { type: 'text', id: 'candidat', head: w.candidat, value: ({ owner }) => applicant(owner) },
    { type: 'text', id: 'identifiant', head: w.identifiant, value: ({ owner }) => list.key(owner) },
  ];
}

function replySheets<Row>(list: List<Row>, { calls, applicant }: Desk<Row>, lang: Lang): ListSheet<Row>[] {
  const owners = ownerColumns(list, applicant, lang);
  return calls.flatMap((call) =>
    answerSheets(call.source, lang).map(({ key, title, columns, rowsOf }) => {
      const id = `${call.source.idPrefix ?? 'reponse'}-${key}`;
      return sheetOf<Row, SheetRow<Row>>({
        // A sheet's name is cut at 31 characters, so the call comes last.
        title: calls.length > 1 ? `${title} – ${call.title}` : title,
        details: [id, `${id}-depenses`, `${id}-ressources`],
        columns: [...owners, ...columns],
        lines: (rows) => rows.flatMap(rowsOf),
      });
    }),
  );
}
