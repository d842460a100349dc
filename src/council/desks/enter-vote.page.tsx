import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { RapporteurWarnings } from '../attendance/rapporteur.component.tsx';
import { decidesNothing } from '../law/item-kind.rules.ts';
import { itemStates } from '../model/item-state.rules.ts';
import { itemVoices } from '../model/item-voices.rules.ts';
import { isUncontested, nextRound } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import { nameOfSeat, seatName } from '../model/seat-names.rules.ts';
import { type ItemNow, itemAt, lastVote, type SittingNow, type VoteNow } from '../model/sitting.rules.ts';
import { BallotLaw, NominationCandidates, RoundRule } from '../nominations/candidates.component.tsx';
import { candidaciesOpen } from '../nominations/candidates.rules.ts';
import { nominationWords } from '../nominations/messages.ts';
import { ActButton, fromDesk } from '../sittings/act-button.component.tsx';
import { itemChecks } from '../sittings/checks.rules.ts';
import { askingOf } from '../sittings/conduct.rules.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { actLabel, itemHeading } from '../sittings/item.component.tsx';
import { NameSearch } from '../sittings/name-search.component.tsx';
import { namedSittingOf } from '../sittings/names.page.ts';
import { addressOf, rankOf } from '../sittings/request.page.ts';
import { takeStep } from '../sittings/steps.rules.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { resultWords } from '../votes/messages.ts';
import { ballotKey, isSecretBallot, pilesCounted, pilesOf } from '../votes/paper-count.rules.ts';
import { rollCallWords } from '../votes/roll-call.messages.ts';
import {
  type Answer,
  answersOn,
  candidateNamed,
  entryRefusals,
  nextToVote,
  positions,
  spokenModes,
  votersOn,
} from '../votes/roll-call.rules.ts';
import { enterVote } from './enter-vote.actions.ts';
import { countIn, seatNumbersIn, withLaw } from './form-reading.page.ts';
import { memberTicks } from './voices-forms.page.tsx';

interface Place {
  readonly sitting: SittingNow;
  readonly item: ItemNow;
}

async function placeOf(visit: Visit): Promise<Place> {
  const sitting = await namedSittingOf(visit, 'presence.note');
  return { sitting, item: found(itemAt(sitting, rankOf(visit))) };
}

function questionsOf({ sitting, item }: Place, lang: Lang): Question[] {
  const w = inLang(rollCallWords, lang);
  const voters = votersOn(sitting, item);
  const answers = answersOn(item).map((value) => {
    const position = positions.find((one) => one === value);
    return { value, label: position ? w[position] : (candidateNamed(item, value)?.name ?? '') };
  });
  const choices = [{ value: '', label: w.noException }, ...answers];
  const others: Question = { kind: 'radio', name: 'others', label: w.others, choices: answers };
  const groups = sitting.groups
    .filter((group) => voters.some(({ seat }) => seat.groupId === group.id))
    .map((group): Question => ({ kind: 'radio', name: `group-${group.rank}`, label: group.name, choices }));
  const members = voters.map(({ seat, holder }): Question => {
    const group = sitting.groups.find((one) => one.id === seat.groupId)?.name ?? '';
    const about = holder ? `${group}, ${w.heldBy(nameOfSeat(sitting, holder.id, lang))}` : group;
    return {
      kind: 'radio',
      name: `seat-${seat.number}`,
      label: `${seatName(seat, lang)} – ${about}`,
      choices,
    };
  });
  const box = <NameSearch lang={lang} id="roll-search" rows=".roll fieldset:has([name^=seat-])" />;
  const search: Question = { kind: 'note', name: 'search', label: w.byName, content: box };
  const modes = spokenModes(sitting, item).map((value) => ({ value, label: w[value] }));
  return [
    { kind: 'radio', name: 'mode', label: voiceWords.mode[lang], choices: modes },
    ...(item.nomination ? [others] : []),
    { kind: 'group', name: 'groups', label: w.byGroup, folded: true, questions: groups },
    {
      kind: 'group',
      name: 'members',
      label: w.byName,
      hint: w.byNameHint,
      folded: true,
      questions: [search, ...members],
    },
  ];
}

/** The answers named `<prefix>-<number>`, by that number. What is no answer goes to `faults`. */
function answersIn(
  form: Form,
  prefix: string,
  allowed: readonly Answer[],
  faults: Refused[],
): Map<number, Answer> {
  const answers = new Map<number, Answer>();
  for (const field of Object.keys(form.values)) {
    if (!field.startsWith(`${prefix}-`) || form.text(field) === '') continue;
    const position = allowed.find((one) => one === form.text(field));
    if (position) answers.set(Number(field.slice(prefix.length + 1)), position);
    else faults.push({ code: 'CHOICE_MISSING', field });
  }
  return answers;
}

/** POST …/points/:rank/vote: `mode`, `group-<rank>` and `seat-<number>` for the exceptions, `others` in an election, `proclaim`. */
export const voteForm = declareForm({
  load: placeOf,
  form: ({ lang }, place) => {
    const w = inLang(rollCallWords, lang);
    const { sitting, item } = place;
    const questions = questionsOf(place, lang);
    const blank = Object.fromEntries(fieldsOf(questions, lang).map(({ name }) => [name, '']));
    return {
      path: addressOf(sitting, `/points/${item.rank}/vote`),
      ...(item.nomination && { hidden: { ballot: ballotKey(item) } }),
      questions,
      values: { ...blank, mode: spokenModes(sitting, item)[0] },
      // Enter presses the first button, and a proclamation cannot be taken back.
      button: [
        { label: w.save, kind: 'secondary' },
        { label: w.proclaim, name: 'proclaim', value: 'yes' },
      ],
    };
  },
  act: async ({ ctx, viewer, lang }, { sitting, item }, { form, once }) => {
    const faults: Refused[] = [];
    const allowed = answersOn(item);
    const others = (item.nomination && allowed.find((one) => one === form.text('others'))) ?? 'for';
    const bySeat = answersIn(form, 'seat', allowed, faults);
    const byGroup = new Map<string, Answer>();
    for (const [rank, position] of answersIn(form, 'group', allowed, faults)) {
      const group = sitting.groups.find((one) => one.rank === rank);
      if (group) byGroup.set(group.id, position);
      else faults.push({ code: 'GROUP_UNKNOWN' });
    }
    const mode = form.text('mode');
    if (mode !== 'ordinary' && mode !== 'public')
      return withLaw(refuse<Refused>({ code: 'MODE_UNKNOWN', field: 'mode' }, ...faults), lang);
    if (faults.length > 0) return withLaw(refuse(...faults), lang);
    const proclaims = form.text('proclaim') === 'yes';
    const place = { slug: sitting.slug, rank: item.rank, ballot: form.text('ballot') || null, once };
    const given = { ...place, mode, bySeat, byGroup, others, proclaims } as const;
    const done = await enterVote(ctx, viewer, given);
    const worded = withLaw(done, lang);
    if (worded.ok) return worded;
    // A member who has just left has no row in the form any more: the sentence names them.
    return refuse(
      ...worded.refusals.map((one) => {
        const seat =
          one.code === 'NO_VOICE' && sitting.seats.find(({ number }) => one.field === `seat-${number}`);
        return seat ? { code: one.code, sentence: `${seatName(seat, lang)} — ${one.sentence}` } : one;
      }),
    );
  },
  refusals: {},
  back: (_visit, { sitting }) => addressOf(sitting, '/secretariat'),
});

/** The same address with `mode=secret`: `envelopes`, a count for each pile, and in `seats` those who did not vote. */
export const paperForm = declareForm({
  load: placeOf,
  form: ({ lang }, { sitting, item }) => {
    const w = inLang(rollCallWords, lang);
    const count = (name: string, label: string): Question => ({ kind: 'number', name, label });
    const hasSeveralPosts = (item.nomination?.posts ?? 1) > 1;
    const piles = pilesOf(item).map(({ field, choice, candidate }) =>
      choice === 'candidate'
        ? { ...count(field, candidate?.name ?? ''), optional: hasSeveralPosts }
        : count(field, w[choice]),
    );
    const note: Question = { kind: 'note', name: 'empty', label: nominationWords.emptyCount[lang] };
    const voters = votersOn(sitting, item).map(({ seat }) => seat);
    const ticks = memberTicks(lang, w.notVoting, voters);
    return {
      path: addressOf(sitting, `/points/${item.rank}/vote`),
      hidden: { mode: 'secret', ...(item.nomination && { ballot: ballotKey(item) }) },
      data: { members: 'yes', paper: 'yes' },
      questions: [
        count('envelopes', w.envelopes),
        ...piles,
        ...(hasSeveralPosts ? [note] : []),
        { kind: 'group', name: 'notVoting', label: w.notVoting, folded: true, questions: ticks },
      ],
      values: { blank: '0', null: '0' },
      button: item.nomination
        ? [
            { label: w.save, kind: 'secondary' },
            { label: w.proclaim, name: 'proclaim', value: 'yes' },
          ]
        : w.save,
    };
  },
  act: async ({ ctx, viewer, lang }, { sitting, item }, { form, once }) => {
    const piles = pilesCounted(item, (field) => form.text(field).trim() === '');
    const done = await enterVote(ctx, viewer, {
      slug: sitting.slug,
      rank: item.rank,
      mode: 'secret',
      envelopes: countIn(form.text('envelopes')),
      counts: new Map(piles.map(({ field }) => [field, countIn(form.text(field))])),
      notVoting: seatNumbersIn(form),
      proclaims: form.text('proclaim') === 'yes',
      ballot: form.text('ballot') || null,
      once,
    });
    return withLaw(done, lang);
  },
  refusals: {},
  back: (_visit, { sitting }) => addressOf(sitting, '/secretariat'),
});

/** The mode of the form that the desk shows for this item. */
function entryMode(sitting: SittingNow, item: ItemNow): VoteNow['mode'] | undefined {
  return isSecretBallot(sitting, item) ? 'secret' : spokenModes(sitting, item)[0];
}

/** The item whose vote the clerk can enter now, if any. */
export function itemToEnter(visit: Visit, sitting: SittingNow): ItemNow | null {
  const item = nextToVote(sitting);
  const mode = item && entryMode(sitting, item);
  if (!item || !mode || (isUncontested(item) && item.state !== 'voting')) return null;
  return entryRefusals(sitting, item, askingOf(sitting, visit.viewer, item), mode).length > 0 ? null : item;
}

export function VoteEntry({ visit, sitting, item }: Place & { readonly visit: Visit }): VNode {
  const { lang } = visit;
  const w = inLang(rollCallWords, lang);
  const { own, represented, recused, idle } = itemVoices(sitting, item);
  const excluded = [...recused, ...idle.map((one) => one.grantorId)].map((id) =>
    nameOfSeat(sitting, id, lang),
  );
  const isPaper = isSecretBallot(sitting, item);
  const entry = isPaper ? paperForm : voteForm;
  return (
    <section
      class={isPaper ? 'panel stack' : 'panel stack roll'}
      data-gap="small"
      data-state="live"
      aria-labelledby="vote-title"
    >
      <h2 class="panel-title" id="vote-title">
        {itemHeading(item, lang)}
      </h2>
      <p>
        {voiceWords.countRoom[lang](own.length, represented.length)}{' '}
        {isPaper ? w.paperLead : item.nomination ? w.candidatesLead : w.lead}{' '}
        {excluded.length > 0 && <strong>{w.recused(excluded.join(', '))}</strong>}
      </p>
      {item.nomination && (
        <>
          <BallotLaw lang={lang} sitting={sitting} item={item} />
          <RoundRule visit={visit} item={item} round={nextRound(item)} />
          {candidaciesOpen(item) && <CandidatesLink visit={visit} sitting={sitting} />}
        </>
      )}
      <RapporteurWarnings
        lang={lang}
        href={visit.href(addressOf(sitting, '/pouvoirs#interests'))}
        sitting={sitting}
        items={[item]}
      />
      <entry.Form visit={visit} thing={{ sitting, item }} />
    </section>
  );
}

function CandidatesLink({ visit, sitting }: { visit: Visit; sitting: SittingNow }): VNode {
  return (
    <p>
      <a href={visit.href(addressOf(sitting, '/nominations'))}>
        {nominationWords.enterCandidates[visit.lang]}
      </a>
    </p>
  );
}

/** The next item when it has no count to enter: information, an uncontested appointment, an election without candidates, a text with amendments. */
export function NextWithoutCount({ visit, sitting }: { visit: Visit; sitting: SittingNow }): VNode | null {
  const { lang } = visit;
  const item = nextToVote(sitting);
  if (!item || sitting.state !== 'opened' || item.state === 'voting') return null;
  const isWaiting = item.state === 'scheduled';
  const event = decidesNothing(item.kind) ? 'take_note' : isUncontested(item) ? 'appoint' : null;
  if (isWaiting && !event && item.amendments.some((one) => one.state === 'scheduled'))
    return <NextAmended visit={visit} sitting={sitting} item={item} />;
  // Once the item is open, its own panel has the button.
  if (!item.nomination && !(event && isWaiting)) return null;
  const checks = itemChecks(sitting, item);
  const asking = askingOf(sitting, visit.viewer, item);
  const opened = takeStep(itemStates, item.state, 'open', checks, asking);
  const taken = event && opened.ok ? takeStep(itemStates, opened.value.to, event, checks, asking) : opened;
  return (
    <section class="panel stack" data-gap="small" aria-labelledby="next-title">
      <h2 class="panel-title" id="next-title">
        {itemHeading(item, lang)}
      </h2>
      {isWaiting && <NominationCandidates visit={visit} sitting={sitting} item={item} />}
      {isWaiting && <BallotLaw lang={lang} sitting={sitting} item={item} />}
      {item.nomination ? (
        <CandidatesLink visit={visit} sitting={sitting} />
      ) : (
        <p>{resultWords.noDecision[lang]}</p>
      )}
      {event && isWaiting && (
        <ActButton
          visit={fromDesk(visit)}
          action={addressOf(sitting, `/points/${item.rank}/${event === 'appoint' ? 'effet' : 'prise-acte'}`)}
          label={actLabel(item, event, lang)}
          refusals={taken.ok ? [] : taken.refusals}
        />
      )}
    </section>
  );
}

function NextAmended({ visit, sitting, item }: Place & { readonly visit: Visit }): VNode {
  const w = inLang(deskWords, visit.lang);
  const asking = askingOf(sitting, visit.viewer, item);
  const opened = takeStep(itemStates, item.state, 'open', itemChecks(sitting, item), asking);
  return (
    <section class="panel stack" data-gap="small" aria-labelledby="next-title">
      <h2 class="panel-title" id="next-title">
        {itemHeading(item, visit.lang)}
      </h2>
      <p>{w.amendmentsFirst}</p>
      <ActButton
        visit={fromDesk(visit)}
        action={addressOf(sitting, `/points/${item.rank}/ouverture`)}
        label={w.toAmendments(item.rank)}
        refusals={opened.ok ? [] : opened.refusals}
      />
    </section>
  );
}

interface Ending {
  readonly item: ItemNow;
  readonly at: Date;
  readonly text: string;
  readonly slug: string | null;
}

/** An item's last result, with or without a vote. */
function endingOf(item: ItemNow, lang: Lang): Ending[] {
  const w = inLang(resultWords, lang);
  const { withoutVote, state, changedAt: at } = item;
  if (at && withoutVote)
    return [{ item, at, text: w.verdict(withoutVote.wording[lang]), slug: withoutVote.slug }];
  if (at && state === 'noted' && decidesNothing(item.kind))
    return [{ item, at, text: w.noDecision, slug: null }];
  if (at && !item.amends && (state === 'withdrawn' || state === 'postponed'))
    return [{ item, at, text: w[state], slug: null }];
  const vote = lastVote(item);
  if (!vote?.proclamation) return [];
  const result = vote.proclamation;
  return [{ item, at: result.at, text: w.verdict(result.prose[lang]), slug: vote.deliberationSlug }];
}

/** One line on the last result. */
export function LastResult({ visit, sitting }: { visit: Visit; sitting: SittingNow }): VNode | null {
  const { lang } = visit;
  const last = sitting.items
    .flatMap((item) => [...item.amendments, item])
    .flatMap((item) => endingOf(item, lang))
    .toSorted((a, b) => a.at.getTime() - b.at.getTime())
    .at(-1);
  if (!last) return null;
  return (
    <p class="notice" data-kind="info" role="status">
      <span>
        {itemHeading(last.item, lang)} – <strong>{last.text}</strong>{' '}
        {last.slug && (
          <a href={visit.href(`/conseil/deliberations/${last.slug}`)}>{resultWords.deliberation[lang]}</a>
        )}
      </span>
    </p>
  );
}
