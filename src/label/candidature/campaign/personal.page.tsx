// « Soutenir à titre personnel », and the link by which a person confirms or withdraws it.

import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import { codeOf } from '#kit/forms/faults.ts';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { toSelf } from '#kit/forms/mailed.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { MailNotice } from '#people/parts.tsx';
import { newsBox } from '#register/parts.tsx';
import { consentWording } from '#register/public.ts';
import { offerWords } from '../letters/offers/messages.ts';
import { askToSupport, confirmSupport, withdrawSupport } from '../letters/offers/personal.actions.ts';
import { personalWords } from '../letters/offers/personal.messages.ts';
import { findPersonalSupport } from '../letters/offers/queries.ts';
import { offerLimits } from '../letters/offers/rules.ts';
import { privateHeaders } from '../letters/paths.rules.ts';
import { announcedAt } from './public.page.tsx';
import { listAnnounced, takesOffers } from './queries.ts';
import { offersPersonalSupport, personalSupportPath, publicPath } from './rules.ts';

const refusals = { FILE_CLOSED: personalWords.closed, TOO_MANY_TODAY: personalWords.tooMany };

export const personalSupportForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const announced = found(await announcedAt(visit));
    const isOffered = offersPersonalSupport(announced.content, visit.site.mail);
    return { ...announced, isOpen: isOffered && (await takesOffers(visit.ctx, announced)) };
  },
  fields: (visit, { organisationId }) => ({
    name: ask.text(personalWords.name, { autocomplete: 'name' }),
    email: ask.email(offerWords.email, { autocomplete: 'email' }),
    // The box names the site that shows it, which may be another territory's.
    news: visit.site.identity.territoryId === organisationId ? newsBox(visit) : ask.fixed<boolean>(false),
    privacy: ask.note('', privacyNote(visit, personalWords.privacy[visit.lang](offerLimits.keptDays))),
  }),
  page: (visit, { slug, content, isOpen }) => {
    const { lang, site, url } = visit;
    const w = inLang(personalWords, lang);
    const isSent = url.searchParams.has('envoi');
    return {
      kicker: content.title[lang],
      title: w.title,
      lead: isOpen && !isSent ? w.lead : undefined,
      crumbs: [{ path: publicPath(slug), label: content.title[lang] }],
      closed: isOpen ? null : w.closed,
      sent: isSent ? ifMailed(visit, w.checkMail(offerLimits.unconfirmedDays)) : null,
      button: w.send,
      after: isSent && site.mail === 'outbox' && <MailNotice visit={visit} forCompany />,
    };
  },
  mails: toSelf,
  act: async (visit, announced, { values: { name, email, news }, key }) => {
    if (!announced.isOpen) return refuse('FILE_CLOSED');
    const { lang, site } = visit;
    const content = {
      signatoryName: name,
      lang,
      news: news ? consentWording(site.identity.name, lang) : null,
    };
    const sent = { email, content, path: personalSupportPath(announced.slug), once: key };
    const done = await askToSupport(visit, { ...announced, title: announced.content.title }, sent);
    return !done.ok && done.refusals.map(codeOf).includes('ALREADY_DONE') ? ok(null) : done;
  },
  refusals,
  next: (_done, _visit, { slug }) => `${personalSupportPath(slug)}?envoi`,
});

/** Opening the link changes nothing, since mail programs open links too. */
export const ownSupportForm: ActScreens = fieldScreens({
  load: async ({ ctx, params }) => {
    const support = await findPersonalSupport(ctx, params['token'] ?? '');
    if (!support) throw new Stop('NOT_FOUND', personalWords.unknown);
    return { support, announced: (await listAnnounced(ctx)).find(({ id }) => id === support.candidatureId) };
  },
  fields: { act: ask.hidden() },
  page: ({ lang }, { support: { state, content }, announced }) => {
    const w = inLang(personalWords, lang);
    const withdrawal = { label: w.withdraw, kind: 'quiet', name: 'act', value: 'withdraw' } as const;
    return {
      kicker: announced?.content.title[lang],
      title: w.own,
      crumbs: announced ? [{ path: publicPath(announced.slug), label: announced.content.title[lang] }] : [],
      headers: privateHeaders,
      notice: { kind: state === 'counted' ? 'success' : 'info', text: w[state] },
      before: state === 'unconfirmed' && content.news && (
        <p>
          {w.alsoAgrees} <span lang={content.lang}>{content.news}</span>
        </p>
      ),
      button: state === 'counted' ? [withdrawal] : [{ label: w.confirm }, withdrawal],
    };
  },
  act: async ({ ctx, path }, { support, announced }, { values }) => {
    const isWithdrawal = values.act === 'withdraw';
    const done = await (isWithdrawal ? withdrawSupport : confirmSupport)(ctx, support);
    const home = announced ? publicPath(announced.slug) : '/';
    return done.ok ? ok(isWithdrawal ? home : path) : done;
  },
  refusals,
  next: (path) => path,
});
