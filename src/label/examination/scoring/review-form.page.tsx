// The form in which an expert writes, saves and gives a review.
import { autosavedGrid, gridField, gridVersions } from '#jury/parts.tsx';
import { readReview, type SavedLine, type SentLine, wholeKey } from '#jury/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Autosaved } from '#kit/forms/autosave.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Fault } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { scaleOf } from '../../model/score-scale.rules.ts';
import { type GiveReviewRefusal, giveReview, type SaveReviewRefusal, saveReview } from './review.actions.ts';
import { lineQuestion, type ReviewedFile, reviewProgress } from './review.component.tsx';
import { reviewRefusals, reviewWords } from './review.messages.ts';
import { everyLine } from './reviews.queries.ts';

interface ReviewValues {
  readonly lines: readonly SentLine[];
  /** The button that was pressed: `save` or `give`. */
  readonly act: string;
  /** The criterion for which the other window's line is kept. */
  readonly take: string;
}

function criteriaOf({ jury }: ReviewedFile): string[] {
  return jury.content.criteria.map((one) => one.key);
}

function pathOf({ review }: ReviewedFile): string {
  return `/expertise/${review.assignmentId}`;
}

function reviewFields(visit: Visit, file: ReviewedFile): FormField<ReviewValues> {
  const criteria = criteriaOf(file);
  const questions = [...criteria, wholeKey].map((key) => lineQuestion(visit, file, key));
  return ask.group<ReviewValues>({
    lines: gridField(questions, criteria, scaleOf(file.jury.content)),
    act: ask.hidden(),
    take: ask.hidden(),
  });
}

export function reviewForm(load: (visit: Visit) => Promise<ReviewedFile>): DeclaredForm<ReviewedFile> {
  return fieldForm<ReviewedFile, string, string | Response, FormField<ReviewValues>>({
    load,
    fields: reviewFields,
    refusals: reviewRefusals,
    reloads: true,
    autosave: {
      save: autosave,
      versions: (file: ReviewedFile) => gridVersions(criteriaOf(file), everyLine(file.review)),
    },
    form: ({ lang }, file) => {
      const lines = everyLine(file.review);
      return {
        path: pathOf(file),
        hidden: gridVersions(criteriaOf(file), lines),
        values: { lines },
        savedNote: savedNote(lines, lang),
        button: [
          { label: reviewWords.save[lang], kind: 'secondary', name: 'act', value: 'save' },
          { label: reviewWords.give[lang], name: 'act', value: 'give' },
        ],
      };
    },
    act: (visit, file, { values }) => send(visit, file, values),
    next: (answer) => answer,
    back: (_, file) => pathOf(file),
  });
}

function savedNote(lines: readonly SavedLine[], lang: Lang): string | undefined {
  const latest = Math.max(...lines.map((one) => one.editedAt.getTime()));
  return lines.length > 0 ? reviewWords.savedOn[lang](formatInstant(new Date(latest), lang)) : undefined;
}

async function autosave(
  { ctx, viewer, lang }: Visit,
  file: ReviewedFile,
  typed: Readonly<Record<string, string>>,
): Promise<Result<Autosaved, Fault>> {
  const [criteria, scale] = [criteriaOf(file), scaleOf(file.jury.content)];
  const sent = readReview({ values: typed }, criteria, scale);
  if (!sent.ok) return sent;
  const saved = await saveReview(ctx, viewer, file.review.assignmentId, sent.value);
  if (!saved.ok) return refuse(...saved.refusals.flatMap(faultsOfSave));
  const { lines, theirs } = saved.value;
  return ok({
    ...autosavedGrid(lines, theirs, { scale, lang }),
    progress: reviewProgress(lang, criteria, lines),
  });
}

/** Saves the lines, and gives the review when asked to. */
async function send(
  visit: Visit,
  file: ReviewedFile,
  { lines, act, take }: ReviewValues,
): Promise<Result<string | Response, Fault>> {
  const { ctx, viewer } = visit;
  const [criteria, { assignmentId }] = [criteriaOf(file), file.review];
  // Choosing what the other window wrote is not sending one's own.
  const sent = lines.filter((line) => line.criterion !== take);
  const saved = await saveReview(ctx, viewer, assignmentId, sent);
  if (!saved.ok) return refuse(...saved.refusals.flatMap(faultsOfSave));
  const { theirs } = saved.value;
  if (theirs.length > 0) return refuse(...faultsOfSave({ code: 'STALE', theirs }));
  if (act !== 'give') return ok(pathOf(file));
  const given = await giveReview(ctx, viewer, assignmentId, { criteria, seen: saved.value.lines });
  if (given.ok) return ok(pathOf(file));
  return refuse({ field: null, code: 'SAVED_ONLY' }, ...given.refusals.map(faultOfGiving));
}

function faultsOfSave(refusal: SaveReviewRefusal): Fault[] {
  if (refusal.code !== 'STALE') return [{ field: null, code: refusal.code }];
  return refusal.theirs.map(({ criterion }) => ({ field: `reason-${criterion}`, code: 'STALE' }));
}

function faultOfGiving(refusal: GiveReviewRefusal): Fault {
  const { code } = refusal;
  if (!('criterion' in refusal)) return { field: null, code };
  return { field: `${code === 'SCORE_MISSING' ? 'score' : 'reason'}-${refusal.criterion}`, code };
}
