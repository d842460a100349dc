import { h } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { hasArea } from '#kit/context/areas.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import { servedFile } from '#kit/files/served-file.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { byField } from '#kit/forms/declare-form.tsx';
import { frameWords } from '#kit/http/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { listOrganisations, mainOrganisation } from '#people/public.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { logoLimits } from '../core/identity.rules.ts';
import { menuPaths } from '../core/menu.rules.ts';
import { SitePreview } from '../core/preview.component.tsx';
import { siteRefusals } from '../core/refusals.messages.ts';
import { laterAreas, neededOrganisations } from '../core/settings.rules.ts';
import { identityOf, siteState } from '../core/site.queries.ts';
import { activityFields, identityFields, logoField, timeZoneField } from './fields.component.ts';
import { newOrganisations, purposes, settingsFor } from './form.rules.ts';
import { settingsWords } from './messages.ts';
import { saveIdentity, saveSettings, storeLogo, switchOnArea } from './settings.actions.ts';

const settingsForm: ActScreens = fieldScreens({
  load: async ({ ctx, viewer }) => {
    await requireEditor(ctx, viewer, 'settings.edit');
    // Investment committees are stored as councils too, and do not count as the instance's.
    const council = await mainOrganisation(ctx, 'council');
    const existing = (await listOrganisations(ctx)).filter(
      (one) => one.kind !== 'council' || one.id === council?.id,
    );
    return { state: await siteState(ctx), existing };
  },
  fields: ({ lang }, { state, existing }) => {
    const missing = neededOrganisations.filter(({ kind }) => !existing.some((one) => one.kind === kind));
    const nextRoot = state.territories.find((one) => one.main && !state.root);
    return ask.group({
      ...activityFields(lang, missing, nextRoot && settingsWords.becomesRoot[lang](nextRoot.name)),
      timeZone: timeZoneField(lang),
      zoneNote: ask.note(settingsWords.zoneChange),
      keepsEventHours: ask
        .tick(settingsWords.keepEventHours, { hint: settingsWords.keepEventHoursHint })
        .askedIf(hasArea(state, 'events')),
    });
  },
  page: ({ lang }, { state }) => {
    const w = inLang(settingsWords, lang);
    const ticked = purposes.filter((one) => {
      if (one === 'application') return state.opensOnApplication;
      return one === 'territory' ? state.runs.includes(one) : hasArea(state, one);
    });
    return {
      title: w.settings,
      lead: w.settingsLead,
      button: w.save,
      crumbs: [{ path: '/mon-espace', label: frameWords.workspace[lang] }],
      values: { keepsEventHours: true },
      saved: { ticked, unticked: state.unticked ?? [], timeZone: state.timeZone },
    };
  },
  act: ({ ctx, viewer, site }, { existing }, { values: { names, ticked, ...others }, once }) => {
    const settings = { ...others, ...settingsFor(ticked) };
    const organisations = newOrganisations(names, settings, site.identity.name, existing);
    return saveSettings(ctx, viewer, { ...settings, organisations }, once);
  },
  refusals: siteRefusals,
});

const switchOnForm = fieldForm({
  load: ({ ctx, viewer }) => requireEditor(ctx, viewer, 'settings.edit'),
  fields: { area: ask.hidden() },
  form: ({ lang }) => ({ path: '/site/reglages', button: frameWords.switchOn[lang] }),
  act: async ({ ctx }, _, { values }) => {
    const { area, path } = found(laterAreas.find((one) => one.area === values.area));
    await switchOnArea(ctx, area);
    return ok(path);
  },
  refusals: {},
  next: (path) => path,
  back: () => '/site/reglages',
});

/** /site/reglages: what the instance runs, and its time zone. The side menu posts here too. */
export const settingsScreens: ActScreens = {
  ...settingsForm,
  post: byField('act', { 'switch-on': switchOnForm.postOn(settingsForm.show), '': settingsForm.post }),
};

/** /territoire/identite: a site's name, signature, colour and logo. */
export const identityScreens: ActScreens = fieldScreens({
  load: async ({ ctx, viewer }) => {
    await requireEditor(ctx, viewer, 'identity.edit');
    return identityOf(await siteState(ctx), ctx.territory);
  },
  fields: ({ lang }, { logo }) => ({
    identity: identityFields(lang),
    removeLogo: ask.tick(settingsWords.removeLogo).askedIf(logo !== undefined),
    file: logoField,
  }),
  page: (visit, identity) => {
    const { lang } = visit;
    const w = inLang(settingsWords, lang);
    return {
      title: w.identity,
      button: w.save,
      crumbs: [{ path: '/mon-espace', label: frameWords.workspace[lang] }],
      side: h(SitePreview, { visit, href: visit.href(menuPaths.preview) }),
      saved: { identity },
    };
  },
  act: async ({ ctx, viewer }, before, { values: { identity, removeLogo, file } }) => {
    const kept = removeLogo ? undefined : before.logo;
    const logo = file ? await storeLogo(ctx, file) : kept;
    return saveIdentity(ctx, viewer, { ...identity, logo, menus: before.menus });
  },
  refusals: siteRefusals,
  files: logoLimits,
  // The page stays beside its preview.
  next: () => '/territoire/identite',
});

/** GET /logos/:hash: a logo in use, and no other stored file. */
export const showLogo: Screen = async ({ ctx, params }) => {
  const { identities } = await siteState(ctx);
  const logo = found([...identities.values()].find((one) => one.logo?.sha256 === params['hash'])?.logo);
  return new Response(found(await servedFile(ctx.files, logo)), {
    headers: {
      'content-type': logo.mediaType,
      'cache-control': 'public, max-age=31536000, immutable',
      // An <img> ignores this; it keeps an SVG from ever opening as a page of this site.
      'content-disposition': 'attachment',
    },
  });
};
