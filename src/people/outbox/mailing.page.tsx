import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { momentOf } from '#kit/dates/calendar.ts';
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
import { listWords } from '#kit/lists/messages.ts';
import type { MailedList } from '#kit/lists/routes.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { findRecentMailing, type RecentMailing } from '../waiting-mail/mailings.queries.ts';
import { type DraftValues, draftFields } from './draft.component.tsx';
import { ChosenEvent, EventChoice } from './invitation.component.tsx';
import { AddressesToCopy } from './mail-notice.component.tsx';
import {
  type MailingRequest,
  saveMailingDraft,
  scheduleMailing,
  sendMailing,
  sendTest,
} from './mailing.actions.ts';
import { Preview, Recipients } from './mailing.component.tsx';
import { mailingRefusals, mailingWords, templateWords } from './mailing.messages.ts';
import { mailingTo, withoutAddresses } from './mailing.rules.ts';
import {
  isBulkList,
  type MailingSources,
  type MailingState,
  readMailing,
  startsFromNews,
} from './mailing-state.page.ts';
import { linksSeenOf, unseenLinks } from './mailings/checks.rules.ts';
import { writingWords } from './mailings/messages.ts';
import {
  DraftLinks,
  DraftNotice,
  HoldNotice,
  LinksNotice,
  ObstacleNotice,
  sendingTime,
} from './mailings/notices.component.tsx';
import { type Pace, readPace } from './mailings/pace.queries.ts';
import { unsentMailings } from './mailings/queries.ts';
import {
  type Hold,
  mailingPath,
  queryWith,
  repeatedWithinMs,
  type StoredMailing,
  withoutDraft,
} from './mailings/rules.ts';
import { type Composed, draftOf, typedMessage, unknownFields } from './merge.rules.ts';
import { PauseNotice } from './pause.component.tsx';
import {
  isTemplateAct,
  saveTemplate,
  TemplateLinks,
  type Templates,
  templateButtons,
  templateDeletion,
} from './templates.page.tsx';
import { templateVersion } from './templates.rules.ts';

/** What the page showed, as its hidden fields hold it. */
interface Seen {
  readonly recentSeen: string;
  readonly linksSeen: string;
  /** Of the draft. */
  readonly version: string;
}

interface ReadState extends MailingState, Seen {
  /** A mailing that some of these recipients got lately under the same subject. */
  readonly recent: RecentMailing | null;
  readonly skipsRepeats?: boolean;
}

interface PageState extends ReadState {
  readonly pace: Pace;
  /** Those that could be continued with this selection. */
  readonly drafts: readonly StoredMailing[];
}

/** The month's news leaves out those who got it, unless the sender ticks a box. */
async function withoutRepeats(visit: Visit, state: ReadState): Promise<ReadState> {
  const { recent, mailing, values } = state;
  if (!recent || !startsFromNews(state)) return state;
  const offered = { ...state, options: { ...state.options, offersRepeat: true } };
  const repeats =
    visit.request.method === 'POST' ? (await hiddenField(visit, 'repeats')) !== '' : values.repeats;
  if (repeats) return offered;
  const got = new Set(recent.addresses);
  const rows = [...mailing.reached, ...mailing.missed];
  const { reached, missed, addresses } = mailingTo(
    withoutAddresses(rows, got, mailingWords.alreadyGot[visit.lang]),
    new Set(),
  );
  const left = { ...offered, skipsRepeats: true, mailing: { ...mailing, reached, missed, addresses } };
  // A test goes to its author, even if nobody else is left.
  if (values.act === 'test') return left;
  const others = (all: Composed): Composed => ({
    ...all,
    messages: all.messages.filter((one) => !got.has(one.recipient)),
  });
  return { ...left, merged: others(state.merged), trial: others(state.trial) };
}

async function readPage(visit: Visit, list: MailedList, sources: MailingSources): Promise<PageState> {
  const read = await readMailing(visit, list, sources);
  const subjects = new Set(read.merged.messages.flatMap((one) => one.subject || []));
  const state = await withoutRepeats(visit, {
    ...read,
    recent: isBulkList(list)
      ? await findRecentMailing(visit.ctx, [...subjects], read.mailing.addresses)
      : null,
    recentSeen: await hiddenField(visit, 'recentSeen'),
    linksSeen: await hiddenField(visit, 'linksSeen'),
    version: await hiddenField(visit, 'version'),
  });
  const { ctx, viewer, path } = visit;
  const drafts = viewer.acting && !state.origin ? await unsentMailings(ctx, viewer.acting, path) : [];
  return { ...state, drafts, pace: await readPace(ctx, state.merged.messages.length) };
}

function RecentNotice({ lang, recent }: { lang: Lang; recent: RecentMailing }): VNode {
  const { subject, writtenAt, sender, addresses } = recent;
  const count = new Set(addresses).size;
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
    load: (visit) => readPage(visit, list, sources),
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

function requestOf(
  visit: Visit,
  list: MailedList,
  sources: MailingSources,
  state: PageState,
): MailingRequest {
  const { lang, path, site } = visit;
  const { audience, values, draft, skippedGroups, recentSeen, linksSeen } = state;
  const { missing, closed, reminder, paymentLink, repeats } = values;
  const { subject, ...texts } = typedMessage(draftOf(values, lang), lang);
  const content = {
    ...texts,
    missing,
    closed,
    reminder,
    paymentLink,
    repeats,
    skippedGroups,
    recentSeen,
    linksSeen,
  };
  const open = draft && { id: draft.id, version: Number(state.version) };
  return {
    audience,
    recordMailing: sources.recordMailing,
    listPath: list.path,
    written: {
      path,
      query: withoutDraft(queryWith(state.query, audience.kept.parameters)),
      listTitle: audience.listTitle,
      lang,
      subject,
      content,
    },
    draft: open ?? (state.draftId === null ? null : 'gone'),
    writers: list.writers,
    mailing: state.mailing,
    obstacle: state.obstacle,
    merged: values.act === 'test' ? state.trial : state.merged,
    bulk: isBulkList(list) ? { publicUrl: site.publicUrl, lang } : null,
    event: state.invitation?.event ?? null,
    reminderChoice: state.reminderChoice,
    repeatsUnseen: startsFromNews(state) && state.recent !== null && recentSeen !== state.recent.key,
    skipsRepeats: state.skipsRepeats === true,
    unseenLinks: unseenLinks(state.links, linksSeen),
  };
}

/** Answers where to go next; null to show the form again, with its preview. */
async function submit(
  visit: Visit,
  { list, sources, state }: { list: MailedList; sources: MailingSources; state: PageState },
  sent: Submitted<DraftValues>,
): Promise<Result<string | null, FormRefusal<keyof typeof mailingRefusals>>> {
  const { ctx } = visit;
  const { act, when, sendDay, sendHour } = sent.values;
  if (act === 'preview' || act === 'test') keepDuringReview(visit);
  if (act === 'preview') return ok(null);
  if (isTemplateAct(act))
    return saveTemplate(visit, { ...state.templates, store: sources.templates, allowed: list.writers }, sent);
  const request = requestOf(visit, list, sources, state);
  if (act === 'test') {
    const tested = await sendTest(ctx, request, state.ownAddress);
    return tested.ok ? ok(null) : tested;
  }
  const sendAt = when === 'later' ? momentOf(sendDay ?? '', sendHour ?? '') : null;
  if (when === 'later' && !(sendAt && sendAt > ctx.now()))
    return refuse({ field: 'sendDay', code: 'TIME_PAST' });
  if (act === 'draft' || sendAt) {
    const stored = await (sendAt && act !== 'draft'
      ? scheduleMailing(ctx, request, sent, sendAt)
      : saveMailingDraft(ctx, request, sent.key, sendAt));
    return stored.ok ? ok(mailingPath({ id: stored.value })) : stored;
  }
  const done = await sendMailing(ctx, request, sent);
  if (!done.ok) return done;
  const next = request.event?.guestsPath ?? mailingPath(done.value);
  return ok(`${next}${next.includes('?') ? '&' : '?'}envoyes=${done.value.count}`);
}

/** `visit` opens a scheduled mailing's form. It is sent unless something came up that its author was not shown. */
export async function sendDueDraft(
  visit: Visit,
  list: MailedList,
  sources: MailingSources,
): Promise<Hold | null> {
  const state = await readPage(visit, list, sources);
  const { draft, values, links, mailing, options, audience, recent } = state;
  const now = visit.ctx.now();
  if (!draft?.content || draft.state !== 'scheduled' || !draft.sendAt || draft.sendAt > now) return null;
  const since = Math.max(draft.savedAt.getTime(), now.getTime() - repeatedWithinMs);
  if (audience.kept.hasLostRows || (recent && recent.writtenAt.getTime() >= since)) return 'recipients';
  // Its author may have counted on publishing it in the meantime.
  if (links.some(({ kind }) => kind === 'unpublished')) return 'links';
  const texts = [values.subject, values.text, values.otherSubject, values.otherText].join('\n');
  if (unknownFields(texts, options.fields).length > 0) return 'recipients';
  const { recentSeen, linksSeen } = draft.content;
  const request = requestOf(visit, list, sources, {
    ...state,
    recentSeen,
    linksSeen,
    version: String(draft.version),
  });
  const done = await sendMailing(visit.ctx, request, {
    values: { seen: mailing.version },
    once: `${draft.id}/${draft.version}`,
  });
  if (done.ok) return null;
  return done.refusals.some(({ code }) => code === 'LINKS_TO_CHECK' || code === 'NO_EVENT')
    ? 'links'
    : 'recipients';
}

function NewsNotice({ lang, state }: { lang: Lang; state: MailingState }): VNode | null {
  if (!startsFromNews(state) || state.isValid || state.origin) return null;
  return <Notice kind="info" text={templateWords[state.news ? 'newsHint' : 'noNews'][lang]} />;
}

/** What is said above the form. A script draws the parts that have `data-mail-part` again while the mail is written. */
function Notices({ visit, state }: { visit: Visit; state: PageState }): VNode {
  const { lang } = visit;
  const { draft, origin, version, recent, invitation, mailing } = state;
  const isTested = state.values.act === 'test' && !hasRefusedForm(visit);
  return (
    <>
      {isTested && (
        <Notice kind="success" text={ifMailed(visit, mailingWords.tested[lang](state.ownAddress ?? ''))} />
      )}
      {draft && (
        <DraftNotice
          lang={lang}
          draft={draft}
          isOutdated={visit.request.method === 'POST' && version !== String(draft.version)}
        />
      )}
      {origin && <HoldNotice lang={lang} mailing={origin} />}
      {origin && visit.request.method === 'GET' && (
        <ObstacleNotice visit={visit} mailing={origin} obstacle={state.obstacle} />
      )}
      {origin && invitation && state.obstacle === 'NO_EVENT' && (
        <EventChoice visit={visit} query={state.query} events={invitation.offered} />
      )}
      <div id="mail-warnings" class="stack" data-mail-part="" aria-live="polite">
        {mailing.reached.length + mailing.missed.length > 0 && (
          <p>
            <strong>{writingWords.total[lang](mailing.addresses.length, mailing.missed.length)}</strong>{' '}
            {sendingTime(visit, state.pace, state.trial.messages.length)}
          </p>
        )}
        {recent && <RecentNotice lang={lang} recent={recent} />}
        <LinksNotice lang={lang} links={state.links} />
      </div>
      <PauseNotice lang={lang} pause={state.pause} />
      {invitation?.event && (
        <ChosenEvent visit={visit} query={state.query} event={invitation.event} mailing={mailing} />
      )}
      {state.obstacle === 'NO_MAIL_SERVER' && <AddressesToCopy lang={lang} mailing={mailing} />}
    </>
  );
}

function mailingPage(
  visit: Visit,
  state: PageState,
  deletion: DeclaredForm<Templates>,
): WithValues<ActPage, DraftValues> {
  const { audience, mailing, obstacle, templates, invitation, query, draft, origin, trial } = state;
  const { lang } = visit;
  const w = inLang(mailingWords, lang);
  // A text that exists is always shown.
  const isBlank = visit.request.method !== 'POST' && !origin;
  const heading = {
    title: listWords[invitation ? 'invite' : 'write'][lang],
    crumbs: [{ path: audience.back, label: audience.listTitle }],
  };
  if (isBlank && invitation && obstacle === 'NO_EVENT')
    return { ...heading, instead: <EventChoice visit={visit} query={query} events={invitation.offered} /> };
  const closed = isBlank && obstacle ? mailingRefusals[obstacle][lang] : null;
  const recipients = obstacle !== 'TOO_MANY' && <Recipients lang={lang} mailing={mailing} />;
  const { open } = templates;
  return {
    ...heading,
    lead: w.lead,
    before: (
      <>
        <Notices visit={visit} state={state} />
        {closed && recipients}
        {!closed && !origin && state.options.gaps.length === 0 && (
          <TemplateLinks visit={visit} {...templates} hasNews={state.news !== null} />
        )}
        {!closed && isBlank && <DraftLinks visit={visit} query={query} drafts={state.drafts} />}
        {!closed && <NewsNotice lang={lang} state={state} />}
      </>
    ),
    after: open && !closed && <deletion.Form visit={visit} thing={templates} />,
    side: !closed && (
      <div id="mail-preview" class="stack" data-mail-part="">
        <Preview lang={lang} merged={trial} cards={state.cards} />
        {recipients}
      </div>
    ),
    closed,
    hidden: {
      list: query,
      seen: mailing.version,
      linksSeen: linksSeenOf(state.links),
      ...(draft && { version: String(draft.version) }),
      ...(startsFromNews(state) && { recentSeen: state.recent?.key ?? 'none' }),
      ...(open && { templateSeen: templateVersion(open) }),
    },
    values: state.values,
    // Turbo shows the answer to a form only if it is a redirection or an error, and a preview is neither.
    data: { turbo: 'false', mailing: '', 'send-now': w.send, 'send-later': writingWords.schedule[lang] },
    // Enter presses the first one, which sends nothing.
    button: [
      { label: w.preview, kind: 'secondary', name: 'act', value: 'preview' },
      { label: w.test, kind: 'secondary', name: 'act', value: 'test' },
      { label: writingWords.saveDraft[lang], kind: 'secondary', name: 'act', value: 'draft' },
      { label: w.send },
      ...templateButtons(visit, templates),
    ],
  };
}
