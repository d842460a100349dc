import type { ComponentChildren } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatHour } from '#kit/dates/instant.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { substituteWords } from '../members/substitutes.messages.ts';
import type { SeatNow, SittingNow } from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { isSubstituteOf, sitterOf } from '../model/substitute.rules.ts';
import { ActButton } from '../sittings/act-button.component.tsx';
import { debateWords } from '../sittings/debate.messages.ts';
import { seatWords } from '../sittings/desk.messages.ts';
import type { SittingProps } from '../sittings/props.component.ts';

/** The code on the hall screen, as the secretariat sees it, and the button that draws another. */
export function PresenceCodeDesk({ visit, sitting, code }: SittingProps & { code: string | null }) {
  const w = inLang(debateWords, visit.lang);
  if (sittingIsOver(sitting.state) || sitting.state === 'drafted') return null;
  return (
    <Fold title={w.codeTitle} compact>
      {code ? (
        <>
          <p class="presence-code">{code}</p>
          <p>{w.codeHint}</p>
        </>
      ) : (
        <p>{w.codeNone}</p>
      )}
      <ActButton
        visit={visit}
        action={`/conseil/seances/${sitting.slug}/code`}
        kind="secondary"
        label={w.drawCode}
      />
      <p class="muted">
        <small>{w.drawCodeHint}</small>
      </p>
    </Fold>
  );
}

/** What a member types when arriving. */
export function PresenceCodeField({ visit }: { visit: Visit }) {
  const w = inLang(debateWords, visit.lang);
  return (
    <div class="field" data-width="short">
      <label for="presence-code-typed">{w.codeField}</label>
      <p class="field-hint" id="presence-code-hint">
        {w.codeFieldHint}
      </p>
      <input
        id="presence-code-typed"
        name="code"
        type="text"
        autocomplete="off"
        autocapitalize="characters"
        spellcheck={false}
        maxlength={12}
        aria-describedby="presence-code-hint"
      />
    </div>
  );
}

/**
 * A member notes their own arrival or departure. Nothing to note in a sitting that is closed. Leaving is asked twice: once
 * the ballot is cast the page shrinks, and a second tap on « Voter » would fall on this button.
 */
export function OwnPresence({ visit, sitting, seat }: { visit: Visit; sitting: SittingNow; seat: SeatNow }) {
  const w = inLang(seatWords, visit.lang);
  const { personId } = visit.viewer;
  const substitute = isSubstituteOf(seat, personId);
  // A member whose substitute sits is not here yet.
  const replaced = sitterOf(seat) === 'substitute' && !substitute;
  const here = seat.presence === 'present' && !replaced;
  const s = inLang(substituteWords, visit.lang);
  const since = seat.since ? formatHour(seat.since, visit.lang) : null;
  const own = since === null ? w.neverCame : here ? w.presentSince(since) : w.goneSince(since);
  const said = replaced && since !== null ? s.ownSubstituteSits(since) : own;
  const action = visit.href(`/conseil/seances/${sitting.slug}/ma-place/presence`);
  return (
    <section class="panel stack" data-gap="small">
      <p>
        <strong>{substitute ? s.ownTitle(seat.number) : w.title(seat.number)}.</strong> {said}
      </p>
      {substitute && here && <p>{s.ownSitting}</p>}
      {!here && <p>{w.arriveHint}</p>}
      {!sittingIsOver(sitting.state) && !here && (
        <form method="post" class="stack" data-gap="small" action={action}>
          <IdempotencyKey visit={visit} />
          <PresenceCodeField visit={visit} />
          <button class="button" type="submit" name="kind" value="arrived" data-size="large">
            {w.arrive}
          </button>
        </form>
      )}
      {!sittingIsOver(sitting.state) && here && (
        <details>
          <summary>{w.leave}</summary>
          <form method="post" class="stack" data-gap="small" action={action}>
            <IdempotencyKey visit={visit} />
            <p>{w.leaveHint}</p>
            <button class="button" type="submit" name="kind" value="left" data-kind="secondary">
              {w.leaveNow}
            </button>
          </form>
        </details>
      )}
    </section>
  );
}

interface Props {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  readonly seat: SeatNow;
  readonly notice: ComponentChildren;
}

/**
 * A member's page while the voice of the seat is not theirs: the substitute who waits, or the member whose substitute sits.
 * No ballot here: the seat has one voice (L5211-6 CGCT).
 */
export function OtherSits({ visit, sitting, seat, notice }: Props) {
  const w = inLang(substituteWords, visit.lang);
  const substitute = isSubstituteOf(seat, visit.viewer.personId);
  const seatTitle = seatWords.title[visit.lang](seat.number);
  return (
    <>
      <header class="desk-item">
        <p class="desk-number">{substitute ? w.ownTitle(seat.number) : seatTitle}</p>
        <h1>{sitting.title[visit.lang]}</h1>
      </header>
      {notice}
      {substitute ? (
        <section class="panel stack" data-gap="small">
          {sitterOf(seat) === 'titular' && (
            <p>
              <strong>{w.ownTitularSits}</strong>
            </p>
          )}
          {!sittingIsOver(sitting.state) && <p>{w.ownWaiting}</p>}
        </section>
      ) : (
        sitting.state !== 'cancelled' && <OwnPresence visit={visit} sitting={sitting} seat={seat} />
      )}
    </>
  );
}
