import { shortened } from '#champions/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Slide, SlideDeck } from '#kit/pdf/slides.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { coverAmong, readAssets } from '../../dossier/embeds/queries.ts';
import { findBlock } from '../../dossier/embeds/resolve.queries.ts';
import type { Cover } from '../../model/rich-answer.rules.ts';
import { noteDocument, requestBlocks } from '../documents.component.ts';
import type { NoteFacts } from '../facts.queries.ts';
import type { NoteContent } from '../rules.ts';
import {
  barSlides,
  championSlides,
  figureSlides,
  projectSlides,
  requestSlides,
  supporterSlides,
} from './rules.ts';

const titleMax = 120;

function coverSlide(note: NoteContent, { candidature, draft }: NoteFacts, cover: Cover | undefined): Slide {
  return {
    kind: 'cover',
    title: shortened(candidature.title.fr, titleMax),
    lines: [
      `Candidature à l’appel «\u00a0${candidature.call.name.fr}\u00a0»`,
      ...(draft.label ? [labelRequestWords.askedIs.fr(draft.label.name.fr)] : []),
      `Portée par ${candidature.carrier}`,
      `Présentation à l’assemblée\u00a0: ${note.council}`,
    ],
    picture: cover
      ? { sha256: cover.sha256, width: cover.width, height: cover.height, alt: cover.alt.fr }
      : null,
    source: cover?.credit ?? '',
  };
}

/** Besides the note's content, they hold the dossier's cover and what the public directory shows. */
export async function noteSlides(
  ctx: Ctx,
  note: NoteContent,
  facts: NoteFacts,
  colour: string | null,
): Promise<SlideDeck> {
  const { candidature } = facts;
  const { blocks, footer } = noteDocument(note, facts);
  const cover = coverSlide(note, facts, coverAmong(await readAssets(ctx, candidature.id)));
  return {
    title: cover.title,
    footer: [cover.title, footer].filter(Boolean).join(' · '),
    colour,
    slides: [
      cover,
      ...projectSlides(note.project),
      ...figureSlides(blocks),
      ...barSlides(await findBlock(ctx, candidature, [], 'map'), colour),
      ...barSlides(await findBlock(ctx, candidature, [], 'landscape-slide'), colour),
      ...championSlides(facts.champions),
      ...supporterSlides(facts.supporters),
      ...requestSlides(requestBlocks(note)),
    ],
  };
}
