import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { those } from '#kit/http/route-line.ts';
import { personCards } from '#people/public.ts';
import { addMessage, enterPerson, postponeHolders, replaceHolders } from '#people/writes.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import { memberPermissions } from '../core/permissions.ts';
import { readPrecedence } from '../members/precedence.queries.ts';
import { memberEvent, type Notice, noticeDays, storeEnd, storeHolding } from '../members/seats.actions.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import type { MemberTables, PrecedenceTables } from '../model/member.tables.ts';
import { memberOf, storeGroups } from './import.actions.ts';
import { judgeRenewal } from './renewal.queries.ts';
import { type RenewalPlan, termsEnded } from './renewal.rules.ts';

type Outcome = Result<readonly JournalEvent[], 'PREVIEW_OUTDATED' | Repeated>;

/** The rank of each member of the new assembly, by person. */
type Ranks = ReadonlyMap<string, number | null>;

/** Ends every term and seats the members of the file, all or nothing. */
export function renewAssembly(
  ctx: Ctx,
  viewer: Viewer,
  { form, once }: Sent,
  notice: Notice,
): Promise<Outcome> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: those(memberPermissions, 'members.keep'),
    once,
    lock: (tx) => lockAssembly(tx, viewer),
    work: async (tx, before): Promise<Outcome> => {
      const people = [...before.holdings, ...before.substitutes].map((one) => one.personId);
      const cards = await personCards({ db: tx }, people);
      const judged = await judgeRenewal(tx, before, cards, form.values['text'] ?? '', form);
      const isCurrent = form.text('renewals') === String(before.renewals.at(-1)?.number ?? 0);
      if (!judged.ok || judged.value.faulty.length > 0 || !isCurrent) return refuse('PREVIEW_OUTDATED');
      const plan = judged.value;
      const events = [await storeRenewal(tx, before, plan, at), ...(await endTerms(tx, before, plan))];
      const groups = await storeGroups(tx, before, plan.newGroups, at);
      events.push(...groups.events);
      const ranks = new Map<string, number | null>();
      const usefulUntil = new Date(at.getTime() + noticeDays * 86_400_000);
      for (const row of plan.rows) {
        const member = memberOf(row, groups.assembly);
        const email = member.email.toLowerCase() || null;
        const personId =
          row.known?.personId ?? (await enterPerson(tx, { name: member.name, email, standing: 'user' }, at));
        events.push(await storeHolding(tx, before, { ...member, personId, begunBy: 'installed' }, at));
        ranks.set(personId, row.rank);
        if (email !== null && !row.stays)
          await addMessage(
            tx,
            { recipient: email, ...notice(member.number, member.startsOn), usefulUntil },
            at,
          );
      }
      await storeMandates(tx, before, plan, ranks, viewer.acting?.id ?? '', at);
      return ok([...events, await storeRanks(tx, before, ranks)]);
    },
    events: (events) => events,
  });
}

async function storeRenewal(
  tx: Tx,
  assembly: AssemblyNow,
  plan: RenewalPlan,
  at: Date,
): Promise<JournalEvent> {
  const { day, seats, corrects } = plan.asked;
  const number = (assembly.renewals.at(-1)?.number ?? 0) + 1;
  const lastRank = Math.max(0, ...assembly.groups.map((group) => group.rank));
  await sql`
    insert into council.renewal (assembly_id, number, starts_on, seats, last_group_rank, corrects, at)
    values (${assembly.id}, ${number}, ${day}, ${seats}, ${plan.corrected?.lastGroupRank ?? lastRank}, ${corrects}, ${at})`.execute(
    tx,
  );
  return memberEvent('assembly.renewed', assembly, {
    starts_on: day,
    seats,
    members: plan.rows.length,
    corrects,
  });
}

/** Cancels what a corrected renewal began, before moving what it ended, so that no two terms ever overlap. */
async function endTerms(tx: Tx, assembly: AssemblyNow, plan: RenewalPlan): Promise<JournalEvent[]> {
  const { asked, corrected } = plan;
  const moved = corrected?.startsOn === asked.day ? [] : termsEnded(assembly, corrected);
  const terms = [...assembly.holdings, ...assembly.substitutes];
  const ending = [
    ...terms.filter((one) => one.endsOn === null),
    ...terms.filter((one) => moved.includes(one)),
  ];
  const events: JournalEvent[] = [];
  for (const term of ending) {
    const endsOn = term.startsOn === corrected?.startsOn ? term.startsOn : asked.day;
    if ('groupId' in term) {
      events.push(await storeEnd(tx, assembly, term, { endsOn, endedBy: 'term_ended' }));
      continue;
    }
    await tx
      .withTables<MemberTables>()
      .updateTable('council.substitute')
      .set({ ends_on: endsOn, ended_by: 'term_ended' })
      .where('id', '=', term.id)
      .execute();
    const data = { seat: term.number, person: term.personId, ends_on: endsOn, cause: 'term_ended' };
    events.push(memberEvent('substitute.ended', assembly, data));
  }
  return events;
}

async function storeMandates(
  tx: Tx,
  assembly: AssemblyNow,
  { asked, corrected }: RenewalPlan,
  ranks: Ranks,
  grantedBy: string,
  at: Date,
): Promise<void> {
  const { organisationId } = assembly;
  if (corrected && corrected.startsOn < asked.day)
    await postponeHolders(
      tx,
      {
        organisationId,
        roles: ['council_member', 'council_president'],
        from: corrected.startsOn,
        to: asked.day,
        formerHolders: termsEnded(assembly, corrected).map((one) => one.personId),
      },
      at,
    );
  const members = [...ranks.keys()];
  const presidents = members.filter((person) => ranks.get(person) === 0);
  const mandate = { organisationId, startsOn: asked.day, grantedBy };
  await replaceHolders(tx, { ...mandate, role: 'council_member' }, members, at);
  await replaceHolders(tx, { ...mandate, role: 'council_president' }, presidents, at);
}

/** Replaces the ranks of vice-presidents. Dates of birth are kept, since a corrected file may bring somebody back. */
async function storeRanks(tx: Tx, assembly: AssemblyNow, ranks: Ranks): Promise<JournalEvent> {
  const db = tx.withTables<PrecedenceTables>();
  const before = await readPrecedence(tx, assembly.id);
  const rows = [...new Set([...before.keys(), ...ranks.keys()])]
    .map((person) => ({
      assembly_id: assembly.id,
      person_id: person,
      vice_president_rank: ranks.get(person) || null,
      born: before.get(person)?.born ?? null,
    }))
    .filter((row) => row.vice_president_rank !== null || row.born !== null);
  await db.deleteFrom('council.member_precedence').where('assembly_id', '=', assembly.id).execute();
  if (rows.length > 0) await db.insertInto('council.member_precedence').values(rows).execute();
  return memberEvent('members.ranked', assembly, {
    vicePresidents: [...ranks.values()].filter(Boolean).length,
    president: [...ranks].find(([, rank]) => rank === 0)?.[0] ?? null,
  });
}
