// Decides, from the answer to a post, whether its texts are stored or still wait for their author.

import { writeCookie } from '../../formats/cookies.ts';
import { redirect } from '../answers.ts';
import { backgroundHeader } from '../background-header.ts';
import type { Form } from '../form.ts';
import type { Route } from '../route.ts';
import { Stop } from '../stop.ts';
import type { Screen, Visit } from '../visit.ts';
import { forgetKeptForm, keepForm, keptFormsOf } from './kept-forms.ts';
import { parseTyping, settledCookie } from './names.ts';
import { authorOf, receivedForm, typingIdOf } from './typing.ts';

const settledIdsMax = 8;

const reviewed = new WeakSet<Request>();
const withTexts = new WeakSet<Request>();

/** For a preview. The post is kept even if its action wrote something, and its form opens with it until it is sent. */
export function keepDuringReview({ request }: Visit): void {
  reviewed.add(request);
}

/** The post holds a typed text, and not only choices or a file. */
export function noteTypedTexts({ request }: Visit): void {
  withTexts.add(request);
}

/** A tab that was left open must not save its draft into the account of the next person who signs in. */
export async function stopOtherAuthorsSave(route: Route, visit: Visit): Promise<void> {
  if (route.upload || !visit.request.headers.has(backgroundHeader)) return;
  const { author } = parseTyping((await visit.form()).typing);
  if (author !== '' && author !== authorOf(visit)) throw new Stop('SIGN_IN_FIRST');
}

/** Keeps a post that is answered by a preview or a question, and forgets one that is stored. */
export function keepOrForget(route: Route, visit: Visit, response: Response, hasWritten: boolean): void {
  const { request } = visit;
  const { status, headers } = response;
  const form = receivedForm(visit);
  if (!form) return;
  const id = typingIdOf(form);
  // The page stays on screen, and may already hold more than it sent.
  if (isFromScript(request)) {
    if (hasWritten && response.ok) forgetKeptForm(visit, id);
    return;
  }
  const isPage = headers.get('content-type')?.startsWith('text/html') === true;
  const isPreview = status === 200 && (reviewed.has(request) || (!hasWritten && withTexts.has(request)));
  const isRefusedAgain = status === 422 && keptFormsOf(visit).some((one) => one.id === id);
  if (isPage && (isPreview || isRefusedAgain || status === 409 || status === 428)) {
    const author = authorOf(visit);
    if (author === '' || parseTyping(form.typing).author !== author) return;
    const awaits = reviewed.has(request) ? 'review' : 'answer';
    headers.append('set-cookie', keepForm(route, visit, form, { author, awaits }).cookie);
  } else if (status < 400) {
    forgetKeptForm(visit, id);
    tellSettled(visit, form, response);
  }
}

function isFromScript({ headers }: Request): boolean {
  if (headers.has(backgroundHeader)) return true;
  // Turbo asks for a page, which takes the place of the form's.
  return headers.get('sec-fetch-dest') === 'empty' && !headers.get('accept')?.includes('text/html');
}

function tellSettled(visit: Visit, form: Form, response: Response): void {
  const { id } = parseTyping(form.typing);
  if (id === '') return;
  const earlier = visit.cookie(settledCookie)?.match(/\w{16}/g) ?? [];
  const ids = [...new Set([id, ...earlier])].slice(0, settledIdsMax).join('.');
  response.headers.append(
    'set-cookie',
    writeCookie(visit.site, settledCookie, ids, { maxAge: 3600, httpOnly: false }),
  );
}

/** POST /saisie/abandon: goes back to the form's page. Like any accepted post, it ends the kept form whose id it carries. */
export const postDiscard: Screen = async (visit) => {
  const { author, id } = parseTyping((await visit.form()).typing);
  const kept = keptFormsOf(visit, author).find((one) => one.id === id);
  return redirect(visit, kept?.start ?? '/');
};
