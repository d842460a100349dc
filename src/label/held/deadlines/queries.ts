import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import type { DeadlineKind } from '../../model/label-deadlines.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { LabelTables } from '../../model/tables.ts';

interface LabelNamed {
  readonly slug: string;
  readonly title: Said;
}

/** An open deadline of a label, with its reminders. Days are YYYY-MM-DD. */
export interface OpenDeadline extends LabelNamed {
  readonly id: string;
  readonly kind: DeadlineKind;
  readonly due: string;
  readonly reminders: readonly { readonly on: string; readonly sentAt: Date | null }[];
}

/** Every open deadline, the oldest first. For the office. */
export async function listDeadlines(ctx: Pick<Ctx, 'db'>): Promise<OpenDeadline[]> {
  const db = ctx.db.withTables<LabelTables & LifeTables>();
  const rows = await db
    .selectFrom('label.deadline as deadline')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'deadline.candidature_id')
    .select(['deadline.id', 'deadline.kind', 'deadline.due', 'slug', 'title_fr', 'title_en'])
    .where('deadline.ended_at', 'is', null)
    .orderBy('deadline.due')
    .orderBy('slug')
    .execute();
  const reminders = await db
    .selectFrom('label.deadline_reminder as reminder')
    .innerJoin('label.deadline as deadline', 'deadline.id', 'reminder.deadline_id')
    .select(['reminder.deadline_id', 'reminder.remind_on as on', 'reminder.sent_at as sentAt'])
    .where('deadline.ended_at', 'is', null)
    .orderBy('reminder.remind_on')
    .execute();
  const of = Map.groupBy(reminders, (one) => one.deadline_id);
  return rows.map(({ title_fr: fr, title_en: en, ...row }) => ({
    ...row,
    title: { fr, en },
    reminders: of.get(row.id) ?? [],
  }));
}

const lasting: readonly CandidatureState[] = ['labelled_trial', 'confirmed', 'back_in_play'];

/** The labels that last and whose end nobody knows: their call does not say it. Facts of the past are not the office’s to settle. */
export async function labelsWithoutEnd(ctx: Pick<Ctx, 'db'>): Promise<LabelNamed[]> {
  const rows = await ctx.db
    .withTables<LabelTables & LifeTables>()
    .selectFrom('label.candidature as candidature')
    .select(['slug', 'title_fr', 'title_en'])
    .where('state', 'in', lasting)
    .where('standing', '<>', 'historical')
    .where(({ not, exists, selectFrom }) =>
      not(
        exists(
          selectFrom('label.deadline as deadline')
            .select('deadline.id')
            .whereRef('deadline.candidature_id', '=', 'candidature.id')
            .where('deadline.kind', '<>', 'reply_end')
            .where('deadline.ended_at', 'is', null),
        ),
      ),
    )
    .orderBy('slug')
    .execute();
  return rows.map(({ slug, title_fr: fr, title_en: en }) => ({ slug, title: { fr, en } }));
}
