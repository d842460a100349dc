import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import { memberPermissions } from '../core/permissions.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import type { PrecedenceTables } from '../model/member.tables.ts';

type PrecedenceFault = Fault<'MEMBER_UNKNOWN' | 'RANKED_TWICE' | 'BIRTH_INVALID' | 'ALREADY_DONE'>;

/** The ranks that the form offers. */
export function ranksFor(members: number): number[] {
  return Array.from({ length: Math.min(members, 30) }, (_, index) => index + 1);
}

/** Replaces the ranks (`deputy-<rank>`) and dates of birth (`born-<person>`). Those of former members are dropped. */
export async function savePrecedence(
  ctx: Ctx,
  viewer: Viewer,
  members: readonly string[],
  { form, once }: Sent,
): Promise<Result<unknown, PrecedenceFault>> {
  const faults: PrecedenceFault[] = [];
  const ranks = new Map<string, number>();
  for (const rank of ranksFor(members.length)) {
    const field = `deputy-${rank}`;
    const person = form.text(field);
    if (person === '') continue;
    if (!members.includes(person)) faults.push({ field, code: 'MEMBER_UNKNOWN' });
    else if (ranks.has(person)) faults.push({ field, code: 'RANKED_TWICE' });
    else ranks.set(person, rank);
  }
  const rows = members.flatMap((person) => {
    const born = form.text(`born-${person}`) || null;
    if (born && !(isPlainDate(born) && born >= '1900' && born < civilDay(ctx.now())))
      faults.push({ field: `born-${person}`, code: 'BIRTH_INVALID' });
    const rank = ranks.get(person) ?? null;
    return born || rank ? [{ person_id: person, vice_president_rank: rank, born }] : [];
  });
  if (faults.length > 0) return refuse(...faults);
  return runAction<string, PrecedenceFault, AssemblyNow>(ctx, {
    allowed: those(memberPermissions, 'members.keep'),
    once,
    lock: (tx) => lockAssembly(tx, viewer),
    work: async (tx, { id }) => {
      const db = tx.withTables<PrecedenceTables>();
      await db.deleteFrom('council.member_precedence').where('assembly_id', '=', id).execute();
      if (rows.length > 0)
        await db
          .insertInto('council.member_precedence')
          .values(rows.map((row) => ({ ...row, assembly_id: id })))
          .execute();
      return ok(id);
    },
    // The journal is public: it holds no date of birth.
    events: (id) => ({
      event: 'members.ranked',
      subject: `council/assembly/${id}`,
      data: { vicePresidents: ranks.size },
    }),
  });
}
