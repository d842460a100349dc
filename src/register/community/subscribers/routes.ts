import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { subscribeForm } from './form.page.tsx';
import { postSubscriberLink, showSubscriberLink } from './link.page.tsx';
import { subscribePath, subscribeSettingsPath } from './rules.ts';
import { subscribeSettingsForm } from './settings.page.ts';

export const subscriberRoutes: readonly Route[] = [
  at('GET', subscribePath, everybody(), subscribeForm.show),
  at('POST', subscribePath, everybody(), subscribeForm.post, { mailsStrangers: true }),
  at('GET', `${subscribePath}/:token`, everybody(), showSubscriberLink),
  at('POST', `${subscribePath}/:token`, everybody(), postSubscriberLink, { mailsStrangers: true }),
  ...form(subscribeSettingsPath, those(registerPermissions, 'register.configure'), subscribeSettingsForm),
];
