import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { redirect } from '#kit/http/answers.ts';
import { type FormState, untouched } from '#kit/http/form.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { ProgressField } from '#kit/jobs/progress-page.tsx';
import { StoryLink } from '#kit/ui/frame-parts.tsx';
import { organisationNameIn } from '#kit/ui/organisation-name.ts';
import { page } from '#kit/ui/page.tsx';
import { listPlayers, type Player } from '../core/demo.queries.ts';
import { fictitiousSeat } from '../core/demo.rules.ts';
import { peopleWords } from '../core/messages.ts';
import { roleGroups, roleTitle } from '../core/roles.messages.ts';
import { openingCookie } from '../core/session.rules.ts';
import { enterAs } from './demo.actions.ts';
import { demoWords, suggestions } from './demo.messages.ts';
import { isFirstHolder } from './demo-advice.component.tsx';
import { landingPath } from './landing.queries.ts';

/** A card for each role. Council members, too many for a list, are behind a seat number. */
function PlayerGroups({
  visit,
  players,
  state,
}: {
  visit: Visit;
  players: readonly Player[];
  state: FormState;
}) {
  const seatOf = ({ role, name }: Player): number => (role === 'council_member' && fictitiousSeat(name)) || 0;
  const seats = Math.max(0, ...players.map(seatOf));
  const groups = roleGroups.filter(({ roles }) => players.some((one) => roles.includes(one.role)));
  return (
    <>
      {groups.map((group) => (
        <section key={group.title.fr}>
          <h2>{group.title[visit.lang]}</h2>
          {group.note && <p class="muted">{group.note[visit.lang]}</p>}
          <ul class="cards">
            {group.roles.map((role) => {
              const named = players.filter((one) => one.role === role && seatOf(one) === 0);
              return role === 'council_member' && seats > 0 ? (
                <SeatCard key={role} visit={visit} seats={seats} state={state} others={named} />
              ) : (
                <RoleCard key={role} visit={visit} players={named} />
              );
            })}
          </ul>
        </section>
      ))}
    </>
  );
}

/** `players` have one role. */
function RoleCard({ visit, players }: { visit: Visit; players: readonly Player[] }): VNode | null {
  const first = players.find((one) => isFirstHolder(one.mandateId, one.role)) ?? players[0];
  if (!first) return null;
  return (
    <li class="card">
      <h3 class="card-title">{roleTitle(first.role, visit.lang)}</h3>
      <p>{suggestions[first.role][visit.lang]}</p>
      <PlayerForm visit={visit} player={first} />
      <OtherPlayers visit={visit} players={players.filter((one) => one !== first)} />
    </li>
  );
}

function PlayerForm({ visit, player }: { visit: Visit; player: Player }): VNode {
  return (
    <form class="stack" data-gap="small" method="post" action={visit.href('/entrer-comme')}>
      <ProgressField />
      <p class="card-meta">{organisationNameIn(player.organisationName, visit.lang)}</p>
      <input type="hidden" name="mandate" value={player.mandateId} />
      <button type="submit" class="button" data-kind="secondary">
        {peopleWords.enterAs[visit.lang](player.name)}
      </button>
    </form>
  );
}

function OtherPlayers({ visit, players }: { visit: Visit; players: readonly Player[] }): VNode | null {
  if (players.length === 0) return null;
  return (
    <details class="question-more" data-other-people>
      <summary>{demoWords.others[visit.lang](players.length)}</summary>
      <div class="stack">
        {players.map((player) => (
          <PlayerForm key={player.mandateId} visit={visit} player={player} />
        ))}
      </div>
    </details>
  );
}

interface SeatCardProps {
  readonly visit: Visit;
  readonly seats: number;
  readonly state: FormState;
  /** The members whose name gives no seat, such as substitutes. */
  readonly others: readonly Player[];
}

function SeatCard({ visit, seats, state, others }: SeatCardProps) {
  const w = inLang(peopleWords, visit.lang);
  const fault = state.faults.find((one) => one.field === 'seat');
  return (
    <li class="card">
      <h3 class="card-title">{roleTitle('council_member', visit.lang)}</h3>
      <p>{suggestions.council_member[visit.lang]}</p>
      <form class="stack" data-gap="small" method="post" action={visit.href('/entrer-comme')}>
        <ProgressField />
        <div class="field" data-width="short" data-state={fault ? 'error' : undefined}>
          <label for="seat">{w.seat}</label>
          <p class="field-hint" id="seat-hint">
            {w.seatHint(String(seats))}
          </p>
          {fault && (
            <p class="field-error" id="seat-error" role="alert">
              {w.SEAT_UNKNOWN}
            </p>
          )}
          <input
            id="seat"
            name="seat"
            type="text"
            inputmode="numeric"
            value={state.values['seat'] ?? ''}
            aria-invalid={fault ? 'true' : undefined}
            aria-describedby={fault ? 'seat-hint seat-error' : 'seat-hint'}
          />
        </div>
        <button type="submit" class="button" data-kind="secondary">
          {w.enterSeat}
        </button>
      </form>
      <OtherPlayers visit={visit} players={others} />
    </li>
  );
}

/** GET /entrer-comme: one person of the example for each role, with what to try. Only in a demonstration. */
export const showEnterAs: Screen = async (visit) => {
  if (!visit.site.demo) throw new Stop('NOT_FOUND');
  return draw(visit, untouched);
};

/** POST /entrer-comme: `mandate` is a mandate's id, or `seat` the number of a council seat. Opens the session. */
export const postEnterAs: Screen = async (visit) => {
  if (!visit.site.demo) throw new Stop('NOT_FOUND');
  const form = await visit.form();
  const seat = form.text('seat');
  const entered = await enterAs(visit.ctx, seat === '' ? form.text('mandate') : await holderOf(visit, seat));
  if (entered.ok) {
    const cookie = openingCookie(entered.value, visit.site.publicUrl);
    return redirect(visit, await landingPath(visit, entered.value, '/mon-espace'), { 'set-cookie': cookie });
  }
  if ('seat' in form.values) {
    return draw(visit, { values: form.values, faults: [{ field: 'seat', code: 'SEAT_UNKNOWN' }] });
  }
  throw new Stop('NOT_FOUND');
};

/** The mandate of whoever holds this seat today: it passes from one fictitious member to the next. */
async function holderOf(visit: Visit, seat: string): Promise<string> {
  const members = (await listPlayers(visit.ctx)).filter((one) => one.role === 'council_member');
  return members.find((one) => String(fictitiousSeat(one.name)) === seat)?.mandateId ?? '';
}

async function draw(visit: Visit, state: FormState): Promise<Response> {
  const w = inLang(peopleWords, visit.lang);
  const players = await listPlayers(visit.ctx);
  return page(visit, {
    title: w.enterTitle,
    description: w.enterLead,
    status: state.faults.length > 0 ? 422 : 200,
    heading: { lead: w.enterLead },
    body:
      players.length === 0 ? (
        <div class="empty">
          <h2>{w.none}</h2>
          <p>{w.noneHint}</p>
        </div>
      ) : (
        <>
          {visit.site.story && (
            <section class="panel">
              <h2 class="panel-title">{demoWords.startHere[visit.lang]}</h2>
              <p>{demoWords.story[visit.lang]}</p>
              <p>
                <StoryLink visit={visit} />
              </p>
            </section>
          )}
          <PlayerGroups visit={visit} players={players} state={state} />
        </>
      ),
  });
}
