// What an import of organisations asks about their memberships.
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Questions } from '#kit/imports/questions.ts';
import { answeredChoices, type Review } from '#kit/imports/review.ts';
import { isAcceptable } from '#register/actors/model/import-row.rules.ts';
import { actorsColumnFaults } from '../actors-target.rules.ts';
import { finalColumns } from '../new-columns.rules.ts';
import { planWithChoices } from '../preview.actions.ts';
import type { ImportNow } from '../queries.ts';
import { type DuesConfirmation, mayRecordDues, planDues } from './actions.ts';
import { isDuesColumn } from './columns.rules.ts';
import { duesRefusals } from './messages.ts';

/** The questions depend on each row's organisation, so the whole list is planned. */
export async function askAboutDues(
  { ctx, viewer, lang }: Visit,
  draft: ImportNow,
  review: Review,
): Promise<Review> {
  const { target, choices, rows, questions } = review;
  const first = choices.columns.find(isDuesColumn);
  if (!first) return review;
  const fault = { field: `c${first.index}`, sentence: duesRefusals.DUES_NOT_ALLOWED };
  if (!mayRecordDues(ctx, viewer)) return { ...review, faults: [...review.faults, fault] };
  if (!review.isReadable || actorsColumnFaults(choices).length > 0) return review;
  const answered = await finalColumns(answeredChoices(review), rows);
  const { plan } = await planWithChoices(ctx, draft, { target, choices: answered, rows }, () => undefined);
  // A row that is set aside may still be ticked in the preview.
  const actors = plan.rows.map(({ line, actor, remarks }) => ({
    line,
    actor: actor ?? (isAcceptable(remarks) ? `line:${line}` : null),
  }));
  await planDues(ctx, review, actors, { lang, ask: questions.ask });
  return review;
}

const raisedByTicks = new WeakMap<Request, Questions>();

export function sentDues(
  { request, lang }: Visit,
  seen: string,
  answers: Readonly<Record<string, string>>,
): DuesConfirmation {
  const questions = new Questions(undefined, answers);
  raisedByTicks.set(request, questions);
  return { lang, seen, questions };
}

/** For the preview's form. It asks something only when it comes back refused. */
export function confirmedDuesQuestions({ request, lang }: Visit): Question[] {
  const asked = (raisedByTicks.get(request)?.asked ?? []).map(
    ({ name, label, examples, options }): Question => ({
      kind: 'radio',
      name,
      label: label[lang],
      hint: examples.join(' ; '),
      choices: options.map(({ value, label }) => ({ value, label: label[lang] })),
    }),
  );
  return [{ kind: 'hidden', name: 'duesSeen', label: '', optional: true }, ...asked];
}
