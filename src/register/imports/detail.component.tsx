import { Mark } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatBytes, formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { choiceWords } from '#kit/imports/messages.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { datePhrase } from '#register/actors/core/date-phrase.rules.ts';
import { unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import { relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import { siteWords } from '#register/actors/links/messages.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { type DifferenceKind, type Outcome, outcomes } from '#register/actors/model/import-plan.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { SourceLine } from '#register/actors/sources/citation.component.tsx';
import { importWords } from '#register/actors/sources/messages.ts';
import { formatSiret } from '#sirene/public.ts';
import { summaryWords } from './changes/summary.messages.ts';
import { withoutAssumedSize } from './kinds/plan.rules.ts';
import type { ImportNow, ImportRow } from './queries.ts';
import { ChangeList, RemarkList } from './remarks.component.tsx';
import { differenceCounts, linkKindNames, outcomeNames, rowSourceWords } from './rows.messages.ts';
import { importStepsWords } from './steps.messages.ts';

/** Where the list comes from, and which file it was. */
export function ImportSource({ visit, one }: { visit: Visit; one: ImportNow }) {
  const { lang } = visit;
  const w = inLang(importWords, lang);
  const { readOn, mark, ...source } = one.source;
  const filtered = one.judged?.columns.find((column) => column.keep);
  return (
    <dl class="facts">
      <Fact term={w.colSource}>
        <Mark visit={{ lang }} mark={mark} />{' '}
        <SourceLine source={{ ...source, slug: '', consulted: readOn }} lang={lang} />
      </Fact>
      <Fact term={w.colFile}>
        <bdi>{one.fileName}</bdi> <small class="muted">{formatBytes(one.fileBytes, lang)}</small>{' '}
        <Fingerprint lang={lang} sha256={one.fileSha256} />
      </Fact>
      {filtered && (
        <Fact term={importStepsWords.filtered[lang]}>
          <bdi>{filtered.heading}</bdi> = <bdi>{filtered.keep}</bdi>
        </Fact>
      )}
    </dl>
  );
}

type OutcomeLinksProps = {
  visit: Visit;
  path: string;
  counts: Readonly<Record<Outcome, number>>;
  /** Null unless the reader asked for its rows. */
  chosen: Outcome | null;
  /** How many updated rows change nothing that shows. */
  unseen: number;
};

/** How many rows have each outcome, each leading to its rows: together they are all the rows of the sheet. */
export function OutcomeLinks({ visit, path, counts, chosen, unseen }: OutcomeLinksProps) {
  const said = (outcome: Outcome) =>
    `${outcomeNames[outcome][visit.lang]} (${formatNumber(counts[outcome], visit.lang)})`;
  return (
    <ul class="row">
      {outcomes.map((outcome) => (
        <li key={outcome}>
          {outcome === chosen ? (
            <strong aria-current="true">{said(outcome)}</strong>
          ) : counts[outcome] === 0 ? (
            <span class="muted">{said(outcome)}</span>
          ) : (
            <a href={visit.href(`${path}?voir=${outcome}#lignes`)}>{said(outcome)}</a>
          )}
          {outcome === 'updated' && unseen > 0 && `, ${summaryWords.unseen[visit.lang](unseen)}`}
        </li>
      ))}
    </ul>
  );
}

const effects = ['new', 'added', 'shown', 'beside', 'confirms'] as const satisfies readonly DifferenceKind[];

/** How many values come, by what each does to what is shown. */
export function ChangeCounts({
  visit,
  counts,
}: {
  visit: Visit;
  counts: ReadonlyMap<DifferenceKind, number>;
}) {
  const w = inLang(importStepsWords, visit.lang);
  if (counts.size === 0) return null;
  const said = effects.flatMap((kind) => {
    const count = counts.get(kind) ?? 0;
    return count === 0 ? [] : [differenceCounts[kind][visit.lang](count, formatNumber(count, visit.lang))];
  });
  return (
    <p>
      {w.valuesTitle}
      {visit.lang === 'fr' ? ' : ' : ': '}
      {said.join(', ')}.
    </p>
  );
}

/** The links that a row brings, and the source that it cites for them and for the rest. */
export function LinkList({
  visit,
  row,
}: {
  visit: Visit;
  row: Pick<ImportRow, 'links' | 'site' | 'source'>;
}) {
  const { lang } = visit;
  const colon = lang === 'fr' ? ' : ' : ': ';
  return (
    <>
      {row.links.length > 0 && (
        <ul>
          {row.links.map(({ type, name, fromDate, untilDate, kind }) => (
            <li key={`${type} ${name} ${fromDate}`}>
              {relationTypes[type].outward[lang]}
              {colon}
              <bdi>{name}</bdi>, {datePhrase(type, fromDate, untilDate, lang)}{' '}
              <small class="muted">({linkKindNames[kind][lang]})</small>
            </li>
          ))}
        </ul>
      )}
      {row.site !== null && (
        <p>
          {siteWords.place[lang]}
          {colon}
          {formatSiret(row.site.siret)}
          {row.site.commune !== null && `, ${row.site.commune.name}`}{' '}
          <small class="muted">({siteWords.newPlace[lang]})</small>
        </p>
      )}
      {row.source !== null && (
        <p>
          <small class="muted">
            {rowSourceWords.cites[lang]}
            {colon}
            <bdi>{row.source.title}</bdi>, {row.source.mark}
          </small>
        </p>
      )}
    </>
  );
}

type RowsProps = {
  visit: Visit;
  outcome: Outcome | 'doubtful';
  columns: readonly MappedColumn[];
  rows: readonly ImportRow[];
};

/** The name that a row gives, as it stands in the file. */
export function nameInRow(cells: readonly string[], columns: readonly MappedColumn[]): string {
  return cells[columns.find((column) => column.field === 'name')?.index ?? -1] ?? '';
}

export function rowsTitle(outcome: RowsProps['outcome'], lang: Lang): string {
  return (outcome === 'doubtful' ? summaryWords.doubtful : outcomeNames[outcome])[lang];
}

function isShownAsChange({ edit, own }: RowRemark): boolean {
  return edit !== undefined || own?.value === unknownSizeKind.code;
}

/** The rows that share one outcome: their line, their name, what was noticed, what changes. */
export function ImportRows({ visit, outcome, columns, rows }: RowsProps) {
  const w = inLang(importStepsWords, visit.lang);
  if (rows.length === 0) return <p>{w.noRow}</p>;
  const changes = outcome === 'created' || outcome === 'updated';
  return (
    <DataTable
      id="rows"
      caption={rowsTitle(outcome, visit.lang)}
      hideCaption
      dense
      rows={rows}
      columns={[
        {
          head: w.line,
          cell: (row) => (
            <span class="nowrap">
              {w.line} {formatNumber(row.line, visit.lang)}
            </span>
          ),
        },
        { head: w.name, cell: (row) => <RowName visit={visit} row={row} columns={columns} /> },
        changes && {
          head: w.changes,
          cell: (row) => (
            <>
              <RemarkList visit={visit} remarks={row.remarks.filter(({ edit }) => edit)} />
              {(row.changes.length > 0 ||
                (row.links.length === 0 && row.site === null && !row.remarks.some(({ edit }) => edit))) && (
                <ChangeList visit={visit} changes={withoutAssumedSize(row)} />
              )}
              <LinkList visit={visit} row={row} />
            </>
          ),
        },
        {
          head: w.remarks,
          cell: (row) =>
            row.remarks.every(isShownAsChange) ? (
              <span class="muted">–</span>
            ) : (
              <RemarkList visit={visit} remarks={row.remarks.filter((one) => !isShownAsChange(one))} />
            ),
        },
      ]}
    />
  );
}

function RowName({
  visit,
  row,
  columns,
}: {
  visit: Visit;
  row: ImportRow;
  columns: readonly MappedColumn[];
}) {
  const name = nameInRow(row.cells, columns).slice(0, 200);
  if (name === '') return <span class="unknown">{choiceWords.noSample[visit.lang]}</span>;
  if (row.slug === null) return <bdi>{name}</bdi>;
  return (
    <a href={visit.href(`/acteurs/${row.slug}`)}>
      <bdi>{name}</bdi>
    </a>
  );
}
