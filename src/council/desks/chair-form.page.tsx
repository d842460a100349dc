import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { setItemChair } from '../attendance/interests.actions.ts';
import { precedenceWords } from '../members/precedence.messages.ts';
import { readPrecedence } from '../members/precedence.queries.ts';
import {
  type ChairProposal,
  chairedItem,
  chairOf,
  isUnfinished,
  proposeChair,
} from '../model/chair.rules.ts';
import { seatChoices, seatName } from '../model/seat-names.rules.ts';
import { type ItemNow, itemAt, presentSeats, type SittingNow } from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { namedSittingOf } from '../sittings/names.page.ts';
import { addressOf } from '../sittings/request.page.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { numberIn, withLaw } from './form-reading.page.ts';
import { itemQuestion } from './voices-forms.page.tsx';

export interface ChairChoice {
  readonly sitting: SittingNow;
  /** The item that is under way or next; null when none is left. */
  readonly item: ItemNow | null;
  readonly proposal: ChairProposal | null;
  /** The form is on the clerk's desk, and leads back there. */
  readonly onDesk: boolean;
}

export async function chairChoiceOf(
  visit: Visit,
  sitting: SittingNow,
  onDesk: boolean,
): Promise<ChairChoice> {
  const chaired = chairedItem(sitting);
  // An amendment has the chair of the item that it amends.
  const text = chaired && itemAt(sitting, chaired.amends?.parentRank ?? chaired.rank);
  const item = text && isUnfinished(text) && !sittingIsOver(sitting.state) ? text : null;
  if (!item || (onDesk && chairOf(sitting))) return { sitting, item, proposal: null, onDesk };
  const proposal = proposeChair(sitting, item, await readPrecedence(visit.ctx.db, sitting.assembly.id));
  return { sitting, item, proposal, onDesk };
}

function advice({ item, proposal }: ChairChoice, lang: Lang): string {
  const w = inLang(voiceWords, lang);
  if (item?.kind === 'accounts') return w.electedForAccounts;
  if (!proposal)
    return item?.presidentSeatId && item.kind !== 'election_president' ? w.noProposal : w.noEldest;
  const name = seatName(proposal.seat, lang);
  if (proposal.as === 'president') return w.proposedPresident(name);
  if (proposal.as === 'eldest')
    return `${w.proposedEldest(name)} ${proposal.birthsUnknown > 0 ? w.birthsUnknown(proposal.birthsUnknown) : ''}`;
  const isRecused = item?.recusals.some((one) => one.seatId === item.presidentSeatId);
  return `${w.proposedDeputy(name)} ${isRecused ? w.orderUnconfirmed : ''}`;
}

export const chairForm = declareForm({
  load: async (visit) => {
    const onDesk = (await visit.form()).text('from') === 'desk';
    return chairChoiceOf(visit, await namedSittingOf(visit, 'presence.note'), onDesk);
  },
  form: (visit, choice) => {
    const { lang } = visit;
    const w = inLang(voiceWords, lang);
    const { sitting, item, proposal, onDesk } = choice;
    const rank = String(item?.rank ?? 0);
    const choices = seatChoices(presentSeats(sitting), lang);
    const questions: Question[] = [
      { kind: 'picker', name: 'chair', label: w.chairSeat, hint: advice(choice, lang), choices },
      { kind: 'tick', name: 'rest', label: w.chairRest },
      { kind: 'text', name: 'reason', label: w.chairReason, hint: w.chairReasonHint, optional: true },
    ];
    // Somebody who withdraws from one item is back for the next.
    const hasLeft = !presentSeats(sitting).some((seat) => seat.id === item?.chairSeatId);
    return {
      path: addressOf(sitting, '/presidence'),
      hidden: onDesk ? { from: 'desk', rank } : undefined,
      questions: onDesk ? questions : [itemQuestion(lang, sitting.items.filter(isUnfinished)), ...questions],
      values: { rank, chair: proposal && String(proposal.seat.number), rest: hasLeft ? 'yes' : null },
      button: { label: w.setChair, kind: onDesk ? undefined : 'secondary' },
      beside: <a href={visit.href('/conseil/vice-presidents')}>{precedenceWords.title[lang]}</a>,
    };
  },
  act: async ({ ctx, viewer, lang }, { sitting }, { form, once }) => {
    const done = await setItemChair(ctx, viewer, {
      slug: sitting.slug,
      rank: numberIn(form.text('rank')),
      seat: numberIn(form.text('chair')),
      forRest: form.text('rest') === 'yes',
      reason: form.text('reason'),
      once,
    });
    return withLaw(done, lang);
  },
  refusals: {},
  faultFields: { SEAT_UNKNOWN: 'chair', CHAIR_NOT_PRESENT: 'chair', REASON_TOO_LONG: 'reason' },
  back: (_visit, { sitting, onDesk }) => addressOf(sitting, onDesk ? '/secretariat' : '/pouvoirs'),
});

/** On the clerk's desk: who chairs, or, when nobody does, the form that records the replacement. */
export function ChairPanel({ visit, choice }: { visit: Visit; choice: ChairChoice }): VNode | null {
  const w = inLang(voiceWords, visit.lang);
  const { sitting, item } = choice;
  if (!item || presentSeats(sitting).length === 0) return null;
  const chair = chairOf(sitting);
  if (chair)
    return (
      <p>
        <strong>{w.chairIs(seatName(chair, visit.lang))}</strong>{' '}
        <a href={visit.href(addressOf(sitting, '/pouvoirs#chairs'))}>{w.changeChair}</a>
      </p>
    );
  return (
    <section class="panel" data-state="live" aria-labelledby="no-chair">
      <h2 class="panel-title" id="no-chair">
        {w.chairMissing(item.rank)}
      </h2>
      <chairForm.Form visit={visit} thing={choice} />
    </section>
  );
}
