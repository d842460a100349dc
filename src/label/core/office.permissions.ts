import { isId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type PermissionTable, type Viewer } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';

/** Who examines, judges and decides, for any territory (F1.11, F1.12). Which state allows what is `model/candidature-steps.rules.ts`. */
export const officePermissions = {
  /** Every candidature that was filed: where it stands, what is expected of whom. */
  'instruction.read': ['programme_office', 'deciding_authority'],
  'instruction.keep': ['programme_office'],
  'jury.keep': ['programme_office'],
  /** What was entrusted to this expert, and nothing else. */
  'review.write': ['expert'],
  'decision.take': ['deciding_authority'],
} as const satisfies PermissionTable;

export function mayInstruct(viewer: Viewer): boolean {
  return may(viewer, officePermissions, 'instruction.keep');
}

/** Who keeps the jury: its sessions, its experts, its committee. */
export function mayKeepJury(viewer: Viewer): boolean {
  return may(viewer, officePermissions, 'jury.keep');
}

/** Lets the programme office through. For anybody else there is no jury to see, whether there is one or not. */
export function onlyOffice(viewer: Viewer): void {
  if (!may(viewer, officePermissions, 'jury.keep')) throw new Stop('NOT_FOUND');
}

/** The expert who acts, by their own id: what they see and do begins with it. */
export function onlyExpert(viewer: Viewer): string {
  if (!may(viewer, officePermissions, 'review.write')) throw new Stop('NOT_FOUND');
  return present(viewer.personId, 'a mandate belongs to a person');
}

type Known = {
  'label.assignment': {
    id: string;
    session_id: string;
    candidature_id: string;
    expert_id: string;
    ended_at: Date | null;
  };
  'label.session_candidature': { session_id: string; candidature_id: string; ended_why: string | null };
  'label.conflict': { id: string; expert_id: string; candidature_id: string };
  'label.conflict_end': { conflict_id: string };
};

export interface EntrustedReview {
  readonly id: string;
  readonly sessionId: string;
  readonly candidatureId: string;
}

/**
 * What was entrusted to this expert, and still is. Throws `Stop('NOT_FOUND')` for anybody else, and for the same expert once it is
 * withdrawn, the dossier is off the session, or a conflict stands (J5.7): nothing tells it from what never existed.
 */
export async function entrustedReview(
  ctx: Pick<Ctx, 'db'>,
  viewer: Viewer,
  id: string,
): Promise<EntrustedReview> {
  if (!isId(id) || viewer.personId === null || !may(viewer, officePermissions, 'review.write'))
    throw new Stop('NOT_FOUND');
  const db = ctx.db.withTables<Known>();
  const row = await db
    .selectFrom('label.assignment as assignment')
    .select(['assignment.id', 'session_id as sessionId', 'candidature_id as candidatureId'])
    .where('assignment.id', '=', id)
    .where('expert_id', '=', viewer.personId)
    .where('ended_at', 'is', null)
    .where(({ exists, selectFrom }) =>
      exists(
        selectFrom('label.session_candidature as seat')
          .select('seat.session_id')
          .whereRef('seat.session_id', '=', 'assignment.session_id')
          .whereRef('seat.candidature_id', '=', 'assignment.candidature_id')
          .where((seat) => seat.or([seat('ended_why', 'is', null), seat('ended_why', '=', 'advised')])),
      ),
    )
    .where(({ not, exists, selectFrom }) =>
      not(
        exists(
          selectFrom('label.conflict as conflict')
            .leftJoin('label.conflict_end as over', 'over.conflict_id', 'conflict.id')
            .select('conflict.id')
            .whereRef('conflict.expert_id', '=', 'assignment.expert_id')
            .whereRef('conflict.candidature_id', '=', 'assignment.candidature_id')
            .where('over.conflict_id', 'is', null),
        ),
      ),
    )
    .executeTakeFirst();
  if (!row) throw new Stop('NOT_FOUND');
  return row;
}
