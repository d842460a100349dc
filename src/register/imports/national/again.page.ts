// Imports a kept file as its own next version, so that a wider perimeter gets the rows that were left out.
import { newId } from '#kit/base/ids.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { answeredChoices } from '#kit/imports/review.ts';
import type { Choices } from '#kit/imports/target.ts';
import { takeTurn } from '#kit/jobs/progress.ts';
import { faultsOf } from '../choice-faults.messages.ts';
import { actorsTargetOf } from '../choices.actions.ts';
import { draftChoices, earlierChoices } from '../choices.queries.ts';
import { reviewOf } from '../columns.page.tsx';
import { newCompaniesField, unchosenCompaniesField } from '../facts/new-companies.rules.ts';
import { previewFacts } from '../facts.actions.ts';
import { factsTarget } from '../facts-target.rules.ts';
import { withoutGain } from '../headline/rules.ts';
import { importsPath } from '../layout.page.tsx';
import { judgeImport } from '../preview.actions.ts';
import { findImport, type ImportNow, type KeptFile } from '../queries.ts';
import { startImport } from '../upload.actions.ts';
import { replacesField } from '../versions/replaced.rules.ts';
import { applyAsPreviewed } from './apply.page.ts';

/** The columns that the import created exist now. */
function sameChoices({ id, judged }: ImportNow, made: Choices): Choices {
  const columns = made.columns.map((column) => {
    const own = judged?.columns[column.index]?.own;
    return own?.key && column.field?.endsWith(':new')
      ? { ...column, field: `column:${own.type}:${own.key}` }
      : column;
  });
  const kept = Object.entries(made.answers).filter(
    ([name]) => name !== newCompaniesField || !made.answers[unchosenCompaniesField],
  );
  return { ...made, columns, answers: { ...Object.fromEntries(kept), [replacesField]: id } };
}

/** Answers the address of the new draft if it waits for an answer, and nothing once it is applied. */
export async function importAgain(visit: Visit, last: ImportNow, file: KeptFile): Promise<string | null> {
  const { ctx, viewer } = visit;
  const made = await draftChoices(ctx.db, last);
  const sheet = last.seen.sheets.find(({ name }) => name === made?.sheet);
  if (!made || !sheet || made.answers['outside'] !== 'leave') return null;
  await takeTurn(ctx, { rows: sheet.rowCount });
  const choices = sameChoices(last, withoutGain(made));
  const { url, published, licence } = last.source;
  const source = { ...last.source, url: url ?? '', published: published ?? '', licence: licence ?? '' };
  const given = { fileId: file.id, source, once: newId(ctx.now()), seen: last.seen, choices };
  const begun = await startImport(ctx, viewer, given);
  if (!begun.ok) return `${importsPath}/nouveau`;
  const draft = async (): Promise<ImportNow> =>
    found(await findImport(ctx.db, last.territoryId, begun.value));
  const one = await draft();
  const target = last.holdsFacts ? factsTarget : await actorsTargetOf(ctx);
  const earlier = await earlierChoices(ctx, one);
  const review = await reviewOf(visit, one, { target, sheet, choices }, { made: choices, earlier });
  const path = `${importsPath}/${one.id}`;
  if (faultsOf(review).length > 0) return `${path}/colonnes`;
  await (last.holdsFacts ? previewFacts : judgeImport)(
    ctx,
    viewer,
    one.id,
    answeredChoices(review),
    review.rows,
  );
  return (await applyAsPreviewed(visit, await draft())) ? null : path;
}
