import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { lockSittingSlugs } from '../agenda/agenda.writes.ts';
import { storePresenceCode } from '../attendance/presence.actions.ts';
import { councilPermissions } from '../core/permissions.ts';
import { type Refused, sittingConstraints } from '../model/refusals.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { sittingEvent } from '../sittings/transaction.actions.ts';
import { rehearsalItem, rehearsalSlug, rehearsalTitle } from './plan.rules.ts';

export interface NewRehearsal {
  readonly assemblyId: string;
  readonly chairSeatId: string;
  readonly groupIds: readonly string[];
  /** Gives an id to each thing made, by a name that is its own. */
  readonly idFor: (name: string) => string;
}

/** Makes a rehearsal sitting, convened, with its agenda and its list of speakers. Answers its id and slug. */
export async function storeRehearsal(
  tx: Tx,
  asked: NewRehearsal,
  at: Date,
): Promise<{ readonly id: string; readonly slug: string }> {
  const db = tx.withTables<CouncilTables>();
  const { count } = await db
    .selectFrom('council.sitting')
    .select(({ fn }) => fn.countAll<bigint>().as('count'))
    .where('standing', '=', 'rehearsal')
    .executeTakeFirstOrThrow();
  const rank = Number(count) + 1;
  const slug = rehearsalSlug(rank);
  const id = asked.idFor(`sitting/${slug}`);
  const title = rehearsalTitle(rank);
  await db
    .insertInto('council.sitting')
    .values({
      id,
      assembly_id: asked.assemblyId,
      slug,
      title_fr: title.fr,
      title_en: title.en,
      standing: 'rehearsal',
      planned_at: null,
      state: 'convened',
      version: 0,
    })
    .execute();
  await db
    .insertInto('council.sitting_transition')
    .values({
      id: asked.idFor(`sitting-transition/${slug}/1`),
      sitting_id: id,
      from_state: null,
      event: 'convene',
      to_state: 'convened',
      at,
    })
    .execute();
  await storePresenceCode(tx, { id: asked.idFor(`presence-code/${slug}/1`), sittingId: id, number: 1 }, at);
  await storeAgenda(tx, asked, id, slug);
  return { id, slug };
}

async function storeAgenda(tx: Tx, asked: NewRehearsal, sittingId: string, slug: string): Promise<void> {
  const db = tx.withTables<CouncilTables>();
  const plan = await db
    .selectFrom('council.rehearsal_plan')
    .select('items')
    .where('assembly_id', '=', asked.assemblyId)
    .executeTakeFirst();
  const items = plan?.items ?? [
    rehearsalItem({ fr: 'Approbation du procès-verbal', en: 'Approval of the minutes' }),
  ];
  const planned = items.map((item, index) => ({
    ...item,
    rank: index + 1,
    id: asked.idFor(`item/${slug}/${index + 1}`),
  }));
  await db
    .insertInto('council.item')
    .values(
      planned.map((item) => ({
        id: item.id,
        sitting_id: sittingId,
        rank: item.rank,
        title_fr: item.title.fr,
        title_en: item.title.en,
        object: item.object,
        subject: item.subject,
        rapporteur: item.rapporteur,
        chair_seat_id: asked.chairSeatId,
        matter_code: null,
        matter_name: null,
        carried_from: null,
        state: 'scheduled' as const,
      })),
    )
    .execute();
  const speeches = planned.flatMap((item) =>
    item.speeches.map((speech, index) => ({
      id: asked.idFor(`intervention/${slug}/${item.rank}/${index + 1}`),
      item_id: item.id,
      rank: index + 1,
      kind: speech.kind,
      group_id: speech.groupRank === null ? null : (asked.groupIds[speech.groupRank - 1] ?? null),
      speaker: speech.speaker,
      quota_s: speech.quotaS,
      asked_by: 'desk' as const,
    })),
  );
  if (speeches.length > 0) await db.insertInto('council.intervention').values(speeches).execute();
}

/**
 * Starts another rehearsal in the viewer's assembly: same agenda, nobody arrived yet. Only where every group is
 * fictitious. Answers its slug.
 */
export async function startRehearsal(
  ctx: Ctx,
  viewer: Viewer,
  once: string,
): Promise<Result<string, Refused>> {
  const { acting } = viewer;
  if (!acting || !may(viewer, councilPermissions, 'rehearsal.start'))
    return refuse({ code: 'ROLE_NOT_ALLOWED' });
  const at = ctx.now();
  const done = await runAction<{ id: string; slug: string }, Refused>(ctx, {
    allowed: those(councilPermissions, 'rehearsal.start'),
    once,
    work: async (tx) => {
      const hall = await rehearsalHall(tx, acting.organisationId, civilDay(at));
      if (!hall) return refuse<Refused>({ code: 'REHEARSAL_ONLY' });
      await lockSittingSlugs(tx);
      return ok(await storeRehearsal(tx, { ...hall, idFor: () => newId(at) }, at));
    },
    events: (made) => sittingEvent(made, 'sitting.convened', { standing: 'rehearsal' }),
    constraints: sittingConstraints,
  });
  return done.ok ? ok(done.value.slug) : done;
}

/** The assembly to rehearse in, locked so that two rehearsals started at once get two numbers. Null: it is not one. */
async function rehearsalHall(tx: Tx, organisationId: string, today: string) {
  const db = tx.withTables<CouncilTables>();
  const assembly = await db
    .selectFrom('council.assembly')
    .select('id')
    .where('organisation_id', '=', organisationId)
    .forNoKeyUpdate()
    .executeTakeFirst();
  if (!assembly) return null;
  const groups = await db
    .selectFrom('council.political_group')
    .select(['id', 'standing'])
    .where('assembly_id', '=', assembly.id)
    .orderBy('rank')
    .execute();
  if (groups.length === 0 || groups.some((group) => group.standing === 'real')) return null;
  // Seat 1, or the first that somebody holds today.
  const chair = await db
    .selectFrom('council.seat')
    .select('id')
    .where('assembly_id', '=', assembly.id)
    .where('starts_on', '<=', today)
    .where((where) => where.or([where('ends_on', 'is', null), where('ends_on', '>', today)]))
    .orderBy('number')
    .limit(1)
    .executeTakeFirst();

  return {
    assemblyId: assembly.id,

    chairSeatId: present(chair, 'somebody sits in a rehearsal hall').id,
    groupIds: groups.map((group) => group.id),
  };
}
