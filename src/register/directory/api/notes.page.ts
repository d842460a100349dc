import { z } from 'zod';
import { readAsForm } from '#kit/api/form-fields.ts';
import { faultsFrom } from '#kit/api/problem.ts';
import { type ApiRequest, declareResource, type Resource, type Written } from '#kit/api/resource.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { deleteRows, saveNote } from '#register/community/contacts/actions.ts';
import { readTeam } from '#register/community/contacts/follow-up.queries.ts';
import { contactRefusals, contactWords } from '#register/community/contacts/messages.ts';
import { noteLengthMax } from '#register/community/contacts/note-form.page.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { actorFilter, actorReference, isTeamOf, referredActor } from './actor-reference.page.ts';
import { noteRefusals, noteWords } from './daily.messages.ts';
import { type FollowUpState, findNote, notePage, personAmong } from './notes.queries.ts';
import { actorOfRow } from './owners.queries.ts';
import { filteredActors, ownTerritory, team } from './team.page.ts';

const written = {
  notedOn: z.iso.date().describe('Today by default'),
  body: z.string(),
  contactId: z.uuid().nullable().describe('The contact of that organisation whom it is about'),
  dueOn: z.iso.date().nullable().describe('Makes it a follow-up'),
  ownerId: z
    .string()
    .nullable()
    .describe('Who follows up; null for the whole team. A write also takes their e-mail address'),
  doneOn: z.iso.date().nullable(),
};
const noteRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  actorId: z.uuid(),
  ...written,
  author: z.string().nullable(),
  owner: z.string().nullable(),
});
const notePatch = z.strictObject(written).partial();
const noteInput = notePatch.extend({ actorId: actorReference, body: written.body });
type NoteRecord = z.output<typeof noteRecord>;
type NoteInput = z.output<typeof noteInput>;

const typedFields = {
  body: ask.long(contactWords.body, { max: noteLengthMax }),
  notedOn: ask.day(contactWords.date),
  dueOn: ask.day(contactWords.dueOn).optional(),
  doneOn: ask.day(contactWords.isDone).optional(),
};

async function save(
  request: ApiRequest,
  current: NoteRecord | null,
  input: Partial<NoteInput>,
): Promise<Written> {
  const { ctx, viewer, lang } = request;
  const note = { notedOn: civilDay(ctx.now()), ...current, ...input };
  const actor = await referredActor(request, note.actorId);
  const contacts = actor && input.contactId ? await readContacts(ctx, [actor.id]) : [];
  const ownerId =
    typeof input.ownerId === 'string'
      ? await personAmong(
          ctx,
          (await readTeam(ctx)).map((one) => one.id),
          input.ownerId,
        )
      : (note.ownerId ?? null);
  const typed = await readAsForm(request, typedFields, note);
  const faults = [...(typed.ok ? [] : typed.refusals)];
  if (!actor || (actor.archived && !current)) faults.push({ field: 'actorId', code: 'ACTOR_UNKNOWN' });
  if (input.contactId && !contacts.some((one) => one.id === input.contactId))
    faults.push({ field: 'contactId', code: 'CONTACT_UNKNOWN' });
  if (typeof input.ownerId === 'string' && !ownerId) faults.push({ field: 'ownerId', code: 'OWNER_UNKNOWN' });
  if ((input.ownerId || input.doneOn) && !note.dueOn)
    faults.push({ field: 'dueOn', code: 'NOT_A_FOLLOW_UP' });
  if (!actor || !typed.ok || faults.length > 0) return refuse(...faultsFrom(faults, noteRefusals, lang));
  const { body, notedOn, dueOn, doneOn } = typed.value;
  const saved = {
    id: current?.id ?? null,
    actorId: actor.id,
    body,
    notedOn,
    contactId: note.contactId ?? null,
    mandateId: found(viewer.acting).id,
    followUp: dueOn ? { dueOn, ownerId, doneOn } : { dueOn: null, ownerId: null, doneOn: null },
  };
  const done = await saveNote(ctx, saved, crypto.randomUUID());
  return done.ok ? ok(done.value.id) : refuse(...faultsFrom(done.refusals, contactRefusals, lang));
}

interface Filters {
  actor: string;
  followUp: FollowUpState;
}

export const noteResource: Resource = declareResource<NoteRecord, Filters, NoteInput>({
  name: 'notes',
  singular: 'Note',
  title: noteWords.title,
  description: noteWords.description,
  byTerritory: true,
  readers: team,
  needsFullToken: true,
  record: noteRecord,
  filters: {
    actor: actorFilter,
    followUp: { shape: z.enum(['open', 'done', 'none']), said: noteWords.followUp },
  },
  list: async (request, { actor, followUp }, page) => {
    const territory = ownTerritory(request).slug;
    const actorIds = await filteredActors(request, actor);
    const { items, ...rest } = await notePage(request.ctx, { actorIds, followUp }, page);
    return { ...rest, items: items.map((row) => ({ ...row, territory })) };
  },
  find: async (request, id) => {
    const territory = (await actorOfRow(request.ctx, id))?.territory;
    if (!territory || !isTeamOf(request, territory.id)) return null;
    const row = await findNote({ db: request.ctx.db, territory }, id);
    return row && { ...row, territory: territory.slug };
  },
  writes: {
    writers: team,
    created: noteInput,
    patch: notePatch,
    removal: noteWords.removal,
    lock: holdValues,
    create: (request, input) => save(request, null, input),
    update: save,
    remove: async ({ ctx, lang }, { id }) => {
      const done = await deleteRows(ctx, 'note', [id], crypto.randomUUID());
      return done.ok ? ok(id) : refuse(...faultsFrom(done.refusals, contactRefusals, lang));
    },
  },
});
