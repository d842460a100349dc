import type { VNode } from 'preact';
import { sha256 } from '#kit/base/ids.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { commitmentsPath } from '../commitments/forms.page.ts';
import { commitmentRefusals } from '../commitments/messages.ts';
import { supportPermissions } from '../core/permissions.ts';
import { managedCandidature } from '../dossier/pieces/forms.page.ts';
import { settlePledges } from './actions.ts';
import { pledgeText } from './documents.component.ts';
import { noteWords as w } from './messages.ts';
import { type NoteVote, notesWithVotes, unsettledNotes } from './queries.ts';
import { notePath, pledgeKey } from './rules.ts';

type Voted = NoteVote & { readonly candidature: Candidature };

export async function loadVote(visit: Visit): Promise<Voted> {
  const candidature = await managedCandidature(visit);
  const all = await notesWithVotes(visit.ctx, candidature);
  return { ...found(all.find(({ note }) => note.id === visit.params['id'])), candidature };
}

export const settlingForm: DeclaredForm<Voted> = fieldForm({
  load: loadVote,
  fields: (_, { uncounted, isOwnVote }) => ({
    voted: ask
      .several(
        w.voted,
        uncounted,
        ({ pledge, replaces }, lang) => ({
          value: sha256(pledgeKey(pledge)),
          label: pledgeText(pledge),
          hint: replaces && w.replaces[lang],
        }),
        { hint: isOwnVote ? w.votedHint : w.otherName },
      )
      .ifBlank([]),
    amounts: ask.each(uncounted, ({ pledge }) =>
      ask
        .amount({ fr: w.votedAmount.fr(pledge.wording), en: w.votedAmount.en(pledge.wording) }, { min: 0 })
        .map<string>(String, BigInt)
        .optional()
        .ifAbsent(pledge.amountCents)
        .named(`amount-${sha256(pledgeKey(pledge)).slice(0, 12)}`)
        .askedIf(pledge.kind !== 'result'),
    ),
  }),
  form: ({ lang }, { candidature, note, uncounted }) => ({
    path: `${notePath(candidature.slug, note.id)}/engagements`,
    values: {
      voted: uncounted.filter(({ isCertain }) => isCertain),
      amounts: uncounted.map(({ pledge }) => pledge.amountCents),
    },
    button: w.settle[lang],
  }),
  act: ({ ctx, viewer }, { candidature, note, uncounted }, { values, key }) =>
    settlePledges(ctx, viewer, candidature.id, {
      note,
      voted: new Map(
        values.voted.map((one) => [pledgeKey(one.pledge), values.amounts[uncounted.indexOf(one)] ?? null]),
      ),
      once: key,
    }),
  refusals: commitmentRefusals,
  back: (_, { candidature }) => commitmentsPath(candidature.slug),
});

/** On every page of a dossier, so that it is not filed without what the council pledged. */
export async function votedNotice(visit: Visit, candidature: Candidature): Promise<VNode | null> {
  if (!may(visit.viewer, supportPermissions, 'commitment.manage')) return null;
  const notes = (await unsettledNotes(visit.ctx, candidature)).filter(({ id }) => id !== visit.params['id']);
  if (notes.length === 0) return null;
  return (
    <Notice kind="info">
      {notes.map(({ id, council }) => (
        <p key={id}>
          <a href={visit.href(notePath(candidature.slug, id))}>{w.toSettle[visit.lang](council)}</a>
        </p>
      ))}
    </Notice>
  );
}
