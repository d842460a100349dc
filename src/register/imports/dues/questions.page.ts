// What the page of a list's columns asks about its memberships.
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { answeredChoices, type Review } from '#kit/imports/review.ts';
import { isAcceptable } from '../../model/import-row.rules.ts';
import { actorsColumnFaults } from '../actors-target.rules.ts';
import { finalColumns } from '../new-columns.rules.ts';
import { planWithChoices } from '../preview.actions.ts';
import type { ImportNow } from '../queries.ts';
import { mayRecordDues, planDues } from './actions.ts';
import { isDuesColumn, mixedListTarget } from './columns.rules.ts';
import { duesRefusals, duesWords } from './messages.ts';

/** The questions depend on each row's organisation, so the whole list is planned. */
export async function askAboutDues(
  { ctx, viewer, lang }: Visit,
  draft: ImportNow,
  review: Review,
): Promise<Review> {
  const { target, choices, rows, questions } = review;
  const first = choices.columns.find(isDuesColumn);
  if (!first) return review;
  const { rowsMax = Infinity } = mixedListTarget;
  const tooLong = rows.length > rowsMax && {
    fr: duesWords.tooLong.fr(formatNumber(rowsMax, 'fr')),
    en: duesWords.tooLong.en(formatNumber(rowsMax, 'en')),
  };
  const sentence = mayRecordDues(ctx, viewer) ? tooLong : duesRefusals.DUES_NOT_ALLOWED;
  if (sentence) return { ...review, faults: [...review.faults, { field: `c${first.index}`, sentence }] };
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
