import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { inLang } from '../base/i18n.ts';
import { type DatabaseUnavailable, DiskFull } from '../db/database-error.ts';
import { json } from '../http/answers.ts';
import type { Form } from '../http/form.ts';
import type { Route } from '../http/route.ts';
import type { Visit } from '../http/visit.ts';
import { BareDocument } from './bare-document.tsx';
import { ResendForm } from './resend-form.tsx';

const retryAfterSeconds = 5;

const words = {
  title: { fr: 'Service momentanément indisponible', en: 'Service temporarily unavailable' },
  cause: {
    fr: 'La base de données ne répond pas. Réessayez dans quelques secondes.',
    en: 'The database is not responding. Try again in a few seconds.',
  },
  unconfirmed: {
    fr: 'Votre envoi n’est pas confirmé : la base de données ne répond pas. Renvoyez-le dans quelques secondes.',
    en: 'Your submission is not confirmed: the database is not responding. Send it again in a few seconds.',
  },
  kept: { fr: 'Votre saisie est conservée sur cette page.', en: 'What you typed is kept on this page.' },
  onlyOnce: {
    fr: 'Si votre saisie a déjà été enregistrée, aucun doublon ne sera créé.',
    en: 'If it was already saved, no duplicate will be created.',
  },
  reload: {
    fr: 'Pour cela, actualisez cette page et acceptez de renvoyer le formulaire.',
    en: 'To do so, reload this page and confirm when your browser asks to resubmit the form.',
  },
  sendAgain: { fr: 'Renvoyer', en: 'Send again' },
  retry: { fr: 'Réessayer', en: 'Try again' },
} as const;

const diskFullWords = {
  ...words,
  title: { fr: 'Disque plein', en: 'Disk full' },
  cause: {
    fr: 'Le disque du serveur est plein. Prévenez la personne qui administre ce site.',
    en: 'The server’s disk is full. Tell the person who runs this site.',
  },
  unconfirmed: {
    fr: 'Votre envoi n’a pas pu être enregistré : le disque du serveur est plein. Prévenez la personne qui administre ce site, puis renvoyez-le quand elle aura libéré de la place.',
    en: 'Your submission could not be saved: the server’s disk is full. Tell the person who runs this site, then send it again once they have freed some space.',
  },
} as const;

type Words = typeof words | typeof diskFullWords;

/**
 * The 503 answer while the database is away or the disk is full; it reads nothing from either. A form is offered again with its idempotency key,
 * unless it came from another site: our own button would then get it past the origin check.
 */
export async function unavailableAnswer(
  route: Route,
  visit: Visit,
  sameOrigin: boolean,
  error: DatabaseUnavailable,
): Promise<Response> {
  const [code, texts] = error instanceof DiskFull ? ['DISK_FULL', diskFullWords] : ['UNAVAILABLE', words];
  const { request, lang, path } = visit;
  const headers = { 'retry-after': String(retryAfterSeconds), 'cache-control': 'no-store' };
  const asksJson = request.headers.get('accept') === 'application/json' || /^\/api\/|\.json$/.test(path);
  if (route.open || asksJson) {
    const response = json({ error: code, message: texts.cause[lang] }, 503);
    for (const [name, value] of Object.entries(headers)) response.headers.set(name, value);
    return response;
  }
  const isForm = route.method === 'POST' && sameOrigin;
  const form = isForm && !route.upload ? await visit.form().catch(() => null) : null;
  const markup = renderToString(<UnavailablePage visit={visit} isForm={isForm} form={form} texts={texts} />);
  return new Response(`<!doctype html>${markup}`, {
    status: 503,
    headers: { ...headers, 'content-type': 'text/html; charset=utf-8', 'content-language': lang },
  });
}

function UnavailablePage(props: {
  visit: Visit;
  isForm: boolean;
  form: Form | null;
  texts: Words;
}): JSX.Element {
  const { visit, isForm, form } = props;
  const w = inLang(props.texts, visit.lang);
  const here = visit.url.pathname + visit.url.search;
  return (
    <BareDocument visit={visit} title={w.title}>
      <div class="notice" data-kind="error" role="alert">
        <h1>{w.title}</h1>
        <p id="unavailable">{isForm ? w.unconfirmed : w.cause}</p>
        {isForm && !form && <p>{w.reload}</p>}
        {form && <p>{form.text('once') ? `${w.kept} ${w.onlyOnce}` : w.kept}</p>}
      </div>
      {form && <ResendForm form={form} action={here} label={w.sendAgain} />}
      {visit.request.method !== 'POST' && (
        <a class="button" href={here}>
          {w.retry}
        </a>
      )}
    </BareDocument>
  );
}
