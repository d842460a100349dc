import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { fieldScreens, hiddenField, type WithValues } from '#kit/fields/field-form.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import { keepDuringReview } from '#kit/http/unsent/after-post.ts';
import type { Visit } from '#kit/http/visit.ts';
import { newsTemplate } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import type { MailedList } from '#kit/lists/routes.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { findRecentMailing, type RecentMailing } from '../waiting-mail/mailings.queries.ts';
import { type DraftValues, draftFields } from './draft.component.tsx';
import { ChosenEvent, EventChoice } from './invitation.component.tsx';
import { AddressesToCopy } from './mail-notice.component.tsx';
import { sendMailing, sendTest } from './mailing.actions.ts';
import { Preview, Recipients } from './mailing.component.tsx';
import { mailingRefusals, mailingWords, templateWords } from './mailing.messages.ts';
import { mailingTo, withoutAddresses } from './mailing.rules.ts';
import { isBulkList, type MailingSources, type MailingState, readMailing } from './mailing-state.page.ts';
import { typedMessage } from './merge.rules.ts';
import { PauseNotice } from './pause.component.tsx';
import {
  isTemplateAct,
  saveTemplate,
  TemplateLinks,
  type Templates,
  templateButtons,
  templateDeletion,
} from './templates.page.tsx';
import { templateParameter, templateVersion } from './templates.rules.ts';

interface PageState extends MailingState {
  /** A mailing that some of these recipients got lately under the same subject. */
  readonly recent: RecentMailing | null;
  readonly skipsRepeats?: boolean;
}

/** The month's news leaves out those who got it, unless the sender ticks a box. A post without `recentSeen` writes to all. */
async function withoutRepeats(visit: Visit, state: PageState): Promise<PageState> {
  const { recent, mailing, typed } = state;
  if (!recent || !startsFromNews(state)) return state;
  const offered = { ...state, options: { ...state.options, offersRepeat: true } };
  const isFromPage = visit.request.method !== 'POST' || (await hiddenField(visit, 'recentSeen')) !== '';
  if (!isFromPage || (await hiddenField(visit, 'repeats')) !== '') return offered;
  const got = new Set(recent.addresses);
  const rows = [...mailing.reached, ...mailing.missed];
  const { reached, missed, addresses } = mailingTo(
    withoutAddresses(rows, got, mailingWords.alreadyGot[visit.lang]),
    new Set(),
  );
  const left = { ...offered, skipsRepeats: true, mailing: { ...mailing, reached, missed, addresses } };
  // A test goes to its author, even if nobody else is left.
  if (!typed || typed.values.act === 'test') return left;
  const messages = typed.merged.messages.filter((one) => !got.has(one.recipient.toLowerCase()));
  return { ...left, typed: { ...typed, merged: { ...typed.merged, messages } } };
}

async function withRecent(visit: Visit, list: MailedList, state: MailingState): Promise<PageState> {
  if (!isBulkList(list)) return { ...state, recent: null };
  const { subject, otherSubject } = startingValues(visit, state);
  const subjects =
    state.typed?.merged.messages.map((one) => one.subject) ??
    [subject, otherSubject].flatMap((one) => (one ? tidyValue(one) : []));
  const recent = await findRecentMailing(visit.ctx, subjects, state.mailing.addresses);
  return withoutRepeats(visit, { ...state, recent });
}

function RecentNotice({ lang, recent }: { lang: Lang; recent: RecentMailing }): VNode {
  const { subject, writtenAt, sender, count } = recent;
  const w = inLang(mailingWords, lang);
  return (
    <Notice
      kind="warning"
      text={w.sentLately(subject, formatInstant(writtenAt, lang), sender ?? w.formerColleague, count)}
    />
  );
}

/** « Écrire à la sélection ». The form carries the list's query, never addresses: the list finds them again when it is sent. */
export function mailingForm(list: MailedList, sources: MailingSources): ActScreens {
  const deletion = templateDeletion(list, sources.templates);
  const screens: ActScreens = fieldScreens({
    refusals: mailingRefusals,
    faultFields: { TITLE_TAKEN: 'templateTitle' },
    load: async (visit) => withRecent(visit, list, await readMailing(visit, list, sources)),
    fields: ({ lang }: Visit, state: PageState) => draftFields(state.options, lang),
    page: (visit, state) => mailingPage(visit, state, deletion),
    act: (visit, state, sent) => submit(visit, { list, sources, state }, sent),
    next: (path: string | null, visit) => path ?? Promise.resolve(screens.show(visit)),
  });
  const post = byField('act', {
    deleteTemplate: deletion.postOn((visit) => screens.show(visit)),
    '': screens.post,
  });
  return { ...screens, post };
}

/** Answers where to go next; null to show the form again, with its preview. */
async function submit(
  visit: Visit,
  { list, sources, state }: { list: MailedList; sources: MailingSources; state: PageState },
  sent: Submitted<DraftValues>,
): Promise<Result<string | null, FormRefusal<keyof typeof mailingRefusals>>> {
  const { audience, mailing, obstacle, templates, invitation, query } = state;
  const { act } = sent.values;
  if (act === 'preview' || act === 'test') keepDuringReview(visit);
  if (act === 'preview') return ok(null);
  if (isTemplateAct(act))
    return saveTemplate(visit, { ...templates, store: sources.templates, allowed: list.writers }, sent);
  const { merged, ownAddress } = present(state.typed, 'a form that is acted on was read');
  const event = invitation?.event ?? null;
  const recentSeen = await hiddenField(visit, 'recentSeen');
  const request = {
    audience,
    recordMailing: sources.recordMailing,
    listPath: list.path,
    query,
    writers: list.writers,
    mailing,
    obstacle,
    merged,
    bulk: isBulkList(list) ? { publicUrl: visit.site.publicUrl, lang: visit.lang } : null,
    event,
    reminderChoice: state.reminderChoice,
    repeatsUnseen: recentSeen !== '' && state.recent !== null && recentSeen !== state.recent.key,
    skipsRepeats: state.skipsRepeats === true,
  };
  if (act === 'test') {
    const tested = await sendTest(visit.ctx, request, ownAddress);
    return tested.ok ? ok(null) : tested;
  }
  const done = await sendMailing(visit.ctx, request, sent);
  const back = event?.guestsPath ?? audience.back;
  return done.ok ? ok(`${back}${back.includes('?') ? '&' : '?'}envoyes=${done.value}`) : done;
}

function startsFromNews({ query, invitation }: MailingState): boolean {
  return !invitation && new URLSearchParams(query).get(templateParameter) === newsTemplate;
}

function NewsNotice({ lang, state }: { lang: Lang; state: MailingState }): VNode | null {
  if (!startsFromNews(state) || state.typed) return null;
  return <Notice kind="info" text={templateWords[state.news ? 'newsHint' : 'noNews'][lang]} />;
}

function startingValues({ lang }: Visit, state: MailingState): Partial<DraftValues> {
  const {
    templates: { open },
    invitation,
    news,
  } = state;
  if (news && startsFromNews(state)) return { closed: 'skip', ...typedMessage(news, lang) };
  if (open) return { closed: 'skip', ...typedMessage(open, lang), templateTitle: open.title };
  const main = invitation?.event?.text;
  return { closed: 'skip', ...(main && typedMessage({ lang, main, other: null }, lang)) };
}

function mailingPage(
  visit: Visit,
  state: PageState,
  deletion: DeclaredForm<Templates>,
): WithValues<ActPage, DraftValues> {
  const { audience, mailing, obstacle, templates, invitation, query, pause, typed } = state;
  const { lang } = visit;
  const w = inLang(mailingWords, lang);
  const isPosted = visit.request.method === 'POST';
  const heading = {
    title: listWords[invitation ? 'invite' : 'write'][lang],
    crumbs: [{ path: audience.back, label: audience.listTitle }],
  };
  if (!isPosted && invitation && obstacle === 'NO_EVENT')
    return { ...heading, instead: <EventChoice visit={visit} query={query} events={invitation.offered} /> };
  const tried =
    !hasRefusedForm(visit) && ['preview', 'test'].includes(typed?.values.act ?? '') ? typed : null;
  const hasGaps = (typed?.merged.gaps.length ?? 0) > 0;
  const closed = !isPosted && obstacle ? mailingRefusals[obstacle][lang] : null;
  const recipients = obstacle !== 'TOO_MANY' && <Recipients lang={lang} mailing={mailing} />;
  const { open } = templates;
  return {
    ...heading,
    lead: w.lead,
    before: (
      <>
        {tried?.values.act === 'test' && (
          <Notice kind="success" text={ifMailed(visit, w.tested(tried.ownAddress ?? ''))} />
        )}
        {state.recent && <RecentNotice lang={lang} recent={state.recent} />}
        <PauseNotice lang={lang} pause={pause} />
        {invitation?.event && (
          <ChosenEvent visit={visit} query={query} event={invitation.event} mailing={mailing} />
        )}
        {tried && <Preview lang={lang} merged={tried.merged} cards={tried.cards} />}
        {obstacle === 'NO_MAIL_SERVER' && <AddressesToCopy lang={lang} mailing={mailing} />}
        {!hasGaps && recipients}
        {!hasGaps && !closed && <TemplateLinks visit={visit} {...templates} hasNews={state.news !== null} />}
        {!closed && <NewsNotice lang={lang} state={state} />}
      </>
    ),
    // Nothing stands between the preview and the question about missing values.
    after: (
      <>
        {open && !closed && <deletion.Form visit={visit} thing={templates} />}
        {hasGaps && recipients}
      </>
    ),
    closed,
    hidden: {
      list: query,
      format: 'markdown',
      seen: mailing.version,
      reminderAsked: 'yes',
      ...(startsFromNews(state) && { recentSeen: state.recent?.key ?? 'none' }),
      ...(open && { templateSeen: templateVersion(open) }),
    },
    values: typed?.values ?? {
      paymentLink: true,
      reminder: state.reminderChoice === true,
      ...startingValues(visit, state),
    },
    // Turbo shows the answer to a form only if it is a redirection or an error, and a preview is neither.
    data: { turbo: 'false' },
    // Enter presses the first one, which sends nothing.
    button: [
      { label: w.preview, kind: 'secondary', name: 'act', value: 'preview' },
      { label: w.test, kind: 'secondary', name: 'act', value: 'test' },
      { label: w.send },
      ...templateButtons(visit, templates),
    ],
  };
}
