// The page of a visitor's link: the confirmation, then where each company stands.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { toThoseTold } from '#kit/forms/mailed.ts';
import { everybody } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { eraseVisitor } from './erase.actions.ts';
import { messageField, nameField, organisationField } from './fields.component.ts';
import { nameForVisitor, senderText } from './mail.messages.ts';
import { introductionWords } from './messages.ts';
import { asksOutcome, outcomeForm, type SidePage } from './outcome-form.page.ts';
import { openLink, readRequest } from './queries.ts';
import { confirmRequest, correctRequest, withdrawRequest } from './request.actions.ts';
import { requestRefusals, requestWords } from './request.messages.ts';
import { isPending, requestPath, stageOf, type WithSender } from './rules.ts';
import { readShows } from './shows.queries.ts';
import { OutcomeLine, personalHeaders, ShowLine, StageTag } from './status.component.tsx';

interface VisitorPage extends SidePage {
  /** Holds what the rows share. */
  readonly first: WithSender;
}

async function load(visit: Visit): Promise<VisitorPage> {
  const link = await openLink(visit.ctx, visit.params['token'] ?? '');
  const { requestId } = found(link?.side === 'visitor' ? link.row : null);
  const rows = await readRequest(visit.ctx, requestId);
  return {
    ctx: { ...visit.ctx, author: { kind: 'link', id: requestId, mandateId: null } },
    allowed: everybody(),
    path: visit.path,
    rows,
    showOf: await readShows(visit.ctx, rows),
    first: found(rows[0]),
    id: await hiddenField(visit, 'introduction'),
  };
}

const common = { load, refusals: requestRefusals, reloads: true, back: ({ path }: Visit): string => path };

const confirmForm: DeclaredForm<VisitorPage> = fieldForm({
  ...common,
  form: ({ lang, path }) => ({ path, hidden: { act: 'confirm' }, button: requestWords.confirm[lang] }),
  // A visitor is not told how many contacts a company has.
  mails: (_, { rows: { length } }) => ({
    to:
      length === 1
        ? { fr: '1 entreprise', en: '1 company' }
        : { fr: `${length} entreprises`, en: `${length} companies` },
    when: { fr: 'Quand la demande est transmise', en: 'When the request is passed on' },
  }),
  act: ({ site }, { ctx, first }) => confirmRequest(ctx, site, first.requestId),
});

const correctForm: DeclaredForm<VisitorPage> = fieldForm({
  ...common,
  fields: { name: nameField, organisation: organisationField, message: messageField },
  form: ({ lang, path }, { first }) => ({
    path,
    hidden: { act: 'correct' },
    folded: requestWords.correct[lang],
    saved: first.sender,
    button: { label: requestWords.save[lang], kind: 'secondary' },
  }),
  // The visit's `ctx` carries the check of the form's version.
  act: (visit, { ctx, first }, { values }) =>
    correctRequest({ ...visit.ctx, author: ctx.author }, first.requestId, values),
});

/** Without an introduction's id, it withdraws all that are pending. */
const withdrawForm: DeclaredForm<VisitorPage> = fieldForm({
  ...common,
  form: ({ lang, path }, { id }) => ({
    path,
    hidden: { act: 'withdraw', introduction: id },
    button: { label: requestWords[id ? 'withdraw' : 'withdrawAll'][lang], kind: id ? 'quiet' : 'secondary' },
  }),
  mails: toThoseTold,
  act: (_, { ctx, first, id }) => withdrawRequest(ctx, first.requestId, id || null),
});

const eraseForm: DeclaredForm<VisitorPage> = fieldForm({
  ...common,
  form: ({ lang, path }, { first }) => ({
    path,
    hidden: { act: 'erase' },
    folded: requestWords.erase[lang],
    intro: requestWords[first.state === 'unconfirmed' ? 'eraseUnconfirmed' : 'eraseEffect'][lang],
    button: { label: requestWords.eraseNow[lang], kind: 'danger' },
  }),
  act: (_, { ctx, allowed, rows }) => eraseVisitor(ctx, allowed, rows),
  next: () => `${requestPath}?efface`,
});

const outcome = outcomeForm('visitor', load);

interface Props {
  readonly visit: Visit;
  readonly thing: VisitorPage;
}

function Company({ visit, thing, row }: Props & { readonly row: WithSender }): VNode {
  const { lang } = visit;
  const name = nameForVisitor(row, lang);
  const props = { visit, thing: { ...thing, id: row.id }, about: name };
  return (
    <li>
      <div class="introduction-head">
        <h2>
          {row.isPublic && row.isListed ? <a href={visit.href(`/acteurs/${row.slug}`)}>{name}</a> : name}
        </h2>
        <StageTag stage={stageOf(row)} lang={lang} />
        {isPending(row) && <withdrawForm.Form {...props} />}
      </div>
      <ShowLine show={thing.showOf(row)} slug={row.slug} lang={lang} />
      {row.contactEmail && (
        <p>
          <a href={`mailto:${row.contactEmail}`}>{row.contactEmail}</a>
        </p>
      )}
      {asksOutcome(thing, row, 'visitor') && (
        <>
          <OutcomeLine outcome={row.visitorOutcome} lang={lang} />
          <outcome.Form {...props} />
        </>
      )}
    </li>
  );
}

function Message({ visit: { lang }, thing: { first } }: Props): VNode {
  const { sender, at, isFromTeam } = first;
  return (
    <section class="introduction-message" aria-labelledby="message-title">
      <h2 id="message-title">
        {(isFromTeam ? requestWords.teamMessage : introductionWords.yourMessage)[lang]}
      </h2>
      <p class="muted">{[senderText(sender), sender.email, formatDay(at, lang)].join(' · ')}</p>
      <blockquote>
        <TypedText text={sender.message} />
      </blockquote>
    </section>
  );
}

function Confirmation(props: Props): VNode {
  const { visit, thing } = props;
  return (
    <>
      <ul aria-label={requestWords.companies[visit.lang]}>
        {thing.rows.map((row) => (
          <li key={row.id}>
            {nameForVisitor(row, visit.lang)}
            <ShowLine show={thing.showOf(row)} slug={row.slug} lang={visit.lang} />
          </li>
        ))}
      </ul>
      <confirmForm.Form {...props} />
      <Message {...props} />
      <correctForm.Form {...props} />
    </>
  );
}

function Status(props: Props): VNode {
  const { visit, thing } = props;
  return (
    <>
      <ul class="introductions">
        {thing.rows.map((row) => (
          <Company key={row.id} {...props} row={row} />
        ))}
      </ul>
      <Message {...props} />
      {thing.rows.filter(isPending).length > 1 && (
        <withdrawForm.Form visit={visit} thing={{ ...thing, id: '' }} />
      )}
    </>
  );
}

function draw(visit: Visit, thing: VisitorPage): Response {
  const w = inLang(requestWords, visit.lang);
  const isUnconfirmed = thing.first.state === 'unconfirmed';
  const props = { visit, thing };
  return page(visit, {
    title: isUnconfirmed ? w.confirmTitle : w.title,
    heading: { lead: isUnconfirmed ? w.confirmLead : w.statusLead },
    layout: 'company page',
    headers: personalHeaders,
    body: (
      <>
        {isUnconfirmed ? <Confirmation {...props} /> : <Status {...props} />}
        <eraseForm.Form {...props} />
      </>
    ),
  });
}

export const showVisitorLink: Screen = async (visit) => draw(visit, await load(visit));

export const postVisitorLink: Screen = byField('act', {
  confirm: confirmForm.postOn(draw),
  correct: correctForm.postOn(draw),
  withdraw: withdrawForm.postOn(draw),
  erase: eraseForm.postOn(draw),
  outcome: outcome.postOn(draw),
});
