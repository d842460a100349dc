import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatHour } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { capitalised } from '../core/wording.rules.ts';
import { categoryOf } from '../law/item-kind.rules.ts';
import { amendmentStates } from '../model/amendment-state.rules.ts';
import { type ItemNow, lastVote, type SittingNow } from '../model/sitting.rules.ts';
import { debateWords } from '../sittings/debate.messages.ts';
import { CallVote } from '../votes/call.component.tsx';
import { resultWords } from '../votes/messages.ts';
import { ItemActs } from './agenda.component.tsx';

interface Given {
  readonly visit: Visit;
  readonly item: ItemNow;
}

/** The amendments of an item with their results; `acts` adds what a desk can do with each. Nothing when there is none. */
export function Amendments({
  visit,
  item,
  acts,
  level = 3,
  hall,
}: Given & { acts?: (amendment: ItemNow) => ComponentChildren; level?: 2 | 3; hall?: 'hall' }) {
  const w = inLang(debateWords, visit.lang);
  if (item.amendments.length === 0) return null;
  const id = `amendments-${item.rank}`;
  return (
    <section class="stack" data-gap="small" aria-labelledby={id}>
      {level === 2 ? <h2 id={id}>{w.amendments}</h2> : <h3 id={id}>{w.amendments}</h3>}
      <ol class="amendments">
        {item.amendments.map((one) => (
          <li key={one.id} class="stack" data-gap="small">
            <p>
              <strong>{one.title[visit.lang]}</strong>{' '}
              <AmendmentBadge visit={visit} amendment={one} item={item} />
            </p>
            {one.amends && !hall && (
              <details>
                <summary>{w.readText}</summary>
                <AmendmentText item={one} />
                <p class="muted">{w.receivedAt(formatHour(one.amends.receivedAt, visit.lang))}</p>
              </details>
            )}
            {acts?.(one)}
          </li>
        ))}
      </ol>
    </section>
  );
}

/** What is being voted, in the language it was written in. Nothing for an item that is no amendment. */
export function AmendmentText({ item }: Pick<Given, 'item'>) {
  if (!item.amends) return null;
  return (
    <blockquote class="amendment-text" lang="fr">
      {item.amends.text}
    </blockquote>
  );
}

/** Once an amendment's result is proclaimed, the meeting is back on its item, whose page must then give that result. */
export function LastAmendment({ visit: { lang }, item }: Given): VNode | null {
  const last = item.amendments
    .filter((one) => one.state === 'voted')
    .toSorted((a, b) => Number(a.changedAt) - Number(b.changedAt))
    .at(-1);
  const proclamation = last && lastVote(last)?.proclamation;
  if (item.state !== 'under_discussion' || !last || !proclamation) return null;
  return (
    <p data-announce="" data-last-amendment={proclamation.outcome}>
      {`${last.title[lang]}. ${resultWords.verdict[lang](proclamation.prose[lang])}`}
    </p>
  );
}

/** The same with what the desk can do: put to the vote, or withdraw, which is asked twice. */
export function AmendmentsDesk({ visit, sitting, item }: Given & { sitting: SittingNow }) {
  const w = inLang(debateWords, visit.lang);
  return (
    <>
      <Amendments
        visit={visit}
        item={item}
        acts={(one) =>
          one.state === 'scheduled' && (
            <>
              <CallVote visit={visit} sitting={sitting} item={one} />
              {one.amends && (
                <details>
                  <summary>{w.withdraw(one.amends.number)}</summary>
                  <p>{w.confirmWithdrawal}</p>
                  <ItemActs visit={visit} sitting={sitting} item={one} only={['withdraw']} />
                </details>
              )}
            </>
          )
        }
      />
      {/* A text is amended, a candidacy is not. */}
      {categoryOf(item.kind) === 'deliberation' && (
        <p>
          <a href={visit.href(`/conseil/seances/${sitting.slug}/points/${item.rank}/amendements`)}>
            {w.amendmentsLink}
          </a>
        </p>
      )}
    </>
  );
}

function AmendmentBadge({ visit, amendment, item }: Given & { amendment: ItemNow }) {
  const { lang } = visit;
  const outcome = amendment.votes.at(-1)?.proclamation?.outcome;
  if (amendment.state === 'voted' && outcome)
    return (
      <span class="badge" data-tone={outcome === 'adopted' ? 'success' : 'error'}>
        {resultWords[outcome][lang]}
      </span>
    );
  // Left unvoted when its text was withdrawn or postponed.
  const moot = amendment.state === 'scheduled' && !['scheduled', 'under_discussion'].includes(item.state);
  const said = moot ? debateWords.moot[lang] : amendmentStates.states[amendment.state][lang];
  return (
    <span class="badge" data-tone={amendment.state === 'voting' ? 'info' : undefined}>
      {capitalised(said)}
    </span>
  );
}
