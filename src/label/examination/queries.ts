import { corrected } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { personName, type TeamMember, teamOf } from '#people/public.ts';
import { teamMemberIds } from '../candidatures/membership.queries.ts';
import type { InstructionTables } from '../model/examination.tables.ts';

/** Who may be the contact of a candidature today (LBL-08): those who hold a mandate of the programme's office, its own team excepted. */
export async function officePeople(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string,
  candidatureId: string,
): Promise<readonly TeamMember[]> {
  const team = await teamOf(ctx, organisationId);
  const candidates = await teamMemberIds(ctx, candidatureId);
  return team.filter((one) => one.role === 'programme_office' && !candidates.includes(one.personId));
}

/** What somebody of the office wrote for the office; `by` is null once the person is erased. */
export interface OfficeNote {
  readonly id: string;
  readonly said: string;
  readonly at: Date;
  readonly by: string | null;
}

/** The notes of the office on a file, the last one first. Never for a candidate nor an expert: the caller has checked. */
export async function listNotes(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  options?: { withdrawn: true },
): Promise<readonly OfficeNote[]> {
  const rows = await ctx.db
    .withTables<InstructionTables>()
    .selectFrom('label.office_note')
    .select(['id', 'said', 'at', 'person_id'])
    .where('candidature_id', '=', candidatureId)
    .orderBy('at', 'desc')
    .orderBy('id', 'desc')
    .execute();
  const names = await personName(
    ctx,
    rows.map((row) => row.person_id),
  );
  const standing = await corrected(ctx, 'label/note', rows, (row) => row.id, options);
  return standing.map(({ person_id: by, ...note }) => ({ ...note, by: names.get(by) ?? null }));
}
