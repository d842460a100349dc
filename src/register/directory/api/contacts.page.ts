import { z } from 'zod';
import { cached } from '#journal/public.ts';
import { apiFields } from '#kit/api/fields.ts';
import { byId, pageOf, passes } from '#kit/api/paging.ts';
import { faultsFrom, Problem } from '#kit/api/problem.ts';
import { type ApiRequest, declareResource, type Resource, type Written } from '#kit/api/resource.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Scope } from '#kit/context/scope.ts';
import { those } from '#kit/http/route-line.ts';
import { hashedAddress, mailStatuses, mailStatusesOf, readErasedAddresses } from '#people/public.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { cacheKey, type Reader } from '#register/actors/core/territory.queries.ts';
import { deleteRows, saveContact } from '#register/community/contacts/actions.ts';
import { changedContact, contactFields } from '#register/community/contacts/fields.rules.ts';
import { contactRefusals } from '#register/community/contacts/messages.ts';
import { type Contact, readContacts, wasContactAddress } from '#register/community/contacts/queries.ts';
import { setMailStatus } from '../persons/actions.ts';
import {
  actorFilter,
  actorReference,
  isTeamOf,
  referredActor,
  unknownActor,
} from './actor-reference.page.ts';
import { contactWords } from './messages.ts';
import { actorOfRow } from './owners.queries.ts';

const api = apiFields(contactFields, 'team');
const contactRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  actorId: z.uuid(),
  ...api.record,
  mailStatus: z.enum(['allowed', ...mailStatuses]).nullable(),
});
const contactInput = z.strictObject({
  ...api.created,
  actorId: actorReference,
  unlessRemoved: z
    .boolean()
    .optional()
    .describe('Refuses an address that was replaced, deleted or erased, with CONTACT_REMOVED'),
});
type ContactRecord = z.output<typeof contactRecord>;
type ContactInput = z.output<typeof contactInput>;

async function recordsOf(
  { db }: Reader,
  contacts: readonly Contact[],
  territory: Scope,
): Promise<ContactRecord[]> {
  const statuses = await mailStatusesOf(
    { db, territory },
    contacts.map((one) => one.email),
  );
  return contacts.map((contact) => ({
    id: contact.id,
    territory: territory.slug,
    actorId: contact.actorId,
    ...api.valuesOf(contact),
    mailStatus: contact.email === null ? null : (statuses.get(contact.email)?.status ?? 'allowed'),
  }));
}

const allContacts = cached({
  key: cacheKey,
  load: async (ctx: Reader) => (await readContacts(ctx, 'all')).sort(byId),
});

async function save(
  { ctx, lang }: ApiRequest,
  contact: { readonly id: string | null; readonly actorId: string },
  input: object,
): Promise<Written> {
  const done = await saveContact(ctx, contact, api.changesOf(input), crypto.randomUUID(), 'api');
  return done.ok ? ok(done.value.id) : refuse(...faultsFrom(done.refusals, contactRefusals, lang, api.names));
}

/** A program that does not ask for the check still adds an erased person, who then gets no mailings. */
async function add(
  request: ApiRequest,
  actorId: string,
  { unlessRemoved, ...input }: Partial<ContactInput>,
): Promise<Written> {
  const { ctx, lang } = request;
  const email = api.changesOf(input).values.email?.toLowerCase() ?? '';
  const isErased = (await readErasedAddresses(ctx))(email);
  if (unlessRemoved && (isErased || (await wasContactAddress(ctx, actorId, email))))
    return refuse(
      ...faultsFrom([{ field: 'email', code: 'CONTACT_REMOVED' }], contactRefusals, lang, api.names),
    );
  const isFirst = (await readContacts(ctx, [actorId])).length === 0;
  const done = await save(request, { id: null, actorId }, { main: isFirst && !isErased, ...input });
  if (done.ok && isErased)
    await setMailStatus(ctx, [hashedAddress(email)], {
      status: 'objected',
      since: null,
      source: 'api',
      isCorrection: true,
    });
  return done;
}

async function create(request: ApiRequest, input: Partial<ContactInput>): Promise<Written> {
  const actor = await referredActor(request, input.actorId);
  if (actor && !actor.archived) return add(request, actor.id, input);
  const checked = changedContact(null, api.changesOf(input));
  const faults = faultsFrom(checked.ok ? [] : checked.refusals, contactRefusals, request.lang, api.names);
  return refuse(...unknownActor(request), ...faults);
}

const team = those(registerPermissions, 'actor.edit');

export const contactResource: Resource = declareResource<
  ContactRecord,
  { actor: string; email: string },
  ContactInput
>({
  name: 'contacts',
  singular: 'Contact',
  title: contactWords.title,
  description: contactWords.description,
  byTerritory: true,
  readers: team,
  record: contactRecord,
  filters: { actor: actorFilter, email: { shape: z.string(), said: contactWords.email } },
  list: async (request, { actor, email }, page) => {
    const { ctx } = request;
    const { territory } = ctx;
    if (!territory || !isTeamOf(request, territory.id)) throw new Problem('FORBIDDEN');
    const owner = await referredActor(request, actor);
    const rows = await (actor === undefined ? allContacts(ctx) : readContacts(ctx, owner ? [owner.id] : []));
    const kept = rows.filter((one) => passes(email?.toLowerCase(), one.email));
    const shown = pageOf(kept, page, (one) => one);
    return { ...shown, items: await recordsOf(ctx, shown.items, territory) };
  },
  find: async (request, id) => {
    const actor = await actorOfRow(request.ctx, id);
    if (!actor || !isTeamOf(request, actor.territory.id)) return null;
    const { territory } = actor;
    const contact = (await readContacts({ db: request.ctx.db, territory }, [actor.id])).find(
      (one) => one.id === id,
    );
    return (await recordsOf(request.ctx, contact ? [contact] : [], territory))[0] ?? null;
  },
  writes: {
    writers: team,
    created: contactInput,
    patch: z.strictObject(api.patch),
    removal: contactWords.removal,
    lock: holdValues,
    create,
    update: save,
    remove: async ({ ctx, lang }, { id }) => {
      const done = await deleteRows(ctx, 'contact', [id], crypto.randomUUID());
      return done.ok ? ok(id) : refuse(...faultsFrom(done.refusals, contactRefusals, lang));
    },
  },
});
