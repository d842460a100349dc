import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { scopeKindOf } from '#kit/context/scope.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { Recipient } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import type { MailedList } from '#kit/lists/routes.ts';
import { withSelection } from '#kit/lists/rows.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { addressesHiddenFromDemo } from '../core/demo.queries.ts';
import { sendMailing, subjectMax, textMax } from './mailing.actions.ts';
import { mailingRefusals, mailingWords, unsubscribeWords } from './mailing.messages.ts';
import { type Mailing, mailingObstacle, mailingTo } from './mailing.rules.ts';
import { signatureOf } from './signature.component.ts';
import { unsubscribedAmong } from './unsubscribe.queries.ts';

/** « Écrire à la sélection ». The form carries the list's query, never addresses: the list finds them again when it is sent. */
export function mailingForm(list: MailedList): ActScreens {
  // A territory's lists hold its contacts. The others hold people who must be told about their own role or application.
  const isBulk = scopeKindOf(list.path) === 'territory';
  return actScreens({
    refusals: mailingRefusals,
    load: async (visit) => {
      const selection = await withSelection(visit);
      const audience = await list.audience(selection);
      const recipients = isBulk ? await withoutUnsubscribed(visit, audience.recipients) : audience.recipients;
      const mailing = mailingTo(recipients, await addressesHiddenFromDemo(visit));
      return {
        audience,
        mailing,
        obstacle: mailingObstacle(mailing, visit.site.mail !== 'none'),
        query: selection.url.search,
      };
    },
    page: ({ lang }, { audience, mailing, obstacle, query }) => {
      const w = inLang(mailingWords, lang);
      return {
        title: listWords.write[lang],
        lead: w.lead,
        crumbs: [{ path: audience.back, label: audience.listTitle }],
        before: obstacle !== 'TOO_MANY' && <Recipients lang={lang} mailing={mailing} />,
        closed: obstacle && mailingRefusals[obstacle][lang],
        hidden: { list: query, seen: mailing.version },
        questions: [
          { kind: 'text', name: 'subject', label: w.subject, maxlength: subjectMax },
          { kind: 'long', name: 'text', label: w.text, hint: w.textHint, lines: 10, maxlength: textMax },
        ],
        button: w.send,
      };
    },
    act: async (visit, { audience, mailing, obstacle }, sent) => {
      const signature = await signatureOf(visit);
      const bulk = isBulk ? { publicUrl: visit.site.publicUrl, lang: visit.lang } : null;
      const done = await sendMailing(
        visit.ctx,
        { listPath: list.path, writers: list.writers, mailing, obstacle, signature, bulk },
        sent,
      );
      if (!done.ok) return done;
      return ok(`${audience.back}${audience.back.includes('?') ? '&' : '?'}envoyes=${done.value}`);
    },
    next: (path) => path,
  });
}

async function withoutUnsubscribed(
  { ctx, lang }: Visit,
  recipients: readonly Recipient[],
): Promise<Recipient[]> {
  const refusing = await unsubscribedAmong(
    ctx,
    recipients.flatMap((one) => one.addresses),
  );
  return recipients.map((one) => {
    const addresses = one.addresses.filter((address) => !refusing.has(address));
    return addresses.length === 0 && one.addresses.length > 0
      ? { ...one, excluded: unsubscribeWords.excluded[lang] }
      : { ...one, addresses };
  });
}

function Recipients({ lang, mailing }: { lang: Lang; mailing: Mailing }): VNode {
  const w = inLang(mailingWords, lang);
  const { missed, addresses } = mailing;
  // Somebody with two roles has two rows, and gets one mail.
  const reached = [...new Map(mailing.reached.map((one) => [`${one.name} ${one.addresses}`, one])).values()];
  return (
    <>
      {reached.length > 0 && (
        <section aria-labelledby="recipients">
          <h2 id="recipients">{w.recipients(addresses.length)}</h2>
          <ul class="list-recipients" tabindex={0} aria-labelledby="recipients">
            {reached.map((one, rank) => (
              <li key={rank}>
                <bdi>{one.name}</bdi>{' '}
                <span class="muted">
                  ({one.showAddresses ? one.addresses.join(', ') : w.addresses(one.addresses.length)})
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {missed.length > 0 && (
        <Notice kind="warning" title={w.missed}>
          <ul class="list-recipients" tabindex={0} aria-label={w.missed}>
            {missed.map((one, rank) => (
              <li key={rank}>
                <bdi>{one.name}</bdi> ({one.excluded ?? w.noAddress})
              </li>
            ))}
          </ul>
        </Notice>
      )}
    </>
  );
}
