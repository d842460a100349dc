import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { enterOrganisation, enterPerson, entrustMandate } from '#people/writes.ts';
import { lockSittingSlugs } from '../agenda/agenda.writes.ts';
import { storeAssembly } from '../assemblies/assembly.writes.ts';
import { readRules } from '../assemblies/profile.queries.ts';
import { assemblyOfOrganisation } from '../assemblies/queries.ts';
import { memberPermissions } from '../core/permissions.ts';
import { statutesOf } from '../law/association.rules.ts';
import { fictitiousName } from '../model/assembly.rules.ts';
import type { ProfileTables } from '../model/member.tables.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { sittingEvent } from '../sittings/transaction.actions.ts';
import { groupName, type RehearsalPlan, readRehearsalPlan } from './plan.rules.ts';
import { type NewRehearsal, storeRehearsal } from './start.actions.ts';

interface RehearsalHall extends RehearsalPlan, Pick<NewRehearsal, 'assemblyId' | 'idFor'> {
  /** One fictitious person per seat. */
  readonly personIds: readonly string[];
  readonly startsOn: string;
}

/** Fills an empty assembly with fictitious groups and seats, keeps its plan, and makes its first rehearsal. */
export async function storeRehearsalHall(
  tx: Tx,
  { assemblyId, idFor, groupSizes, items, personIds, startsOn }: RehearsalHall,
  at: Date,
): Promise<{ readonly id: string; readonly slug: string }> {
  const db = tx.withTables<CouncilTables>();
  const groups = groupSizes.map((_, index) => ({
    id: idFor(`group/${index + 1}`),
    assembly_id: assemblyId,
    rank: index + 1,
    name: groupName(index + 1),
    standing: 'fictitious' as const,
  }));
  const groupIds = groups.map((group) => group.id);
  const groupOfSeat = groupIds.flatMap((id, index) => Array<string>(groupSizes[index] ?? 0).fill(id));
  assert(groupOfSeat.length === personIds.length, 'the seats of the groups add up to those of the assembly');
  const seats = personIds.map((personId, index) => ({
    id: idFor(`seat/${index + 1}`),
    assembly_id: assemblyId,
    number: index + 1,
    group_id: present(groupOfSeat[index], 'each seat has a group'),
    person_id: personId,
    starts_on: startsOn,
  }));
  await db.insertInto('council.political_group').values(groups).execute();
  await db.insertInto('council.seat').values(seats).execute();
  await db
    .insertInto('council.rehearsal_plan')
    .values({ assembly_id: assemblyId, items: JSON.stringify(items) })
    .execute();
  return storeRehearsal(
    tx,
    { assemblyId, idFor, groupIds, chairSeatId: present(seats[0], 'somebody sits').id },
    at,
  );
}

type RehearsalObjection = Objection<FieldRefusal | 'REHEARSAL_EXISTS' | 'TOO_MANY_SEATS' | 'ROW_EMPTY'>;

/**
 * Creates a fictitious twin of the secretariat's assembly, under the same law, with its first rehearsal. Its author keeps
 * both of its desks, so that one person can play a sitting. Answers the sitting's slug.
 */
export async function createRehearsalAssembly(
  ctx: Ctx,
  viewer: Viewer,
  subjects: readonly string[],
  { form, once }: Sent,
): Promise<Result<string, RehearsalObjection>> {
  const { acting, personId } = viewer;
  if (!acting || !personId || !may(viewer, memberPermissions, 'assembly.create')) throw new Stop('NOT_FOUND');
  const real = found(await assemblyOfOrganisation(ctx, acting.organisationId));
  const plan = readRehearsalPlan(form, subjects);
  if (!plan.ok) return plan;
  const seats = plan.value.groupSizes.reduce((sum, size) => sum + size, 0);
  const at = ctx.now();
  const [id, startsOn] = [newId(at), civilDay(at)];
  const [name, slug] = [`${real.name} (essai)`, `${acting.organisationSlug}-repetition`];
  const { profile } = real;
  const statutes =
    profile === 'association' ? statutesOf(await readRules(ctx.db.withTables<ProfileTables>(), real)) : null;
  const done = await runAction<{ slug: string; events: JournalEvent[] }, RehearsalObjection>(ctx, {
    allowed: those(memberPermissions, 'assembly.create'),
    once,
    work: async (tx) => {
      const organisationId = await enterOrganisation(tx, { slug, name, kind: 'council' }, at);
      await storeAssembly(tx, {
        id,
        name,
        seats,
        profile,
        statutes,
        openTo: 'everybody',
        organisation: { id: organisationId, slug },
        source: { title: name, url: '' },
      });
      const events: JournalEvent[] = [
        {
          event: 'assembly.created',
          subject: `council/assembly/${id}`,
          data: { organisation: organisationId, seats, profile },
        },
      ];
      for (const role of ['council_secretariat', 'council_president'] as const) {
        const mandate = await entrustMandate(
          tx,
          { personId, organisationId, role, startsOn, grantedBy: acting.id },
          at,
        );
        const data = { organisation: organisationId, role, starts_on: startsOn, ends_on: null };
        events.push({ event: 'mandate.granted', subject: `people/mandate/${mandate}`, data });
      }
      const personIds = await enterFictitiousMembers(tx, seats, at);
      await lockSittingSlugs(tx);
      const hall = { assemblyId: id, ...plan.value, personIds, startsOn };
      const sitting = await storeRehearsalHall(tx, { ...hall, idFor: () => newId(at) }, at);
      events.push(sittingEvent(sitting, 'sitting.convened', { standing: 'rehearsal' }));
      return ok({ slug: sitting.slug, events });
    },
    events: (made) => made.events,
    constraints: {
      organisation_slug_key: { field: null, code: 'REHEARSAL_EXISTS' },
    },
  });
  return done.ok ? ok(done.value.slug) : done;
}

async function enterFictitiousMembers(tx: Tx, seats: number, at: Date): Promise<string[]> {
  const ids: string[] = [];
  for (let seat = 1; seat <= seats; seat += 1) {
    const name = fictitiousName({ holdings: [] }, seat);
    ids.push(await enterPerson(tx, { name, email: null, standing: 'fictitious' }, at));
  }
  return ids;
}
