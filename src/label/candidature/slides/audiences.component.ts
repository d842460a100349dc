// Those to whom a dossier's talk may be given.
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Plan } from '../../model/plan.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { councilNotes, dossierPledges } from '../council-note/queries.ts';
import type { NoteContent } from '../council-note/rules.ts';
import { slideWords } from './messages.ts';
import { noCouncil, talkPath } from './plan.rules.ts';

export type Audience = NoteContent & { readonly id: string };

/** The councils that have a note or, until one has, the one that the plan asks for money. */
export async function councilsOf(ctx: Ctx, candidature: Candidature, plan: Plan): Promise<Audience[]> {
  const notes = await councilNotes(ctx, candidature.id);
  const council = plan.funding.find((line) => line.funderKind === 'council')?.funder;
  if (notes.length > 0 || council === undefined) return notes;
  const pledges = (await dossierPledges(ctx, candidature.id)).filter(({ owner }) => owner === council);
  return [{ id: 'plan', council, project: '', pledges }];
}

/** The committee's file, then each council's. */
export function talkFiles(
  slug: string,
  councils: readonly Audience[],
  format: 'PowerPoint' | 'PDF',
  lang: Lang,
): { path: string; label: string }[] {
  const path = talkPath(slug, format === 'PDF' ? '.pdf' : '.pptx');
  return [
    {
      path: councils.length > 0 ? `${path}?conseil=${noCouncil}` : path,
      label: `${slideWords.forJury[lang]} (${format})`,
    },
    ...councils.map(({ id, council }) => ({
      path: `${path}?conseil=${id}`,
      label: `${slideWords.forCouncil[lang](council)} (${format})`,
    })),
  ];
}
