import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { hiddenFromDemo, isLinkSecret } from '#people/public.ts';
import { isKeptFrom, placeIn } from '../assemblies/closed-doors.rules.ts';
import { readMembers } from '../assemblies/queries.ts';
import { acceptRepeat } from '../core/form.rules.ts';
import { Panel } from '../core/panel.component.tsx';
import { seatChoice } from '../core/seat-choice.rules.ts';
import type { Answer } from '../model/convocation.tables.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { findSitting } from '../sittings/sitting.queries.ts';
import { Broadcast } from '../video/broadcast.component.tsx';
import { CancelledNotice } from './cancellation.component.tsx';
import { ConvenedItemMore, ConvocationFacts, WhenAndWhere } from './convocation.component.tsx';
import { cancellationWords, convocationRefusals, convocationWords } from './messages.ts';
import { findConvocation } from './queries.ts';
import { confirmReading, replyAttendance } from './replies.actions.ts';
import { type OwnSending, readOwnSending, type SendingKey } from './sendings.queries.ts';

interface Own {
  readonly key: SendingKey;
  readonly sending: OwnSending;
  readonly sitting: SittingNow;
  /** The other members, by seat number. */
  readonly colleagues: readonly Choice[];
}

interface Props {
  readonly visit: Visit;
  readonly own: Own;
}

async function loadOwn(visit: Visit): Promise<Own> {
  const key = keyOf(visit);
  const sending = found(await readOwnSending(visit.ctx.db, key));
  const sitting = found(await findSitting(visit.ctx, sending.slug));
  const hidden = await hiddenFromDemo(visit);
  const others = await readMembers(
    visit.ctx.db,
    sitting.seats.filter((seat) => seat.id !== sending.seatId),
  );
  const colleagues = others.map(({ number, name, personId }) =>
    seatChoice(visit.lang, number, hidden.has(personId) ? null : name),
  );
  return { key, sending, sitting, colleagues };
}

const readingForm = declareForm({
  load: keyOf,
  form: ({ lang }, key) => ({
    path: `${baseOf(key)}/lecture`,
    intro: convocationWords.readHint[lang],
    button: { label: convocationWords.readButton[lang], kind: 'secondary' },
  }),
  act: async ({ ctx }, key, { once }) =>
    acceptRepeat(await confirmReading(ctx, { key, once }), 'ALREADY_READ'),
  refusals: convocationRefusals,
  back: (_visit, key) => `${baseOf(key)}#reading`,
});

const replyForm = declareForm({
  load: loadOwn,
  form: ({ lang }, { key, sending, sitting, colleagues }) => {
    const w = inLang(convocationWords, lang);
    const last = sending.replies.at(-1);
    const proxies = !sitting.personalVotes;
    const choices = answers
      .filter((value) => proxies || value !== 'represented')
      .map((value) => ({ value, label: w[value] }));
    const holder: Question = {
      kind: 'picker',
      name: 'holder',
      label: w.holder,
      choices: colleagues,
      when: { name: 'answer', is: ['represented'] },
    };
    return {
      path: `${baseOf(key)}/reponse`,
      intro: sitting.assembly.openTo === 'members' ? w.committeeReplyHint : w.replyHint,
      saved: { answer: last?.answer, holder: last?.holderNumber?.toString() },
      questions: [
        { kind: 'choice', name: 'answer', label: w.answer, width: 'medium', choices },
        ...(proxies ? [holder] : []),
      ],
      button: last ? w.changeButton : w.replyButton,
    };
  },
  act: ({ ctx }, { key }, { form, once }) =>
    replyAttendance(ctx, {
      key,
      once,
      answer: answers.find((one) => one === form.text('answer')) ?? null,
      holderNumber: /^\d{1,4}$/.test(form.text('holder')) ? Number(form.text('holder')) : null,
    }),
  refusals: convocationRefusals,
  back: (_visit, { key }) => `${baseOf(key)}#reply`,
});

/** When it was sent, and the button by which the member says having read it. */
function OwnReading({ visit, own: { key, sending } }: Props): VNode {
  const w = inLang(convocationWords, visit.lang);
  return (
    <Panel id="reading" title={w.reading}>
      <p>{w.ownSent(formatInstant(sending.at, visit.lang))}</p>
      {sending.readAt ? (
        <p>
          <span class="badge" data-tone="success">
            {w.readAt(formatInstant(sending.readAt, visit.lang))}
          </span>
        </p>
      ) : (
        <readingForm.Form visit={visit} thing={key} />
      )}
    </Panel>
  );
}

/** Will they be there: the last reply, the form to give or change it until the opening, and the replies before. */
function OwnReply({ visit, own }: Props): VNode {
  const { sending, sitting } = own;
  const w = inLang(convocationWords, visit.lang);
  const last = sending.replies.at(-1) ?? null;
  const open = sitting.state === 'convened';
  return (
    <Panel id="reply" title={w.replyTitle}>
      {last && (
        <p>
          <strong>{replySaid(visit, last)}</strong>
        </p>
      )}
      {open ? (
        <replyForm.Form visit={visit} thing={own} />
      ) : (
        <p class="muted">
          {sitting.state === 'cancelled' ? cancellationWords.replyOver[visit.lang] : w.replyOver}
        </p>
      )}
      {sending.replies.length > 1 && (
        <details>
          <summary>{w.repliesBefore}</summary>
          <ul>
            {sending.replies
              .slice(0, -1)
              .toReversed()
              .map((one) => (
                <li key={one.number}>{replySaid(visit, one)}</li>
              ))}
          </ul>
        </details>
      )}
    </Panel>
  );
}

function replySaid(visit: Visit, reply: OwnSending['replies'][number]): string {
  const w = inLang(convocationWords, visit.lang);
  const { answer, holderNumber, at } = reply;
  const said = answer === 'represented' && holderNumber !== null ? w.representedBy(holderNumber) : w[answer];
  return w.replied(said, formatInstant(at, visit.lang));
}

const answers: readonly Answer[] = ['present', 'late', 'absent', 'represented'];

/**
 * GET /convocations/:token and /conseil/seances/:slug/ma-convocation: a member's own convocation, by the personal link of
 * the e-mail or signed in. Nothing is noted by looking: mail scanners and browsers fetch pages ahead of people.
 */
export const showOwnConvocation: Screen = draw;

/** POST …/lecture: the member says having read it. */
export const postReading: Screen = readingForm.postOn(draw);

/** POST …/reponse: what the member expects to do. */
export const postReply: Screen = replyForm.postOn(draw);

/** Which door: the secret in the address, or the account. What has not the shape of a secret never reaches the database. */
export function keyOf(visit: Visit): SendingKey {
  const { token, slug } = visit.params;
  if (token !== undefined) {
    if (!isLinkSecret(token)) throw new Stop('NOT_FOUND');
    return { by: 'link', secret: token };
  }
  return { by: 'account', slug: slug ?? '', personId: visit.viewer.personId ?? '' };
}

function baseOf(key: SendingKey): string {
  return key.by === 'link' ? `/convocations/${key.secret}` : addressOf(key, '/ma-convocation');
}

async function draw(from: Visit): Promise<Response> {
  const own = await loadOwn(from);
  const { sending, sitting } = own;
  const visit = { ...from, path: baseOf(own.key) };
  const w = inLang(convocationWords, visit.lang);
  const convocation = found(await findConvocation(visit.ctx, sitting.id));
  return page(visit, {
    title: w.ownTitle,
    heading: {
      kicker: w.ownKicker(sending.seatNumber) + (sitting.members === 'fictitious' ? `, ${w.fictitious}` : ''),
      lead: sitting.title[visit.lang],
    },
    // The address is a secret: it is neither kept by what stands between nor told to the next site.
    headers: { 'cache-control': 'private, no-store' },
    // A committee's sitting is not found by somebody who only holds the link.
    crumbs:
      sitting.assembly.openTo === 'members' && placeIn(sitting, visit.viewer) === 'outside'
        ? []
        : [{ path: addressOf(sitting), label: sitting.title[visit.lang] }],
    body: (
      <>
        <CancelledNotice visit={visit} sitting={sitting} />
        <dl class="facts">
          <WhenAndWhere lang={visit.lang} convocation={convocation} />
        </dl>
        {sitting.state === 'convened' && (
          <p>
            <a href="#reply">{w.replyTitle}</a>
          </p>
        )}
        <section class="stack" aria-labelledby="agenda">
          <h2 id="agenda">{w.ownAgenda}</h2>
          {sitting.items.map((item) => (
            <section key={item.id} class="panel stack" aria-labelledby={`item-${item.rank}`}>
              <h3 class="panel-title" id={`item-${item.rank}`}>
                {item.rank}. {item.title[visit.lang]}
              </h3>
              {!isKeptFrom(sitting, item, sending.seatId) && (
                <ConvenedItemMore
                  visit={visit}
                  slug={sitting.slug}
                  convocation={convocation}
                  item={item}
                  personalLink={own.key.by === 'link' ? visit.path : undefined}
                />
              )}
            </section>
          ))}
        </section>
        <OwnReading visit={visit} own={own} />
        <OwnReply visit={visit} own={own} />
        <Broadcast visit={visit} sitting={sitting} />
        <ConvocationFacts visit={visit} slug={sitting.slug} convocation={convocation} />
      </>
    ),
  });
}
