import { isDeepStrictEqual } from 'node:util';
import { sql } from 'kysely';
import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import type { LegalProfile } from '../assemblies/new-assembly.rules.ts';
import { readLegalProfile } from '../assemblies/profile.queries.ts';
import { memberPermissions } from '../core/permissions.ts';
import { profiles } from '../law/profiles.rules.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import type { ProfileTables } from '../model/member.tables.ts';
import type { SittingState } from '../model/sitting-state.rules.ts';
import type { legalProfileRefusals } from './messages.ts';

type Refusal = keyof typeof legalProfileRefusals;

/** Corrects what was entered at the creation of the viewer's assembly. A meeting reads its rules from the assembly, so none may have used them. */
export function correctLegalProfile(
  ctx: Ctx,
  viewer: Viewer,
  request: CorrectionRequest<LegalProfile>,
): CorrectionResult<Refusal> {
  const { record } = request;
  return correctRecord<Refusal, LegalProfile>(ctx, request, {
    allowed: those(memberPermissions, 'members.keep'),
    subject: `council/assembly/${record.id}`,
    apply: async (tx, { content }) => {
      if (!content) return undefined;
      const refusal = await obstacle(tx, await lockAssembly(tx, viewer), content, civilDay(ctx.now()));
      if (refusal) return refusal;
      const { seats, profile, source } = content;
      await sql`update council.assembly set seats = ${seats}, profile = ${profile}, source = ${JSON.stringify(source)}::jsonb
        where id = ${record.id}`.execute(tx);
      return undefined;
    },
  });
}

async function obstacle(
  tx: Tx,
  assembly: AssemblyNow,
  wanted: LegalProfile,
  today: string,
): Promise<Objection<Refusal> | null> {
  const saved = await readLegalProfile(readOnly(tx).withTables<ProfileTables>(), assembly.id);
  const changesLaw = wanted.profile !== saved.profile || !isDeepStrictEqual(wanted.statutes, saved.statutes);
  if (!changesLaw && wanted.seats === saved.seats) return null;
  const { rows } = await sql<{ state: SittingState }>`select distinct state from council.sitting
    where assembly_id = ${assembly.id} and state not in ('drafted', 'cancelled')`.execute(tx);
  if (rows.some(({ state }) => state !== 'convened'))
    return changesLaw ? { field: 'profile', code: 'LAW_APPLIED' } : { field: 'seats', code: 'SEATS_APPLIED' };
  if (rows.length > 0) return { field: null, code: 'MEETING_CONVENED' };
  const lastHeld = Math.max(0, ...assembly.holdings.map((one) => one.number));
  if (wanted.seats < saved.seats && wanted.seats < lastHeld)
    return { field: 'seats', code: 'SEAT_HELD', text: `${lastHeld}` };
  const hasSubstitutes = assembly.substitutes.some(({ endsOn }) => endsOn === null || endsOn > today);
  if (hasSubstitutes && profiles[wanted.profile].rules.substitutes.value === 'none')
    return { field: 'profile', code: 'SUBSTITUTES_NAMED' };
  return null;
}
