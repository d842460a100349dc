import { inLang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { page } from '#kit/ui/page.tsx';
import { formatSiren } from '#sirene/public.ts';
import { onlyExpert } from '../../core/office.permissions.ts';
import { expertiseNames } from '../../model/expertises.rules.ts';
import { expertiseWords, profileWords } from './experts.messages.ts';
import { type KnownExpert, knownExperts } from './identities.queries.ts';
import { juryWords } from './messages.ts';
import { profileScreens } from './profile.page.tsx';

/** GET /jury/experts: who may judge, and what is known of them. */
export const showExperts: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(juryWords, lang);
  const experts = await knownExperts(visit.ctx);
  return page(visit, {
    title: w.experts,
    crumbs: [{ path: '/jury', label: w.sessions }],
    heading: { lead: w.expertsLead },
    actions: [{ path: '/mandats/nouveau', label: w.addExpert, main: true }],
    body: (
      <>
        {experts.length === 0 ? (
          <EmptyState title={w.noExpert} text={w.noExpertHint} />
        ) : (
          <DataTable
            caption={w.people(experts.length)}
            id="count"
            rows={experts}
            columns={[
              {
                head: w.expert,
                cell: (one) => <a href={visit.href(`/jury/experts/${one.id}`)}>{one.name ?? '–'}</a>,
              },
              {
                head: w.organisation,
                cell: (one) => (
                  <>
                    {one.version === 0 ? w.noProfile : one.organisation}
                    {one.siren && ` (${formatSiren(one.siren)})`}
                  </>
                ),
              },
              { head: w.expertises, cell: (one) => expertiseNames(one.expertises, lang) || w.noNeeds },
            ]}
          />
        )}
      </>
    ),
  });
};

async function expertOf({ ctx }: Visit, id: string | undefined): Promise<KnownExpert> {
  return found((await knownExperts(ctx)).find((one) => one.id === id));
}

/** /jury/experts/:id: an expert's profile, for the office. */
export const expertProfile = profileScreens(
  (visit) => expertOf(visit, visit.params['id']),
  ({ lang }, expert) => ({
    title: profileWords.titleOf[lang](expert.name ?? '–'),
    crumbs: [
      { path: '/jury', label: juryWords.sessions[lang] },
      { path: '/jury/experts', label: juryWords.experts[lang] },
    ],
  }),
);

/** /expertise/profil: the expert's own profile. */
export const ownProfile = profileScreens(
  (visit) => expertOf(visit, onlyExpert(visit.viewer)),
  ({ lang }) => ({
    title: profileWords.title[lang],
    lead: profileWords.lead[lang],
    crumbs: [{ path: '/expertise', label: expertiseWords.title[lang] }],
  }),
);
