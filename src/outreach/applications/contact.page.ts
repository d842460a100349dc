import { type ContactForm, contactForm } from '#intake/parts.tsx';
import type { ExaminedApplication } from '#intake/public.ts';
import { applicationPath } from '../calls/call.rules.ts';
import { examinedApplication } from './access.page.ts';
import type { Held } from './actions.ts';
import { answerPlaceContact } from './contact.actions.ts';

export function examinedOf({ call, application: { id, organisationId } }: Held): ExaminedApplication {
  return { id, organisationId, callTitle: call.title, path: applicationPath(call, id) };
}

export const placeContactForm: ContactForm = contactForm({
  load: async (visit) => examinedOf(await examinedApplication(visit)),
  answer: answerPlaceContact,
});
