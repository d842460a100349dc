import { contextOf } from '#app/app.ts';
import type { Settings } from '#app/settings.ts';
import { createHosting, type ServerHosting } from '#cli/hosting.ts';
import { createHostingCheck } from '#cli/hosting-checks.ts';
import { readCall } from '#cli/read-call.ts';
import { nobody } from '#kit/context/viewer.ts';
import { appointAdministrator } from '#people/sign-in/operator.actions.ts';
import { filesFolder } from './files-folder.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const administratorEmail = 'anna@exemple.invalid';

/** Nothing connects to it: these tests read the outbox. */
export const withMail = { SMTP_URL: 'smtp://127.0.0.1:1' };

export function settingsWith(env: Record<string, string>): Settings {
  return readCall(['start'], { TOTEM_DATA: filesFolder(), ...env }).settings;
}

/** Gives the world what a server with these settings would, outside any demo. */
export function host(world: World, settings: Settings): ServerHosting {
  const hosting = createHosting(world.ctx, settings, world.source, false);
  const hostingProblems = createHostingCheck(world.ctx, settings, false);
  Object.assign(world.parts, { hosting, hostingProblems, demo: false, smtp: settings.smtpUrl !== null });
  Object.assign(world.ctx, contextOf(world.parts, nobody));
  return hosting;
}

export async function signInAdministrator(world: World): Promise<Visitor> {
  const token = await appointAdministrator(world.ctx, { email: administratorEmail, name: 'Anna' });
  const visitor = world.visitor();
  await visitor.post(`/connexion/${token}`, {});
  return visitor;
}
