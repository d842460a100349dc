import { z } from 'zod';
import { seatMembers, storeAssembly } from '#council/writes.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { invitedTeam, teamOf } from '#people/public.ts';
import { endMandates, enterOrganisation, enterPerson, openMandate } from '#people/writes.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { committeePath, mayConstitute, quorums } from '../model/committee.rules.ts';
import { type Envelope, type Management, managerOn } from '../model/envelope.rules.ts';
import { type CommitteeRefusal, committeeWords } from './messages.ts';
import { committeeOf, unnamedMembers } from './queries.ts';
import type { CommitteeTables } from './tables.ts';

/** Makes the committee an assembly behind closed doors. `isPlayed`: anybody may enter as a member without a real address. */
export async function constituteCommittee(
  hand: ActionContext,
  envelope: Envelope,
  sent: Sent,
  isPlayed: boolean,
) {
  if (!mayConstitute(hand, envelope)) throw new Stop('FORBIDDEN');
  const typed = await readCommittee(hand, envelope, sent);
  if (!typed.ok) return typed;
  const { members, act, quorum, castingVote } = typed.value;
  const at = hand.ctx.now();
  const [id, name, startsOn] = [newId(at), `${committeeWords.title.fr}, ${envelope.name.fr}`, hand.today];
  const grantedBy = present(hand.viewer.acting, 'the operator acts under a mandate').id;
  return recordAct<CommitteeRefusal>(
    hand,
    'books.keep',
    sent,
    async (tx) => {
      const db = tx.withTables<CommitteeTables>();
      const slug = `comite-${id}`;
      // Not a `jury`: the label would offer it its candidatures.
      const organisationId = await enterOrganisation(tx, { slug, name, kind: 'council' }, at);
      await db
        .insertInto('funding.committee')
        .values({ envelope_id: envelope.id, organisation_id: organisationId, act, on_day: startsOn })
        .execute();
      await storeAssembly(tx, {
        id,
        name,
        seats: members.length,
        profile: 'association',
        openTo: 'members',
        personalVotes: true,
        organisation: { id: organisationId, slug },
        statutes: { quorum, castingVote, majority: 'all', article: act },
        source: { title: act, url: `${hand.publicUrl}${committeePath(envelope)}` },
      });
      const personIds: string[] = [];
      for (const { capacity, presides, ...person } of members) {
        const standing = isPlayed && person.email.endsWith('.invalid') ? 'fictitious' : 'user';
        const personId = await enterPerson(tx, { ...person, standing }, at);
        const held = { personId, organisationId, startsOn, grantedBy };
        await openMandate(tx, { ...held, role: 'council_member' }, at);
        if (presides) await openMandate(tx, { ...held, role: 'council_president' }, at);
        const naming = { term: 1, capacity, presides, act, named_at: at };
        await db
          .insertInto('funding.committee_member')
          .values({ envelope_id: envelope.id, person_id: personId, ...naming })
          .execute();
        personIds.push(personId);
      }
      const group = {
        name: committeeWords.members.fr,
        standing: envelope.standing === 'real' ? 'real' : 'fictitious',
      } as const;
      const also = await seatMembers(tx, { assemblyId: id, group, personIds, startsOn }, at);
      const data = { organisation: organisationId, seats: members.length, profile: 'association' };
      return ok({ event: 'assembly.created', subject: `council/assembly/${id}`, data, also });
    },
    { committee_of_envelope_once: { field: null, code: 'COMMITTEE_EXISTS' } },
  );
}

async function readCommittee({ ctx, today }: ActionContext, envelope: Envelope, { form }: Sent) {
  const manager = managerOn(envelope, today);
  const team = manager ? await invitedTeam(ctx, manager.organisationId) : [];
  const read = new FormReader<CommitteeRefusal | 'EMAIL_INVALID'>(form);
  const seen = new Set<string>();
  const members = read.rows('member', 1).map((row) => {
    const [name, field] = [read.text(`${row}name`, 140), `${row}email`];
    const email = read.text(field).toLowerCase();
    if (!z.email().safeParse(email).success) read.object(field, 'EMAIL_INVALID');
    if (seen.has(email)) read.object(field, 'MEMBER_TWICE');
    if (team.some((one) => one.email === email && one.role === 'fund_manager'))
      read.object(field, 'MEMBER_MANAGES');
    seen.add(email);
    return { name, email, capacity: read.text(`${row}capacity`, 140), presides: read.has(`${row}presides`) };
  });
  if (members.length < 2) read.object(null, 'TOO_FEW_MEMBERS');
  if (members.filter((one) => one.presides).length !== 1) read.object(null, 'ONE_PRESIDENT');
  const castingVote = read.has('castingVote') ? 'yes' : 'no';
  return read.result({
    members,
    castingVote,
    quorum: read.choice('quorum', quorums),
    act: read.text('act', 200),
  } as const);
}

/** Names somebody whom the secretariat seated, for the votes to come. */
export async function nameMember(hand: ActionContext, envelope: Envelope, sent: Sent) {
  if (!mayConstitute(hand, envelope)) throw new Stop('FORBIDDEN');
  const committee = found(await committeeOf(hand.ctx, envelope));
  const seated = await unnamedMembers(hand.ctx, committee);
  const manager = managerOn(envelope, hand.today);
  const team = manager ? await invitedTeam(hand.ctx, manager.organisationId) : [];
  const read = new FormReader<CommitteeRefusal>(sent.form);
  const ids = seated.map((one) => one.personId);
  const row = { person_id: read.choice('person', ids), envelope_id: envelope.id, named_at: hand.ctx.now() };
  if (team.some((one) => one.personId === row.person_id && one.role === 'fund_manager'))
    read.object('person', 'MEMBER_MANAGES');
  const typed = read.result({
    ...row,
    term: committee.namings.filter((one) => one.personId === row.person_id && one.revokedAt).length + 1,
    presides: read.has('presides'),
    capacity: read.text('capacity', 140),
    act: read.text('act', 200),
  });
  return recordAct<CommitteeRefusal | FieldRefusal>(
    hand,
    'books.keep',
    sent,
    async (tx) => {
      if (!typed.ok) return typed;
      const db = tx.withTables<CommitteeTables>();
      await db.insertInto('funding.committee_member').values(typed.value).execute();
      return ok({ event: 'committee.member_named', subject: `funding/envelope/${envelope.id}` });
    },
    { committee_member_pkey: { field: 'person', code: 'ALREADY_NAMED' } },
  );
}

/** Ends a naming for the votes to come, and the mandates that opened the committee's doors to that person. */
export async function revokeNaming(hand: ActionContext, envelope: Envelope, sent: Sent) {
  if (!mayConstitute(hand, envelope)) throw new Stop('FORBIDDEN');
  const { namings, organisationId } = found(await committeeOf(hand.ctx, envelope));
  const lastTerms = new Map(namings.map((one) => [one.personId, one.term]));
  const read = new FormReader(sent.form);
  const personId = read.choice('person', [...lastTerms.keys()]);
  const typed = read.result({ envelope_id: envelope.id, person_id: personId, act: read.text('act', 200) });
  return recordAct<CommitteeRefusal | FieldRefusal>(
    hand,
    'books.keep',
    sent,
    async (tx) => {
      if (!typed.ok) return typed;
      const term = present(lastTerms.get(personId), 'they were named');
      await tx
        .withTables<CommitteeTables>()
        .insertInto('funding.committee_revocation')
        .values({ ...typed.value, term, revoked_at: hand.ctx.now() })
        .execute();
      const roles = ['council_member', 'council_president'] as const;
      await endMandates(tx, { personId, organisationId, roles }, hand.today, hand.today);
      return ok({ event: 'committee.naming_revoked', subject: `funding/envelope/${envelope.id}` });
    },
    { naming_revoked_once: { field: 'person', code: 'ALREADY_REVOKED' } },
  );
}

/** Today's manager keeps the committee's secretariat until another one takes over. */
export async function endSecretariat(
  tx: Tx,
  { ctx, today }: ActionContext,
  envelope: Envelope,
  next: Pick<Management, 'organisationId' | 'since'>,
) {
  const inside = { ...ctx, db: readOnly(tx) };
  const organisationId = (await committeeOf(inside, envelope))?.organisationId;
  if (!organisationId || next.organisationId === managerOn(envelope, today)?.organisationId) return;
  for (const { personId } of await teamOf(inside, organisationId))
    await endMandates(tx, { personId, organisationId, roles: ['council_secretariat'] }, next.since, today);
}
