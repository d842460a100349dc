import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import { toContact } from '../../candidature/candidatures/mailed.component.ts';
import { fileCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { instructionRefusals } from '../../core/office.messages.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { actionInput } from './access.page.ts';
import { requestWords } from './messages.ts';
import { withdrawCandidature } from './withdrawal.actions.ts';

/** /candidatures/:slug/dossier/retrait: what withdrawing means, before doing it. */
export const withdrawalScreens = actScreens({
  load: ownDossier,
  page: ({ lang, viewer, href }, { slug, title, organisationId, state }) => {
    const w = inLang(requestWords, lang);
    const lead = may(viewer, labelPermissions, 'candidature.file', organisationId);
    const possible = eventsFor('territory_lead', state).includes('withdrawn');
    const closed = possible ? w.leadWithdraws : instructionRefusals.NOT_NOW[lang];
    return {
      kicker: title[lang],
      title: w.withdrawTitle,
      lead: w.withdrawLead,
      crumbs: fileCrumbs(lang, slug, title),
      closed: possible && lead ? null : closed,
      button: { label: w.withdraw, kind: 'danger' },
      beside: <a href={href(`/candidatures/${slug}/dossier`)}>{w.keep}</a>,
    };
  },
  mails: toContact,
  act: async (visit, _, { once }) => {
    const done = await withdrawCandidature(visit.ctx, visit.viewer, actionInput(visit, once));
    // Sent twice, it leads to the public page too, not back to the draft.
    return done.ok || done.refusals.includes('NOT_NOW') ? done : ok(null);
  },
  refusals: instructionRefusals,
  next: (_, __, { slug }) => `/candidatures/${slug}`,
});
