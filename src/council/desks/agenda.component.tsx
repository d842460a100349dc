import type { ComponentChildren } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { councilPermissions } from '../core/permissions.ts';
import { capitalised } from '../core/wording.rules.ts';
import { type BallotEvent, ballotStates } from '../law/ballot-state.rules.ts';
import { itemKindWords } from '../law/item-kind.messages.ts';
import { decidesNothing } from '../law/item-kind.rules.ts';
import { statesOf } from '../model/amendment-state.rules.ts';
import { type ItemEvent, itemStates } from '../model/item-state.rules.ts';
import { councilWords } from '../model/messages.ts';
import { fillsPost, isUncontested } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import { deliberationSlugOf, type ItemNow, lastVote } from '../model/sitting.rules.ts';
import { uncontestedNote } from '../nominations/candidates.component.tsx';
import { ActButton } from '../sittings/act-button.component.tsx';
import { itemChecks } from '../sittings/checks.rules.ts';
import { askingOf } from '../sittings/conduct.rules.ts';
import { debateWords } from '../sittings/debate.messages.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { actLabel } from '../sittings/item.component.tsx';
import type { ItemProps } from '../sittings/props.component.ts';
import { offeredSteps } from '../sittings/steps.rules.ts';
import { resultWords } from '../votes/messages.ts';
import { countRefusals } from '../votes/ordinary-count.rules.ts';

/** The agenda in order, each item with its state; `acts` adds what a desk can do with it. */
export function Agenda({
  visit,
  items,
  acts,
  more,
}: {
  visit: Visit;
  items: readonly ItemNow[];
  acts?: (item: ItemNow) => ComponentChildren;
  /** What everybody may read of it below its line. */
  more?: (item: ItemNow) => ComponentChildren;
}) {
  const { lang } = visit;
  const w = inLang(councilWords, lang);
  return (
    <ol class="agenda">
      {items.map((item) => (
        <li key={item.id} class="agenda-item" data-state={listStates[item.state]}>
          <span class="agenda-number">{item.rank}</span>
          <p class="agenda-title">
            {isShown(item) && !acts ? (
              <a href={`#point-${item.rank}`}>{item.title[lang]}</a>
            ) : (
              item.title[lang]
            )}
          </p>
          {item.kind !== 'deliberation' && <p class="agenda-meta">{itemKindWords[item.kind][lang]}</p>}
          {item.rapporteur && <p class="agenda-meta">{w.rapporteur(item.rapporteur)}</p>}
          <ItemBadge visit={visit} item={item} />
          {acts && <MadeHere visit={visit} item={item} />}
          {more?.(item)}
          {acts?.(item)}
        </li>
      ))}
    </ol>
  );
}

/** Has this item something more to show than its line? */
export function isShown(item: ItemNow): boolean {
  return item.state !== 'scheduled' || item.quorum.length > 0;
}

/** On a desk, an item that is over leads to its deliberation: there it is numbered. */
function MadeHere({ visit, item }: { visit: Visit; item: ItemNow }) {
  const slug = deliberationSlugOf(item);
  if (slug === null) return null;
  return (
    <p class="agenda-meta">
      <a href={visit.href(`/conseil/deliberations/${slug}`)}>{resultWords.deliberation[visit.lang]}</a>
    </p>
  );
}

/** The state of an item, or the result it came to: the same mark on every page. */
export function ItemBadge({ visit, item }: { visit: Visit; item: ItemNow }) {
  const { lang } = visit;
  const deciding = item.votes.findLast(fillsPost) ?? lastVote(item);
  const outcome = item.state === 'voted' ? deciding?.proclamation?.outcome : undefined;
  if (outcome) {
    return (
      <span class="badge" data-tone={outcome === 'adopted' || outcome === 'appointed' ? 'success' : 'error'}>
        {resultWords[outcome][lang]}
      </span>
    );
  }
  const isOver = item.state === 'noted' && decidesNothing(item.kind);
  const said = isOver ? resultWords.noVoteShort[lang] : itemStates.states[item.state][lang];
  return (
    <span class="badge" data-tone={tones[item.state]}>
      {capitalised(said)}
    </span>
  );
}

const listStates = {
  scheduled: 'to-come',
  under_discussion: 'open',
  voting: 'open',
  voted: 'voted',
  noted: 'voted',
  appointed: 'voted',
  withdrawn: 'withdrawn',
  postponed: 'withdrawn',
} as const;

const tones = {
  scheduled: 'todo',
  under_discussion: 'info',
  voting: 'info',
  voted: 'success',
  noted: 'success',
  appointed: 'success',
  withdrawn: undefined,
  postponed: undefined,
} as const;

const itemNouns: Readonly<Record<ItemEvent, string>> = {
  open: 'ouverture',
  reopen: 'reouverture',
  call_vote: 'scrutin',
  annul_vote: 'annulation',
  proclaim: 'proclamation',
  proclaim_round: 'tour',
  appoint: 'effet',
  leave_vacant: 'report',
  take_note: 'prise-acte',
  withdraw: 'retrait',
  postpone: 'report',
};

/** What is usually done next comes first. */
const shownOrder: readonly ItemEvent[] = [
  'open',
  'proclaim',
  'proclaim_round',
  'appoint',
  'take_note',
  'reopen',
  'leave_vacant',
  'postpone',
  'withdraw',
  'annul_vote',
];

const kinds: Partial<Record<ItemEvent, 'quiet' | 'secondary' | 'danger'>> = {
  reopen: 'quiet',
  take_note: 'secondary',
  withdraw: 'quiet',
  postpone: 'quiet',
  leave_vacant: 'quiet',
  annul_vote: 'danger',
};

/**
 * What can be done with an item now: its buttons are drawn from the table that the acts obey. Putting it to the vote asks
 * for a mode too, and has a form of its own.
 */
export function ItemActs({ visit, sitting, item, only }: ItemProps & { only?: readonly ItemEvent[] }) {
  const w = inLang(deskWords, visit.lang);
  const presides = mayWithAny(
    visit.viewer,
    councilPermissions,
    'chair_desk.keep',
    sitting.assembly.organisationId,
  );
  const own = askingOf(sitting, visit.viewer, item);
  const asking = presides ? { ...own, role: 'council_president' } : own;
  const steps = offeredSteps(statesOf(item), item.state, itemChecks(sitting, item), asking)
    .filter((step) => step.event !== 'call_vote' && concerns(item, step.event))
    .toSorted((a, b) => shownOrder.indexOf(a.event) - shownOrder.indexOf(b.event));
  return (
    <div class="row">
      {steps
        .filter((step) => !only || only.includes(step.event))
        .map((step) => (
          <ActButton
            key={step.event}
            visit={visit}
            action={`/conseil/seances/${sitting.slug}/points/${item.rank}/${itemNouns[step.event]}`}
            label={actLabel(item, step.event, visit.lang)}
            kind={kinds[step.event]}
            refusals={step.refusals}
          />
        ))}
      {steps.some(lacksQuorumOnly) && (!only || only.includes('open')) && (
        <ActButton
          visit={visit}
          action={`/conseil/seances/${sitting.slug}/points/${item.rank}/ouverture`}
          label={w.find_lack(item.rank)}
          kind="secondary"
        />
      )}
    </div>
  );
}

/** What belongs to a nomination alone, or never to one, is no button elsewhere: the table refuses it either way. */
function concerns(item: ItemNow, event: ItemEvent): boolean {
  if (event === 'take_note') return item.nomination === null;
  if (event === 'appoint') return isUncontested(item);
  if (event === 'leave_vacant') return item.votes.some(fillsPost);
  if (event === 'postpone' || event === 'withdraw') return !item.votes.some(fillsPost);
  return event !== 'proclaim_round' || item.nomination !== null;
}

/** The quorum alone is missing: the item cannot open, but the chair may have that put on record. */
function lacksQuorumOnly(step: {
  readonly event: ItemEvent;
  readonly refusals: readonly Refused[];
}): boolean {
  return (
    step.event === 'open' &&
    step.refusals.length > 0 &&
    step.refusals.every((refused) => refused.code === 'QUORUM_NOT_REACHED')
  );
}

/** What can be done with the open ballot of an item: close it. Annulling and proclaiming are acts on the item. */
export function BallotActs({ visit, sitting, item }: ItemProps) {
  const w = inLang(deskWords, visit.lang);
  const vote = lastVote(item);
  if (!vote) return null;
  const asking = askingOf(sitting, visit.viewer);
  const steps = offeredSteps(ballotStates, vote.state, {}, asking);
  return (
    <div class="row">
      {steps
        .filter((step) => step.event === ('close' satisfies BallotEvent))
        .map((step) => (
          <ActButton
            key={step.event}
            visit={visit}
            action={`/conseil/seances/${sitting.slug}/points/${item.rank}/cloture`}
            label={
              item.amends ? debateWords.close_vote[visit.lang](item.amends.number) : w.close_vote(item.rank)
            }
            refusals={[...step.refusals, ...countRefusals(sitting, item, vote)]}
          />
        ))}
    </div>
  );
}

interface ItemEndedProps {
  /** A screen reader says the outcome when it appears. */
  readonly isAnnounced?: boolean;
  readonly visit: Visit;
  readonly item: Pick<ItemNow, 'kind' | 'state' | 'withoutVote' | 'nomination'>;
}

/** How an item ended without a vote: by a deliberation that has nothing to count, or by none. */
export function ItemEnded(props: ItemEndedProps) {
  const { visit, item } = props;
  const announced = props.isAnnounced ? '' : undefined;
  const w = inLang(resultWords, visit.lang);
  const { state, withoutVote } = item;
  if (withoutVote !== null) return <WithoutVote {...props} made={withoutVote} />;
  if (state === 'noted' && decidesNothing(item.kind)) return <p data-announce={announced}>{w.noDecision}</p>;
  if (state === 'noted' || state === 'withdrawn' || state === 'postponed')
    return (
      <p class="result-verdict" data-announce={announced}>
        {w[state]}
      </p>
    );
  return null;
}

/** What the president said, that there was no vote, and where the deliberation is read. */
function WithoutVote(props: ItemEndedProps & { made: NonNullable<ItemNow['withoutVote']> }) {
  const { visit, item, made, isAnnounced } = props;
  const w = inLang(resultWords, visit.lang);
  const why = item.nomination === null ? w.noVote : uncontestedNote(item, visit.lang);
  return (
    <section class="result" data-state="adopted">
      <p class="result-verdict" data-announce={isAnnounced ? '' : undefined}>
        {w.verdict(made.wording[visit.lang])}
      </p>
      <p>
        <small>{why}</small>
      </p>
      <p>
        <a href={visit.href(`/conseil/deliberations/${made.slug}`)}>{w.deliberation}</a>
      </p>
    </section>
  );
}
