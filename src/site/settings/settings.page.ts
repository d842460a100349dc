import { inLang, type Lang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { frameWords } from '#kit/http/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { listOrganisations, mainOrganisation, type Organisation } from '#people/public.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { SiteReader, type SiteRefusal, saidValues, siteRefusals } from '../core/form-reader.rules.ts';
import { type Identity, logoLimits, readIdentity } from '../core/identity.rules.ts';
import {
  activities,
  type NeededOrganisation,
  neededOrganisations,
  timeZoneChoices,
} from '../core/settings.rules.ts';
import { identityOf, type SiteState, siteState } from '../core/site.queries.ts';
import { areaQuestions, areaValues } from './areas.component.tsx';
import { readNewOrganisations, readSettings } from './form.rules.ts';
import { settingsWords } from './messages.ts';
import { keepLogo, saveIdentity, saveSettings } from './settings.actions.ts';

/** Ends with the logo, which must be a form's last field: what follows an oversized file is never read. */
export function identityQuestions(lang: Lang, more: readonly Question[] = []): Question[] {
  const w = inLang(settingsWords, lang);
  return [
    { kind: 'text', name: 'name', label: w.name },
    { kind: 'said', name: 'signature', label: w.signature, hint: w.signatureHint, optional: true },
    { kind: 'text', name: 'colour', label: w.colour, hint: w.colourHint, optional: true },
    ...more,
    {
      kind: 'files',
      name: 'files',
      label: w.logo,
      hint: w.logoHint,
      optional: true,
      accept: '.png,.jpg,.jpeg,.svg',
    },
  ];
}

/** What is run, and the names of the organisations that do not exist yet. */
export function activityQuestions(
  lang: Lang,
  missing: readonly NeededOrganisation[],
  territoryHint?: string,
): Question[] {
  const w = inLang(settingsWords, lang);
  const hints = {
    territory: territoryHint ?? w.territoryHint,
    programme: w.programmeHint,
    council: w.councilHint,
  };
  const ticks = activities.map(
    (name): Question => ({ kind: 'tick', name, label: w[name], hint: hints[name] }),
  );
  const isPartner = (one: NeededOrganisation): boolean => one.field !== `${one.activity}Name`;
  const nameOf = ({ field }: NeededOrganisation): Question => ({
    kind: 'text',
    name: field,
    label: w[field],
    optional: true,
  });
  const names = missing.filter((one) => !isPartner(one)).map(nameOf);
  const partners = missing.filter(isPartner).map(nameOf);
  if (partners.length > 0)
    names.push({ kind: 'group', name: 'partners', label: w.partners, folded: true, questions: partners });
  const runs: Question = { kind: 'group', name: 'runs', label: w.runs, hint: w.runsHint, questions: ticks };
  if (names.length === 0) return [runs, ...areaQuestions(lang)];
  return [
    runs,
    ...areaQuestions(lang),
    { kind: 'group', name: 'names', label: w.names, hint: w.namesHint, questions: names },
  ];
}

export function timeZoneQuestion(lang: Lang): Question {
  const w = inLang(settingsWords, lang);
  return {
    kind: 'choice',
    name: 'timeZone',
    label: w.timeZone,
    hint: w.timeZoneHint,
    choices: timeZoneChoices(lang),
  };
}

/** /site/reglages: what the instance runs, and its time zone. */
export const settingsScreens = actScreens<
  { state: SiteState; existing: Organisation[] },
  SiteRefusal,
  unknown
>({
  load: async ({ ctx }) => {
    // Investment committees are stored as councils too, and do not count as the instance's.
    const council = await mainOrganisation(ctx, 'council');
    const existing = (await listOrganisations(ctx)).filter(
      (one) => one.kind !== 'council' || one.id === council?.id,
    );
    return { state: await siteState(ctx), existing };
  },
  page: ({ lang }, { state, existing }) => {
    const w = inLang(settingsWords, lang);
    const missing = neededOrganisations.filter(({ kind }) => !existing.some((one) => one.kind === kind));
    const runs = activities.filter((one) =>
      one === 'territory' ? state.runs.includes(one) : hasArea(state, one),
    );
    const nextRoot = state.territories.find((one) => one.main && !state.root);
    return {
      title: w.settings,
      lead: w.settingsLead,
      button: w.save,
      crumbs: [{ path: '/mon-espace', label: frameWords.workspace[lang] }],
      saved: {
        timeZone: state.timeZone,
        ...Object.fromEntries(runs.map((one) => [one, 'yes'])),
        ...areaValues(state.unticked ?? []),
      },
      questions: [
        ...activityQuestions(lang, missing, nextRoot && w.becomesRoot(nextRoot.name)),
        timeZoneQuestion(lang),
      ],
    };
  },
  act: async ({ ctx, viewer, site }, { state, existing }, { form, once }) => {
    const read = new SiteReader(form);
    const settings = readSettings(read, state.unticked);
    const organisations = readNewOrganisations(read, settings, site.identity.name, existing);
    const change = read.result({ ...settings, organisations });
    return change.ok ? saveSettings(ctx, viewer, change.value, once) : change;
  },
  refusals: siteRefusals,
});

/** /territoire/identite: a site's name, signature, colour and logo. */
export const identityScreens = actScreens<Identity, SiteRefusal, unknown>({
  load: async ({ ctx, viewer }) => {
    await requireEditor(ctx, viewer, 'identity.edit');
    return identityOf(await siteState(ctx), ctx.territory);
  },
  page: ({ lang }, { name, colour = '', signature, homeLabel, logo }) => {
    const w = inLang(settingsWords, lang);
    return {
      title: w.identity,
      lead: w.identityLead,
      button: w.save,
      crumbs: [{ path: '/mon-espace', label: frameWords.workspace[lang] }],
      saved: { name, colour, ...saidValues('signature', signature), ...saidValues('homeLabel', homeLabel) },
      questions: identityQuestions(lang, [
        { kind: 'said', name: 'homeLabel', label: w.homeLabel, optional: true },
        ...(logo ? [{ kind: 'tick', name: 'removeLogo', label: w.removeLogo } as const] : []),
      ]),
    };
  },
  act: async ({ ctx, viewer }, before, { form, files }) => {
    const read = new SiteReader(form);
    const typed = readIdentity(read);
    const logo = (await keepLogo(ctx, read, files[0])) ?? (read.has('removeLogo') ? undefined : before.logo);
    const identity = read.result({ ...typed, logo });
    return identity.ok ? saveIdentity(ctx, viewer, identity.value) : identity;
  },
  refusals: siteRefusals,
  files: logoLimits,
  next: () => '/',
});

/** GET /logos/:hash: a logo in use, and no other stored file. */
export const showLogo: Screen = async ({ ctx, params }) => {
  const { identities } = await siteState(ctx);
  const logo = found([...identities.values()].find((one) => one.logo?.sha256 === params['hash'])?.logo);
  return new Response(found(await ctx.files.get(logo.sha256)), {
    headers: {
      'content-type': logo.mediaType,
      'cache-control': 'public, max-age=31536000, immutable',
      // An <img> ignores this; it keeps an SVG from ever opening as a page of this site.
      'content-disposition': 'attachment',
    },
  });
};
