import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { Panel } from '../core/panel.component.tsx';
import { DatedRuleText } from '../law/dated-law.component.tsx';
import {
  exemptBodiesRule,
  isAfterReform,
  representativesRule,
  severalMandatesRule,
} from '../law/dated-law.rules.ts';
import { isUnfinished } from '../model/chair.rules.ts';
import { declarationsOn, ranksToReview } from '../model/declarations.rules.ts';
import { nameOfSeat } from '../model/seat-names.rules.ts';
import type { ItemNow } from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { sittingDay } from '../sittings/day.rules.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import type { VoicesPanel } from './proxies.component.tsx';
import { RapporteurWarnings } from './rapporteur.component.tsx';

/** The interests that members have declared, item by item, and the form to note one. */
export function InterestsPanel({ visit, sitting, children }: VoicesPanel) {
  const w = inLang(voiceWords, visit.lang);
  const declared = sitting.items.flatMap((item) =>
    declarationsOn(item).map((recusal) => ({ item, recusal })),
  );
  const day = dayOf({ visit, sitting });
  return (
    <Panel id="interests" title={w.interests}>
      <details>
        <summary>{w.whoWithdraws}</summary>
        <div class="stack">
          <p>
            {w.interestsLead} {isAfterReform(day) && w.silentPresence}
          </p>
          <WithdrawalRules visit={visit} sitting={sitting} />
        </div>
      </details>
      <DeclarationsToReview visit={visit} sitting={sitting} />
      <RapporteurWarnings lang={visit.lang} sitting={sitting} items={sitting.items.filter(isOpen)} />
      {declared.length === 0 && <p>{w.noInterest}</p>}
      <ul>
        {declared.map(({ item, recusal }) => (
          <li key={`${item.id}-${recusal.seatId}`} class="row">
            <span>
              {w.item} {item.rank}, {nameOfSeat(sitting, recusal.seatId, visit.lang)}
              {visit.lang === 'fr' ? '\u00a0: ' : ': '}
              {w[recusal.kind].toLocaleLowerCase(visit.lang)}.
            </span>
            {isOpen(item) && <TakeBack visit={visit} sitting={sitting} item={item} seatId={recusal.seatId} />}
          </li>
        ))}
      </ul>
      {sitting.items.some(isOpen) && children}
    </Panel>
  );
}

/** Who must withdraw and who need not, under the law of the sitting's day. */
export function WithdrawalRules({ visit, sitting }: VoicesPanel): VNode | null {
  if (sitting.assembly.openTo !== 'everybody') return null;
  const day = dayOf({ visit, sitting });
  const rules = [representativesRule, severalMandatesRule, exemptBodiesRule].flatMap(
    (ruleOn) => ruleOn(sitting.profile, day) ?? [],
  );
  return (
    <>
      {rules.map((rule) => (
        <DatedRuleText key={rule.says.fr} visit={visit} rule={rule} />
      ))}
    </>
  );
}

function dayOf({ visit, sitting }: VoicesPanel): string {
  return sittingDay(sitting, civilDay(visit.ctx.now()));
}

/** A warning when members withdraw as the law asked before the reform. Totem changes no declaration by itself. */
export function DeclarationsToReview({ visit, sitting }: VoicesPanel) {
  const ranks = ranksToReview(sitting, dayOf({ visit, sitting }));
  if (ranks.length === 0) return null;
  return <Notice kind="warning" text={voiceWords.toReview[visit.lang](ranks.join(', '))} />;
}

function isOpen(item: ItemNow): boolean {
  return item.state === 'scheduled' || item.state === 'under_discussion';
}

function TakeBack({ visit, sitting, item, seatId }: VoicesPanel & { item: ItemNow; seatId: string }) {
  const w = inLang(voiceWords, visit.lang);
  return (
    <form method="post" action={visit.href(`/conseil/seances/${sitting.slug}/interets`)}>
      <IdempotencyKey visit={visit} />
      <input type="hidden" name="rank" value={item.rank} />
      <input
        type="hidden"
        name="seat"
        value={sitting.seats.find((seat) => seat.id === seatId)?.number ?? 0}
      />
      <button class="button" data-kind="quiet" type="submit" name="kind" value="withdrawn">
        {w.takeBack}
        <span class="visually-hidden">{`, ${nameOfSeat(sitting, seatId, visit.lang)}, ${w.item} ${item.rank}`}</span>
      </button>
    </form>
  );
}

/** Who chairs each item, and the form to note another chair. */
export function ItemChairs({ visit, sitting, children }: VoicesPanel) {
  const w = inLang(voiceWords, visit.lang);
  return (
    <Panel id="chairs" title={w.chairs}>
      <ul>
        {sitting.items.map((item) => (
          <li key={item.id}>
            {w.item} {item.rank}
            {visit.lang === 'fr' ? '\u00a0: ' : ': '}
            {item.chairSeatId === null ? w.chairUnknown : nameOfSeat(sitting, item.chairSeatId, visit.lang)}
            {item.chairReason && ` (${item.chairReason})`}.
          </li>
        ))}
      </ul>
      {sitting.items.some(isUnfinished) && !sittingIsOver(sitting.state) && children}
    </Panel>
  );
}
