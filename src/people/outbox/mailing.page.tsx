import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { Recipient } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import type { Audience, MailedList } from '#kit/lists/routes.ts';
import { withSelection } from '#kit/lists/rows.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { addressesHiddenFromDemo } from '../core/demo.queries.ts';
import { addressesOf } from '../core/persons.queries.ts';
import { closedQuestion, skipsClosed } from './closed.component.ts';
import { findPause, type Pause } from './failures.queries.ts';
import {
  composeMailing,
  type MailingRequest,
  sendMailing,
  sendTest,
  subjectMax,
  textMax,
} from './mailing.actions.ts';
import { fieldsNote, gapsQuestion, Preview, Recipients } from './mailing.component.tsx';
import { closedWords, mailingRefusals, mailingWords, unsubscribeWords } from './mailing.messages.ts';
import {
  isReminder,
  type Mailing,
  type MailingObstacle,
  mailingObstacle,
  mailingTo,
} from './mailing.rules.ts';
import { otherLang, recipientFields } from './merge.rules.ts';
import { PauseNotice } from './pause.component.tsx';
import { languagesOf } from './queries.ts';
import { signatureOf } from './signature.component.ts';
import { unsubscribedAmong } from './unsubscribe.queries.ts';

/** What a mailing needs of the territories' directories, which are in a higher module. */
export interface Directory extends Pick<MailingRequest, 'recordMailing'> {
  /** By id, the names of those of these organisations that have closed or were archived. */
  closedAmong(ctx: Ctx, actorIds: readonly string[]): Promise<ReadonlyMap<string, string>>;
}

interface Loaded {
  readonly audience: Audience;
  readonly mailing: Mailing;
  readonly obstacle: MailingObstacle | null;
  /** The names of the closed or archived organisations that could be written to, by id. */
  readonly closed: ReadonlyMap<string, string>;
  /** How many addresses are known to read the language that is not the author's. */
  readonly otherReaders: number;
  readonly query: string;
  readonly pause: Pause | null;
  readonly ownAddress: string | null;
  /** What was posted: the button, the texts, and the messages that they give. */
  readonly posted: {
    readonly act: string;
    readonly values: Readonly<Record<string, string>>;
    readonly composed: ReturnType<typeof composeMailing>;
  } | null;
}

/** « Écrire à la sélection ». The form carries the list's query, never addresses: the list finds them again when it is sent. */
export function mailingForm(list: MailedList, directory: Directory): ActScreens {
  // A territory's lists hold its contacts. The others hold people who must be told about their own role or application.
  const isBulk = list.path.startsWith('/territoire/');
  const screens: ActScreens = actScreens({
    refusals: mailingRefusals,
    load: (visit) => load(visit, list, isBulk, directory),
    page: mailingPage,
    act: async (visit, { audience, mailing, obstacle, ownAddress, posted }, sent) => {
      const { act, composed } = present(posted, 'a form that is acted on was posted');
      if (!composed.ok) return composed;
      if (act === 'preview') return ok(null);
      const bulk = isBulk ? { publicUrl: visit.site.publicUrl, lang: visit.lang } : null;
      const request = {
        audience,
        recordMailing: directory.recordMailing,
        listPath: list.path,
        writers: list.writers,
        mailing,
        obstacle,
        merged: composed.value,
        bulk,
      };
      if (act === 'test') {
        const tested = await sendTest(visit.ctx, request, ownAddress);
        return tested.ok ? ok(null) : tested;
      }
      const done = await sendMailing(visit.ctx, request, sent);
      if (!done.ok) return done;
      return ok(`${audience.back}${audience.back.includes('?') ? '&' : '?'}envoyes=${done.value}`);
    },
    next: (path: string | null, visit) => path ?? Promise.resolve(screens.show(visit)),
  });
  return screens;
}

/** The closed ones are left out until the sender includes them. The version covers them either way. */
async function chooseRecipients(
  visit: Visit,
  recipients: readonly Recipient[],
  directory: Directory,
): Promise<Pick<Loaded, 'mailing' | 'obstacle' | 'closed'>> {
  const hidden = await addressesHiddenFromDemo(visit);
  const whole = mailingTo(recipients, hidden);
  const reachable = recipients.filter((one) => !one.excluded && one.addresses.length > 0);
  const closed = await directory.closedAmong(
    visit.ctx,
    reachable.flatMap((one) => one.actorId ?? []),
  );
  const isPosted = visit.request.method === 'POST';
  const skips = !isPosted || (await skipsClosed(visit, await visit.form()));
  const excluded = closedWords.excluded[visit.lang];
  const chosen = recipients.map((one) =>
    skips && closed.has(one.actorId ?? '') ? { ...one, excluded } : one,
  );
  const mailing = { ...mailingTo(chosen, hidden), version: whole.version };
  // If all are closed, the form still opens, so that they can be included.
  const judged = !isPosted && mailing.addresses.length === 0 ? whole : mailing;
  return { mailing, closed, obstacle: mailingObstacle(judged, visit.site.mail !== 'none') };
}

async function load(visit: Visit, list: MailedList, isBulk: boolean, directory: Directory): Promise<Loaded> {
  const { ctx, lang, viewer } = visit;
  const selection = await withSelection(visit);
  const listed = await list.audience(selection);
  const audience = { ...listed, fields: [...recipientFields(listed.recipients, lang), ...listed.fields] };
  const recipients =
    isBulk && !isReminder(audience.recipients)
      ? await withoutUnsubscribed(visit, audience.recipients)
      : audience.recipients;
  const { mailing, obstacle, closed } = await chooseRecipients(visit, recipients, directory);
  const known = await languagesOf(ctx, obstacle ? [] : mailing.addresses);
  const addressees = obstacle
    ? []
    : mailing.addressees.map((one) => ({ ...one, lang: known.get(one.address) ?? one.lang }));
  const otherReaders = new Set(
    addressees.filter((one) => one.lang === otherLang(lang)).map((one) => one.address),
  ).size;
  const shown = {
    audience,
    mailing,
    obstacle,
    closed,
    otherReaders,
    query: selection.url.search,
    pause: await findPause(ctx),
  };
  if (visit.request.method !== 'POST') return { ...shown, ownAddress: null, posted: null };
  const form = await visit.form();
  const composed = composeMailing(form, {
    addressees,
    fields: audience.fields,
    lang,
    signatures: await signatureOf(visit),
  });
  const ownId = viewer.personId ?? '';
  const ownAddress = (await addressesOf(ctx, [ownId])).get(ownId) ?? null;
  return { ...shown, ownAddress, posted: { act: form.text('act'), values: form.values, composed } };
}

function mailingPage(
  visit: Visit,
  { audience, mailing, obstacle, closed, otherReaders, query, pause, ownAddress, posted }: Loaded,
): ActPage {
  const { lang } = visit;
  const w = inLang(mailingWords, lang);
  const merged = posted?.composed.ok ? posted.composed.value : null;
  const isTried = !hasRefusedForm(visit) && (posted?.act === 'preview' || posted?.act === 'test');
  const gaps = merged?.gaps ?? [];
  const closedChoice = closedQuestion(closed, lang);
  const recipients = obstacle !== 'TOO_MANY' && <Recipients lang={lang} mailing={mailing} />;
  return {
    title: listWords.write[lang],
    lead: w.lead,
    crumbs: [{ path: audience.back, label: audience.listTitle }],
    before: (
      <>
        {isTried && posted?.act === 'test' && <Notice kind="success" text={w.tested(ownAddress ?? '')} />}
        <PauseNotice lang={lang} pause={pause} />
        {isTried && merged && <Preview lang={lang} messages={merged.messages} />}
        {gaps.length === 0 && recipients}
      </>
    ),
    // Nothing stands between the preview and the question about missing values.
    after: gaps.length > 0 && recipients,
    closed: posted === null && obstacle ? mailingRefusals[obstacle][lang] : null,
    hidden: { list: query, seen: mailing.version },
    values: { ...closedChoice.values, ...posted?.values },
    // Turbo shows the answer to a form only if it is a redirection or an error, and a preview is neither.
    data: { turbo: 'false' },
    questions: [
      ...(gaps.length > 0 ? [gapsQuestion(gaps, lang)] : []),
      ...closedChoice.questions,
      { kind: 'text', name: 'subject', label: w.subject, maxlength: subjectMax },
      { kind: 'long', name: 'text', label: w.text, hint: w.textHint, lines: 10, maxlength: textMax },
      {
        kind: 'choice',
        name: 'textLang',
        label: w.textLang,
        hint: w.textLangHint,
        prompt: false,
        choices: [
          { value: lang, label: w.ownLang },
          { value: otherLang(lang), label: w.otherLang },
        ],
      },
      fieldsNote(audience.fields, lang),
      {
        kind: 'note',
        name: 'readers',
        label: w.readers(mailing.addresses.length - otherReaders, otherReaders),
      },
      otherVersionQuestion(lang),
    ],
    // Enter presses the first one, which sends nothing.
    button: [
      { label: w.preview, kind: 'secondary', name: 'act', value: 'preview' },
      { label: w.test, kind: 'secondary', name: 'act', value: 'test' },
      { label: w.send },
    ],
  };
}

function otherVersionQuestion(lang: Lang): Question {
  const w = inLang(mailingWords, lang);
  return {
    kind: 'group',
    name: 'other',
    label: w.otherVersion,
    hint: w.otherHint,
    folded: true,
    questions: [
      { kind: 'text', name: 'otherSubject', label: w.otherSubject, optional: true, maxlength: subjectMax },
      { kind: 'long', name: 'otherText', label: w.otherText, optional: true, lines: 10, maxlength: textMax },
    ],
  };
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
