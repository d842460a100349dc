import type { Ctx } from '#kit/context/ctx.ts';
import type { SlideDeck } from '#kit/pdf/slides.ts';
import { answersOnSubjects } from '../../model/answer-subjects.rules.ts';
import type { NoteFacts } from '../council-note/facts.queries.ts';
import type { NoteContent } from '../council-note/rules.ts';
import { excerptProposals, withReasons } from './excerpts.rules.ts';
import { answerNotes } from './notes.rules.ts';
import { readProposals } from './proposals.component.ts';
import { readPlan } from './queries.ts';
import { partsOf, type Talk, type TalkPart } from './talk.rules.ts';

/** `note` is that of the council to which it is given, if any. `colour` is the territory's. */
export async function readTalk(
  ctx: Ctx,
  note: NoteContent | null,
  facts: NoteFacts,
  colour: string | null,
): Promise<Talk> {
  const { candidature, draft } = facts;
  const answers = answersOnSubjects(candidature.call.content, draft.answers);
  const proposals = await readProposals(ctx, note, facts, excerptProposals(answers));
  const all = partsOf(await readPlan(ctx.db, candidature.id), proposals);
  const shown = all.filter((one) => !one.planned.isRemoved);
  const notes = answerNotes(
    answers,
    shown.map(({ key }) => key),
  );
  const parts = shown.map((part) => ({
    ...part,
    slides: note ? part.slides : part.slides.map((slide) => withReasons(slide, shown)),
    notes: [...part.notes, ...(notes.get(part.key) ?? [])],
  }));
  const deckOf = (some: readonly TalkPart[]): SlideDeck => ({
    title: candidature.title.fr,
    footer: candidature.standing === 'rehearsal' ? 'Document fictif.' : '',
    colour,
    slides: some.flatMap(({ slides }) => slides),
  });
  return {
    parts,
    removed: all.filter((one) => one.planned.isRemoved),
    proposed: proposals.map(({ key }) => key),
    wholeDeck: deckOf(parts),
    deck: deckOf(parts.filter((one) => !one.isExcerpt)),
  };
}
