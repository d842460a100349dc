import { z } from 'zod';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { defaultTimeZone } from '#kit/dates/instant.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { frameWords } from '#kit/http/messages.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { openingCookie } from '#people/public.ts';
import { parsePerimeter, perimeterHint } from '#register/public.ts';
import { SiteReader, type SiteRefusal, siteRefusals } from '../core/form-reader.rules.ts';
import { logoLimits, readIdentity } from '../core/identity.rules.ts';
import { neededOrganisations } from '../core/settings.rules.ts';
import { areaValues } from './areas.component.tsx';
import { readNewOrganisations, readSettings } from './form.rules.ts';
import { settingsWords } from './messages.ts';
import { type SetUp, setUp } from './set-up.actions.ts';
import { setUpLinkFault } from './set-up.queries.ts';
import { keepLogo } from './settings.actions.ts';
import { activityQuestions, identityQuestions, timeZoneQuestion } from './settings.page.ts';

const form = actScreens<string, SiteRefusal, { session: string }>({
  load: async (visit) => visit.params['token'] ?? '',
  page: setUpPage,
  act: async ({ ctx }, token, sent) => {
    const fault = await setUpLinkFault(ctx, token);
    if (fault) return refuse({ field: null, code: fault });
    const read = new SiteReader(sent.form);
    const given = readSetUp(read);
    const logo = await keepLogo(ctx, read, sent.files[0]);
    const checked = read.result({ ...given, identity: { ...given.identity, logo } });
    return checked.ok ? setUp(ctx, token, checked.value) : checked;
  },
  refusals: siteRefusals,
  files: logoLimits,
  next: () => '/mon-espace',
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

function setUpPage({ lang }: Visit): ActPage {
  const w = inLang(settingsWords, lang);
  return {
    title: w.setUp,
    lead: w.setUpLead,
    button: w.create,
    crumbs: [{ path: '/', label: w.home }],
    values: { timeZone: defaultTimeZone, ...areaValues([]) },
    questions: [
      {
        kind: 'group',
        name: 'you',
        label: w.you,
        questions: [
          { kind: 'text', name: 'personName', label: w.personName },
          { kind: 'email', name: 'email', label: w.email, hint: w.emailHint },
        ],
      },
      ...activityQuestions(lang, neededOrganisations),
      {
        kind: 'group',
        name: 'where',
        label: w.where,
        questions: [
          { kind: 'long', name: 'perimeter', label: w.perimeter, hint: perimeterHint[lang], optional: true },
          timeZoneQuestion(lang),
        ],
      },
      { kind: 'group', name: 'site', label: w.site, questions: identityQuestions(lang) },
    ],
  };
}

function readSetUp(read: SiteReader): SetUp {
  const person = { name: read.text('personName', 120), email: read.text('email', 254).toLowerCase() };
  if (!z.email().safeParse(person.email).success) read.object('email', 'EMAIL_INVALID');
  const settings = readSettings(read);
  if (read.has('perimeter') && !settings.runs.includes('territory'))
    read.object('perimeter', 'PERIMETER_UNUSED');
  const places = parsePerimeter(read.plain('perimeter', 20_000));
  // A field shows one fault: further unknown places go to the summary.
  for (const { field, code, ...about } of places.ok ? [] : places.refusals)
    read.object(read.sound('perimeter') ? field : null, code, about);
  const identity = readIdentity(read);
  const organisations = readNewOrganisations(read, settings, identity.name, []);
  return { ...settings, person, identity, organisations, perimeter: places.ok ? places.value : [] };
}
