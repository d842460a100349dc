import { z } from 'zod';
import { cached } from '#journal/public.ts';
import { asForm } from '#kit/api/input.ts';
import { byId, pageOf, passes } from '#kit/api/paging.ts';
import { faultsFrom, Problem } from '#kit/api/problem.ts';
import { type ApiRequest, declareResource, type Resource, type Written } from '#kit/api/resource.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Scope } from '#kit/context/scope.ts';
import { those } from '#kit/http/route-line.ts';
import { holdValues } from '../actors/values.queries.ts';
import { deleteRows, saveContact } from '../contacts/actions.ts';
import { readContact } from '../contacts/forms.page.tsx';
import { contactRefusals } from '../contacts/messages.ts';
import { type Contact, readContacts } from '../contacts/queries.ts';
import { registerPermissions } from '../core/permissions.ts';
import { cacheKey, type Reader } from '../core/territory.queries.ts';
import {
  actorFilter,
  actorReference,
  isTeamOf,
  referredActor,
  unknownActor,
} from './actor-reference.page.ts';
import { contactWords } from './messages.ts';
import { actorOfRow } from './owners.queries.ts';
import { text } from './shapes.rules.ts';

const editable = { name: text, jobTitle: text, email: text, phone: text, main: z.boolean() };
const contactRecord = z.object({ id: z.uuid(), territory: z.string(), actorId: z.uuid(), ...editable });
const contactPatch = z.strictObject(editable).partial();
const contactInput = contactPatch.extend({ actorId: actorReference });
type ContactRecord = z.output<typeof contactRecord>;
type ContactInput = z.output<typeof contactInput>;

function recordOf(
  { id, actorId, name, jobTitle, email, phone, main }: Contact,
  territory: Scope,
): ContactRecord {
  return { id, territory: territory.slug, actorId, name, jobTitle, email, phone, main };
}

const allContacts = cached({
  key: cacheKey,
  load: async (ctx: Reader) => (await readContacts(ctx, 'all')).sort(byId),
});

async function save(
  request: ApiRequest,
  id: string,
  actorId: string | null,
  input: Partial<ContactInput>,
): Promise<Written> {
  const values = readContact(asForm(input));
  const faults = values.ok ? [] : faultsFrom(values.refusals, contactRefusals, request.lang);
  if (actorId === null || !values.ok)
    return refuse(...(actorId === null ? unknownActor(request) : []), ...faults);
  const done = await saveContact(request.ctx, { ...values.value, id, actorId }, crypto.randomUUID());
  return done.ok ? ok(id) : refuse(...faultsFrom(done.refusals, contactRefusals, request.lang));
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
    return pageOf(kept, page, (one) => recordOf(one, territory));
  },
  find: async (request, id) => {
    const actor = await actorOfRow(request.ctx, id);
    if (!actor || !isTeamOf(request, actor.territory.id)) return null;
    const { territory } = actor;
    const contact = (await readContacts({ db: request.ctx.db, territory }, [actor.id])).find(
      (one) => one.id === id,
    );
    return contact ? recordOf(contact, territory) : null;
  },
  writes: {
    writers: team,
    created: contactInput,
    patch: contactPatch,
    removal: contactWords.removal,
    lock: holdValues,
    create: async (request, input) => {
      const actor = await referredActor(request, input.actorId);
      const actorId = actor && !actor.archived ? actor.id : null;
      const isFirst = actorId !== null && (await readContacts(request.ctx, [actorId])).length === 0;
      return save(request, newId(request.ctx.now()), actorId, { main: isFirst, ...input });
    },
    update: (request, current, input) => save(request, current.id, current.actorId, { ...current, ...input }),
    remove: async ({ ctx, lang }, { id }) => {
      const done = await deleteRows(ctx, 'contact', [id], crypto.randomUUID());
      return done.ok ? ok(id) : refuse(...faultsFrom(done.refusals, contactRefusals, lang));
    },
  },
});
