import type { Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { labelRequests } from '../../candidature/candidatures/label-request.queries.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';
import type { LabelRequest } from '../../model/label-request.rules.ts';
import type { LabelTables } from '../../model/tables.ts';
import { conflictedNow } from '../jury/conflicts.queries.ts';
import { promiseVersion } from '../jury/expert-profile.rules.ts';
import { givesAccess } from '../jury/jury.queries.ts';

type Db = Pick<Ctx, 'db'>;

/** What is entrusted to an expert now, and a dossier's public page. */
export interface Entrusted {
  readonly assignmentId: string;
  readonly slug: string;
  readonly title: Said;
  readonly session: Said;
  readonly sitsOn: string | null;
  readonly since: Date;
  readonly request: LabelRequest;
}

/**
 * What is entrusted to this expert. A dossier they are in conflict with is not read at all: its absence changes nothing of what they see
 * (J5.7, JRY-17). Assignments are withdrawn by the act that finds a conflict; the second look here is on purpose.
 */
export async function entrustedTo(ctx: Pick<Ctx, 'db' | 'now'>, expertId: string): Promise<Entrusted[]> {
  const rows = await ctx.db
    .withTables<JuryTables & LabelTables>()
    .selectFrom('label.assignment as assignment')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'assignment.candidature_id')
    .innerJoin('label.session as session', 'session.id', 'assignment.session_id')
    .select([
      'assignment.id',
      'assignment.at',
      'assignment.candidature_id',
      'candidature.slug',
      'candidature.title_fr',
      'candidature.title_en',
    ])
    .select(['session.title_fr as session_fr', 'session.title_en as session_en', 'session.sits_on'])
    .where('assignment.expert_id', '=', expertId)
    .where(givesAccess)
    .orderBy('candidature.title_fr')
    .orderBy('candidature.slug')
    .execute();
  const apart = await conflictedNow(
    ctx,
    expertId,
    rows.map((row) => row.candidature_id),
  );
  const shown = rows.filter((row) => !apart.has(row.candidature_id));
  const requests = await labelRequests(
    ctx,
    shown.map((row) => row.candidature_id),
  );
  return shown.map((row) => ({
    ...{ assignmentId: row.id, slug: row.slug, title: { fr: row.title_fr, en: row.title_en } },
    ...{ session: { fr: row.session_fr, en: row.session_en }, sitsOn: row.sits_on, since: row.at },
    request: present(requests.get(row.candidature_id), 'an assignment has its candidature'),
  }));
}

/** The sessions that ask an expert, or that they said yes to. */
export async function invitationsOf(ctx: Db, expertId: string) {
  return ctx.db
    .withTables<JuryTables & ExpertsTables>()
    .selectFrom('label.jury_invitation as invitation')
    .innerJoin('label.session as session', 'session.id', 'invitation.session_id')
    .leftJoin('label.jury_answer as answer', 'answer.invitation_id', 'invitation.id')
    .select(['invitation.id', 'invitation.at', 'answer.answer', 'answer.at as answered'])
    .select(['session.title_fr', 'session.title_en', 'session.sits_on'])
    .where('invitation.expert_id', '=', expertId)
    .where('invitation.ended_at', 'is', null)
    .orderBy('invitation.at', 'desc')
    .orderBy('invitation.id')
    .execute();
}

/** When an expert made the promise of confidentiality as it reads today; null: not yet. */
export async function promisedAt(ctx: Db, expertId: string): Promise<Date | null> {
  const row = await ctx.db
    .withTables<ExpertsTables>()
    .selectFrom('label.confidentiality_promise')
    .select('at')
    .where('expert_id', '=', expertId)
    .where('text_version', '=', promiseVersion)
    .executeTakeFirst();
  return row?.at ?? null;
}
