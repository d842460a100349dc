import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { DatedRuleText } from '../law/dated-law.component.tsx';
import { isAfterReform, representativesRule } from '../law/dated-law.rules.ts';
import {
  type Declaration,
  declarationsOffered,
  declarationsOn,
  ranksToReview,
} from '../model/declarations.rules.ts';
import type { ItemNow } from '../model/sitting.rules.ts';
import { sittingDay } from '../sittings/day.rules.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { SeatField, type VoicesPanel } from './proxies.component.tsx';

/** The interests that members have declared, item by item, and the form to note one. */
export function InterestsPanel({ visit, sitting, typed }: VoicesPanel) {
  const w = inLang(voiceWords, visit.lang);
  const declared = sitting.items.flatMap((item) =>
    declarationsOn(item).map((recusal) => ({ item, recusal })),
  );
  const day = dayOf({ visit, sitting });
  const rule = sitting.assembly.openTo === 'everybody' && representativesRule(sitting.profile, day);
  const numberOf = (id: string) => sitting.seats.find((seat) => seat.id === id)?.number ?? 0;
  return (
    <section class="panel stack" aria-labelledby="interests">
      <h2 class="panel-title" id="interests">
        {w.interests}
      </h2>
      <p>
        {w.interestsLead} {isAfterReform(day) && w.silentPresence}
      </p>
      {rule && <DatedRuleText visit={visit} rule={rule} />}
      <DeclarationsToReview visit={visit} sitting={sitting} />
      {declared.length === 0 && <p>{w.noInterest}</p>}
      <ul>
        {declared.map(({ item, recusal }) => (
          <li key={`${item.id}-${recusal.seatId}`} class="row">
            <span>
              {w.item} {item.rank}, {w.seat.toLocaleLowerCase(visit.lang)} {numberOf(recusal.seatId)}
              {visit.lang === 'fr' ? '\u00a0: ' : ': '}
              {w[recusal.kind].toLocaleLowerCase(visit.lang)}.
            </span>
            {isOpen(item) && (
              <TakeBack visit={visit} sitting={sitting} item={item} seat={numberOf(recusal.seatId)} />
            )}
          </li>
        ))}
      </ul>
      {sitting.items.some(isOpen) && <InterestForm visit={visit} sitting={sitting} typed={typed} />}
    </section>
  );
}

function dayOf({ visit, sitting }: Omit<VoicesPanel, 'typed'>): string {
  return sittingDay(sitting, civilDay(visit.ctx.now()));
}

/** A warning when members withdraw as the law asked before the reform. Totem changes no declaration by itself. */
export function DeclarationsToReview({ visit, sitting }: Omit<VoicesPanel, 'typed'>) {
  const ranks = ranksToReview(sitting, dayOf({ visit, sitting }));
  if (ranks.length === 0) return null;
  return <Notice kind="warning" text={voiceWords.toReview[visit.lang](ranks.join(', '))} />;
}

function isOpen(item: ItemNow): boolean {
  return item.state === 'scheduled' || item.state === 'under_discussion';
}

function TakeBack({
  visit,
  sitting,
  item,
  seat,
}: Omit<VoicesPanel, 'typed'> & { item: ItemNow; seat: number }) {
  const w = inLang(voiceWords, visit.lang);
  return (
    <form method="post" action={visit.href(`/conseil/seances/${sitting.slug}/interets`)}>
      <IdempotencyKey visit={visit} />
      <input type="hidden" name="rank" value={item.rank} />
      <input type="hidden" name="seat" value={seat} />
      <button class="button" data-kind="quiet" type="submit" name="kind" value="withdrawn">
        {w.takeBack}
        <span class="visually-hidden">{w.takeBackOf(seat, item.rank)}</span>
      </button>
    </form>
  );
}

function InterestForm({ visit, sitting, typed }: VoicesPanel) {
  const w = inLang(voiceWords, visit.lang);
  const hints: Readonly<Record<Declaration, string>> = {
    personal_interest: w.personalHint,
    designated_by_law: w.designatedHint,
    representative: w.representativeHint,
    procurement: w.procurementHint,
  };
  const kinds = declarationsOffered(sitting, dayOf({ visit, sitting })).map(
    (kind) => [kind, w[kind], hints[kind]] as const,
  );
  return (
    <form class="form" method="post" action={visit.href(`/conseil/seances/${sitting.slug}/interets`)}>
      <IdempotencyKey visit={visit} />
      <div class="row">
        <ItemField visit={visit} sitting={sitting} typed={typed} id="interest-item" only={isOpen} />
        <SeatField name="seat" label={w.seat} typed={typed} />
      </div>
      <fieldset>
        <legend>{w.kind}</legend>
        {kinds.map(([kind, label, hint]) => (
          <div class="choice" key={kind}>
            <input
              type="radio"
              name="kind"
              value={kind}
              id={`kind-${kind}`}
              checked={typed['kind'] === kind}
              aria-describedby={`kind-${kind}-hint`}
            />
            <label for={`kind-${kind}`}>{label}</label>
            <p class="field-hint" id={`kind-${kind}-hint`}>
              {hint}
            </p>
          </div>
        ))}
      </fieldset>
      <button class="button" data-kind="secondary" type="submit">
        {w.declare}
      </button>
    </form>
  );
}

/** Which item of the agenda, by its rank. */
export function ItemField({
  visit,
  sitting,
  typed,
  id,
  only,
}: VoicesPanel & { id: string; only: (item: ItemNow) => boolean }) {
  const w = inLang(voiceWords, visit.lang);
  return (
    <div class="field">
      <label for={id}>{w.item}</label>
      <select id={id} name="rank">
        {sitting.items.filter(only).map((item) => (
          <option key={item.id} value={item.rank} selected={typed['rank'] === String(item.rank)}>
            {item.rank}. {item.title[visit.lang]}
          </option>
        ))}
      </select>
    </div>
  );
}

/** Who chairs each item, and the form to note another chair. */
export function ItemChairs({ visit, sitting, typed }: VoicesPanel) {
  const w = inLang(voiceWords, visit.lang);
  const isOpen = (item: ItemNow) => item.state === 'scheduled' || item.state === 'under_discussion';
  const numberOf = (id: string | null) => sitting.seats.find((seat) => seat.id === id)?.number ?? null;
  return (
    <section class="panel stack" aria-labelledby="chairs">
      <h2 class="panel-title" id="chairs">
        {w.chairs}
      </h2>
      <p>{w.chairsLead}</p>
      <ul>
        {sitting.items.map((item) => {
          const seat = numberOf(item.chairSeatId);
          return (
            <li key={item.id}>{seat === null ? w.chairUnknown(item.rank) : w.chairOf(item.rank, seat)}</li>
          );
        })}
      </ul>
      {sitting.items.some(isOpen) && (
        <form class="form" method="post" action={visit.href(`/conseil/seances/${sitting.slug}/presidence`)}>
          <IdempotencyKey visit={visit} />
          <div class="row">
            <ItemField visit={visit} sitting={sitting} typed={typed} id="chair-item" only={isOpen} />
            <SeatField name="chair" label={w.chairSeat} typed={typed} />
          </div>
          <button class="button" data-kind="secondary" type="submit">
            {w.setChair}
          </button>
        </form>
      )}
    </section>
  );
}
