import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { saveSubscribeSettings } from './actions.ts';
import { tagsField } from './fields.component.ts';
import { subscribeRefusals, subscribeWords, subscribeSettingsWords as w } from './messages.ts';
import { readSubscribeSettings } from './queries.ts';
import { subscribeSettingsPath } from './rules.ts';

/** /territoire/communaute */
export const subscribeSettingsForm: ActScreens = fieldScreens({
  load: ({ ctx, viewer }: Visit) => {
    const isAllowed = may(viewer, registerPermissions, 'register.configure', found(ctx.territory).id);
    return readSubscribeSettings(found(isAllowed ? ctx : null));
  },
  fields: {
    isOpen: ask.tick(w.isOpen, { hint: w.isOpenHint }).or(false),
    profiles: tagsField(w.profiles, w.profilesHint).or([]),
    welcomeFr: ask.markdown(w.welcomeFr, { hint: w.welcomeHint, max: 2000 }).optional(),
    welcomeEn: ask.markdown(w.welcomeEn, { max: 2000 }).optional(),
  },
  page: ({ lang }, saved) => ({
    title: w.title[lang],
    lead: w.lead[lang],
    crumbs: [{ path: '/reglages', label: w.settings[lang] }],
    saved,
    button: subscribeWords.save[lang],
  }),
  act: ({ ctx }, _, { values }) => saveSubscribeSettings(ctx, values),
  refusals: subscribeRefusals,
  next: () => subscribeSettingsPath,
});
