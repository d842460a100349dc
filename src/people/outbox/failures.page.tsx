import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { byField, type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { setting, type WorkspaceSource } from '#kit/http/workspace.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { isDemoVisitor } from '../core/demo.queries.ts';
import { peopleWords } from '../core/messages.ts';
import { WithAddress } from './address.component.tsx';
import { causesQuestion } from './causes.component.ts';
import { discardMessage, liftQuota, resendMessages } from './failures.actions.ts';
import {
  countUnsent,
  type FailedMessage,
  type FailedMessages,
  type Cause as FailureCause,
  findPause,
  hasFailed,
  listCauses,
  listUnsent,
  remindsAdministrator,
} from './failures.queries.ts';
import { MailNotice } from './mail-notice.component.tsx';
import { limitsText } from './mailings/notices.component.tsx';
import { findQuota, readLimits, readOverLimit } from './mailings/pace.queries.ts';
import { failureWords, mailWords, resendRefusals } from './messages.ts';
import { PauseNotice } from './pause.component.tsx';
import { outboxPermissions } from './permissions.ts';

/** GET /courriels */
export const showFailedMail: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(mailWords, lang);
  const { delayed, failed } = await listUnsent(
    visit.ctx,
    hasFailed(visit.ctx.now(), await isDemoVisitor(visit)),
  );
  const causes = await visibleCauses(visit);
  const pause = await findPause(visit.ctx);
  const limit = await limitNotice(visit);
  const queued = visit.url.searchParams.get('renvoyes') ?? '';
  return page(visit, {
    title: w.title,
    headers: { 'cache-control': 'private, no-store' },
    crumbs: [{ path: '/mon-espace', label: peopleWords.spaceTitle[lang] }],
    heading: { lead: w.lead },
    body: (
      <>
        <MailNotice visit={visit} />
        {/^\d{1,6}$/.test(queued) && (
          <Notice kind="info" role="status" text={ifMailed(visit, w.queued(Number(queued)))} />
        )}
        <PauseNotice lang={lang} pause={pause} showsRemedy />
        {limit}
        {(delayed.total > 0 ||
          causes.some((one) => !['permanent', 'unconfirmed', 'stale'].includes(one.failure))) && (
          <resendForm.Form visit={visit} thing={null} button={w.resendAll} intro={w.resendAllHint} />
        )}
        {causes.length > 0 && <causesForm.Form visit={visit} thing={causes} />}
        <Messages visit={visit} list={failed} caption={w.caption} />
        {delayed.total > 0 && <Messages visit={visit} list={delayed} caption={w.delayedCaption} />}
      </>
    ),
  });
};

/** A message that a limit holds back has not failed, so no table lists it. */
async function limitNotice(visit: Visit): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const w = inLang(mailWords, lang);
  const limits = await readLimits(ctx);
  const quota = await findQuota(ctx);
  const { count, until } = await readOverLimit(ctx, limits);
  if (count === 0 && !quota) return null;
  return (
    <Notice kind="warning" title={limitsText(limits, lang)}>
      {count > 0 && <p>{w.overLimit(count, formatInstant(until, lang))}</p>}
      <p>{quota ? w.limitLearnt(formatInstant(quota.until, lang)) : w.limitDeclared}</p>
      {quota && <liftForm.Form visit={visit} thing={null} />}
    </Notice>
  );
}

const liftForm: DeclaredForm<null> = declareForm({
  load: () => null,
  form: ({ lang }) => ({
    path: '/courriels/renvoi',
    hidden: { act: 'lift' },
    button: { label: mailWords.liftLimit[lang], kind: 'secondary' },
  }),
  act: ({ ctx }) => liftQuota(ctx),
  refusals: {},
  back: () => '/courriels',
});

interface ListProps {
  readonly visit: Visit;
  readonly list: FailedMessages;
  readonly caption: (shown: number, all: number) => string;
}

function Messages({ visit, list: { messages, total }, caption }: ListProps): VNode {
  const { lang } = visit;
  const w = inLang(mailWords, lang);
  return (
    <DataTable
      caption={caption(messages.length, total)}
      note={w.dismissHint}
      empty={w.none}
      rows={messages}
      columns={[
        { head: w.recipient, cell: (one) => <WithAddress text={one.recipient} /> },
        { head: w.written, cell: (one) => formatInstant(one.createdAt, lang) },
        { head: w.cause, text: true, cell: (one) => <Cause visit={visit} message={one} /> },
        { head: w.next, cell: (one) => <Actions visit={visit} message={one} /> },
      ]}
    />
  );
}

interface Props {
  readonly visit: Visit;
  readonly message: FailedMessage;
}

function Cause({ visit: { lang }, message }: Props): VNode {
  if (message.state === 'sending') return <>{mailWords.interrupted[lang]}</>;
  return (
    <div>
      <p>{failureWords[message.failure][lang]}</p>
      {message.answer && (
        <p class="muted" lang="en">
          <WithAddress text={message.answer} />
        </p>
      )}
    </div>
  );
}

function Actions({ visit, message }: Props): VNode {
  const w = inLang(mailWords, visit.lang);
  const row = { visit, thing: message.id, about: message.recipient };
  return (
    <div class="stack" data-gap="small">
      <p>
        {message.state === 'waiting'
          ? w.retryAt(formatInstant(message.nextAttemptAt, visit.lang))
          : w.stopped}
      </p>
      <div class="row">
        {message.canBeResent && <resendForm.Form {...row} />}
        <discardForm.Form {...row} />
      </div>
    </div>
  );
}

/** Queues one message again, or every temporary failure for null. */
export const resendForm: DeclaredForm<string | null> = declareForm({
  load: ({ params }): string | null => params['id'] ?? null,
  form: ({ lang }, id) => ({
    path: id === null ? '/courriels/renvoi' : `/courriels/${id}/renvoi`,
    ...(id === null && { hidden: { act: 'all' } }),
    button: { label: mailWords.resend[lang], kind: 'secondary' },
  }),
  act: async (visit, id) =>
    ok(await resendMessages(visit.ctx, { id, causes: [], demoOnly: await isDemoVisitor(visit) })),
  refusals: {},
  next: (count) => `/courriels?renvoyes=${count}`,
  back: () => '/courriels',
});

async function visibleCauses(visit: Visit): Promise<FailureCause[]> {
  return listCauses(visit.ctx, hasFailed(visit.ctx.now(), await isDemoVisitor(visit)));
}

const causesForm: DeclaredForm<FailureCause[]> = declareForm({
  load: visibleCauses,
  form: ({ lang }, causes) => ({
    path: '/courriels/renvoi',
    hidden: { act: 'causes' },
    questions: [causesQuestion(causes, lang)],
    button: { label: mailWords.resendChosen[lang], kind: 'secondary' },
  }),
  act: async (visit, _, { form }) => {
    const causes = form.all('cause');
    if (causes.length === 0) return refuse({ field: 'cause', code: 'NO_CAUSE' } as const);
    return ok(await resendMessages(visit.ctx, { id: null, causes, demoOnly: await isDemoVisitor(visit) }));
  },
  refusals: resendRefusals,
  next: (count) => `/courriels?renvoyes=${count}`,
  back: () => '/courriels',
});

/** POST /courriels/renvoi */
export const resendSeveral: Screen = byField('act', {
  causes: causesForm.postOn(showFailedMail),
  lift: liftForm.postOn(showFailedMail),
  all: resendForm.postOn(showFailedMail),
});

export const discardForm: DeclaredForm<string> = declareForm({
  load: ({ params }) => params['id'] ?? '',
  form: ({ lang }, id) => ({
    path: `/courriels/${id}/abandon`,
    button: { label: mailWords.dismiss[lang], kind: 'secondary' },
  }),
  act: async (visit, id) => ok(await discardMessage(visit.ctx, { id, demoOnly: await isDemoVisitor(visit) })),
  refusals: {},
  back: () => '/courriels',
});

const about = {
  fr: 'Renvoyez ou abandonnez les courriels qui ne sont pas partis.',
  en: 'Resend or discard emails that could not be sent.',
};

export const mailWorkspace: WorkspaceSource = {
  tools: (viewer) =>
    may(viewer, outboxPermissions, 'mail.follow') ? [setting('/courriels', mailWords.title, about)] : [],
  tasks: async (ctx, viewer) => {
    if (!may(viewer, outboxPermissions, 'mail.follow')) return [];
    const counts = await countUnsent(ctx, remindsAdministrator(viewer.mandates, ctx.now()));
    const words = { failed: mailWords.task, delayed: mailWords.delayedTask };
    return (['failed', 'delayed'] as const)
      .filter((kind) => counts[kind] > 0)
      .map((kind) => ({
        path: '/courriels',
        label: { fr: words[kind].fr(counts[kind]), en: words[kind].en(counts[kind]) },
        due: null,
        count: counts[kind],
      }));
  },
};
