// The team's forms about one person.
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { actorFinder } from '#register/actors/actors/finder.queries.ts';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { contactWords } from '#register/community/contacts/messages.ts';
import { personPath, personsPath } from '#register/community/contacts/paths.rules.ts';
import type { Contact } from '#register/community/contacts/queries.ts';
import { detailsFields, tagsField } from '#register/community/subscribers/fields.component.ts';
import { subscribeWords } from '#register/community/subscribers/messages.ts';
import {
  type Consent,
  isOwnConsent,
  storedDetails,
  type TypedDetails,
  typedDetails,
} from '#register/community/subscribers/rules.ts';
import { contactsById } from './card.queries.ts';
import { personLabel } from './columns.component.tsx';
import { addPerson, moveContact, type PersonChanges, savePerson } from './edit.actions.ts';
import { editRefusals, editWords as w } from './edit.messages.ts';
import { readPeople } from './list.queries.ts';
import type { ListedPerson } from './list.rules.ts';
import { personWords } from './messages.ts';
import { type Registrants, readPerson } from './queries.ts';

type TypedConsent = Omit<Consent, 'source'>;

const consentField: FormField<TypedConsent> = ask
  .group<TypedConsent>({
    text: ask.text(w.consentText, { hint: w.consentHint, max: 1000 }).optional().named('consentText'),
    on: ask.day(personWords.consentDay, { past: true }).optional().named('consentDay'),
  })
  .check(({ text, on }) => on !== null && text === null && { field: 'text', code: 'CONSENT_UNSOURCED' });

function teamConsent({ text, on }: TypedConsent): Consent | null {
  return text === null ? null : { source: 'team', text, on };
}

const detailsField: FormField<TypedDetails> = ask.group<TypedDetails>(detailsFields('team'));
const personTags: FormField<readonly string[]> = tagsField(personWords.tags, w.tagsHint).or([]);

/** /territoire/personnes/nouvelle */
export const addPersonForm: ActScreens = fieldScreens({
  load: (visit: Visit) => found(isTeam(visit) || null),
  fields: {
    email: ask.email(personWords.email, { autocomplete: 'off' }),
    details: detailsField,
    tags: personTags,
    consent: consentField,
  },
  page: ({ lang }) => ({
    title: w.add[lang],
    lead: w.addLead[lang],
    crumbs: [{ path: personsPath, label: personWords.title[lang] }],
  }),
  act: ({ ctx }, _, { values: { email, details, tags, consent }, key }) =>
    addPerson(ctx, { ...storedDetails(details), email, tags, consent: teamConsent(consent) }, key),
  refusals: editRefusals,
  next: (id: string) => personPath(id),
});

interface PersonValues {
  readonly email: string;
  readonly merges: boolean;
  readonly details: TypedDetails;
  readonly tags: readonly string[];
  readonly consent: TypedConsent;
}

function valuesOf(person: ListedPerson): PersonValues {
  const { email, tags, consent } = person;
  const typedConsent = { text: consent?.text ?? null, on: consent?.on ?? null };
  return { email: email ?? '', merges: false, details: typedDetails(person), tags, consent: typedConsent };
}

/** Only what was changed is stored, so that a new address alone copies nothing from the person's other records. */
function changesOf(saved: PersonValues, typed: PersonValues): PersonChanges {
  const isChanged = (key: keyof PersonValues): boolean =>
    JSON.stringify(saved[key]) !== JSON.stringify(typed[key]);
  return {
    email: typed.email,
    merges: typed.merges,
    ...(isChanged('details') && storedDetails(typed.details)),
    ...(isChanged('tags') && { tags: typed.tags }),
    ...(isChanged('consent') && { consent: teamConsent(typed.consent) }),
  };
}

/** /territoire/personnes/:id/modifier */
export function editPersonForm(registrants: Registrants): ActScreens {
  return fieldScreens({
    load: async (visit: Visit): Promise<ListedPerson> => {
      const rows = isTeam(visit) ? await readPerson(visit.ctx, registrants, visit.params['id'] ?? '') : [];
      return found((await readPeople(visit.ctx, registrants, [found(rows[0]?.email)]))[0]);
    },
    fields: ({ request }: Visit, person: ListedPerson) => {
      const saved = valuesOf(person);
      return {
        email: ask.email(personWords.email, { hint: w.emailHint, autocomplete: 'off' }),
        // It is only asked on a form that comes back refused.
        merges:
          request.method === 'POST'
            ? ask.tick(w.merges, { hint: w.mergesHint }).or(false)
            : ask.fixed<boolean>(false),
        details: person.kinds.includes('contact') ? ask.fixed<TypedDetails>(saved.details) : detailsField,
        tags: personTags,
        consent: isOwnConsent(person.consent) ? ask.fixed<TypedConsent>(saved.consent) : consentField,
      };
    },
    page: (visit, person) => ({
      title: w.edit[visit.lang],
      ...(person.kinds.includes('contact') && { lead: w.contactHint[visit.lang] }),
      crumbs: [
        { path: personsPath, label: personWords.title[visit.lang] },
        { path: personPath(person.id), label: personLabel(person, visit) },
      ],
      saved: valuesOf(person),
      button: contactWords.save[visit.lang],
    }),
    act: ({ ctx }, person, { values, key }) =>
      savePerson(ctx, registrants, person.id, changesOf(valuesOf(person), values), key),
    refusals: editRefusals,
    next: (id: string) => personPath(id),
  });
}

/** Gives the id of a listed organisation. */
function organisationField({ ctx, lang }: Visit, contact: Contact): FormField<string> {
  return ask
    .text(w.newOrganisation, { hint: w.newOrganisationHint, autocomplete: 'off' })
    .resolve<string>(async (name) => {
      const { actor, candidates } = (await actorFinder(ctx))({ name, withDoubts: true });
      if (actor?.id === contact.actorId) return refuse({ code: 'SAME_ORGANISATION' });
      if (actor?.state === 'listed') return ok(actor.id);
      if (actor || candidates.length === 0) return refuse({ code: 'ORGANISATION_UNKNOWN' });
      const names = candidates.slice(0, 5).map((one) => one.name);
      return refuse({ code: 'ORGANISATION_UNKNOWN', sentence: w.perhaps[lang](names.join(', ')) });
    });
}

/** /territoire/personnes/:id/organisation, where the id is that of the contact that they leave. */
export function moveContactForm(registrants: Registrants): ActScreens {
  return fieldScreens({
    load: async (visit: Visit): Promise<Contact> => {
      const id = visit.params['id'] ?? '';
      const rows = isTeam(visit) ? await readPerson(visit.ctx, registrants, id) : [];
      return found((await contactsById(visit.ctx, [found(rows.find((row) => row.id === id)).id]))[0]);
    },
    fields: (visit: Visit, contact: Contact) => ({
      actorId: organisationField(visit, contact).named('organisation'),
      email: ask.email(subscribeWords.newEmail, { hint: w.newEmailHint, autocomplete: 'off' }).optional(),
      jobTitle: ask.text(personWords.jobTitle, { autocomplete: 'off' }).optional(),
    }),
    page: ({ lang }, { id, name, email, actorName }) => ({
      title: w.move[lang],
      lead: w.moveLead[lang](actorName),
      crumbs: [
        { path: personsPath, label: personWords.title[lang] },
        { path: personPath(id), label: name ?? email ?? personWords.unnamed[lang] },
      ],
    }),
    act: ({ ctx }, { id }, { values, key }) => moveContact(ctx, registrants, id, values, key),
    refusals: editRefusals,
    next: (id: string) => personPath(id),
  });
}
