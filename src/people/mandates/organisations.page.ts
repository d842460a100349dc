import { isEmail } from '#kit/base/email.ts';
import { inLang } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { mailConditions } from '#kit/forms/mailed.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { mayInvite } from '../core/demo.queries.ts';
import { listOrganisations } from '../core/organisations.queries.ts';
import { mayRename } from '../core/permissions.ts';
import { firstRoles, organisationKinds } from '../core/roles.rules.ts';
import type { Granted } from './mandates.actions.ts';
import { mandateRefusals, mandateWords } from './messages.ts';
import { addOrganisation, changeOrganisationName, type NewOrganisation } from './organisations.actions.ts';
import { organisationChoices, organisationKindQuestion } from './organisations.component.ts';
import { organisationSlug } from './rules.ts';

/** /mandats/organisation: adds an organisation, with its first person if one is named, then goes on to the mandates. */
export const organisationForm: ActScreens = actScreens({
  refusals: mandateRefusals,
  load: async () => null,
  page: ({ ctx, lang }) => {
    const w = inLang(mandateWords, lang);
    return {
      title: w.addOrganisation,
      lead: w.addOrganisationLead,
      button: w.add,
      crumbs: [{ path: '/mandats', label: w.title }],
      questions: [
        { kind: 'text', name: 'name', label: w.organisationName },
        organisationKindQuestion(lang, ctx),
        {
          kind: 'group',
          name: 'first',
          label: `${w.firstPerson} ${w.optional}`,
          hint: w.firstPersonHint,
          questions: [
            { kind: 'text', name: 'person', label: w.name },
            { kind: 'email', name: 'email', label: w.email },
          ],
        },
      ],
    };
  },
  mails: { to: 1, when: mailConditions.addressGiven },
  act: async (visit, _, { form }) => {
    const read = await readOrganisation(visit, form);
    if (!read.ok) return read;
    const notice = { lang: visit.lang, publicUrl: visit.site.publicUrl, siteName: visit.site.identity.name };
    const added = await addOrganisation(visit.ctx, visit.viewer, read.value, notice);
    return added.ok ? added : refuse(...added.refusals.map((code) => ({ field: 'name', code })));
  },
  next: ([first]: Granted[]) => `/mandats/${first?.id ?? 'nouveau'}`,
});

type Refusal = keyof typeof mandateRefusals | FieldRefusal;

async function readOrganisation(
  visit: Visit,
  form: Form,
): Promise<Result<NewOrganisation, Objection<Refusal>>> {
  const read = new FormReader<Refusal>(form);
  const name = form.text('name');
  // A name without any letter or digit would have no address.
  if (name.length > 200 || organisationSlug(name) === '') read.object('name', 'NAME_MISSING');
  if (!read.has('kind')) read.object('kind', 'KIND_MISSING');
  const kind = read.choice('kind', organisationKinds);
  if (!read.has('person') && !read.has('email')) return read.result({ name, kind, first: null });
  const role = firstRoles[kind];
  if (!role) read.object('kind', 'KIND_WITHOUT_ROLE');
  const person = { name: form.text('person'), email: form.text('email').toLowerCase() };
  if (person.name === '' || person.name.length > 200) read.object('person', 'NAME_MISSING');
  if (!isEmail(person.email)) read.object('email', 'EMAIL_INVALID');
  else if (!(await mayInvite(visit, person.email))) read.object('email', 'DEMO_ADDRESS_ONLY');
  return read.result({ name, kind, first: role ? { ...person, role } : null });
}

/** /mandats/organisation/nom: any organisation for an administrator, otherwise one's own. */
export const renameOrganisationForm: ActScreens = actScreens({
  refusals: mandateRefusals,
  load: async ({ ctx, viewer }) =>
    (await listOrganisations(ctx)).filter(({ id }) => eachMandate(viewer).some((one) => mayRename(one, id))),
  page: ({ lang }, organisations) => {
    const w = inLang(mandateWords, lang);
    return {
      title: w.rename,
      lead: w.renameLead,
      button: w.save,
      crumbs: [{ path: '/mandats', label: w.title }],
      questions: [
        {
          kind: 'picker',
          name: 'organisation',
          label: w.organisation,
          choices: organisationChoices(organisations, lang),
        },
        { kind: 'text', name: 'name', label: w.newName },
      ],
    };
  },
  act: async (visit, organisations, sent) => {
    const read = new FormReader<'NAME_MISSING'>(sent.form);
    const id = read.text('organisation');
    if (id !== '' && !organisations.some((one) => one.id === id)) throw new Stop('NOT_FOUND');
    const name = read.text('name', 200);
    if (organisationSlug(name) === '') read.object('name', 'NAME_MISSING');
    const given = read.result({ id, name });
    const own = withMandate(visit, (one) => mayRename(one, id));
    return given.ok ? changeOrganisationName(own, given.value, sent) : given;
  },
});
