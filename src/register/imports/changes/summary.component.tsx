// The top of a preview: what changes, what is left out, and who left the list.

import type { VNode } from 'preact';
import { counted } from '#kit/base/grammar.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { FoldedRows, rowsInSight } from '#kit/imports/folded-rows.tsx';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { PageLinks } from '#kit/ui/paged.tsx';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { contentText } from '#register/actors/actors/values.component.tsx';
import { factWords } from '#register/actors/company-facts/messages.ts';
import { ActorLink } from '#register/actors/core/actor-link.component.tsx';
import { outwardNames } from '#register/actors/links/links.rules.ts';
import {
  isAcceptable,
  isAlert,
  isFault,
  isNotLocal,
  type RowCode,
  type RowRemark,
} from '#register/actors/model/import-row.rules.ts';
import { tablePath } from '#register/team-table/table/change.rules.ts';
import { nameInRow } from '../detail.component.tsx';
import type { ImportNow, ImportRow, Judged } from '../queries.ts';
import { figureText, remarkText } from '../remarks.component.tsx';
import type { Departures } from './same-list.queries.ts';
import { summaryWords } from './summary.messages.ts';
import type { RemarkCount, RemarkedRow } from './summary.queries.ts';

function isPrivate({ code }: RowRemark): boolean {
  return ['OWN_VALUE', 'CONTACT', 'MAIL_REFUSED'].includes(code);
}

/** The name, the column, the old value and the new one. Replaced values come first, then added ones, then the team's own cells. */
function orderedChanges(rows: readonly ImportRow[], { columns }: Judged, lang: Lang): string[][] {
  const cellsOf = (some: readonly ImportRow[]): string[][] =>
    some.flatMap((row) =>
      visibleChanges(row, columns, lang).map((cell) => [
        nameInRow(row.cells, columns).slice(0, 200),
        ...cell,
      ]),
    );
  const replaces = ([, , before, after]: readonly string[]): boolean =>
    Boolean(before) && !after?.startsWith('+ ');
  const shown = cellsOf(
    rows.map((row) => ({ ...row, remarks: row.remarks.filter((one) => !isPrivate(one)) })),
  );
  const own = cellsOf(
    rows.map((row) => ({ ...row, changes: [], links: [], remarks: row.remarks.filter(isPrivate) })),
  );
  return [shown, own].flatMap((cells) => cells.toSorted((a, b) => Number(replaces(b)) - Number(replaces(a))));
}

/** The column, the old value and the new one, for each cell of a row that will show another value. */
function visibleChanges(
  { cells, changes, remarks, links }: ImportRow,
  columns: Judged['columns'],
  lang: Lang,
): (readonly string[])[] {
  const values = changes
    .filter(({ kind }) => kind !== 'beside' && kind !== 'confirms')
    .map(({ field, kind, before, after, held = before === null ? [] : [before] }) => [
      actorFieldNames[field][lang],
      [...new Set(held.map((content) => contentText(field, content, lang)))].join(' ; ').slice(0, 300),
      `${kind === 'added' ? '+ ' : ''}${contentText(field, after, lang).slice(0, 300)}`,
    ]);
  const others = remarks.flatMap(({ code, edit, stored, replaced, superseded, column, shown, text = '' }) => {
    if (superseded?.linkType) return [[outwardNames[superseded.linkType][lang], text, '']];
    if (superseded && replaced)
      return [[text, figureText(replaced, lang), cells[superseded.column ?? -1] ?? '']];
    if (superseded?.gone)
      return superseded.gone.map(([field, content]) => [
        actorFieldNames[field][lang],
        contentText(field, content, lang).slice(0, 300),
        '',
      ]);
    if (edit) return [[...edit.shown[lang]]];
    if (code === 'MAIL_REFUSED') return [[summaryWords.contact[lang], '', refusalWords.field[lang]]];
    if (code === 'CONTACT') return [[summaryWords.contact[lang], '', text || summaryWords.onProfile[lang]]];
    if (code !== 'OWN_VALUE' && code !== 'FIGURE_ADDED' && code !== 'FIGURE_CONFIDENTIAL') return [];
    const name = columns.find(({ index }) => index === column)?.heading;
    // A row that an earlier release read has its text alone.
    if (name === undefined) return [shown ?? ['', replaced ? figureText(replaced, lang) : '', text]];
    const heading = code === 'FIGURE_CONFIDENTIAL' ? `${name} (${factWords.confidential[lang]})` : name;
    const after = stored ? figureText(stored, lang) : (cells[column ?? -1] ?? '').slice(0, 300);
    return [[heading, replaced ? figureText(replaced, lang) : '', after]];
  });
  return [
    ...values,
    ...others,
    ...links.map(({ type, name }) => [outwardNames[type][lang], '', `+ ${name}`]),
  ];
}

interface ChangesProps {
  readonly visit: Visit;
  readonly one: ImportNow;
  readonly path: string;
  readonly judged: Judged;
  /** One page of those that change something which is shown. */
  readonly rows: readonly ImportRow[];
  readonly page: number;
  readonly pages: number;
}

export function Changes({ visit, one, path, judged, rows, page, pages }: ChangesProps): VNode {
  const w = inLang(summaryWords, visit.lang);
  const cells = orderedChanges(rows, judged, visit.lang);
  const { updated } = judged.counts;
  const table = (id: string, caption: string, some: typeof cells): VNode => (
    <DataTable
      id={id}
      caption={caption}
      hideCaption={id !== 'changes'}
      dense
      rows={some}
      columns={[
        { head: w.organisation, cell: ([name]) => <bdi>{name}</bdi> },
        { head: w.column, cell: ([, column]) => <bdi>{column}</bdi> },
        { head: w.before, text: true, cell: ([, , before]) => <bdi>{before || '–'}</bdi> },
        {
          head: w.after,
          text: true,
          cell: ([, , , after]) => (after ? <bdi>{after}</bdi> : <em>{w.cleared}</em>),
        },
      ]}
    />
  );
  const more = pages > 1 && (
    <>
      <PageLinks
        visit={visit}
        label={w.otherChanges}
        address={(to) => `${path}?changements=${to}#changes`}
        page={page}
        pages={pages}
      />
      <p>
        <a href={visit.href(`${path}?voir=updated#lignes`)}>{w.more(updated)}</a>
      </p>
    </>
  );
  return (
    <>
      {table('changes', one.state === 'draft' ? w.willChange : w.changed, cells.slice(0, rowsInSight))}
      {cells.length > rowsInSight ? (
        <FoldedRows title={w.otherChanges} isOpen={visit.url.searchParams.has('changements')}>
          {table('other-changes', w.otherChanges, cells.slice(rowsInSight))}
          {more}
        </FoldedRows>
      ) : (
        more
      )}
    </>
  );
}

const droppedCodes =
  /_(?:UNREAD|UNKNOWN|UNRESOLVED|AMBIGUOUS|WRONG|TOO_LONG|TOO_FINE|REVERSED|UNPLACED|PLACEHOLDER)$|^(?:CELL_KEPT|TYPED_KEPT|CONFIDENTIAL_KEPT|RAISED_ZERO|FIGURE_BESIDE|FIGURE_REMOVED|CELL_READ_ONLY|PROFILE_MERGED|NOT_CALCULATED|TWO_IDENTIFIERS|DATE_SHORT_YEAR|SUMMARY_HAS_CONTACT|WEBSITE_OF_LISTING|COMMUNE_CODE_DIFFERS|LINK_TO_ITSELF|LINK_REMOVED|SIREN_(?:LENGTH|NOT_A_NUMBER|ROUNDED|IS_RNA|DIFFERS_FROM_SIRET))$/;
const warningCodes: readonly RowCode[] = [
  'MOVES_OUTSIDE',
  'LOCAL_TOWN_KEPT',
  'SUMMARY_SHORTENED',
  'CELL_CONFLICT',
  'CONTACT_REPLACED',
  'MAIN_CONTACT_CHANGED',
  'MAIN_CONTACT_KEPT',
  'FIGURE_CONFIDENTIAL',
  'STAYS_PUBLIC',
  'VERSION_MISSING',
  'FIGURE_IN_WORDS',
];

function isDropped(code: RowCode): boolean {
  // Those rows are counted under their own heading.
  if (isNotLocal(code)) return false;
  return isFault({ code }) || isAlert({ code }) || droppedCodes.test(code);
}

/** The remarks of an import that make a row worth checking. */
export function doubtfulCodes(remarks: readonly RemarkCount[]): RowCode[] {
  return remarks.map(({ code }) => code).filter((code) => isDropped(code) || warningCodes.includes(code));
}

interface DroppedProps {
  readonly lang: Lang;
  readonly remarks: readonly RemarkCount[];
  readonly named: readonly RemarkedRow[];
  /** How many values are stored without being shown. */
  readonly hidden: number;
  readonly isDraft: boolean;
}

export function Dropped({ lang, remarks, named, hidden, isDraft }: DroppedProps): VNode {
  const w = inLang(summaryWords, lang);
  const said = ({ code, rows, text }: RemarkCount): string => {
    const first = named.filter((row) => row.code === code).map(({ name, line }) => w.namedRow(name, line));
    const places = first.join(lang === 'fr' ? '\u00a0; ' : '; ') + (rows > first.length ? '…' : '');
    return `${w.rows(rows)}${remarkText({ code, text: text ?? undefined }, lang)} (${places})`;
  };
  const dropped = [
    ...remarks
      .filter(({ code }) => isDropped(code))
      .map((one) => said(one) + (isDraft && isAcceptable([{ code: one.code }]) ? w.unlessTicked : '')),
    ...(hidden > 0 ? [w.notShown(hidden)] : []),
  ];
  const warnings = remarks.filter(({ code }) => warningCodes.includes(code)).map(said);
  const list = (title: string, lines: readonly string[]): VNode | false =>
    lines.length > 0 && (
      <>
        <h3>{title}</h3>
        <ul>
          {lines.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </>
    );
  return (
    <>
      {list(w.toCheck, warnings)}
      {list(w.dropped, dropped)}
    </>
  );
}

export function Left({ visit, left }: { visit: Visit; left: Departures | null }): VNode | null {
  if (left === null) return null;
  const w = inLang(summaryWords, visit.lang);
  const { actors } = left;
  const selection = `${tablePath}/selection/archivage?ligne=${actors.map(({ rank }) => rank).join('_')}`;
  return (
    <section class="stack" aria-labelledby="left">
      <h2 id="left">{w.left}</h2>
      <p>{w.leftLead(left.number)}</p>
      <FoldedRows
        title={counted(actors.length, visit.lang, 'organisation')}
        isOpen={actors.length <= rowsInSight}
      >
        <ul class="row">
          {actors.map(({ slug, name }) => (
            <li key={slug}>
              <ActorLink visit={visit} actor={{ slug, name }} />
            </li>
          ))}
        </ul>
      </FoldedRows>
      <p>
        <a class="button" data-kind="secondary" href={visit.href(selection)}>
          {w.archive(actors.length)}
        </a>
      </p>
    </section>
  );
}
