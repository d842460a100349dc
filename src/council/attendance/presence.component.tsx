import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatHour } from '#kit/dates/instant.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { substituteWords } from '../members/substitutes.messages.ts';
import { keepsProxy, proxiesInForce } from '../model/item-voices.rules.ts';
import { nameOfSeat, seatName } from '../model/seat-names.rules.ts';
import { presentSeats, type SeatNow } from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { sitterOf } from '../model/substitute.rules.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { NameSearch } from '../sittings/name-search.component.tsx';
import type { SittingProps } from '../sittings/props.component.ts';

interface TableProps extends SittingProps {
  readonly group: number | null;
  /** Ids of seats. */
  readonly excused: ReadonlySet<string>;
  /** The list's filter. */
  readonly children: ComponentChildren;
}

/** A longer list is folded until a name is typed. */
const unfoldedMax = 12;

/** Every member with a box to tick, their presence and one button: arrival or departure. `group` is the rank of the group shown, or null. */
export function PresenceTable({ visit, sitting, group, excused, children }: TableProps) {
  const w = inLang(deskWords, visit.lang);
  const shown = sitting.groups.filter((one) => group === null || one.rank === group);
  const seats = sitting.seats.filter((seat) => shown.some((one) => one.id === seat.groupId));
  const present = presentSeats({ seats }).length;
  const closed = sittingIsOver(sitting.state);
  const holders = new Map(proxiesInForce(sitting).map((one) => [one.grantorId, one.holderId]));
  const isExcused = ({ id, since }: SeatNow): boolean => since === null && excused.has(id);
  const holderOf = ({ id }: SeatNow): string | null =>
    holders.has(id) ? nameOfSeat(sitting, holders.get(id) ?? null, visit.lang) : null;
  return (
    <form
      class="stack"
      data-gap="small"
      method="post"
      action={visit.href(`/conseil/seances/${sitting.slug}/presences${filterOf(group)}`)}
    >
      <IdempotencyKey visit={visit} />
      <NameSearch lang={visit.lang} id="presence-search" rows=".presence tbody tr" />
      <Fold title={w.memberList} open={group !== null || seats.length <= unfoldedMax} compact>
        {children}
        {seats.some((seat) => seat.substitute) && !sittingIsOver(sitting.state) && (
          <p>{substituteWords.seatSubstituteHint[visit.lang]}</p>
        )}
        {!closed && (
          <div class="row" data-gap="small">
            <Bulk kind="arrived" of="ticked" label={w.tickedArrive} />
            {group === null && <Bulk kind="arrived" of="others" label={w.othersArrive} />}
            {present > 0 && <Bulk kind="left" of="ticked" label={w.tickedLeave} />}
            {seats.some((seat) => seat.since === null) && (
              <Bulk kind="excused" of="yes" label={w.tickedExcused} />
            )}
            {seats.some(isExcused) && <Bulk kind="excused" of="no" label={w.tickedUnexcused} />}
          </div>
        )}
        <section class="table-scroll" aria-labelledby="presence" tabindex={0}>
          <table class="table presence" data-density="dense">
            <caption id="presence">{w.seatsCaption(present, seats.length)}</caption>
            <thead>
              <tr>
                <th scope="col">{w.member}</th>
                <th scope="col">{w.state}</th>
                <th scope="col">{w.note}</th>
              </tr>
            </thead>
            <tbody>
              {seats.map((seat) => (
                <SeatRow
                  key={seat.id}
                  visit={visit}
                  seat={seat}
                  group={shown.find((one) => one.id === seat.groupId)?.name ?? ''}
                  closed={closed}
                  holder={holderOf(seat)}
                  isExcused={isExcused(seat)}
                />
              ))}
            </tbody>
          </table>
        </section>
      </Fold>
    </form>
  );
}

function SeatRow({
  visit,
  seat,
  group,
  closed,
  holder,
  isExcused,
}: {
  visit: Visit;
  seat: SeatNow;
  group: string;
  closed: boolean;
  /** Who holds this member's proxy. */
  holder: string | null;
  isExcused: boolean;
}) {
  const w = inLang(deskWords, visit.lang);
  const here = seat.presence === 'present';
  const state = here ? 'present' : seat.since ? 'left' : 'absent';
  const said = { present: w.present, left: w.gone, absent: isExcused ? w.excused : w.absent }[state];
  const s = inLang(substituteWords, visit.lang);
  const sitter = sitterOf(seat);
  return (
    <tr data-state={state}>
      <th scope="row">
        <div class="choice">
          <input
            type="checkbox"
            id={`tick-${seat.number}`}
            name="seats"
            value={seat.number}
            disabled={closed}
          />
          <label for={`tick-${seat.number}`}>
            {seatName(seat, visit.lang)} <small>{group}</small>
          </label>
        </div>
      </th>
      <td>
        <span class="badge" data-tone={here ? 'success' : undefined}>
          {sitter === 'substitute' ? s.present : said}
        </span>{' '}
        {seat.since && <small>{formatHour(seat.since, visit.lang)}</small>}
        {holder && <small> {w.proxyTo(holder)}</small>}
      </td>
      <td>
        {!closed && (
          <Note name={here ? 'left' : 'arrived'} seat={seat} lang={visit.lang}>
            {sitter === 'substitute' ? s.substituteLeaves : here ? w.departure : w.arrival}
          </Note>
        )}
        {!closed && sitter === 'substitute' && (
          <Note name="arrived" seat={seat} lang={visit.lang}>
            {s.titularArrives}
          </Note>
        )}
        {!closed && sitter === null && seat.substitute && (
          <Note name="substitute" seat={seat} lang={visit.lang}>
            {s.seatSubstitute}
          </Note>
        )}
      </td>
    </tr>
  );
}

interface NoteProps {
  readonly name: 'arrived' | 'left' | 'substitute';
  readonly seat: SeatNow;
  readonly lang: Visit['lang'];
  readonly children: ComponentChildren;
}

function Note({ name, seat, lang, children }: NoteProps) {
  return (
    <button class="button" data-kind="quiet" type="submit" name={name} value={seat.number}>
      {children}
      <span class="visually-hidden">
        {seat.name
          ? `, ${seat.name}`
          : (name === 'substitute' ? substituteWords.inSeat : deskWords.ofSeat)[lang](seat.number)}
      </span>
    </button>
  );
}

/** Keeps the group that was being looked at after an act. */
export function filterOf(group: number | null): string {
  return group === null ? '' : `?groupe=${group}`;
}

/** In a rehearsal, seats arrive and leave by the dozen, so that one person can play the sitting. */
export function BulkPresence({ visit, sitting }: SittingProps) {
  const w = inLang(deskWords, visit.lang);
  const action = visit.href(`/conseil/seances/${sitting.slug}/presences`);
  return (
    <Fold title={w.bulkTitle} open={sitting.state === 'convened'} compact>
      <p>{w.bulkHint}</p>
      <form method="post" action={action}>
        <IdempotencyKey visit={visit} />
        <Bulk kind="left" of="all" label={w.everybodyLeaves} />
      </form>
      <form class="form" method="post" action={action}>
        <IdempotencyKey visit={visit} />
        <div class="row">
          <div class="field" data-width="short">
            <label for="first-seat">{w.firstSeat}</label>
            <input id="first-seat" name="first" type="text" inputmode="numeric" value="1" />
          </div>
          <div class="field" data-width="short">
            <label for="last-seat">{w.lastSeat}</label>
            <input
              id="last-seat"
              name="last"
              type="text"
              inputmode="numeric"
              value={Math.ceil(sitting.seats.length / 2)}
            />
          </div>
        </div>
        <div class="row">
          <Bulk kind="arrived" of="range" label={w.rangeArrives} />
          <Bulk kind="left" of="range" label={w.rangeLeaves} />
        </div>
      </form>
    </Fold>
  );
}

/** Marks everybody, or a whole group, at once. */
export function GroupPresence({ visit, sitting }: SittingProps): VNode {
  const w = inLang(deskWords, visit.lang);
  const arrivesFrom = (groupId?: string): boolean =>
    sitting.seats.some(
      (seat) =>
        seat.presence === 'absent' && (!groupId || seat.groupId === groupId) && !keepsProxy(sitting, seat),
    );
  const leavesFrom = (groupId: string): boolean =>
    presentSeats(sitting).some((seat) => seat.groupId === groupId);
  return (
    <form
      class="stack"
      data-gap="small"
      method="post"
      action={visit.href(`/conseil/seances/${sitting.slug}/presences`)}
    >
      <IdempotencyKey visit={visit} />
      {arrivesFrom() && (
        <div>
          <Bulk kind="arrived" of="all" label={w.everybodyArrives} />
        </div>
      )}
      <details>
        <summary>{w.byGroup}</summary>
        {sitting.groups.map((group) => (
          <div key={group.id} class="row">
            {arrivesFrom(group.id) && (
              <Bulk kind="arrived" of={group.id} label={w.groupArrives(group.name)} />
            )}
            {leavesFrom(group.id) && <Bulk kind="left" of={group.id} label={w.groupLeaves(group.name)} />}
          </div>
        ))}
      </details>
    </form>
  );
}

function Bulk({ kind, of, label }: { kind: 'arrived' | 'left' | 'excused'; of: string; label: string }) {
  return (
    <button
      class="button"
      data-kind={kind === 'arrived' ? 'secondary' : 'quiet'}
      type="submit"
      name={kind}
      value={of}
    >
      {label}
    </button>
  );
}
