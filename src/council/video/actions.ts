import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { readSemesterReading } from '../assemblies/profile.queries.ts';
import { convocationPermissions } from '../core/permissions.ts';
import type { SemesterReading } from '../law/profile.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import { type SemesterFault, semesterConstraints } from '../law/semester.rules.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import type { ProfileTables } from '../model/member.tables.ts';
import type { BroadcastNow } from '../model/sitting.rules.ts';
import {
  type BroadcastFault,
  type BroadcastTyped,
  broadcastChanges,
  broadcastConstraints,
  broadcastFaults,
} from '../sittings/broadcast.rules.ts';
import { countBroadcasts } from '../sittings/sitting.queries.ts';
import { lockSitting } from '../sittings/transaction.actions.ts';

/**
 * Keeps a reading of « once per semester » (L5211-11-1 CGCT) for the assembly under whose mandate this person acts: a
 * choice, since no text settles it. Each choice is a row, the last one counts. Answers the reading.
 */
export function chooseSemester(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly reading: SemesterReading | null; readonly once: string },
): Promise<Result<SemesterReading, SemesterFault>> {
  const { acting } = viewer;
  if (!acting || !may(viewer, convocationPermissions, 'semester.choose')) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  let subject = '';
  return runAction<SemesterReading, SemesterFault>(ctx, {
    allowed: those(convocationPermissions, 'semester.choose'),
    once: given.once,
    work: async (tx) => {
      const db = tx.withTables<ProfileTables>();
      const row = await db
        .selectFrom('council.assembly')
        .select(['id', 'profile'])
        .where('organisation_id', '=', acting.organisationId)
        .forNoKeyUpdate()
        .executeTakeFirst();
      const assembly = found(row);
      if (profiles[assembly.profile].rules.semester.value === 'not_asked') throw new Stop('NOT_FOUND');
      subject = `council/assembly/${assembly.id}`;
      const { reading } = given;
      if (reading === null) return refuse<SemesterFault>({ field: 'reading', code: 'READING_MISSING' });
      const { number } = await readSemesterReading(db, assembly);
      await db
        .insertInto('council.semester_reading')
        .values({ assembly_id: assembly.id, number: number + 1, reading, at })
        .execute();
      return ok(reading);
    },
    events: (reading) => ({ event: 'semester.reading_kept', subject, data: { reading } }),
    constraints: semesterConstraints,
  });
}

/**
 * Gives, changes or withdraws the address where the public follows a sitting from afar, and after it that of its recording
 * (L5211-11-1, L2121-18 al. 3 CGCT). The public journal names no address: during a closed session it is shown nowhere.
 */
export function keepBroadcast(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly typed: BroadcastTyped; readonly once: string },
): Promise<Result<readonly (keyof BroadcastNow)[], BroadcastFault>> {
  const at = ctx.now();
  let subject = '';
  return runAction(ctx, {
    allowed: those(convocationPermissions, 'broadcast.keep'),
    once: given.once,
    lock: async (tx) => {
      const sitting = await lockSitting(tx, viewer, given.slug, at);
      if (!may(viewer, convocationPermissions, 'broadcast.keep', sitting.assembly.organisationId))
        throw new Stop('NOT_FOUND');
      return sitting;
    },
    work: async (tx, sitting): Promise<Result<readonly (keyof BroadcastNow)[], BroadcastFault>> => {
      subject = `council/${sitting.state === 'drafted' ? 'draft' : 'sitting'}/${sitting.id}`;
      const faults = broadcastFaults(sitting, given.typed);
      if (faults.length > 0) return refuse(...faults);
      const changed = broadcastChanges(sitting.broadcast, given.typed);
      for (const kind of changed) {
        const number = (await countBroadcasts(tx, sitting.id, kind)) + 1;
        const address = given.typed[kind] ?? null;
        await tx
          .withTables<ConvocationTables>()
          .insertInto('council.sitting_broadcast')
          .values({ sitting_id: sitting.id, kind, number, address, at })
          .execute();
      }
      return ok(changed);
    },
    events: (changed) => ({ event: 'sitting.broadcast_given', subject, data: { changed: [...changed] } }),
    constraints: broadcastConstraints,
  });
}
