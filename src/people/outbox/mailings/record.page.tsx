import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { loneAddresses, withCardMarks } from '#kit/formats/mail-cards.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { mailOutcome } from '#kit/forms/mail-outcome.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { mailingsPath, ownMailPath } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import type { MailedList } from '#kit/lists/routes.ts';
import { Unknown } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import { PropertyList } from '#kit/ui/record/properties.tsx';
import { heldMailNotice } from '../../waiting-mail/held.queries.ts';
import { WithAddress } from '../address.component.tsx';
import { findPause, listFailedMessages } from '../failures.queries.ts';
import { MessageBody } from '../mailing.component.tsx';
import { mailingWords } from '../mailing.messages.ts';
import { recipientsMax } from '../mailing.rules.ts';
import { linkingTo, otherLang } from '../merge.rules.ts';
import { failureWords, mailWords, ownMailWords } from '../messages.ts';
import { readableAddresses } from '../own-mail.page.tsx';
import { PauseNotice } from '../pause.component.tsx';
import type { NewsSource } from '../templates.rules.ts';
import { inScopeOf, isSelectionGone } from './audience.page.ts';
import { linksTo } from './checks.rules.ts';
import { groupNames, historyWords } from './messages.ts';
import { HoldNotice, LinksNotice, ObstacleNotice, sendingTime } from './notices.component.tsx';
import { readPace } from './pace.queries.ts';
import { givenUpIn, listOutcomes, ofMailing } from './queries.ts';
import {
  type CountedMailing,
  copyPath,
  draftPath,
  isUnsent,
  mailingPath,
  shownState,
  storedDraft,
} from './rules.ts';
import { mailingTitle, StateBadge } from './state.component.tsx';
import { loadMailing, pauseForm, readCauses, resumeForm, retryForm, unscheduleForm } from './steps.page.ts';

function actionsOf(visit: Visit, mailing: CountedMailing): PageAction[] {
  const w = inLang(historyWords, visit.lang);
  const state = shownState(mailing);
  const path = mailingPath(mailing);
  if (isUnsent(mailing))
    return [
      {
        path: draftPath(mailing),
        label: state === 'draft' ? w.edit : state === 'held' ? w.review : w.change,
        main: true,
      },
      state !== 'draft' && <unscheduleForm.Form visit={visit} thing={mailing} />,
      { path: `${path}/suppression`, label: w.delete, destroys: true },
    ];
  const hasRest = mailing.content && mailing.reasons.some((one) => one === 'stopped' || one === 'mention');
  return [
    state === 'sending' && <pauseForm.Form visit={visit} thing={mailing} />,
    state === 'paused' && <resumeForm.Form visit={visit} thing={mailing} />,
    hasRest && { path: copyPath(mailing, true), label: w.sendRest, main: true },
    mailing.content && { path: copyPath(mailing, false), label: w.reuse },
    mailing.waiting > 0 && { path: `${path}/abandon`, label: w.stop, destroys: true },
  ];
}

async function results(visit: Visit, mailing: CountedMailing): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(historyWords, lang);
  const { id, sent, waiting, failed, dropped } = mailing;
  const keys = [
    'sent',
    'waiting',
    'failed',
    'unsubscribed',
    ...(dropped > 0 ? (['dropped'] as const) : []),
  ] as const;
  const total = sent + waiting + failed + dropped;
  const held = waiting > 0 && (await heldMailNotice(ctx));
  const time = shownState(mailing) === 'sending' && sendingTime(visit, await readPace(ctx, 0), waiting);
  return (
    <>
      {held && <Notice kind="warning" title={held[lang]} text={frameWords.mailHeldDetail[lang]} />}
      <PauseNotice lang={lang} pause={await findPause(ctx, ofMailing(id))} />
      {mailing.reasons.length > 0 && (
        <Notice kind="info" title={w.cutShort}>
          <ul>
            {mailing.reasons.map((reason) => (
              <li key={reason}>{failureWords[reason][lang]}</li>
            ))}
          </ul>
        </Notice>
      )}
      <FigureRow
        label={w.results}
        figures={keys.map((key) => ({
          label: w[key],
          value: mailing[key]?.toLocaleString(lang) ?? <Unknown text={w.unknown} />,
        }))}
      />
      {waiting > 0 && (
        <Card id="progress" title={w.progress}>
          <ProgressBar
            done={total - waiting}
            total={total}
            text={`${(total - waiting).toLocaleString(lang)} / ${total.toLocaleString(lang)}`}
          />
          {time && <p>{time}</p>}
        </Card>
      )}
    </>
  );
}

async function failures(visit: Visit, { id, mandateId }: CountedMailing): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  const { messages } = await listFailedMessages(ctx, givenUpIn(id), recipientsMax);
  if (messages.length === 0) return null;
  const readable = await readableAddresses(visit);
  const retried = await readCauses(visit, id);
  const mayCorrect = viewer.acting?.id === mandateId && messages.some((one) => one.canBeReaddressed);
  const link = mayCorrect ? { href: visit.href(ownMailPath), label: historyWords.correct[lang] } : undefined;
  return (
    <Card id="failures" title={historyWords.failures[lang]} link={link}>
      <PagedTable
        visit={visit}
        id="echecs"
        caption={mailWords.count[lang](messages.length)}
        rows={messages}
        columns={[
          {
            head: mailWords.recipient[lang],
            cell: ({ isToContact, recipient }) => (
              <WithAddress
                text={isToContact || readable.has(recipient) ? recipient : ownMailWords.hidden[lang]}
              />
            ),
          },
          {
            head: mailWords.cause[lang],
            text: true,
            cell: ({ failure }) => failureWords[failure][lang],
          },
        ]}
      />
      {retried.causes.length > 0 && <retryForm.Form visit={visit} thing={retried} />}
    </Card>
  );
}

/** Who got it and who did not, once nothing waits. The failed addresses have their own card. */
async function recipients(visit: Visit, { id, path }: CountedMailing): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(historyWords, lang);
  const rows = (await listOutcomes(ctx, viewer.acting, [id])).filter((one) => one.outcome !== 'failed');
  if (rows.length === 0) return null;
  const readable = path.startsWith('/territoire/') ? null : await readableAddresses(visit);
  const shown = (address: string): string =>
    readable?.has(address) === false ? ownMailWords.hidden[lang] : address;
  return (
    <Card id="recipients" title={w.recipients}>
      <PagedTable
        visit={visit}
        id="destinataires"
        caption={mailWords.count[lang](rows.length)}
        rows={rows}
        columns={[
          { head: mailWords.recipient[lang], cell: (one) => <WithAddress text={shown(one.recipient)} /> },
          {
            head: w.outcome,
            text: true,
            cell: ({ failure }) => (failure ? failureWords[failure][lang] : w.wasSent),
          },
        ]}
      />
    </Card>
  );
}

/** Each language as it was typed, with today's cards. */
async function texts(visit: Visit, mailing: CountedMailing, news: NewsSource): Promise<VNode> {
  const { ctx, lang, site, viewer } = visit;
  const w = inLang(historyWords, lang);
  const stored = storedDraft(mailing);
  if (!stored)
    return (
      <Card id="message" title={w.message}>
        <p>{w.noText}</p>
      </Card>
    );
  const draft = linkingTo(site.publicUrl, stored);
  const versions = draft.other ? [draft.main, draft.other] : [draft.main];
  const whole = versions.map((one) => one.body).join('\n');
  const own = { ...visit, ctx: await inScopeOf(ctx, viewer.acting) };
  const cards = await news.cards(own, loneAddresses(whole));
  const willLeave = isUnsent(mailing) || mailing.waiting > 0;
  const links = willLeave ? await news.doubtfulLinks(own, linksTo(site.publicUrl, whole)) : [];
  return (
    <>
      <LinksNotice lang={lang} links={links} />
      {versions.map(({ subject, body }, rank) => (
        <Card key={rank} id={`message-${rank}`} title={rank === 0 ? w.message : w.otherVersion}>
          <h3 class="panel-title">{subject || w.erased}</h3>
          <MessageBody
            body={withCardMarks(body, cards)}
            format="markdown"
            lang={rank === 0 ? draft.lang : otherLang(draft.lang)}
            cards={cards}
          />
        </Card>
      ))}
    </>
  );
}

function Details({ visit: { lang }, mailing }: { visit: Visit; mailing: CountedMailing }): VNode {
  const w = inLang(historyWords, lang);
  const { listTitle, author, sendAt, savedAt, state, content } = mailing;
  const skipped = (content?.skippedGroups ?? []).map((group) => groupNames[group][lang]);
  return (
    <Card id="details" title={w.details}>
      <PropertyList
        properties={[
          listTitle !== null && { term: w.list, value: listTitle },
          skipped.length > 0 && { term: w.skippedGroups, value: skipped.join(', ') },
          { term: w.author, value: author ?? mailingWords.formerColleague[lang] },
          isUnsent(mailing) && { term: w.saved, value: formatInstant(savedAt, lang) },
          state !== 'draft' && sendAt && { term: w.sendAt, value: formatInstant(sendAt, lang) },
        ]}
      />
      <p class="muted">{isUnsent(mailing) ? w.readWhenSent : w.resultsNote}</p>
    </Card>
  );
}

/** /envois/:id */
export function mailingScreens(news: NewsSource, lists: readonly MailedList[]): ActScreens {
  const show: Screen = async (visit) => {
    const { lang } = visit;
    const mailing = await loadMailing(visit);
    const isGone = isUnsent(mailing) && (await isSelectionGone(visit, lists, mailing));
    const queued = /^[1-9]\d{0,4}$/.exec(visit.url.searchParams.get('envoyes') ?? '');
    return page(visit, {
      title: mailingTitle(mailing, lang),
      heading: { state: <StateBadge lang={lang} mailing={mailing} /> },
      crumbs: [{ path: mailingsPath, label: historyWords.title[lang] }],
      actions: actionsOf(visit, mailing),
      notice: queued && mailOutcome(visit, listWords.queued[lang](Number(queued[0]))),
      body: (
        <>
          <HoldNotice lang={lang} mailing={mailing} />
          {isGone && <ObstacleNotice visit={visit} mailing={mailing} obstacle="SELECTION_GONE" />}
          {!isUnsent(mailing) && (await results(visit, mailing))}
          {mailing.failed > 0 && (await failures(visit, mailing))}
          {await texts(visit, mailing, news)}
          {mailing.waiting === 0 && (await recipients(visit, mailing))}
        </>
      ),
      side: <Details visit={visit} mailing={mailing} />,
    });
  };
  const post = byField('act', {
    pause: pauseForm.postOn(show),
    resume: resumeForm.postOn(show),
    unschedule: unscheduleForm.postOn(show),
    retry: retryForm.postOn(show),
  });
  return { upload: false, show, post };
}
