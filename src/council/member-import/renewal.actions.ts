import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import { aboutRole } from '#people/public.ts';
import { addMessage, postponeHolders, replaceHolders } from '#people/writes.ts';
import { storeCommune } from '../members/communes.actions.ts';
import { readPrecedence } from '../members/precedence.queries.ts';
import { memberEvent, noticeDays, storeEnd, storeHolding } from '../members/seats.actions.ts';
import { storeSubstitute } from '../members/substitutes.actions.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import type { MemberTables, PrecedenceTables } from '../model/member.tables.ts';
import { type Importing, storeGroups, storePeople } from './import.actions.ts';
import { type RenewalPlan, termsEnded } from './renewal.rules.ts';

/** The rank of each member and substitute of the new assembly, by person. */
type Ranks = ReadonlyMap<string, number | null>;

/** Ends every term, then seats the members and names the substitutes of the file. The assembly is locked. */
export async function renewAssembly(tx: Tx, how: Importing, plan: RenewalPlan): Promise<JournalEvent[]> {
  const { assembly, grantedBy, at } = how;
  const startsOn = plan.asked.day;
  const events = [await storeRenewal(tx, assembly, plan, at), ...(await endTerms(tx, assembly, plan))];
  const groupIdOf = await storeGroups(tx, how, plan.people, events);
  const people = await storePeople(tx, how, plan.people, events);
  const ranks = new Map(people.map((one) => [one.personId, one.kind === 'member' ? one.rank : null]));
  await storeMandates(tx, assembly, plan, ranks, grantedBy, at);
  const about = aboutRole({ organisationId: assembly.organisationId, role: 'council_member' });
  const usefulUntil = new Date(at.getTime() + noticeDays * 86_400_000);
  for (const one of people) {
    if (one.kind === 'substitute') {
      const notice = how.substituteNotice;
      events.push(await storeSubstitute(tx, assembly, { ...one, startsOn }, { grantedBy, notice }, at));
      continue;
    }
    const holding = { ...one, groupId: groupIdOf(one), startsOn, begunBy: 'installed' } as const;
    events.push(await storeHolding(tx, assembly, holding, at));
    if (one.commune !== null) await storeCommune(tx, assembly.id, one.personId, one.commune);
    if (how.notice && one.email !== '' && (one.readdress || !plan.staying.includes(one.personId)))
      await addMessage(
        tx,
        { recipient: one.email, ...how.notice(one.number, startsOn), usefulUntil, about },
        at,
      );
  }
  return [...events, await storeRanks(tx, assembly, ranks)];
}

async function storeRenewal(
  tx: Tx,
  assembly: AssemblyNow,
  plan: RenewalPlan,
  at: Date,
): Promise<JournalEvent> {
  const { day, seats, corrected } = plan.asked;
  const corrects = corrected !== null;
  const lastRank = Math.max(0, ...assembly.groups.map((group) => group.rank));
  await sql`
    insert into council.renewal (assembly_id, number, starts_on, seats, last_group_rank, corrects, at)
    values (${assembly.id}, ${plan.number}, ${day}, ${seats}, ${corrected?.lastGroupRank ?? lastRank}, ${corrects}, ${at})`.execute(
    tx,
  );
  return memberEvent('assembly.renewed', assembly, {
    starts_on: day,
    seats,
    members: plan.people.filter((one) => one.kind === 'member').length,
    corrects,
  });
}

/** Cancels what a corrected renewal began, before moving what it ended, so that no two terms ever overlap. */
async function endTerms(tx: Tx, assembly: AssemblyNow, plan: RenewalPlan): Promise<JournalEvent[]> {
  const { asked } = plan;
  const { corrected } = asked;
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
  { asked }: RenewalPlan,
  ranks: Ranks,
  grantedBy: string,
  at: Date,
): Promise<void> {
  const { organisationId } = assembly;
  const { corrected } = asked;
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
