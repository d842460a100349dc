import { actScreens } from '#kit/http/act-screens.tsx';
import { frameWords } from '#kit/http/words.ts';
import { inLang } from '#kit/i18n.ts';
import { requireEditor } from '../actions/require-editor.ts';
import { keepLogo, saveIdentity } from '../actions/save-identity.ts';
import { identityQuestions } from '../parts/settings-questions.ts';
import { identityOf, siteState } from '../queries/site-state.ts';
import { type Identity, readIdentity } from '../rules/identity.ts';
import { logoLimits } from '../rules/logo.ts';
import { type SiteRefusal, siteRefusals } from '../rules/refusals.ts';
import { SiteReader, saidValues } from '../rules/site-reader.ts';
import { settingsWords } from '../settings-words.ts';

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
      values: { name, colour, ...saidValues('signature', signature), ...saidValues('homeLabel', homeLabel) },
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
