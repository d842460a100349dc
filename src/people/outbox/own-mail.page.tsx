import type { VNode } from 'preact';
import { z } from 'zod';
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { WorkspaceSource } from '#kit/http/workspace.ts';
import { ownMailPath } from '#kit/lists/list.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { addressesHiddenFromDemo, mayInvite } from '../core/demo.queries.ts';
import { peopleWords } from '../core/messages.ts';
import { mayKeepMandate } from '../core/permissions.ts';
import { heldMailNotice } from '../waiting-mail/held.queries.ts';
import { stopForm, waitingMailings } from '../waiting-mail/stop.page.tsx';
import { WithAddress } from './address.component.tsx';
import { causesQuestion } from './causes.component.ts';
import { discardOwnMessage, readdressOwnMessage, resendOwnMessages } from './failures.actions.ts';
import {
  type Cause,
  countUnsent,
  type FailedMessage,
  findPause,
  listCauses,
  listUnsent,
  remindsAuthor,
  sentUnder,
} from './failures.queries.ts';
import { failureWords, mailWords, ownMailWords, readdressRefusals, resendRefusals } from './messages.ts';
import { PauseNotice } from './pause.component.tsx';
import { listHolderAddresses } from './queries.ts';

/** An author's mail that has not left: what is only delayed, what failed, and what to do about it. */
const showOwnMail: Screen = async (visit) => {
  const { ctx, lang, viewer } = visit;
  const w = inLang(ownMailWords, lang);
  const shared = inLang(mailWords, lang);
  const own = sentUnder(viewer.mandates);
  const pause = await findPause(ctx, own);
  const causes = await listCauses(ctx, own);
  const { delayed, failed } = await listUnsent(ctx, own);
  const readable = delayed.total + failed.total > 0 ? await readableAddresses(visit) : new Set<string>();
  const recipientOf = ({ isToContact, recipient }: FailedMessage): string =>
    isToContact || readable.has(recipient.toLowerCase()) ? recipient : w.hidden;
  const columns: Column<FailedMessage>[] = [
    { head: shared.recipient, cell: (one) => <WithAddress text={recipientOf(one)} /> },
    { head: w.subject, text: true, cell: (one) => one.subject ?? w.hidden },
    {
      head: shared.cause,
      text: true,
      cell: (one) => failureWords[one.failure][lang],
    },
  ];
  const held = await heldMailNotice(ctx);
  const queued = visit.url.searchParams.get('renvoyes') ?? '';
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    headers: { 'cache-control': 'private, no-store' },
    crumbs: [{ path: '/mon-espace', label: peopleWords.spaceTitle[lang] }],
    body: (
      <>
        {/^\d{1,6}$/.test(queued) && (
          <Notice kind="info" role="status" text={ifMailed(visit, shared.queued(Number(queued)))} />
        )}
        {held && <Notice kind="warning" title={held[lang]} text={frameWords.mailHeldDetail[lang]} />}
        <PauseNotice lang={lang} pause={pause} />
        {await waitingMailings(visit)}
        {causes.length > 0 && <resendForm.Form visit={visit} thing={causes} />}
        <DataTable
          caption={shared.caption(failed.messages.length, failed.total)}
          note={shared.dismissHint}
          empty={w.none}
          rows={failed.messages}
          columns={[
            ...columns,
            {
              head: shared.next,
              cell: (one) => <Actions visit={visit} message={one} about={recipientOf(one)} />,
            },
          ]}
        />
        {delayed.total > 0 && (
          <DataTable
            caption={shared.delayedCaption(delayed.messages.length, delayed.total)}
            rows={delayed.messages}
            columns={columns}
          />
        )}
      </>
    ),
  });
};

/** An action may notify somebody whose address its author may not read. These are the accounts that the list of people shows them. */
export async function readableAddresses(visit: Visit): Promise<Set<string>> {
  const hidden = await addressesHiddenFromDemo(visit);
  const keepers = eachMandate(visit.viewer);
  const kept = (await listHolderAddresses(visit.ctx)).filter((held) =>
    keepers.some((one) => mayKeepMandate(one, held.role, held.organisationId)),
  );
  return new Set(kept.map((held) => held.email).filter((address) => !hidden.has(address)));
}

function Actions({ visit, message, about }: { visit: Visit; message: FailedMessage; about: string }): VNode {
  const row = { visit, thing: message.id, about };
  return (
    <div class="stack" data-gap="small">
      {message.canBeReaddressed && <readdressForm.Form {...row} />}
      <discardForm.Form {...row} />
    </div>
  );
}

const resendForm: DeclaredForm<Cause[]> = declareForm({
  load: ({ ctx, viewer }) => listCauses(ctx, sentUnder(viewer.mandates)),
  form: ({ lang }, causes) => ({
    path: ownMailPath,
    questions: [{ ...causesQuestion(causes, lang), hint: ownMailWords.sameAddress[lang] }],
    button: mailWords.resendChosen[lang],
  }),
  act: async ({ ctx, viewer }, _, { form }) => {
    const causes = form.all('cause');
    if (causes.length === 0) return refuse({ field: 'cause', code: 'NO_CAUSE' } as const);
    return ok(await resendOwnMessages(ctx, viewer, causes));
  },
  refusals: resendRefusals,
  next: (count) => `${ownMailPath}?renvoyes=${count}`,
  back: () => ownMailPath,
});

async function postedMessage(visit: Visit): Promise<string> {
  return (await visit.form()).text('message');
}

const readdressForm: DeclaredForm<string> = declareForm({
  load: postedMessage,
  form: ({ lang }, id) => {
    const w = inLang(ownMailWords, lang);
    return {
      path: ownMailPath,
      hidden: { act: 'readdress', message: id },
      folded: w.readdress,
      questions: [{ kind: 'email', name: 'email', label: w.address, hint: w.addressHint }],
      button: { label: w.sendThere, kind: 'secondary' },
    };
  },
  mails: toOne,
  act: async (visit, id, { form }) => {
    const recipient = form.text('email').toLowerCase();
    if (!z.email().max(254).safeParse(recipient).success) return refuse('EMAIL_INVALID' as const);
    if (!(await mayInvite(visit, recipient))) return refuse('DEMO_ADDRESS_ONLY' as const);
    return readdressOwnMessage(visit.ctx, visit.viewer, { id, recipient, publicUrl: visit.site.publicUrl });
  },
  refusals: readdressRefusals,
  faultFields: { EMAIL_INVALID: 'email', DEMO_ADDRESS_ONLY: 'email', UNSUBSCRIBED: 'email' },
  next: (count) => `${ownMailPath}?renvoyes=${count}`,
  back: () => ownMailPath,
});

const discardForm: DeclaredForm<string> = declareForm({
  load: postedMessage,
  form: ({ lang }, id) => ({
    path: ownMailPath,
    hidden: { act: 'discard', message: id },
    button: { label: mailWords.dismiss[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, viewer }, id) => ok(await discardOwnMessage(ctx, viewer, id)),
  refusals: {},
  back: () => ownMailPath,
});

export const ownMailForm: ActScreens = {
  upload: false,
  show: showOwnMail,
  post: byField('act', {
    readdress: readdressForm.postOn(showOwnMail),
    discard: discardForm.postOn(showOwnMail),
    stop: stopForm.postOn(showOwnMail),
    '': resendForm.postOn(showOwnMail),
  }),
};

export const ownMailWorkspace: WorkspaceSource = {
  dependsOn: ['people/message', 'people/person', 'people/address', 'people/retention'],
  tools: () => [],
  tasks: async (ctx, { acting }) => {
    if (!acting) return [];
    const counts = await countUnsent(ctx, remindsAuthor([acting], ctx.now()));
    return (['delayed', 'failed'] as const)
      .filter((kind) => counts[kind] > 0)
      .map((kind) => ({
        path: ownMailPath,
        label: { fr: ownMailWords[kind].fr(counts[kind]), en: ownMailWords[kind].en(counts[kind]) },
        due: null,
      }));
  },
};
