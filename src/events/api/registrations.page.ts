import { z } from 'zod';
import { apiFields } from '#kit/api/fields.ts';
import { faultsFrom, Problem } from '#kit/api/problem.ts';
import {
  type ApiRequest,
  declareResource,
  type Resource,
  type WriteRequest,
  type Written,
} from '#kit/api/resource.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Scope } from '#kit/context/scope.ts';
import { those } from '#kit/http/route-line.ts';
import { answersShape, apiAnswers } from '#kit/questionnaire/reading/api.ts';
import { seatsLeft } from '../agenda/rules.ts';
import { eventPermissions } from '../core/permissions.ts';
import { findEventAnywhere, lockEvent } from '../core/queries.ts';
import { givesSeats } from '../core/rules.ts';
import { readAnswers } from '../questions/queries.ts';
import { changeRegistrations, saveRegistration } from '../registrations/actions.ts';
import { registrationFields } from '../registrations/fields.rules.ts';
import { registrationRefusals } from '../registrations/messages.ts';
import { type EventRegistration, findRegistration } from '../registrations/queries.ts';
import { enteredValues } from '../registrations/rules.ts';
import { isTeamOf, senderOf } from './events.page.ts';
import { unknownEvent, registrationResourceWords as w } from './messages.ts';
import { type RegistrationFilters, registrationsPage } from './registrations.queries.ts';

const team = those(eventPermissions, 'event.manage');
const api = apiFields(registrationFields, 'team');
const state = z.enum(['registered', 'waiting', 'cancelled']);
const language = z.enum(['fr', 'en']).describe('Of the mail that this person gets. French by default');
const registrationRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  eventId: z.uuid(),
  ...api.record,
  name: z.string().nullable().describe('Null once erased'),
  language,
  answers: answersShape.describe('To the event’s own questions. Read only'),
  createdAt: z.iso.datetime(),
});
const registrationPatch = z.strictObject({
  ...api.patch,
  state: state.optional(),
  language: language.optional(),
  notify: z
    .boolean()
    .optional()
    .describe('With false, nobody is mailed, and a freed seat stays free until the next change. Not stored'),
});
const newRegistration = registrationPatch.extend({
  eventId: z.uuid(),
  ...api.created,
  state: state.optional().describe('By default `registered`, or `waiting` if the event is full'),
});
type RegistrationRecord = z.output<typeof registrationRecord>;
type RegistrationInput = Partial<z.output<typeof newRegistration>>;

const fieldNames = { ...api.names, ALREADY_REGISTERED: 'email', UNKNOWN_EVENT: 'eventId' };

async function recordsOf(
  { ctx }: ApiRequest,
  territory: Scope,
  rows: readonly EventRegistration[],
): Promise<RegistrationRecord[]> {
  const answered = await readAnswers(
    ctx,
    rows.map((row) => row.id),
  );
  return rows.map((row) => {
    const own = answered.get(row.id);
    return {
      id: row.id,
      territory: territory.slug,
      eventId: row.eventId,
      ...api.valuesOf(enteredValues(row)),
      name: row.name,
      language: row.lang,
      answers: own ? apiAnswers(own.questionnaire, own.answers) : [],
      createdAt: row.createdAt.toISOString(),
    };
  });
}

async function save(
  request: WriteRequest,
  { id, eventId, language }: Pick<RegistrationRecord, 'id' | 'eventId' | 'language'>,
  input: RegistrationInput,
): Promise<Written> {
  const target = { id, eventId, lang: input.language ?? language };
  const { values, faults } = api.changesOf(input);
  // As at the door, somebody who came has a seat.
  const changes = { values: values.attended ? { state: 'registered' as const, ...values } : values, faults };
  const done = await saveRegistration(senderOf(request, input), target, changes, crypto.randomUUID());
  return done.ok
    ? ok(id)
    : refuse(...faultsFrom(done.refusals, registrationRefusals, request.lang, fieldNames));
}

async function create(request: WriteRequest, input: RegistrationInput): Promise<Written> {
  const { ctx, lang } = request;
  const event = input.eventId ? await lockEvent(ctx, input.eventId) : null;
  if (!event) return refuse(...faultsFrom(['UNKNOWN_EVENT'], unknownEvent, lang, fieldNames));
  const waits =
    seatsLeft(event) === 0 && givesSeats(event, ctx.now()) && !api.changesOf(input).values.attended;
  const added = { id: newId(ctx.now()), eventId: event.id, language: 'fr' } as const;
  return save(request, added, { ...input, state: input.state ?? (waits ? 'waiting' : 'registered') });
}

async function remove(request: WriteRequest, { id, eventId }: RegistrationRecord): Promise<Written> {
  const done = await changeRegistrations(
    senderOf(request),
    eventId,
    (held) => held.filter((row) => row.id === id).map((row) => ({ ...row, state: 'removed' })),
    null,
  );
  return done.ok ? ok(id) : refuse(...faultsFrom(done.refusals, registrationRefusals, request.lang));
}

export const registrationResource: Resource = declareResource<
  RegistrationRecord,
  RegistrationFilters,
  RegistrationInput
>({
  name: 'registrations',
  singular: 'Registration',
  title: w.title,
  description: w.description,
  byTerritory: true,
  readers: team,
  needsFullToken: true,
  record: registrationRecord,
  filters: {
    event: { shape: z.uuid(), said: w.event },
    email: { shape: z.string().max(256), said: registrationFields.email.label },
    state: { shape: z.array(state), said: w.state },
    attended: { shape: z.stringbool(), said: registrationFields.attended.label },
  },
  list: async (request, filters, page) => {
    const { territory } = request.ctx;
    if (!territory || !isTeamOf(request, territory)) throw new Problem('FORBIDDEN');
    const rows = await registrationsPage(request.ctx, filters, page);
    return { ...rows, items: await recordsOf(request, territory, rows.items) };
  },
  find: async (request, id) => {
    const row = await findRegistration(request.ctx, id);
    const event = row && (await findEventAnywhere(request.ctx, row.eventId));
    if (!row || !event || !isTeamOf(request, event.territory)) return null;
    return (await recordsOf(request, event.territory, [row]))[0] ?? null;
  },
  writes: {
    writers: team,
    created: newRegistration,
    patch: registrationPatch,
    removal: w.removal,
    sendsMail: true,
    lock: async (_tx, { ctx }, id) => {
      const row = await findRegistration(ctx, id);
      return row && lockEvent(ctx, row.eventId);
    },
    create,
    update: save,
    remove,
  },
});
