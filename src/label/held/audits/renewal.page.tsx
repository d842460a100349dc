import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import { ImportLink, publicCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { renewalCalls, renewalsOf } from '../../candidature/candidatures/renewal.queries.ts';
import { mayAskRenewal } from '../../candidature/candidatures/renewal.rules.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { openRenewal } from './renewal.actions.ts';
import { RenewalList } from './renewal.component.tsx';
import { renewalRefusals, renewalWords } from './renewal.messages.ts';

/** /candidatures/:slug/renouvellement: the team opens a new candidature, filled with the last one, on the call it chooses. */
export const renewalScreens = actScreens({
  load: async (visit) => {
    const candidature = await ownDossier(visit);
    return {
      candidature,
      editions: await renewalCalls(visit.ctx, candidature),
      renewals: await renewalsOf(visit.ctx, candidature.id),
    };
  },
  page: (visit, { candidature, editions, renewals }) => {
    const { lang } = visit;
    const w = inLang(renewalWords, lang);
    const leads = may(visit.viewer, labelPermissions, 'candidature.file', candidature.organisationId);
    const choices = editions.map((one) => ({ value: one.slug, label: one.name[lang] }));
    const whyNot = choices.length === 0 ? w.noCall : leads ? null : w.leadOnly;
    return {
      kicker: candidature.title[lang],
      title: w.title,
      lead: w.lead,
      crumbs: publicCrumbs(lang, candidature.slug, candidature.title),
      headers: { 'cache-control': 'private, no-store' },
      closed: mayAskRenewal(candidature) ? whyNot : candidature.state === 'expired' ? w.expired : w.closed,
      questions: [
        { kind: 'choice', name: 'edition', label: w.edition, hint: w.editionHint, prompt: false, choices },
      ],
      before: leads && mayAskRenewal(candidature) && <ImportLink visit={visit} />,
      button: w.open,
      after: renewals.length > 0 && <RenewalList visit={visit} renewals={renewals} />,
    };
  },
  act: ({ ctx, viewer }, { candidature: { slug } }, { form }) =>
    openRenewal(ctx, viewer, { slug, edition: form.text('edition') }),
  refusals: renewalRefusals,
  faultFields: { EDITION_REQUIRED: 'edition', ALREADY_ASKED: 'edition' },
  next: ({ slug }) => `/candidatures/${slug}/dossier`,
});
