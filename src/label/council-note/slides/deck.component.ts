import type { Ctx } from '#kit/context/ctx.ts';
import type { NoteFacts } from '../facts.queries.ts';
import type { NoteContent } from '../rules.ts';
import { answerNotes } from './notes.rules.ts';
import { readProposals } from './proposals.component.ts';
import { readPlan } from './queries.ts';
import { partsOf, type Talk } from './talk.rules.ts';

/** `note` is that of the council to which it is given, if any. `colour` is the territory's. */
export async function readTalk(
  ctx: Ctx,
  note: NoteContent | null,
  facts: NoteFacts,
  colour: string | null,
): Promise<Talk> {
  const { candidature, draft } = facts;
  const proposals = await readProposals(ctx, note, facts);
  const all = partsOf(await readPlan(ctx.db, candidature.id), proposals);
  const shown = all.filter((one) => !one.planned.isRemoved);
  const answers = answerNotes(
    candidature.call.content,
    draft.answers,
    shown.map(({ key }) => key),
  );
  return {
    parts: shown.map((part) => ({ ...part, notes: [...part.notes, ...(answers.get(part.key) ?? [])] })),
    removed: all.filter((one) => one.planned.isRemoved),
    proposed: proposals.map(({ key }) => key),
    deck: {
      title: candidature.title.fr,
      footer: candidature.standing === 'rehearsal' ? 'Document fictif.' : '',
      colour,
      slides: shown.flatMap(({ slides }) => slides),
    },
  };
}
