import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { deskFrame } from '../../candidature/candidatures/desk.component.tsx';
import { toTeam } from '../../candidature/candidatures/mailed.component.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { mayInstruct } from '../../core/office.permissions.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { actionInput, deskOf } from '../examination/access.page.ts';
import { visitFormRefusals, visitRefusals, visitWords } from './messages.ts';
import { VisitBadge } from './plan.component.tsx';
import { planFaultFields, planField } from './plan-form.page.ts';
import { planSiteVisit } from './planning.actions.ts';
import { siteVisitsOf } from './queries.ts';

export const planning = fieldForm({
  load: async (visit) => {
    const { slug } = await deskOf(visit);
    const { call } = found(await findCandidature(visit.ctx, slug));
    return { path: `/instruction/${slug}/visites`, call: call.content };
  },
  fields: (_, { call }) => planField(call),
  form: ({ lang }, { path }) => ({ path, button: visitWords.planNow[lang] }),
  mails: toTeam,
  act: (visit, _, { values: draft, once }) =>
    planSiteVisit(visit.ctx, visit.viewer, { ...actionInput(visit, once), draft }),
  refusals: visitFormRefusals,
  faultFields: planFaultFields,
  next: ({ id }, _, { path }) => `${path}/${id}`,
  back: (_, { path }) => path,
});

/** GET /instruction/:slug/visites: the visits of this file, and the form of another one. */
export async function showSiteVisits(visit: Visit): Promise<Response> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(visitWords, lang);
  const file = await deskOf(visit);
  const { call } = found(await findCandidature(ctx, file.slug));
  const visits = await siteVisitsOf(ctx, file.id);
  const path = `/instruction/${file.slug}/visites`;
  const may = mayInstruct(viewer) && eventsFor(viewer.acting?.role, file.state).includes('visit_reported');
  return page(visit, {
    ...(await deskFrame(visit, file, 'visits')),
    body: (
      <>
        <Card title={w.title}>
          <p>{w.lead}</p>
          {visits.length === 0 && <p>{w.none}</p>}
          {visits.length > 0 && (
            <ul class="stack" data-gap="small">
              {visits.map(({ id, state: standing, plan }) => (
                <li key={id}>
                  <a href={visit.href(`${path}/${id}`)}>{w.of(formatInstant(plan.startsAt, lang))}</a>{' '}
                  <VisitBadge state={standing} lang={lang} />
                </li>
              ))}
            </ul>
          )}
        </Card>
        {may ? (
          <section aria-labelledby="nouvelle">
            <h2 id="nouvelle">{w.planOne}</h2>
            <planning.Form visit={visit} thing={{ path, call: call.content }} />
          </section>
        ) : (
          mayInstruct(viewer) && <p>{visitRefusals.NOT_NOW[lang]}</p>
        )}
      </>
    ),
  });
}
