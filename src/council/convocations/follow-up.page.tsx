import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailFailureReason, MailNotice } from '#people/parts.tsx';
import { hiddenFromDemo } from '#people/public.ts';
import { draftOf } from '../agenda/request.page.ts';
import { QuorumBar } from '../attendance/quorum.component.tsx';
import { Panel } from '../core/panel.component.tsx';
import { convocationPermissions } from '../core/permissions.ts';
import { titleSaid } from '../core/wording.rules.ts';
import { memberWords } from '../members/messages.ts';
import { substituteWords } from '../members/substitutes.messages.ts';
import type { Draft } from '../model/draft.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { findSitting } from '../sittings/sitting.queries.ts';
import { unconvenedMembers } from '../sittings/unconvened.queries.ts';
import { expectedAttendance } from './attendance.rules.ts';
import { AnotherDate, CancelLink, CancelledNotice } from './cancellation.component.tsx';
import { ConvocationFacts, withSentences } from './convocation.component.tsx';
import { lateWords } from './late.messages.ts';
import { lateForm, shortNotice, UnconvenedNotice } from './late.page.tsx';
import { letterWords } from './letter.messages.ts';
import { cancellationWords, convocationWords } from './messages.ts';
import { type Convocation, findConvocation, findReplacement } from './queries.ts';
import { handConvocation } from './replies.actions.ts';
import {
  type CopyFollowed,
  followSendings,
  followSubstitutes,
  type SendingFollowed,
  type Told,
} from './sendings.queries.ts';

/** What the replies let one expect, against the quorum; and that nothing of it counts in the hall. */
export function ExpectedPresence({
  visit,
  sendings,
  newMembers,
}: {
  visit: Visit;
  /** How many members in office have no sending yet. */
  newMembers: number;
  sendings: readonly SendingFollowed[];
}) {
  const w = inLang(convocationWords, visit.lang);
  const found = expectedAttendance([
    ...sendings.filter((one) => !one.hasLeft).map((one) => one.reply?.answer ?? null),
    ...Array.from({ length: newMembers }, () => null),
  ]);
  const { counts } = found;
  const colon = visit.lang === 'fr' ? ' : ' : ': ';
  return (
    <Panel id="expected" title={w.expectedTitle}>
      <p>
        <strong>{w.expected(found.expected, found.inOffice)}.</strong> {w.expectedQuorum(found.required)}{' '}
        {found.silent < found.inOffice && (found.quorum === 'expected' ? w.expectedYes : w.expectedNo)}
      </p>
      <QuorumBar inOffice={found.inOffice} present={found.expected} required={found.required} />
      <ul class="row">
        {(['present', 'late', 'absent', 'represented'] as const).map((answer) => (
          <li key={answer}>
            {w[answer]}
            {colon}
            {counts[answer]}
          </li>
        ))}
        <li>
          {w.noReply}
          {colon}
          {found.silent}
        </li>
      </ul>
      <p class="muted">{w.onTheSpot}</p>
    </Panel>
  );
}

interface Props {
  readonly visit: Visit;
  readonly slug: string;
  readonly convocation: Convocation;
  readonly sendings: readonly SendingFollowed[];
}

/** One row per member: how it was sent, what the mailer knows, the first reading, the last reply. */
export function SendingsTable({ visit, slug, convocation, sendings }: Props) {
  const w = inLang(convocationWords, visit.lang);
  const cancelled = sendings.some((one) => one.cancelled !== null);
  return (
    <DataTable
      id="sendings"
      caption={w.membersCount(sendings.filter((one) => !one.hasLeft).length)}
      dense
      rowAttributes={(one) => ({ id: one.hasLeft ? `ancien-${one.personId}` : `siege-${one.seatNumber}` })}
      rows={sendings}
      columns={[
        {
          head: w.seat,
          cell: (one) => (
            <>
              {one.seatNumber}
              {', '}
              {one.name ?? w.erased}
            </>
          ),
        },
        {
          head: w.sending,
          cell: (one) => (
            <>
              {formatInstant(one.at, visit.lang)}
              {', '}
              {one.channel === 'email' ? w.email : w.writing}
              {one.at > convocation.sentAt && (
                <ShortNotice text={shortNotice(visit.lang, convocation, one.at)} />
              )}
            </>
          ),
        },
        {
          head: w.delivery,
          cell: (one) =>
            one.hasLeft ? (
              <span class="badge">{lateWords.left[visit.lang]}</span>
            ) : (
              <Delivery
                visit={visit}
                handedOn={one.handedOn}
                message={one.message}
                last={lastDay(convocation)}
                handover={{ slug, seatNumber: one.seatNumber, of: 'convocation' }}
              />
            ),
        },
        {
          head: w.reading,
          cell: (one) =>
            one.readAt ? formatInstant(one.readAt, visit.lang) : <span class="muted">{w.notRead}</span>,
        },
        { head: w.reply, cell: (one) => replySaid(visit, one) },
        cancelled && {
          head: cancellationWords.column[visit.lang],
          cell: (one) => <CancellationDelivery visit={visit} slug={slug} one={one} />,
        },
      ]}
    />
  );
}

function ShortNotice({ text }: { text: string | null }): VNode | null {
  return text === null ? null : <p>{text}</p>;
}

function replySaid(visit: Visit, one: SendingFollowed) {
  const w = inLang(convocationWords, visit.lang);
  if (one.reply === null) return <span class="muted">{w.noReply}</span>;
  const { answer, holderNumber } = one.reply;
  return answer === 'represented' && holderNumber !== null ? w.representedBy(holderNumber) : w[answer];
}

/** How a member was told that the sitting is cancelled, with the same proofs. */
function CancellationDelivery({
  visit,
  slug,
  one,
}: Pick<Props, 'visit' | 'slug'> & { one: SendingFollowed }) {
  if (one.cancelled === null) return null;
  const { handedOn, message } = one.cancelled;
  return (
    <Delivery
      visit={visit}
      handedOn={handedOn}
      message={message}
      last={null}
      handover={{ slug, seatNumber: one.seatNumber, of: 'cancellation' }}
    />
  );
}

interface Handover {
  readonly slug: string;
  readonly seatNumber: number;
  readonly of: 'convocation' | 'cancellation';
}

const handoverForm = declareForm({
  load: ({ path, params: { slug = '', seat = '' } }): Handover => ({
    slug,
    seatNumber: /^\d{1,4}$/.test(seat) ? Number(seat) : 0,
    of: path.includes('/annulation/remises/') ? 'cancellation' : 'convocation',
  }),
  form: ({ lang, ctx }, { slug, seatNumber, of }) => {
    const w = inLang(convocationWords, lang);
    const cancels = of === 'cancellation';
    return {
      path: addressOf({ slug }, `/${cancels ? 'annulation' : 'convocation'}/remises/${seatNumber}`),
      values: { handedOn: civilDay(ctx.now()) },
      questions: [{ kind: 'day', name: 'handedOn', label: w.handDay }],
      button: { label: w.hand, kind: 'secondary' },
      about: (cancels ? cancellationWords.notice[lang] : '') + w.ofSeat(seatNumber),
    };
  },
  act: async ({ ctx, viewer, lang }, handover, { form, once }) =>
    withSentences(
      lang,
      await handConvocation(ctx, viewer, { ...handover, handedOn: form.text('handedOn'), once }),
    ),
  refusals: {},
  back: (_visit, { slug, seatNumber }) => addressOf({ slug }, `/convocation#siege-${seatNumber}`),
});

interface DeliveryProps extends Pick<SendingFollowed, 'handedOn' | 'message'> {
  readonly visit: Visit;
  readonly handover: Handover;
  /** The last day on which it could lawfully leave; null: any day will do. */
  readonly last: string | null;
}

/** What is known of a delivery; where it is not by e-mail, or that failed, the handing over to be noted. */
function Delivery({ visit, handover, handedOn, message, last }: DeliveryProps): VNode {
  const w = inLang(convocationWords, visit.lang);
  if (handedOn !== null) return <>{w.handedOn(formatPartialDate(handedOn, visit.lang))}</>;
  const state = message?.state ?? null;
  if (state === 'sent' && message?.sentAt) {
    const late = last !== null && civilDay(message.sentAt) > last;
    return (
      <>
        {w.sent(formatInstant(message.sentAt, visit.lang))}{' '}
        {late && (
          <span class="badge" data-tone="warning">
            {w.sentLate}
          </span>
        )}
      </>
    );
  }
  if (state === 'waiting' && !message?.failed) return <>{w.waiting}</>;
  const said =
    state === null || state === 'sent'
      ? w.notHanded
      : { waiting: w.retrying, sending: w.sendingNow, given_up: w.givenUp }[state];
  return (
    <>
      <p>{said}</p>
      {message?.failure && (
        <p class="muted">
          <MailFailureReason lang={visit.lang} message={message} />
        </p>
      )}
      <handoverForm.Form visit={visit} thing={handover} />
    </>
  );
}

/** The last day on which this convocation could lawfully leave. */
function lastDay(convocation: Convocation): string {
  return addDays(civilDay(convocation.plannedAt), -convocation.requiredDays - 1);
}

/** The copies that substitutes received: by e-mail, or to be handed over by the secretariat. */
export function SubstituteCopies({ visit, copies }: { visit: Visit; copies: readonly CopyFollowed[] }) {
  if (copies.length === 0) return null;
  const w = inLang(convocationWords, visit.lang);
  const s = inLang(substituteWords, visit.lang);
  const delivered = ({ channel, message }: Told) => {
    if (channel === 'by_hand') return w.writing;
    if (message?.state === 'sent' && message.sentAt) return w.sent(formatInstant(message.sentAt, visit.lang));
    if (!message?.failed) return w.waiting;
    const said = { waiting: w.retrying, sending: w.sendingNow, given_up: w.givenUp, sent: '' }[message.state];
    return (
      <>
        {said}. <MailFailureReason lang={visit.lang} message={message} />
      </>
    );
  };
  return (
    <section class="stack" data-gap="small" aria-labelledby="copies">
      <h2 id="copies">{s.copies}</h2>
      <p>{s.copiesLead}</p>
      <ul>
        {copies.map((one) => (
          <li key={one.seatNumber}>
            {w.seat} {one.seatNumber}, {one.name ?? w.erased}
            {visit.lang === 'fr' ? '\u00a0: ' : ': '}
            {delivered(one)}
            {one.cancelled && (
              <>
                <br />
                {cancellationWords.column[visit.lang]}
                {visit.lang === 'fr' ? '\u00a0: ' : ': '}
                {delivered(one.cancelled)}
              </>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** At the top of the page, since a failure is easy to miss among a hundred rows. After a cancellation, only its notice counts. */
function Undelivered({
  visit,
  sendings,
  copies,
}: Pick<Props, 'visit' | 'sendings'> & { copies: readonly CopyFollowed[] }): VNode | null {
  const w = inLang(convocationWords, visit.lang);
  const members = sendings.filter((one) => {
    const { message, handedOn } = one.cancelled ?? one;
    return message?.failed && handedOn === null && !one.hasLeft;
  });
  const substitutes = copies.filter((one) => (one.cancelled ?? one).message?.failed);
  if (members.length + substitutes.length === 0) return null;
  return (
    <Notice kind="error" title={w.undelivered(members.length + substitutes.length)} text={w.undeliveredHint}>
      <ul class="row">
        {members.map(({ seatNumber }) => (
          <li key={seatNumber}>
            <a href={`#siege-${seatNumber}`}>
              {w.seat} {seatNumber}
            </a>
          </li>
        ))}
        {substitutes.length > 0 && (
          <li>
            <a href="#copies">{substituteWords.copies[visit.lang]}</a>
          </li>
        )}
      </ul>
    </Notice>
  );
}

/** POST …/convocation/remises/:seat and …/annulation/remises/:seat: it was handed over in writing. */
export const postHandover: Screen = handoverForm.postOn(async (visit) =>
  drawFollowUp(visit, await draftOf(visit)),
);

/** POST …/convocation/complement: sends the convocation to the members who lack it. */
export const postLateConvocations: Screen = lateForm.postOn(async (visit) =>
  drawFollowUp(visit, await draftOf(visit)),
);

/** Once the convocation has left: each sending, reading and reply for the secretariat, totals alone for the president. */
export async function drawFollowUp(from: Visit, draft: Draft): Promise<Response> {
  const visit = { ...from, path: addressOf(draft, '/convocation') };
  const w = inLang(convocationWords, visit.lang);
  const sitting = found(await findSitting(visit.ctx, draft.slug));
  const convocation = found(await findConvocation(visit.ctx, draft.id));
  const hidden = await hiddenFromDemo(visit);
  const masked = <Row extends Pick<SendingFollowed, 'personId' | 'name'>>(row: Row): Row =>
    hidden.has(row.personId) ? { ...row, name: memberWords.nameKept[visit.lang] } : row;
  const sendings = (await followSendings(visit.ctx, convocation.id)).map(masked);
  const copies = (await followSubstitutes(visit.ctx, convocation.id)).map(masked);
  const unconvened = (await unconvenedMembers(visit.ctx.db, draft.id)).map(masked);
  const newMembers = unconvened.filter((one) => one.reason === 'new_member').length;
  const follows = mayWithAny(
    visit.viewer,
    convocationPermissions,
    'sending.follow',
    draft.assembly.organisationId,
  );
  return page(visit, {
    title: w.followTitle,
    headers: { 'cache-control': 'private, no-store' },
    crumbs: [
      { path: '/conseil/seances', label: w.sittings },
      { path: addressOf(draft), label: titleSaid(draft.titleFr, draft.titleEn)[visit.lang] },
    ],
    heading: {
      kicker: titleSaid(draft.titleFr, draft.titleEn)[visit.lang],
      lead: follows ? w.followLead : w.followTotals,
    },
    actions: [{ path: addressOf(draft, '/convocation.pdf'), label: letterWords.download[visit.lang] }],
    body: (
      <>
        <MailNotice visit={visit} />
        <UnconvenedNotice
          visit={visit}
          slug={draft.slug}
          convocation={convocation}
          members={unconvened}
          canSend={follows}
        />
        {follows && <Undelivered visit={visit} sendings={sendings} copies={copies} />}
        <CancelledNotice visit={visit} sitting={sitting} />
        <AnotherDate visit={visit} sitting={sitting} other={await findReplacement(visit.ctx, sitting)} />
        {sitting.state !== 'cancelled' && (
          <ExpectedPresence visit={visit} sendings={sendings} newMembers={newMembers} />
        )}
        <CancelLink visit={visit} sitting={sitting} />
        <ConvocationFacts visit={visit} slug={draft.slug} convocation={convocation} />
        {follows && (
          <SendingsTable visit={visit} slug={draft.slug} convocation={convocation} sendings={sendings} />
        )}
        {follows && <SubstituteCopies visit={visit} copies={copies} />}
      </>
    ),
  });
}
