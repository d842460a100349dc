// A company's people have an account already: at a call's sign-up address, they only say who applies.

import { Fragment } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { redirect } from '#kit/http/answers.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { type CompanyVisit, companyParameter, companyVisit, companyVisits } from '#register/public.ts';
import { secondApplicationWarning } from '../colleagues/warning.component.tsx';
import { applyAsCompany } from './actions.ts';
import { signUpRefusals, signUpWords } from './messages.ts';
import { crumbsOf, signUpScreens } from './page.tsx';
import type { SignUpCall, SignUpKind } from './rules.ts';

interface Choice {
  readonly call: SignUpCall;
  readonly own: CompanyVisit;
}

/** Asks for the sign-up form itself. */
const otherParameter = 'autre';

/** <call>/inscription */
export function signUpOrCompanyScreens(kind: SignUpKind): ActScreens {
  const signUp = signUpScreens(kind);
  const companyForm = fieldForm<Choice, string, string>({
    refusals: signUpRefusals,
    load: async (visit) => {
      const call = found(await kind.atAddress(visit));
      return { call: found(call.formPath ? call : null), own: await companyVisit(visit) };
    },
    form: ({ lang }, { call, own: { company } }) => ({
      path: `${call.path}/inscription?${companyParameter}=${company.slug}`,
      button: signUpWords.applyFor[lang](company.name),
    }),
    act: (_, { call, own }) => applyAsCompany(own, call),
    next: (organisationId, _, { call }) => call.formPath?.(organisationId) ?? call.path,
    back: (_, { call }) => call.path,
  });

  const show: Screen = async (visit) => {
    const { searchParams } = visit.url;
    const wantsForm = searchParams.has(otherParameter) || searchParams.has('envoi');
    const companies = wantsForm ? [] : await companyVisits(visit);
    const call = companies.length > 0 ? found(await kind.atAddress(visit)) : null;
    if (!call?.formPath || call.closed) return signUp.show(visit);
    const { formPath, applications } = call;
    const linked = companies.flatMap(({ company }) => company.reader.applicantIds);
    const others = visit.viewer.mandates.filter(
      (one) => call.applicant.roles.includes(one.role) && !linked.includes(one.organisationId),
    );
    // Of several accounts, the one that has answered this call.
    const made = linked.length > 1 ? await applications?.source(visit.ctx, linked) : [];
    const only = made?.find((one) => one.call.id === applications?.callId)?.organisationId ?? linked[0];
    if (only && companies.length === 1 && others.length === 0) return redirect(visit, formPath(only));
    const w = inLang(signUpWords, visit.lang);
    const warnings = await Promise.all(
      companies.map(
        (own) => applications && secondApplicationWarning(own, applications.source, applications.callId),
      ),
    );
    return page(visit, {
      title: w.whoApplies,
      heading: { kicker: call.title[visit.lang], lead: w.whoAppliesLead },
      crumbs: crumbsOf(call, visit.lang),
      body: (
        <div class="stack">
          {companies.map((own, rank) => (
            <Fragment key={own.company.id}>
              {warnings[rank]}
              <companyForm.Form visit={visit} thing={{ call, own }} />
            </Fragment>
          ))}
          {others.map(({ id, organisationId, organisationName }) => (
            <p key={id}>
              <a href={visit.href(formPath(organisationId))}>{w.applyFor(organisationName)}</a>
            </p>
          ))}
          <p>
            <a href={visit.href(`${call.path}/inscription?${otherParameter}=1`)}>{w.otherOrganisation}</a>
          </p>
        </div>
      ),
    });
  };

  const postCompany = companyForm.postOn(show);
  const post: Screen = (visit: Visit) =>
    visit.url.searchParams.has(companyParameter) ? postCompany(visit) : signUp.post(visit);
  return { ...signUp, show, post };
}
