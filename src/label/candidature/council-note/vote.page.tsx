import type { VNode } from 'preact';
import { DeliberationCard } from '#council/parts.tsx';
import { sha256 } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { commitmentsPath } from '../commitments/forms.page.ts';
import { commitmentRefusals } from '../commitments/messages.ts';
import { resolutionWords } from '../commitments/resolution.messages.ts';
import { managedCandidature } from '../dossier/pieces/forms.page.ts';
import { settlePledges } from './actions.ts';
import { pledgeText } from './documents.component.ts';
import { noteWords as w } from './messages.ts';
import { awaitedWords } from './pledges.messages.ts';
import { isRequest } from './requests.rules.ts';
import { notePath, type Pledge, rowOf, termsOf } from './rules.ts';
import { type NoteVote, notesWithVotes } from './vote.queries.ts';

type Voted = NoteVote & { readonly candidature: Candidature };

export async function loadVote(visit: Visit): Promise<Voted> {
  const candidature = await managedCandidature(visit);
  const all = await notesWithVotes(visit.ctx, candidature);
  return { ...found(all.find(({ note }) => note.id === visit.params['id'])), candidature };
}

/** Names a pledge in the form by its terms, so that one that changed since the page was opened is not confirmed. */
function postedKey(pledge: Pledge, among: readonly Pledge[]): string {
  const terms = termsOf(rowOf(pledge));
  const first = among.find((one) => termsOf(rowOf(one)) === terms);
  return sha256(first === pledge ? terms : terms + pledge.id);
}

export const settlingForm: DeclaredForm<Voted> = fieldForm({
  load: loadVote,
  fields: ({ lang }, { unconfirmed, changed, isOwnVote }) => ({
    voted: ask
      .several(
        w.voted,
        unconfirmed,
        (pledge) => ({
          value: postedKey(pledge, unconfirmed),
          label: (changed.includes(pledge) ? `${resolutionWords.changed[lang]} ` : '') + pledgeText(pledge),
          hint: pledge.recorded && isRequest(pledge) ? w.replaces[lang] : null,
        }),
        { hint: isOwnVote ? w.votedHint : w.otherName },
      )
      .ifBlank([]),
    amounts: ask.each(unconfirmed, (pledge) =>
      ask
        .amount(w.votedAmount[lang](pledge.wording.fr), { min: 0 })
        .optional()
        .ifSent()
        .map(
          (cents) => (cents === undefined ? pledge.amountCents : cents),
          (cents) => cents,
        )
        .named(`amount-${postedKey(pledge, unconfirmed).slice(0, 12)}`)
        .askedIf(rowOf(pledge).kind !== 'result'),
    ),
  }),
  form: ({ lang }, { candidature, note, unconfirmed, certain }) => ({
    path: `${notePath(candidature.slug, note.id)}/engagements`,
    values: { voted: certain, amounts: unconfirmed.map((pledge) => pledge.amountCents) },
    button: w.settle[lang],
  }),
  act: ({ ctx, viewer }, { candidature, note, vote, isOwnVote, unconfirmed, changed }, { values, key }) => {
    const voted = new Map(
      values.voted.map((one) => [one.id, values.amounts[unconfirmed.indexOf(one)] ?? null]),
    );
    const unticked = unconfirmed.filter(
      (one) => !isRequest(one) && !voted.has(one.id) && !changed.includes(one),
    );
    const notVoted = isOwnVote || voted.size > 0 ? unticked.map(({ id }) => id) : [];
    const target = { candidatureId: candidature.id, noteId: note.id };
    return settlePledges(ctx, viewer, target, { resolutionId: vote?.id ?? null, voted, notVoted, once: key });
  },
  refusals: commitmentRefusals,
  back: (_, { candidature }) => commitmentsPath(candidature.slug),
});

export function AfterVote({ visit, voted }: { readonly visit: Visit; readonly voted: Voted }): VNode | null {
  const { candidature, vote, isOwnVote, unconfirmed, notVoted } = voted;
  if (!vote || (!isOwnVote && unconfirmed.length === 0)) return null;
  return (
    <section class="stack">
      <h2>{w.afterVote[visit.lang]}</h2>
      <DeliberationCard visit={visit} deliberation={vote} />
      {notVoted.length > 0 && (
        <Notice kind="warning" text={awaitedWords.stillCounted[visit.lang]}>
          <ul lang="fr">
            {notVoted.map((one) => (
              <li key={one.id}>
                <a href={visit.href(`${commitmentsPath(candidature.slug)}/${one.id}/correction`)}>
                  {pledgeText(one)}
                </a>
              </li>
            ))}
          </ul>
        </Notice>
      )}
      {unconfirmed.length > 0 && <settlingForm.Form visit={visit} thing={voted} />}
    </section>
  );
}
