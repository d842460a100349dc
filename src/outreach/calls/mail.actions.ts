import { callMailSubject } from '#intake/public.ts';
import { de } from '#kit/base/grammar.ts';
import { addressIn, type Lang, type Said } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { worded } from '#kit/http/objection.ts';
import { aboutLatest } from '#people/public.ts';
import { addMessages, type Message } from '#people/writes.ts';
import { missionPath } from '../core/access.rules.ts';
import { tripLine } from '../core/trip.messages.ts';
import { newsWords } from '../missions/news.messages.ts';
import { findTrip, type Trip } from '../missions/withdrawn.queries.ts';
import { addressesOfApplicants } from './addresses.queries.ts';
import type { Application } from './application.rules.ts';
import { applicationPath, callPath, officeOf, type PlaceCall } from './call.rules.ts';

/** `worded`, with « de » elided before the company's name. */
export function wordedAbout(sentence: Said, { text }: { readonly text: string }, lang: Lang): string {
  if (lang !== 'fr' || !sentence.fr.includes('de {text}')) return worded(sentence, { text }, lang);
  return worded({ ...sentence, fr: sentence.fr.replace('de {text}', '{text}') }, { text: de(text) }, lang);
}

function tripText(trip: Trip, publicUrl: string, lang: Lang): string {
  const url = publicUrl + addressIn(lang, missionPath(trip));
  return [tripLine(trip, lang), trip.isCancelled && newsWords.cancelled[lang], url]
    .filter(Boolean)
    .join('\n');
}

/** One mail to each person of each application, with the link to what they may open, then where and when the call's mission is. */
export async function mailApplicants<Row extends Application>(
  tx: Tx,
  { ctx, publicUrl }: ActionContext,
  call: PlaceCall,
  applications: readonly Row[],
  text: (application: Row, lang: Lang) => string,
  subject?: Said,
  topicsOf?: (application: Row) => Pick<Message, 'about' | 'announces'>,
): Promise<void> {
  if (publicUrl === null || applications.length === 0) return;
  const addressesOf = await addressesOfApplicants({ db: readOnly(tx), now: ctx.now }, applications);
  const trip = await findTrip({ ...ctx, db: readOnly(tx) }, call.mission);
  const messages = applications.flatMap((one) => {
    const path = one.organisationId && one.state !== 'draft' ? applicationPath(call, one.id) : callPath(call);
    const mail = translatedMail((lang) => ({
      subject: subject
        ? worded(subject, { text: call.title[lang] }, lang)
        : callMailSubject('application', call.title)[lang],
      body: `${text(one, lang)}\n${publicUrl}${addressIn(lang, path)}${trip ? `\n\n${tripText(trip, publicUrl, lang)}` : ''}`,
    }));
    return addressesOf(one).map((recipient) => ({
      recipient,
      ...mail,
      ...topicsOf?.(one),
      from: officeOf(call),
      at: ctx.now(),
    }));
  });
  await addMessages(tx, messages);
}

/** For a decision or its undoing: of those that wait for one application, only the last leaves. */
export function aboutDecision({ id }: Pick<Application, 'id'>): Pick<Message, 'about'> {
  return { about: aboutLatest(`outreach/decision/${id}`) };
}
