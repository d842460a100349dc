import { runAction } from '#journal/action.ts';
import { journalPosition } from '#journal/public.ts';
import { orderedIds } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { LazySequence } from '#kit/base/sequence.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { askNotation } from '#kit/imports/doubts.ts';
import type { Ask } from '#kit/imports/questions.ts';
import type { Review } from '#kit/imports/review.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { type ChosenRows, rowFilter } from '#kit/imports/rows.ts';
import { type Choices, fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import { importPermissions } from '#register/actors/core/permissions.ts';
import { unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import { codesOf, kinds } from '#register/actors/core/vocabulary.rules.ts';
import { localJobsCode, wholeHeadcountNote } from '#register/actors/figures/measured-figures.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { mayImport } from '#register/actors/model/import-row.rules.ts';
import type { ImportTables } from '#register/actors/model/tables.ts';
import { mappedColumns } from './actors-target.rules.ts';
import { keepPlan } from './batches/kept-plan.actions.ts';
import { storeRows } from './batches/stored-rows.actions.ts';
import { keepBenchmark } from './benchmark/actions.ts';
import { listInclusion } from './benchmark/questions.rules.ts';
import { countList } from './benchmark/rules.ts';
import { listCellWriter, withAidNote } from './changes/aid-in-totals.rules.ts';
import { actorsTargetOf, rowsOfFile, storeChoices } from './choices.actions.ts';
import { asText, withUnits } from './column-values.rules.ts';
import { withoutSmallAmount } from './facts/small-rounds.rules.ts';
import { listGain } from './headline/queries.ts';
import { withGain } from './headline/rules.ts';
import { withKindAnswers } from './kinds/default-kind.rules.ts';
import { withWhoCounts } from './kinds/questions.rules.ts';
import { withLinkTargets } from './links/columns.rules.ts';
import { chosenLocalRows } from './perimeter/questions.rules.ts';
import { actorIds } from './place-plan.rules.ts';
import { type ChosenColumns, type ImportPlan, kindsOfWords, planOfImport } from './plan.queries.ts';
import { withListingHosts } from './proposals/listing-links.rules.ts';
import { withUsualLanguage } from './proposals/summary-columns.rules.ts';
import { findImport, holdImport, type ImportNow, type Judged } from './queries.ts';
import { correctedField, earlierVersions } from './versions/replaced.rules.ts';
import { withVisibility } from './visibility/questions.rules.ts';

/** « Effectif » is the whole company's, even where the indicator of local jobs stands for the headcount. */
function withHeadcountNote(target: ImportTarget, column: MappedColumn): MappedColumn {
  const { figure, heading } = column;
  const isShared =
    figure?.code === localJobsCode && fieldOf(target, { field: `figure:${figure.code}` })?.isWhole;
  const isLocal = /\b(?:emplois?|jobs|loca(?:l|ux)|site|territo\w+)\b/i.test(heading);
  return isShared && !isLocal ? { ...column, figure: { ...figure, note: wholeHeadcountNote } } : column;
}

/** The chosen columns with what the whole file says of them, as the planner reads them. */
export function plannedColumns(target: ImportTarget, choices: Choices, all: ChosenRows): MappedColumn[] {
  const nameOf = ({ index, heading, own }: MappedColumn): string =>
    own?.key ? (fieldOf(target, choices.columns[index] ?? { field: null })?.label.fr ?? '') : heading;
  const ofNewRows = {
    defaultsToUnknownSize: choices.answers['kind'] === unknownSizeKind.code || undefined,
    localRows: chosenLocalRows(choices.answers),
  };
  const mapped = withVisibility(mappedColumns(choices), { target, choices, rows: all }).map((column) =>
    column.field === 'name' ? { ...column, ...ofNewRows } : withHeadcountNote(target, column),
  );
  const counted = mapped
    .map((column) => withWhoCounts(withLinkTargets(column, choices), choices, all))
    .map((column) => withAidNote(choices, withKindAnswers(target, choices, column)));
  return withUnits(withListingHosts(withUsualLanguage(counted, all), all), all, nameOf);
}

interface ChosenList extends Pick<Review, 'target' | 'choices' | 'rows'> {
  /** With the rows that a filter leaves out. */
  readonly all?: ChosenRows;
}

function writtenRows(
  rows: ChosenRows,
  { target, choices }: Pick<Review, 'target' | 'choices'>,
  columns: readonly MappedColumn[],
): LazySequence<ChosenRow> {
  const write = listCellWriter(target, choices);
  return rows.map((row) => asText(withoutSmallAmount(choices, write(row)), columns));
}

export async function planWithChoices(
  ctx: Ctx,
  draft: ImportNow,
  { target, choices, rows: kept, all = kept }: ChosenList,
  advance: (count: number) => void,
): Promise<{ readonly plan: ImportPlan; readonly chosen: ChosenColumns }> {
  const columns = plannedColumns(target, choices, all);
  const rows = writtenRows(kept, { target, choices }, columns);
  const answer =
    choices.answers['kind'] === unknownSizeKind.code ? unknownSizeKind.parent : choices.answers['kind'];
  const defaultKind = codesOf(kinds).find((kind) => kind === answer) ?? null;
  const replaces = earlierVersions(choices.answers);
  const corrects = choices.answers[correctedField]?.split(' ').filter(Boolean);
  const marked = columns.map((column) =>
    column.field === 'name' ? { ...column, replaces, corrects } : column,
  );
  const chosen = { columns: marked, defaultKind, defaultInclusion: listInclusion(choices) };
  return { plan: await planOfImport(ctx, draft, chosen, rows, { advance }), chosen };
}

/**
 * Reads a list of actors with these choices, and keeps what each row would become: nothing enters the register. A new preview
 * replaces the previous one. `read` spares reading the file again.
 */
export async function judgeImport(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
  made: Choices,
  read?: ChosenRows,
): Promise<Result<null, 'NO_LONGER_A_DRAFT'>> {
  const acting = found(viewer.acting);
  const draft = found(await findImport(ctx.db, acting.organisationId, id));
  if (!mayImport(draft.state, 'judge')) return refuse('NO_LONGER_A_DRAFT');
  reportProgress(ctx, 'checking');
  const { seq: since } = await journalPosition(ctx);
  const target = await actorsTargetOf(ctx);
  const all = read ?? (await rowsOfFile(ctx, draft, target, made));
  // A draft of an earlier release does not say how its dates and numbers are written.
  const answered: Ask = ({ name }) => made.answers[name];
  const choices = read ? made : { ...made, columns: await askNotation(target, made.columns, all, answered) };
  let steps = 0;
  // Each row is read, planned, then stored.
  const advance = (count: number): void => {
    steps += count;
    reportProgress(ctx, 'checking', steps, 3 * kept.length);
  };
  const isKept =
    choices.answers['ownRows'] === 'count'
      ? () => false
      : choices.columns.some(({ keep }) => keep) && rowFilter(choices.columns);
  const kept = isKept ? await all.where(isKept) : all;
  const { plan, chosen } = await planWithChoices(ctx, draft, { target, choices, rows: kept, all }, advance);
  const gain = await listGain(ctx, civilDay(ctx.now()), plan, chosen.columns);
  const terms = { ...chosen, source: draft.source, ownKinds: await kindsOfWords(ctx, chosen.columns) };
  const counts = await countList(
    writtenRows(all, { target, choices }, chosen.columns),
    terms,
    civilDay(ctx.now()),
    choices.answers['summed'],
  );
  const idOf = actorIds(orderedIds(ctx.now()));
  const event = { event: 'import.judged', subject: `register/import/${id}`, data: { ...plan.counts } };
  const done = await runAction<null, 'NO_LONGER_A_DRAFT'>(ctx, {
    allowed: those(importPermissions, 'import.keep'),
    once: null,
    isLong: true,
    events: event,
    work: async (tx) => {
      const held = await holdImport(tx, acting.organisationId, id);
      if (held === null || !mayImport(held.state, 'judge')) return refuse('NO_LONGER_A_DRAFT');
      await storeRows(tx, { importId: id, idOf }, gain.rows, advance);
      await keepBenchmark(
        tx,
        held,
        choices,
        counts,
        chosen.columns.some(({ publicValues }) => publicValues),
      );
      const { sheet, headerLine } = choices;
      await storeJudged(tx, id, {
        ...chosen,
        sheet,
        headerLine,
        counts: plan.counts,
        difference: plan.difference,
      });
      await storeChoices(tx, held, withGain(choices, gain.total()), acting.id, ctx.now());
      return ok(null);
    },
  });
  if (done.ok) keepPlan(ctx, { importId: id, mandateId: acting.id, since, plan, idOf });
  return done;
}

export async function storeJudged(tx: Tx, id: string, judged: Judged): Promise<void> {
  await tx
    .withTables<ImportTables>()
    .updateTable('register.import')
    .set({
      sheet: judged.sheet,
      header_line: judged.headerLine,
      columns: JSON.stringify(judged.columns),
      default_kind: judged.defaultKind,
      default_inclusion: judged.defaultInclusion,
      counts: JSON.stringify(judged.counts),
      difference: judged.difference,
    })
    .where('id', '=', id)
    .execute();
}
