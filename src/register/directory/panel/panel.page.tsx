// An organisation beside a list, and the same blocks for its own page.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Panel } from '#kit/lists/list.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { closureText } from '#register/actors/core/closed-tag.component.tsx';
import { countingKey } from '#register/actors/core/counting.rules.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { latestHeadcount } from '#register/actors/figures/data/latest-headcount.rules.ts';
import { declaredStageKey } from '#register/actors/figures/data/stage.rules.ts';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { teamOnlyNotice } from '#register/observatory/open-data/still-published.page.tsx';
import { currentYear, readActors, readTableYears } from '#register/team-table/table/rows.queries.ts';
import type { BlockProps } from './block.component.tsx';
import { ContactsBlock } from './contacts.page.tsx';
import { duesBlock } from './dues.page.tsx';
import { FieldsBlock } from './fields.page.tsx';
import { historyBlock } from './history.page.tsx';
import { RecordMenu } from './menu.component.tsx';
import { historyWords, panelWords } from './messages.ts';
import { needsBlock } from './needs.page.tsx';
import { NotesBlock } from './notes.page.tsx';
import { RecordNotice } from './notice.page.tsx';
import { findProfiles, type Which } from './queries.ts';
import { type HistorySource, readTeamRecord, type TeamRecord } from './record.component.ts';

export type HistorySources = readonly HistorySource[];

/** Null for anybody outside the territory's team, and for an organisation that it does not list. */
export async function findTeamRecord(visit: Visit, which: Which): Promise<TeamRecord | null> {
  const profiles = visit.ctx.territory && isTeam(visit) ? await findProfiles(visit.ctx, which) : null;
  return profiles ? readTeamRecord(visit, profiles) : null;
}

interface Blocks {
  /** The note box, follow-ups, contacts, dues and values. */
  readonly details: VNode;
  readonly history: VNode;
}

export async function teamBlocks(
  props: BlockProps,
  shown: { readonly title: string; readonly fields: readonly Field[] },
  sources: HistorySources,
): Promise<Blocks> {
  const { visit, record, level } = props;
  const keys = shown.fields.map((field) => field.key);
  const [[stored], dues, needs, history] = await Promise.all([
    readActors(visit.ctx, { ids: [record.id] }, keys),
    duesBlock(props),
    needsBlock(props),
    historyBlock(props, sources),
  ]);
  const details = (
    <>
      <NotesBlock {...props} />
      <ContactsBlock {...props} />
      {dues}
      {needs}
      <FieldsBlock {...shown} visit={visit} level={level} stored={found(stored)} isEditable />
    </>
  );
  return { details, history };
}

/**
 * The organisation's latest headcount and turnover, whatever their years, and its funds raised. A recent headcount that it lacks is there to be
 * filled in, or shows Sirene's bracket.
 */
async function latestFigureKeys({ ctx }: Visit, id: string): Promise<string[]> {
  const years = await readTableYears(ctx);
  const stored = found((await readActors(ctx, { ids: [id] }, ['funds_raised']))[0]);
  const isFilled = (key: string): boolean => (stored.values[key] ?? null) !== null;
  const latest = (all: readonly number[], keyOf: (year: number) => string): string[] =>
    all
      .toSorted((a, b) => b - a)
      .map(keyOf)
      .filter(isFilled)
      .slice(0, 1);
  const figures = (await readFigures(ctx, 'team', [id])).get(id);
  const countedYear = Number(figures && latestHeadcount(figures.facts)?.date);
  // A later bracket that holds the counted number stays beside it, to be corrected.
  const headcounts = new Set([
    ...years.headcount.all.filter((year) => year === countedYear).map((year) => `headcount_${year}`),
    ...latest(years.headcount.all, (year) => `headcount_${year}`),
  ]);
  const recent = new Set([years.headcount.main, currentYear(ctx) - 1]);
  return [
    ...headcounts,
    ...[...recent].map((year) => `headcount_${year}`).filter((key) => !isFilled(key)),
    ...latest(years.turnover.all, (year) => `turnover_${year}`),
    ...[`turnover_${years.turnover.main}`].filter((key) => !isFilled(key)),
    `raised_${years.raised.main}`,
    ...['funds_raised'].filter(isFilled),
  ];
}

/** The territory's own columns, then the main shipped fields and the latest figures. */
async function panelFields(visit: Visit, record: TeamRecord): Promise<Field[]> {
  const { fields } = record;
  const main = [
    visibilityKey,
    'kind',
    'domains',
    'commune',
    countingKey,
    ...(await latestFigureKeys(visit, record.id)),
    declaredStageKey,
    'website',
    'siren',
  ];
  return [
    ...fields.filter((field) => field.own),
    ...main.flatMap((key) => fields.filter((one) => one.key === key)),
  ];
}

/** The content of a list's side panel. */
export async function actorPanel(visit: Visit, which: Which, sources: HistorySources): Promise<Panel | null> {
  const record = await findTeamRecord(visit, which);
  if (!record) return null;
  const path = `/acteurs/${record.slug}`;
  const w = inLang(panelWords, visit.lang);
  const shown = { title: w.fields, fields: await panelFields(visit, record) };
  const { details, history } = await teamBlocks({ visit, record, level: 'h3' }, shown, sources);
  const closure = closureText(visit, record);
  const body = (
    <div class="record">
      <div class="record-actions">
        <a class="button" data-kind="secondary" href={visit.href(`${path}/modifier`)}>
          {editWords.edit[visit.lang]}
        </a>
        <RecordMenu visit={visit} actor={record} />
        <a href="#record-history">{historyWords.title[visit.lang]}</a>
      </div>
      <RecordNotice visit={visit} record={record} />
      {closure && <Notice kind="info" text={closure} />}
      {record.isTeamOnly && (await teamOnlyNotice(visit, record.id))}
      {details}
      {history}
    </div>
  );
  return { title: record.name, path, body };
}
