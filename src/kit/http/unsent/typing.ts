// Tells whose a posted form is, and which earlier post it continues.
import { sha256 } from '../../base/ids.ts';
import { uploadedTexts } from '../../files/multipart.ts';
import { type Form, formOf, receivedForms } from '../form.ts';
import type { Visit } from '../visit.ts';
import { parseTyping } from './names.ts';

export function personAuthor(personId: string | null): string {
  return personId === null ? '' : sha256(`author ${personId}`).slice(0, 16);
}

/** Who types on this page: the holder of its personal link, or else whoever is signed in. It gives no right. */
export function authorOf({ params, viewer }: Visit): string {
  const { token } = params;
  return token ? sha256(`author ${token}`).slice(0, 16) : personAuthor(viewer.personId);
}

/** Without scripts, a first post has no id. Its idempotency key then tells it from another tab's. */
export function typingIdOf(form: Form): string {
  return parseTyping(form.typing).id || sha256(form.text('once') || JSON.stringify(form.values)).slice(0, 16);
}

/** The texts of this request, if its body was read. */
export function receivedForm({ request }: Visit): Form | undefined {
  const texts = uploadedTexts.get(request);
  if (texts && !receivedForms.has(request)) receivedForms.set(request, formOf(texts));
  return receivedForms.get(request);
}

/** The id that a form carries on when it is drawn in answer to a post. */
export function postedTypingId(visit: Visit): string {
  const form = receivedForm(visit);
  return form?.typing === undefined ? '' : typingIdOf(form);
}
