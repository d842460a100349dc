import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { WithdrawalRules } from '../attendance/interests.component.tsx';
import { substituteWords } from '../members/substitutes.messages.ts';
import { declarationsOffered, declarationsOn } from '../model/declarations.rules.ts';
import { currentItem, type ItemNow, type SeatNow, type SittingNow } from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { isSubstituteOf } from '../model/substitute.rules.ts';
import { ActButton } from '../sittings/act-button.component.tsx';
import { sittingDay } from '../sittings/day.rules.ts';
import { MemberPicker } from '../sittings/member-picker.component.tsx';
import { voiceWords } from '../sittings/voices.messages.ts';
import { RequestCounters } from './call.component.tsx';
import { requestsNow } from './callable-modes.rules.ts';

interface Given {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  readonly seat: SeatNow;
}

/** What a member may do for their own voice beside voting: proxy, interest, request for a ballot. */
export function OwnVoices(given: Given) {
  const { visit, sitting } = given;
  if (sitting.state === 'drafted' || sittingIsOver(sitting.state)) return null;
  const item = currentItem(sitting);
  const w = inLang(voiceWords, visit.lang);
  const open = sitting.items.filter((one) => one.state === 'scheduled' || one.state === 'under_discussion');
  return (
    <div class="stack" data-gap="small">
      {/* A proxy is the member's to give and to hold. */}
      {!isSubstituteOf(given.seat, visit.viewer.personId) && <OwnProxy {...given} />}
      {item?.state === 'under_discussion' && <OwnRequest {...given} item={item} />}
      {open.length > 0 && (
        <details>
          <summary>{w.ownInterest}</summary>
          <p>{w.interestsLead}</p>
          <WithdrawalRules visit={visit} sitting={sitting} />
          {open.map((one) => (
            <OwnInterest key={one.id} {...given} item={one} />
          ))}
        </details>
      )}
    </div>
  );
}

function OwnProxy({ visit, sitting, seat }: Given) {
  const w = inLang(voiceWords, visit.lang);
  const inForce = sitting.proxies.filter((proxy) => proxy.state === 'in_force');
  const given = inForce.find((proxy) => proxy.grantorSeatId === seat.id);
  const held = inForce.find((proxy) => proxy.holderSeatId === seat.id);
  const seatOf = (id: string) => sitting.seats.find((one) => one.id === id) ?? { number: 0 };
  const base = visit.href(`/conseil/seances/${sitting.slug}/ma-place`);
  return (
    <>
      {held && <p>{w.ownHeld(seatOf(held.grantorSeatId))}</p>}
      {given && (
        <form method="post" action={`${base}/revocation`} class="stack" data-gap="small">
          <IdempotencyKey visit={visit} />
          <p>{w.ownGiven(seatOf(given.holderSeatId))}</p>
          <button class="button" data-kind="quiet" type="submit">
            {w.ownRevoke}
          </button>
        </form>
      )}
      {!given && !sitting.personalVotes && seat.presence === 'absent' && (
        <details>
          <summary>{w.ownGive}</summary>
          <form class="form" method="post" action={`${base}/pouvoir`} id="own-proxy">
            <IdempotencyKey visit={visit} />
            <p>{w.proxiesLead}</p>
            {seat.substitute && <p>{substituteWords.proxyWarning[visit.lang]}</p>}
            <MemberPicker
              lang={visit.lang}
              id="own-holder"
              name="holder"
              label={w.holderSeat}
              seats={sitting.seats.filter((one) => one.id !== seat.id)}
            />
            <button class="button" data-kind="secondary" type="submit">
              {w.ownGive}
            </button>
          </form>
        </details>
      )}
    </>
  );
}

function OwnRequest({ visit, sitting, seat, item }: Given & { item: ItemNow }) {
  const w = inLang(voiceWords, visit.lang);
  if (seat.presence === 'absent' || sitting.personalVotes) return null;
  const asked = item.requests.find((one) => one.seatId === seat.id)?.wanted ?? null;
  const granted = requestsNow(sitting, item).secret.granted;
  const offers = [
    ['public', w.ownAskPublic],
    ['secret', w.ownAskSecret],
    ['none', w.ownAskNone],
  ] as const;
  return (
    <details open={asked !== null || granted}>
      <summary>{w.ownRequest}</summary>
      <form
        method="post"
        class="stack"
        data-gap="small"
        action={visit.href(`/conseil/seances/${sitting.slug}/ma-place/demande`)}
      >
        <IdempotencyKey visit={visit} />
        <input type="hidden" name="rank" value={item.rank} />
        <RequestCounters visit={visit} sitting={sitting} item={item} />
        {asked && <p>{asked === 'public' ? w.ownAskedPublic : w.ownAskedSecret}</p>}
        <div class="row">
          {offers
            .filter(([wanted]) => (wanted === 'none' ? asked !== null : wanted !== asked))
            .map(([wanted, label]) => (
              <button
                key={wanted}
                class="button"
                data-kind={wanted === 'none' ? 'quiet' : 'secondary'}
                type="submit"
                name="wanted"
                value={wanted}
              >
                {label}
              </button>
            ))}
        </div>
      </form>
    </details>
  );
}

function OwnInterest({ visit, sitting, seat, item }: Given & { item: ItemNow }) {
  const w = inLang(voiceWords, visit.lang);
  const declared = declarationsOn(item).find((one) => one.seatId === seat.id);
  const isKnown = item.recusals.some((one) => one.seatId === seat.id && one.known);
  const offered = declarationsOffered(sitting, sittingDay(sitting, civilDay(visit.ctx.now())));
  const action = visit.href(`/conseil/seances/${sitting.slug}/ma-place/interet`);
  return (
    <form method="post" action={action} class="stack" data-gap="small">
      <IdempotencyKey visit={visit} />
      <input type="hidden" name="rank" value={item.rank} />
      <p>
        {w.item} {item.rank}, {item.title[visit.lang]}
        {declared && ` (${w[declared.kind]})`}
      </p>
      {isKnown ? (
        <ActButton
          visit={visit}
          action={`${visit.path}/interet/${item.rank}`}
          label={w.ownTakeBack(item.rank)}
          kind="quiet"
          refusals={[{ code: 'INTEREST_KNOWN' }]}
        />
      ) : declared ? (
        <button class="button" data-kind="quiet" type="submit" name="kind" value="withdrawn">
          {w.ownTakeBack(item.rank)}
        </button>
      ) : (
        <>
          <div class="field">
            <label for={`interest-${item.rank}`}>{w.kind}</label>
            <select id={`interest-${item.rank}`} name="kind">
              {offered.map((kind) => (
                <option key={kind} value={kind}>
                  {w[kind]}
                </option>
              ))}
            </select>
          </div>
          <button class="button" data-kind="secondary" type="submit">
            {w.ownInterestFor(item.rank)}
          </button>
        </>
      )}
    </form>
  );
}
