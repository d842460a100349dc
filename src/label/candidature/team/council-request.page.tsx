import { inLang } from '#kit/base/i18n.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { listOrganisations } from '#people/public.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { requestCouncil } from './council-request.actions.ts';
import { requestedCouncils } from './council-request.queries.ts';
import { councilRequestWords } from './messages.ts';
/** /candidatures/:slug/dossier/assemblee */
export const councilRequestForm = actScreens({
  load: async (visit) => {
    const candidature = await ownDossier(visit);
    const ids = await requestedCouncils(visit.ctx, candidature.id);
    const councils = (await listOrganisations(visit.ctx)).filter((one) => one.kind === 'council');
    return {
      candidature,
      offered: councils.filter((one) => ids.includes(one.id)),
      others: councils.filter((one) => !ids.includes(one.id)),
    };
  },
  page: ({ lang }, { candidature, offered, others }) => {
    const w = inLang(councilRequestWords, lang);
    return {
      title: w.title,
      lead: candidature.isExternal ? `${w.lead} ${w.becomesPublic}` : w.lead,
      crumbs: dossierFrame(lang, candidature).crumbs,
      before: offered.length > 0 && (
        <p role="status">
          {w.offered} {offered.map((one) => one.name).join(', ')}
        </p>
      ),
      closed: others.length === 0 ? w.none : null,
      questions: [
        {
          kind: 'picker',
          name: 'council',
          label: w.council,
          choices: others.map((one) => ({ value: one.id, label: one.name })),
        },
      ],
    };
  },
  act: ({ ctx, viewer }, { candidature }, { form }) => requestCouncil(ctx, viewer, candidature.slug, form),
  next: (slug) => `/candidatures/${slug}/dossier/assemblee`,
  refusals: {},
});
