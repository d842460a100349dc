import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny, roleNames } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ErrorSummary, TextField } from '#kit/forms/fields.tsx';
import { redirect } from '#kit/http/answers.ts';
import { type FormState, untouched } from '#kit/http/form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { organisationNameIn } from '#kit/ui/organisation-name.ts';
import { page } from '#kit/ui/page.tsx';
import { hiddenFromDemo } from '../core/demo.queries.ts';
import { mayKeepMandate, peoplePermissions } from '../core/permissions.ts';
import { MailNotice } from '../outbox/mail-notice.component.tsx';
import { MandateBadge, mandatesList } from './list.page.tsx';
import { endMandate } from './mandates.actions.ts';
import { findMandate, isLastAdministrator, type MandateHeld, mandatesOfPerson } from './mandates.queries.ts';
import { mandateRefusals, mandateWords } from './messages.ts';

/** GET /mandats */
export const showMandates: Screen = async (visit) => {
  const w = inLang(mandateWords, visit.lang);
  return page(visit, {
    title: w.title,
    crumbs: [],
    heading: { lead: w.lead },
    actions: [
      { path: '/mandats/nouveau', label: w.grant, main: true },
      mayWithAny(visit.viewer, peoplePermissions, 'organisation.add') && {
        path: '/mandats/organisation',
        label: w.addOrganisation,
      },
      { path: '/mandats/organisation/nom', label: w.rename },
    ],
    body: await listView(visit, await mandatesList(visit)),
  });
};

/** GET /mandats/:id: one mandate, and the form that ends it. */
export const showMandate: Screen = (visit) => draw(visit, untouched);

/** POST /mandats/:id/fin: adds its end (`day`). */
export const postMandateEnd: Screen = async (visit) => {
  const form = await visit.form();
  const ended = await endMandate(visit.ctx, visit.viewer, {
    mandateId: (await keptMandate(visit)).id,
    day: form.text('day'),
  });
  if (ended.ok) return redirect(visit, `/mandats/${visit.params['id']}`);
  return draw(visit, { values: form.values, faults: ended.refusals.map((code) => ({ field: 'day', code })) });
};

async function keptMandate(visit: Visit): Promise<MandateHeld> {
  const mandate = found(await findMandate(visit.ctx, visit.params['id'] ?? ''));
  if (!mayKeepMandate(visit.viewer, mandate.role, mandate.organisationId)) throw new Stop('NOT_FOUND');
  if ((await hiddenFromDemo(visit)).has(mandate.id)) throw new Stop('NOT_FOUND');
  return mandate;
}

async function draw(visit: Visit, state: FormState): Promise<Response> {
  const w = inLang(mandateWords, visit.lang);
  const mandate = await keptMandate(visit);
  const others = (await mandatesOfPerson(visit.ctx, mandate.personId)).filter(
    (one) =>
      one.id !== mandate.id &&
      one.state !== 'ended' &&
      mayKeepMandate(visit.viewer, one.role, one.organisationId),
  );
  const last =
    mandate.role === 'administrator' &&
    mandate.state !== 'ended' &&
    (await isLastAdministrator(visit.ctx, mandate.id));
  const title = `${mandate.name ?? w.nameErased}, ${roleNames[mandate.role][visit.lang]}`;
  const sentences = inLang(mandateRefusals, visit.lang);
  const today = civilDay(visit.ctx.now());
  return page(visit, {
    title,
    status: state.faults.length > 0 ? 422 : 200,
    crumbs: [{ path: '/mandats', label: w.title }],
    body: (
      <>
        <h1>{title}</h1>
        <MandateFacts visit={visit} mandate={mandate} />
        {mandate.state !== 'ended' && mandate.email !== null && (
          <MailNotice visit={visit} email={mandate.email} />
        )}
        {others.length > 0 && (
          <section aria-labelledby="others">
            <h2 id="others">{w.otherMandates}</h2>
            <ul class="tool-links">
              {others.map((one) => (
                <li key={one.id}>
                  <a href={visit.href(`/mandats/${one.id}`)}>
                    {roleNames[one.role][visit.lang]}, {organisationNameIn(one.organisationName, visit.lang)}
                  </a>
                </li>
              ))}
            </ul>
          </section>
        )}
        <p>
          <a href={visit.href(`/journal?sujet=${encodeURIComponent(`people/mandate/${mandate.id}`)}`)}>
            {w.history}
          </a>
        </p>
        {last && <p>{w.lastAdministrator}</p>}
        {mandate.state === 'ended' || last ? (
          <ErrorSummary lang={visit.lang} state={withoutField(state)} sentences={sentences} />
        ) : (
          <section aria-labelledby="end">
            <h2 id="end">{w.endTitle}</h2>
            <p>{w.endLead}</p>
            <form class="form" method="post" action={visit.href(`/mandats/${mandate.id}/fin`)}>
              <ErrorSummary lang={visit.lang} state={state} sentences={sentences} />
              <TextField
                name="day"
                label={w.ends}
                hint={w.endHint}
                width="short"
                type="date"
                value={[mandate.startsOn, today].sort().at(-1)}
                state={state}
                sentences={sentences}
              />
              <div class="form-actions">
                <button type="submit" class="button" data-kind="danger">
                  {w.end}
                </button>
              </div>
            </form>
          </section>
        )}
      </>
    ),
  });
}

/** An ended mandate has no field left to point at. */
function withoutField(state: FormState): FormState {
  return { ...state, faults: state.faults.map((fault) => ({ ...fault, field: null })) };
}

function MandateFacts({ visit, mandate }: { visit: Visit; mandate: MandateHeld }) {
  const w = inLang(mandateWords, visit.lang);
  const facts = [
    [w.organisation, organisationNameIn(mandate.organisationName, visit.lang)],
    [w.email, mandate.email ?? w.nameErased],
    [w.since, formatPartialDate(mandate.startsOn, visit.lang)],
    [w.until, mandate.endsOn === null ? w.noEnd : formatPartialDate(mandate.endsOn, visit.lang)],
  ] as const;
  return (
    <dl class="facts">
      {facts.map(([term, value]) => (
        <div key={term}>
          <dt>{term}</dt>
          <dd>{value}</dd>
        </div>
      ))}
      <div>
        <dt>{w.state}</dt>
        <dd>
          <MandateBadge visit={visit} state={mandate.state} />
        </dd>
      </div>
    </dl>
  );
}
