import { sha256 } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { answerOwners } from './actions.ts';
import { pledgeText } from './documents.component.ts';
import { type DossierNote, loadNote } from './edit.page.tsx';
import { noteRefusals } from './messages.ts';
import { ownerWords as w } from './pledges.messages.ts';
import { type CouncilNote, notePath, type OtherOwner } from './rules.ts';

const doubtful = (note: CouncilNote): OtherOwner[] =>
  note.otherOwners.filter((one) => one.answer === 'doubtful');
const others = (note: CouncilNote): OtherOwner[] =>
  note.otherOwners.filter((one) => one.answer !== 'doubtful');
const keyOf = ({ name }: OtherOwner): string => sha256(name).slice(0, 12);
const pledgesOf = ({ pledges }: OtherOwner): string => pledges.map(pledgeText).join(' ');

/** Asks about each doubtful name, and lets the team tick any other. */
export const ownersForm: DeclaredForm<DossierNote> = fieldForm({
  load: loadNote,
  fields: ({ lang }, { note }) => ({
    answers: ask.each(doubtful(note), (owner) =>
      ask
        .choice(
          w.question[lang](owner.name, note.council),
          { yes: w.yes, no: w.no },
          { kind: 'radio', hint: pledgesOf(owner) },
        )
        .map((answer) => ({ name: owner.name, answer }))
        .named(`owner-${keyOf(owner)}`),
    ),
    same: ask
      .several(w.others, others(note), (owner) => ({
        value: keyOf(owner),
        label: owner.name,
        hint: pledgesOf(owner),
      }))
      .or([])
      .askedIf(others(note).length > 0),
    listed: ask.hidden(),
  }),
  form: ({ lang }, { candidature, note }) => {
    const isAsked = doubtful(note).length > 0;
    return {
      path: `${notePath(candidature.slug, note.id)}/noms`,
      ...(isAsked ? { intro: w.title[lang] } : { folded: w.title[lang] }),
      hidden: { listed: others(note).map(keyOf).join() },
      saved: { same: others(note).filter(({ answer }) => answer === 'yes') },
      button: { label: w.save[lang], kind: 'secondary' },
    };
  },
  act: ({ ctx }, { candidature, note }, { values, key }) => {
    const ticked = new Set(values.same.map(keyOf));
    // A name that the page did not list keeps its answer, or stays without one.
    const listed = others(note)
      .filter((owner) => ticked.has(keyOf(owner)) || values.listed.includes(keyOf(owner)))
      .map((owner) => ({ name: owner.name, answer: ticked.has(keyOf(owner)) ? 'yes' : 'no' }) as const);
    const byName = new Map([...note.owners, ...listed, ...values.answers].map((one) => [one.name, one]));
    return answerOwners(ctx, { candidatureId: candidature.id, noteId: note.id }, [...byName.values()], key);
  },
  refusals: noteRefusals,
  back: (_, { candidature, note }) => notePath(candidature.slug, note.id),
});
