import { admits, type Gate, type Route } from '#kit/http/route.ts';
import { at, everybody, form, signedIn, those } from '#kit/http/route-line.ts';
import { mailingsPath, mailPath, ownMailPath } from '#kit/lists/list.ts';
import { listRoutes, mailedLists } from '#kit/lists/routes.ts';
import { discardForm, resendForm, resendSeveral, showFailedMail } from './failures.page.tsx';
import { mailingForm } from './mailing.page.tsx';
import type { MailingSources } from './mailing-state.page.ts';
import { mailingList, showMailings } from './mailings/list.page.tsx';
import { mailingScreens } from './mailings/record.page.tsx';
import { confirmedStep } from './mailings/steps.page.ts';
import { showOutbox } from './outbox.page.tsx';
import { ownMailForm } from './own-mail.page.tsx';
import { outboxPermissions } from './permissions.ts';
import { unsubscribeForm } from './unsubscribe.page.ts';

const follow = those(outboxPermissions, 'mail.follow');

export const outboxRoutes: readonly Route[] = [
  at('GET', '/boite-locale', everybody(), showOutbox),
  ...form('/desabonnement/:token', everybody(), unsubscribeForm),
  ...form(ownMailPath, signedIn(), ownMailForm),
  at('GET', '/courriels', follow, showFailedMail),
  at('POST', '/courriels/renvoi', follow, resendSeveral),
  at('POST', '/courriels/:id/renvoi', follow, resendForm.postOn(showFailedMail)),
  at('POST', '/courriels/:id/abandon', follow, discardForm.postOn(showFailedMail)),
];

/** The form that writes to a selection, for each list among these routes that offers it, and the pages of what was written. */
export function mailingRoutes(routes: readonly Route[], sources: MailingSources): Route[] {
  const lists = mailedLists(routes);
  const readers: Gate = {
    kind: 'permission',
    name: 'mailings.read',
    admits: (viewer) => lists.some(({ writers }) => admits(writers, viewer)),
  };
  return [
    ...lists.flatMap((list) => form(mailPath(list.path), list.writers, mailingForm(list, sources))),
    at('GET', mailingsPath, readers, showMailings),
    ...listRoutes(mailingsPath, { readers, load: mailingList }),
    ...form(`${mailingsPath}/:id`, readers, mailingScreens(sources.news, lists)),
    ...form(`${mailingsPath}/:id/abandon`, readers, confirmedStep('stop')),
    ...form(`${mailingsPath}/:id/suppression`, readers, confirmedStep('delete')),
  ];
}
