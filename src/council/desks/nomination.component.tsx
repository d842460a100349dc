import { inLang } from '#kit/base/i18n.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { requiresBallot } from '../law/item-kind.rules.ts';
import { isUncontested, nextRound, running } from '../model/nomination-round.rules.ts';
import {
  BallotLaw,
  NominationCandidates,
  RoundRule,
  uncontestedNote,
} from '../nominations/candidates.component.tsx';
import { nominationWords } from '../nominations/messages.ts';
import type { ItemProps } from '../sittings/props.component.ts';
import { CallVote } from '../votes/call.component.tsx';
import { RoundResult } from '../votes/round-result.component.tsx';

/** A nomination under discussion, seen from a desk: who stands, the last round, the next ballot, or no ballot at all. */
export function NominationDiscussed({ visit, sitting, item }: ItemProps) {
  const round = nextRound(item);
  const uncontested = isUncontested(item);
  const last = item.votes.findLast((vote) => vote.proclamation !== null);
  return (
    <>
      <NominationCandidates visit={visit} sitting={sitting} item={item} />
      {last?.count && (
        <RoundResult visit={visit} sitting={sitting} item={item} vote={last} count={last.count} />
      )}
      {uncontested && <p>{uncontestedNote(item, visit.lang)}</p>}
      {!(uncontested && running(item).length === 1) && (
        <>
          <BallotLaw lang={visit.lang} sitting={sitting} item={item} />
          <RoundRule visit={visit} item={item} round={round} />
          <SecrecyDecision visit={visit} item={item} />
          <CallVote visit={visit} sitting={sitting} item={item} />
          {!requiresBallot(item.kind) && <SecrecyForm visit={visit} sitting={sitting} item={item} />}
        </>
      )}
    </>
  );
}

/** What the council decided about secrecy, abstentions flagged; nothing when it decided nothing. */
export function SecrecyDecision({ visit, item }: Pick<ItemProps, 'visit' | 'item'>) {
  const w = inLang(nominationWords, visit.lang);
  const decided = item.nomination?.secrecy;
  if (!decided || requiresBallot(item.kind)) return null;
  const { outcome, voices, abstain, against } = decided;
  if (outcome === 'kept') return <p>{w.secrecyKept(against)} (L2121-21 CGCT)</p>;
  return (
    <Notice kind={abstain > 0 ? 'warning' : 'info'}>
      <p>{w.secrecySetAside(voices, abstain)} (L2121-21 CGCT)</p>
      {abstain > 0 && <p>{w.secrecyAbstained}</p>}
    </Notice>
  );
}

function SecrecyForm({ visit, sitting, item }: ItemProps) {
  const w = inLang(nominationWords, visit.lang);
  const id = (name: string) => `secrecy-${name}-${item.rank}`;
  const counts = [
    ['against', w.against],
    ['abstain', w.abstain],
  ] as const;
  return (
    <details>
      <summary>{w.secrecyTitle}</summary>
      <form
        class="form"
        method="post"
        action={visit.href(`/conseil/seances/${sitting.slug}/points/${item.rank}/secret`)}
      >
        <IdempotencyKey visit={visit} />
        <p>{w.secrecyLead}</p>
        <p class="field-hint">{w.secrecySetting}</p>
        <div class="row">
          {counts.map(([name, label]) => (
            <div class="field" data-width="short" key={name}>
              <label for={id(name)}>{label}</label>
              <input id={id(name)} name={name} type="text" inputmode="numeric" value="0" />
            </div>
          ))}
        </div>
        <div class="choice">
          <input type="checkbox" id={id('noText')} name="noText" value="checked" />
          <label for={id('noText')}>{w.secrecyNoText}</label>
        </div>
        <button class="button" data-kind="secondary" type="submit">
          {w.decide}
        </button>
      </form>
    </details>
  );
}
