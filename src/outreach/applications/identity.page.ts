// Who applies: a company says so itself, and the team chooses it in the directory.
import { signUpWords } from '#intake/parts.tsx';
import { isEmail } from '#kit/base/email.ts';
import { bareAddress } from '#kit/base/pasted-address.ts';
import { parseSiret } from '#kit/base/siren.ts';
import { ask } from '#kit/fields/ask.ts';
import { type FormField, showing } from '#kit/fields/form-field.ts';
import { registrationWords } from '#kit/fields/registration.messages.ts';
import { lacksRegistration, registrationField } from '#kit/fields/registration-field.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Texts } from '#kit/questionnaire/answers.ts';
import { draftTexts } from '#kit/questionnaire/filling.ts';
import { siretNote } from '#kit/questionnaire/filling-view.tsx';
import { actorSuggestions } from '#register/parts.tsx';
import { actorSirens } from '#register/public.ts';
import type { LinkedActor } from '../calls/application.rules.ts';
import { callWords } from '../calls/messages.ts';
import { namedCandidate } from '../winners/queries.ts';
import { type DraftContent, type Entry, type Identity, linkedActorId } from './filing.actions.ts';
import { applicationWords } from './messages.ts';
import { mayLackSiret } from './rules.ts';

const siret = ask.siret('SIRET', { width: 'medium', hint: registrationWords.siretHint });
const foundersSiret = ask.siret('SIRET', { width: 'medium', hint: signUpWords.founderHint }).optional();

export function identityField(visit: Visit, entry: Entry): FormField<Identity> {
  return entry.organisationId ? ownIdentity(visit, entry) : teamIdentity(visit, entry);
}

function ownIdentity({ ctx }: Visit, entry: Entry): FormField<Identity> {
  const number = mayLackSiret(entry.call, entry.application)
    ? foundersSiret
    : siret.map<string | null>(
        (one) => one,
        (one) => one ?? '',
      );
  return ask
    .group({
      siret: number.onlyIf(lacksRegistration),
      note: showing(siretNote(entry.filling, 'siret')),
      abroad: registrationField(),
      name: ask.text(callWords.companyName, { max: 140 }),
    })
    .map(async (typed) => ({
      name: typed.name,
      siret: typed.siret,
      abroad: typed.abroad,
      actor_id: await linkedActorId(ctx, entry, typed.name, typed.siret),
      contact_email: null,
    }));
}

/** The company is chosen once, with a button: an autosave may hold half of its name, which could be another's. */
function asksActor({ application }: Entry): boolean {
  return !application || (application.state === 'draft' && application.actor === null);
}

type Actor = Pick<LinkedActor, 'id' | 'slug' | 'name'>;

function teamIdentity(visit: Visit, entry: Entry): FormField<Identity> {
  const { ctx } = visit;
  const { call, application, filling } = entry;
  const w = applicationWords;
  const actor: FormField<Actor | null> = asksActor(entry)
    ? ask
        .text(w.actor, { hint: w.actorHint, data: actorSuggestions(visit) })
        .resolve<Actor | null>((text) => namedCandidate(ctx, call, text))
    : ask.fixed(application?.actor ?? null);
  return ask
    .group({
      actor,
      contact: ask.email(w.contact, { hint: w.contactHint }).optional(),
      siret: siret.optional().onlyIf(lacksRegistration),
      note: showing(siretNote(filling, 'siret')),
      abroad: registrationField(),
    })
    .check(async (typed) => {
      if (!typed.actor || !typed.siret) return null;
      const { slug, name } = typed.actor;
      const siren = (await actorSirens(ctx, [slug])).get(slug);
      return siren && !typed.siret.startsWith(siren)
        ? { field: 'siret', code: 'SIRET_DIFFERS', text: name }
        : null;
    })
    .map((typed) => ({
      name: typed.actor?.name ?? application?.name ?? '',
      siret: typed.siret,
      abroad: typed.abroad,
      actor_id: typed.actor?.id ?? null,
      contact_email: typed.contact,
    }));
}

/** The draft of a form that nothing has checked. */
export function uncheckedDraft({ viewer }: Visit, entry: Entry, typed: Texts): DraftContent {
  const text = (name: string): string => (typed[name] ?? '').trim().slice(0, 256).toWellFormed();
  const texts = {
    name: text('name'),
    siret: text('siret'),
    country: text('country'),
    registration: text('registration'),
    ...draftTexts(entry.filling, typed),
  };
  const [fallback, number] = [viewer.acting?.organisationName ?? '', parseSiret(texts.siret)];
  if (entry.organisationId) return { identity: { name: texts.name || fallback, siret: number }, texts };
  const contact = bareAddress(text('contact')).toLowerCase();
  const name = entry.application?.actor?.name ?? (text('actor') || fallback);
  return {
    identity: { name, siret: number, contact_email: isEmail(contact) ? contact : null },
    // A whole address is kept only in its column, which an erasure empties.
    texts: {
      ...texts,
      ...(asksActor(entry) && { actor: text('actor') }),
      ...(!isEmail(contact) && { contact }),
    },
  };
}
