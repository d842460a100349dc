import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { defaultTimeZone } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { FormField, refuseField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { frameWords } from '#kit/http/messages.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { openingCookie } from '#people/public.ts';
import { abroadRefusals, abroadWords, parsePerimeter, readTerritoryAbroad } from '#register/public.ts';
import { markupFault } from '../core/fields.component.ts';
import { logoLimits } from '../core/identity.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { laterAreas, neededOrganisations } from '../core/settings.rules.ts';
import { colourField } from './colour.component.tsx';
import {
  activityFields,
  logoField,
  signatureField,
  siteNameField,
  timeZoneField,
} from './fields.component.ts';
import { newOrganisations, settingsFor } from './form.rules.ts';
import { settingsWords } from './messages.ts';
import { type SetUp, setUp } from './set-up.actions.ts';
import { setUpLinkFault } from './set-up.queries.ts';
import { storeLogo } from './settings.actions.ts';

const personFields = ask.group({
  name: ask.text(settingsWords.personName, { max: 120 }).named('personName'),
  email: ask.email(settingsWords.email, { hint: settingsWords.emailHint, max: 254 }),
});

const areaField: FormField<Pick<SetUp, 'perimeter' | 'abroad'>> = ask
  .group({
    application: ask.hidden(),
    territory: ask.hidden(),
    perimeter: ask
      .long(settingsWords.perimeter, { hint: settingsWords.perimeterHint, max: 20_000, lines: 2 })
      .check(markupFault)
      .ifBlank(''),
    ...ask.section(
      settingsWords.abroad,
      {
        city: ask.text(abroadWords.city, { autocomplete: 'off' }).or(''),
        country: ask.text(abroadWords.country, { hint: abroadWords.countryHint, autocomplete: 'off' }).or(''),
      },
      { kind: 'group', folded: true },
    ),
  })
  .resolve<Pick<SetUp, 'perimeter' | 'abroad'>>(({ application, territory, perimeter, city, country }) => {
    if (perimeter + city + country !== '' && application + territory === '')
      return refuse({ field: 'perimeter', code: 'PERIMETER_UNUSED' });
    if (perimeter + city + country === '' && application !== '')
      return refuse({ field: 'perimeter', code: 'PERIMETER_NEEDED' });
    const abroad = readTerritoryAbroad({ city, country });
    if (!abroad.ok) return abroad;
    const places = parsePerimeter(perimeter);
    if (places.ok) return ok({ perimeter: places.value, abroad: abroad.value });
    // « Phnom Penh, Cambodge », typed as the area. A French place of that name is never passed over.
    const isFrench = places.refusals.some((one) => one.code === 'PLACE_AMBIGUOUS') || /[\n;]/.test(perimeter);
    const typed = isFrench || abroad.value ? null : readTerritoryAbroad({ city: perimeter, country: '' });
    if (typed?.ok) return ok({ perimeter: [], abroad: typed.value });
    // A field shows one fault: further unknown places go to the summary.
    return refuse(
      ...places.refusals.map((one, rank) => ({ ...one, field: rank === 0 ? 'perimeter' : null })),
    );
  });

const form = fieldScreens({
  load: async ({ ctx, params: { token = '' } }) => ({ token, fault: await setUpLinkFault(ctx, token) }),
  fields: ({ lang }, { fault }) => {
    const w = settingsWords;
    const { ticked, names } = activityFields(lang, neededOrganisations);
    const rare = { timeZone: timeZoneField(lang), signature: signatureField, names };
    const fields = ask.group({
      person: personFields,
      name: siteNameField,
      ticked,
      area: areaField.shownWhen(['application', 'territory'], ['yes']),
      ...ask.section(
        w.moreOptions,
        { ...rare, colour: colourField(lang), file: logoField },
        { folded: 'always' },
      ),
    });
    // Without a valid link nothing is read, and the form comes back with what was typed.
    return fault
      ? new FormField({ ...fields.parts, read: (_, reading) => refuseField(reading, null, fault) })
      : fields;
  },
  page: ({ lang, request }) => {
    const w = inLang(settingsWords, lang);
    return {
      title: w.setUp,
      lead: w.setUpLead,
      button: w.create,
      crumbs: [{ path: '/', label: w.home }],
      ...(request.method === 'GET' && { data: { 'proposes-zone': 'yes' } }),
      values: { timeZone: defaultTimeZone },
    };
  },
  act: async ({ ctx, lang }, { token }, { values }) => {
    const { person, area, name, signature, colour, file, names, ticked, timeZone } = values;
    const onlyApplies = ticked.every((one) => one === 'application');
    const unticked = onlyApplies ? laterAreas.map((one) => one.area) : [];
    const settings = { ...settingsFor(ticked), unticked, timeZone };
    const done = await setUp(ctx, token, {
      ...settings,
      lang,
      person,
      ...area,
      identity: { name, signature, colour, logo: file ? await storeLogo(ctx, file) : undefined },
      organisations: newOrganisations(names, settings, name, []),
    });
    const next = settings.opensOnApplication ? '/candidatures/externes/nouveau' : '/mon-espace';
    return done.ok ? ok({ ...done.value, next }) : done;
  },
  refusals: { ...siteRefusals, ...abroadRefusals },
  files: logoLimits,
  next: ({ next }) => next,
  headers: (visit, { session }) => ({ 'set-cookie': openingCookie(session, visit.site.publicUrl) }),
});

const show: Screen = async (visit) => {
  const fault = await setUpLinkFault(visit.ctx, visit.params['token'] ?? '');
  if (!fault) {
    const response = await form.show(visit);
    response.headers.set('cache-control', 'no-store');
    return response;
  }
  const title = settingsWords.linkClosed[visit.lang];
  return page(visit, {
    title,
    status: fault === 'LINK_UNKNOWN' ? 404 : 410,
    body: (
      <>
        <h1>{title}</h1>
        <p class="lead">{siteRefusals[fault][visit.lang]}</p>
        {fault === 'ALREADY_SET_UP' && (
          <p>
            <a class="button" href={visit.href('/connexion')}>
              {frameWords.signIn[visit.lang]}
            </a>
          </p>
        )}
      </>
    ),
  });
};

/** /installation/:token. Opening the link uses nothing up; a form sent too late comes back with what was typed. */
export const setUpScreens: ActScreens = { ...form, show };
