import { inLang, type Lang } from '#kit/base/i18n.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { councilWords } from '../model/messages.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { InterventionNow, SeatNow, SittingNow } from '../model/sitting.rules.ts';
import { presentSeats } from '../model/sitting.rules.ts';
import { type SpeechEventName, speechStateOf, speechStates } from '../model/speech-state.rules.ts';
import { ActButton, BlockedReason } from '../sittings/act-button.component.tsx';
import { speechChecks } from '../sittings/checks.rules.ts';
import { clockAt, speechOf } from '../sittings/clock.rules.ts';
import { askingOf } from '../sittings/conduct.rules.ts';
import { debateWords } from '../sittings/debate.messages.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { MemberPicker } from '../sittings/member-picker.component.tsx';
import type { ItemProps, SittingProps } from '../sittings/props.component.ts';
import { offeredSteps } from '../sittings/steps.rules.ts';
import { type ClockInput, clockFace } from './clock-face.rules.ts';

/**
 * The clock of whoever speaks, as the server reads it; with scripts on, an island goes on from these numbers between
 * two refreshes. Nothing when the speech has not started.
 */
export function SpeakerClock({ lang, speech, now }: { lang: Lang; speech: InterventionNow; now: Date }) {
  const input = clockInput(speech, now);
  if (!input) return null;
  const face = clockFace(input, lang);
  return (
    <div
      class="clock"
      data-state={face.state}
      data-clock={input.state}
      data-elapsed-ms={input.elapsedMs}
      data-quota-ms={input.quotaMs ?? ''}
      data-at={now.getTime()}
    >
      <p class="clock-digits">
        <time datetime={face.duration}>{face.digits}</time>
      </p>
      <p class="clock-text">{face.sentence}</p>
      {face.bar && (
        <svg
          class="time-bar"
          viewBox={`0 0 ${face.bar.quotaS} 10`}
          preserveAspectRatio="none"
          aria-hidden="true"
        >
          <rect width={face.bar.spentS} height="10" />
        </svg>
      )}
    </div>
  );
}

function clockInput(speech: InterventionNow, now: Date): ClockInput | null {
  const timed = speechOf(speech.events);
  if (!timed) return null;
  const quotaMs = speech.quotaS === null ? null : speech.quotaS * 1000;
  const { elapsedMs, state } = clockAt(timed, { quotaMs, spentMs: 0 }, now.getTime());
  return { elapsedMs, quotaMs, state };
}

interface SpeakerOrderProps extends ItemProps {
  readonly speech: InterventionNow;
  /** What stands against taking this speaker off the list. */
  readonly refusals: readonly Refused[];
}

/** Moves a waiting speaker one place up or down, or takes them off the list: unfolded on purpose, one speaker at a time. */
export function SpeakerOrder({ visit, sitting, item, speech, refusals }: SpeakerOrderProps) {
  const d = inLang(debateWords, visit.lang);
  const waiting = item.interventions.filter((one) => speechStateOf(one) === 'waiting');
  const index = waiting.findIndex((one) => one.id === speech.id);
  const base = `/conseil/seances/${sitting.slug}/interventions/${speech.id}`;
  const of = <span class="visually-hidden">{deskWords.to[visit.lang](speech.speaker)}</span>;
  const ways = [
    { direction: 'up', label: d.up, offered: index > 0 },
    { direction: 'down', label: d.down, offered: index < waiting.length - 1 },
  ];
  return (
    <details id={`list-${speech.id}`}>
      <summary>
        {d.changeList}
        {of}
      </summary>
      <div class="row">
        <form method="post" class="row" action={visit.href(`${base}/ordre`)}>
          <IdempotencyKey visit={visit} />
          {ways
            .filter((way) => way.offered)
            .map((way) => (
              <button
                key={way.direction}
                class="button"
                data-kind="quiet"
                type="submit"
                name="direction"
                value={way.direction}
              >
                {way.label}
                {of}
              </button>
            ))}
        </form>
        <ActButton
          visit={visit}
          action={`${base}/retrait`}
          kind="quiet"
          refusals={refusals}
          label={
            <>
              {d.takeOff}
              {of}
            </>
          }
        />
      </div>
    </details>
  );
}

const nouns: Readonly<Record<Exclude<SpeechEventName, 'withdraw'>, string>> = {
  start: 'depart',
  pause: 'pause',
  resume: 'reprise',
  end: 'fin',
};

/** Said once above the list, rather than beside each waiting speaker. */
const reasonId = 'why-another-speaks';

/** Who has the floor, with their clock. */
export function CurrentSpeaker({
  visit,
  sitting,
  speech,
}: SittingProps & { speech: InterventionNow | undefined }) {
  if (!speech) return <p>{councilWords.nobodySpeaks[visit.lang]}</p>;
  return (
    <>
      <p>
        <strong>{speech.speaker}</strong>{' '}
        <span class="speaker-group">{chargedTo(visit.lang, sitting, speech)}</span>
      </p>
      <SpeakerClock lang={visit.lang} speech={speech} now={visit.ctx.now()} />
    </>
  );
}

/** Who has the floor, with the clock, then the list of speakers with what the desk can do for each. */
export function Speakers({ visit, sitting, item }: ItemProps) {
  const w = inLang(councilWords, visit.lang);
  const speech = item.interventions.find((one) => {
    const state = speechStateOf(one);
    return state === 'running' || state === 'paused';
  });
  const running = speech !== undefined && speechStateOf(speech) === 'running';
  const listed = item.interventions.filter((one) => !['ended', 'withdrawn'].includes(speechStateOf(one)));
  return (
    <section class="panel" data-state={speech ? 'live' : undefined}>
      <h2 class="panel-title">{w.speaking}</h2>
      <CurrentSpeaker visit={visit} sitting={sitting} speech={speech} />
      {running && <BlockedReason visit={visit} id={reasonId} refusals={[{ code: 'ANOTHER_SPEAKING' }]} />}
      <ol class="speakers">
        {listed.map((one) => (
          <Speaker key={one.id} visit={visit} sitting={sitting} item={item} speech={one} />
        ))}
      </ol>
      <p class="muted">
        <small>{debateWords.orderNote[visit.lang]}</small>
      </p>
      <AddSpeaker visit={visit} sitting={sitting} item={item} />
    </section>
  );
}

function Speaker({ visit, sitting, item, speech }: ItemProps & { speech: InterventionNow }) {
  const w = inLang(deskWords, visit.lang);
  const asking = askingOf(sitting, visit.viewer);
  const steps = offeredSteps(
    speechStates,
    speechStateOf(speech),
    speechChecks(sitting, item, speech),
    asking,
  );
  return (
    <li class="speaker">
      <span>
        {speech.speaker} <span class="speaker-group">{chargedTo(visit.lang, sitting, speech)}</span>
      </span>
      <div class="row">
        {steps.map((step) =>
          step.event === 'withdraw' ? (
            <SpeakerOrder
              key={step.event}
              visit={visit}
              sitting={sitting}
              item={item}
              speech={speech}
              refusals={step.refusals}
            />
          ) : (
            <ActButton
              key={step.event}
              visit={visit}
              action={`/conseil/seances/${sitting.slug}/interventions/${speech.id}/${nouns[step.event]}`}
              kind="secondary"
              refusals={step.refusals}
              reasonAt={step.refusals.every((one) => one.code === 'ANOTHER_SPEAKING') ? reasonId : undefined}
              label={
                <>
                  {w[step.event]}
                  <span class="visually-hidden">{w.to(speech.speaker)}</span>
                </>
              }
            />
          ),
        )}
      </div>
    </li>
  );
}

/** To whom the time is charged: a group, or nobody for the rapporteur and for points of order. */
export function chargedTo(
  lang: Lang,
  sitting: Pick<SittingNow, 'groups'>,
  speech: Pick<InterventionNow, 'kind' | 'groupId'>,
): string {
  const w = inLang(councilWords, lang);
  if (speech.kind === 'presentation') return w.presentation;
  const group = sitting.groups.find((one) => one.id === speech.groupId)?.name ?? '';
  return speech.kind === 'point_of_order' ? `${group}, ${w.pointOfOrder.toLocaleLowerCase(lang)}` : group;
}

function AddSpeaker({ visit, sitting, item }: ItemProps) {
  const w = inLang(deskWords, visit.lang);
  return (
    <details>
      <summary>{w.addSpeaker}</summary>
      <form
        class="form"
        method="post"
        action={visit.href(`/conseil/seances/${sitting.slug}/points/${item.rank}/interventions`)}
      >
        <IdempotencyKey visit={visit} />
        <MemberPicker
          lang={visit.lang}
          id="speaker-seat"
          name="seat"
          label={w.speaker}
          seats={presentSeats(sitting)}
        />
        <div class="field" data-width="short">
          <label for="speaker-minutes">
            {w.minutes} <span class="field-optional">{w.optional}</span>
          </label>
          <input id="speaker-minutes" name="minutes" type="text" inputmode="numeric" autocomplete="off" />
        </div>
        <div class="choice">
          <input type="checkbox" id="speaker-presentation" name="presentation" value="yes" />
          <label for="speaker-presentation">{w.presents}</label>
        </div>
        <div class="choice">
          <input type="checkbox" id="speaker-order" name="order" value="yes" />
          <label for="speaker-order">{w.ofOrder}</label>
        </div>
        <button class="button" data-kind="secondary" type="submit">
          {w.add}
        </button>
      </form>
    </details>
  );
}

interface OwnFloorProps {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  readonly seat: SeatNow;
}

/** A member asks for the floor on the item under discussion, sees their place on the list and their clock. */
export function OwnFloor({ visit, sitting, seat }: OwnFloorProps) {
  const w = inLang(debateWords, visit.lang);
  const item = sitting.items.find((one) => one.state === 'under_discussion');
  if (!item || sitting.state !== 'opened' || seat.presence === 'absent') return null;
  const waiting = item.interventions.filter((one) => speechStateOf(one) === 'waiting');
  const own = item.interventions.filter((one) => one.seatId === seat.id);
  const mine = own.filter((one) => waiting.includes(one));
  const speaking = own.find((one) => ['running', 'paused'].includes(speechStateOf(one)));
  const free = (kind: InterventionNow['kind']) => [...mine, speaking].every((one) => one?.kind !== kind);
  return (
    <section class="panel stack" data-gap="small" aria-labelledby="own-floor">
      <h2 class="panel-title" id="own-floor">
        {w.askTitle}
      </h2>
      {speaking && (
        <>
          <p role="status">
            <strong>{speechStateOf(speaking) === 'running' ? w.speakingNow : w.speakingPaused}</strong>
          </p>
          <SpeakerClock lang={visit.lang} speech={speaking} now={visit.ctx.now()} />
        </>
      )}
      {mine.map((one) => (
        <Waiting key={one.id} visit={visit} sitting={sitting} speech={one} place={waiting.indexOf(one) + 1} />
      ))}
      <form method="post" action={visit.href(`/conseil/seances/${sitting.slug}/ma-place/parole`)}>
        <IdempotencyKey visit={visit} />
        <div class="row">
          {free('group') && (
            <button class="button" data-kind="secondary" type="submit" name="kind" value="group">
              {w.ask}
            </button>
          )}
          {free('point_of_order') && (
            <button class="button" data-kind="quiet" type="submit" name="kind" value="point_of_order">
              {w.askOrder}
            </button>
          )}
        </div>
      </form>
      <p class="muted">
        <small>{w.askHint}</small>
      </p>
    </section>
  );
}

function Waiting({
  visit,
  sitting,
  speech,
  place,
}: {
  visit: Visit;
  sitting: SittingNow;
  speech: InterventionNow;
  place: number;
}) {
  const w = inLang(debateWords, visit.lang);
  const order = speech.kind === 'point_of_order';
  return (
    <form
      method="post"
      action={visit.href(`/conseil/seances/${sitting.slug}/ma-place/parole/${speech.id}/retrait`)}
    >
      <IdempotencyKey visit={visit} />
      <p role="status">
        <strong>
          {order && `${councilWords.pointOfOrder[visit.lang]}. `}
          {w.place(place)}
        </strong>
      </p>
      <button class="button" data-kind="quiet" type="submit">
        {w.takeOffOwn}
      </button>
    </form>
  );
}
