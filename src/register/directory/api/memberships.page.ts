import { z } from 'zod';
import { apiFields } from '#kit/api/fields.ts';
import { pageOf, passes } from '#kit/api/paging.ts';
import { faultsFrom, Problem } from '#kit/api/problem.ts';
import { type ApiRequest, declareResource, type Resource, type Written } from '#kit/api/resource.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Scope } from '#kit/context/scope.ts';
import { those } from '#kit/http/route-line.ts';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import {
  changeMemberships,
  lockMemberships,
  saveMembership,
} from '#register/community/memberships/actions.ts';
import { memberFields } from '#register/community/memberships/fields.rules.ts';
import { refusals as membershipRefusals } from '#register/community/memberships/forms.page.tsx';
import { savePayment } from '#register/community/memberships/payments/actions.ts';
import { refundFields } from '#register/community/memberships/payments/fields.rules.ts';
import { paymentRefusals } from '#register/community/memberships/payments/messages.ts';
import { findMembership, readMemberships } from '#register/community/memberships/queries.ts';
import { hasExactName, MemberIndex, type Membership } from '#register/community/memberships/rules.ts';
import {
  actorFilter,
  actorReference,
  isTeamOf,
  referredActor,
  unknownActor,
} from './actor-reference.page.ts';
import { membershipWords } from './messages.ts';
import { territoryOfRow } from './owners.queries.ts';

const api = apiFields(memberFields, 'team');
const refundApi = apiFields(refundFields, 'team');
const membershipRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  actorId: z.uuid().nullable(),
  ...api.record,
});
const membershipPatch = z.strictObject({
  actorId: actorReference.nullable().optional(),
  ...api.patch,
  refund: z
    .strictObject(refundApi.patch)
    .optional()
    .describe(
      'Records a refund, with its positive `cents` and its `paidOn`. The membership’s page corrects it',
    ),
  notify: z
    .boolean()
    .optional()
    .describe('With false, the company is not mailed about this change. Not stored'),
});
type MembershipRecord = z.output<typeof membershipRecord>;
type MembershipInput = z.output<typeof membershipPatch>;

function recordOf(row: Membership, territory: Scope): MembershipRecord {
  return { id: row.id, territory: territory.slug, actorId: row.actorId, ...api.valuesOf(row) };
}

const fieldNames = { ...api.names, ALREADY_MEMBER: 'year' };

async function saveRefund(
  { ctx, lang }: ApiRequest,
  membershipId: string,
  { refund, notify }: MembershipInput,
): Promise<Written> {
  const saved = { membershipId, id: null, isNewRefund: true, isConfirmed: false, notify };
  const done = await savePayment(ctx, saved, refundApi.changesOf(refund ?? {}), crypto.randomUUID());
  if (done.ok) return ok(membershipId);
  const faults = faultsFrom(done.refusals, { ...membershipRefusals, ...paymentRefusals }, lang);
  return refuse(...faults.map((fault) => ({ ...fault, field: 'refund' })));
}

async function save(
  request: ApiRequest,
  current: MembershipRecord | null,
  { notify, refund, ...input }: MembershipInput,
): Promise<Written> {
  const { ctx, lang } = request;
  const profile = await referredActor(request, input.actorId ?? undefined);
  // Taken off its profile, a membership does not keep the profile's name, which would link it again.
  const unlinked = input.actorId === null && current ? { organisation: null } : {};
  const changes = api.changesOf({ ...unlinked, ...input });
  if (typeof input.actorId === 'string' && (!profile || profile.archived))
    return refuse(...unknownActor(request), ...faultsFrom(changes.faults, {}, lang, fieldNames));
  const done = await saveMembership(
    ctx,
    { id: current?.id ?? null, profile, notify, isFromApi: true },
    changes,
    crypto.randomUUID(),
  );
  if (!done.ok) return refuse(...faultsFrom(done.refusals, membershipRefusals, lang, fieldNames));
  return refund ? saveRefund(request, done.value.id, { refund, notify }) : ok(done.value.id);
}

/**
 * Those that a new membership for this organisation, or this person, would be compared with. An exact name comes before
 * the profile that it resembles. A name that could be either of two organisations gives none, so that no payment settles the wrong one.
 */
async function ofMember(
  { ctx }: ApiRequest,
  rows: readonly Membership[],
  typed: string,
): Promise<Membership[]> {
  const name = typed.trim();
  const { actor } = (await actorIndex(ctx)).find({ name });
  const index = new MemberIndex(rows);
  const member = { actorId: actor?.id ?? null, organisation: actor?.name ?? name, name: null, email: null };
  const exact = rows.filter((row) => hasExactName(row, name) && !hasExactName(row, member.organisation));
  const found = index.isAmbiguous(member) ? [] : index.find(member).filter((row) => !exact.includes(row));
  const isAnother = found.some((row) => exact.some(({ year }) => year === row.year));
  const own = isAnother ? exact : [...exact, ...found];
  return own.length > 0 || actor ? own : index.find({ actorId: null, organisation: null, name, email: null });
}

interface Filters {
  actor: string;
  year: number;
  paid: boolean;
  member: string;
}

const team = those(registerPermissions, 'actor.edit');

export const membershipResource: Resource = declareResource<MembershipRecord, Filters, MembershipInput>({
  name: 'memberships',
  singular: 'Membership',
  title: membershipWords.title,
  description: membershipWords.description,
  byTerritory: true,
  readers: team,
  record: membershipRecord,
  filters: {
    actor: actorFilter,
    year: { shape: z.coerce.number().int().min(1), said: membershipWords.year },
    paid: { shape: z.stringbool(), said: membershipWords.paid },
    member: { shape: z.string().min(1).max(256), said: membershipWords.member },
  },
  list: async (request, { actor, year, paid, member }, page) => {
    const { territory } = request.ctx;
    if (!territory || !isTeamOf(request, territory.id)) throw new Problem('FORBIDDEN');
    const owner = await referredActor(request, actor);
    const rows = await readMemberships(
      request.ctx,
      actor === undefined ? undefined : owner ? [owner.id] : [],
    );
    const named = member === undefined ? rows : await ofMember(request, rows, member);
    const kept = named.filter((one) => passes(year, one.year) && passes(paid, one.paid));
    return pageOf(kept, page, (one) => recordOf(one, territory));
  },
  find: async (request, id) => {
    const territory = await territoryOfRow(request.ctx, 'membership', id);
    if (!territory || !isTeamOf(request, territory.id)) return null;
    const row = await findMembership({ db: request.ctx.db, territory }, id);
    return row ? recordOf(row, territory) : null;
  },
  writes: {
    writers: team,
    created: membershipPatch.extend(api.created),
    patch: membershipPatch,
    removal: membershipWords.removal,
    lock: (tx, { ctx }) => lockMemberships(tx, ctx),
    create: (request, input) => save(request, null, input),
    update: save,
    remove: async ({ ctx, lang }, { id }) => {
      const done = await changeMemberships(
        ctx,
        (all) => all.filter((row) => row.id === id).map((row) => ({ ...row, deleted: true })),
        crypto.randomUUID(),
      );
      return done.ok ? ok(id) : refuse(...faultsFrom(done.refusals, membershipRefusals, lang));
    },
  },
});
