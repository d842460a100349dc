import type { VNode } from 'preact';
import type { Ctx } from '#kit/context/ctx.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { SlideDeck } from '#kit/pdf/slides.ts';
import { renderSlides } from '#kit/pdf/slides-pdf.ts';
import { EnclosureLinks } from '../agenda/enclosures.component.tsx';
import { itemPapersWords as w } from '../agenda/papers.messages.ts';
import { findSlides, sharedPapersOf } from '../agenda/papers.queries.ts';
import { type ItemSlides, itemPapersPath } from '../agenda/papers.rules.ts';
import { convocationPermissions } from '../core/permissions.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { loadText, preparedSitting } from '../publication/text.page.tsx';
import { changeSlidesVisibility } from './actions.ts';
import { papersDate, type ReadItem, readableItem } from './request.page.ts';
import { currentDeck, type NamesToShow, slugsWithFigures } from './slides.rules.ts';

/** The organisations that a subject's slides may name today. The routes supply it, since the council does not import the label. */
export type PublicNames = (ctx: Ctx, subject: string, slugs: readonly string[]) => Promise<NamesToShow>;

async function deckToday(
  ctx: Ctx,
  sent: ItemSlides,
  publicNames: PublicNames,
  articles?: string,
): Promise<SlideDeck> {
  return currentDeck(sent, await publicNames(ctx, sent.subject, slugsWithFigures(sent.deck)), articles);
}

/** Null unless the item has slides, and the clerk made them public. */
export async function publicDeck(
  ctx: Ctx,
  itemId: string,
  publicNames: PublicNames,
): Promise<SlideDeck | null> {
  const { hasSlides, texts } = await sharedPapersOf(ctx.db, itemId);
  const sent = hasSlides && (await findSlides(ctx.db, itemId));
  return sent ? deckToday(ctx, sent, publicNames, texts.at(-1)?.articles) : null;
}

async function slidesFile(ctx: Ctx, deck: SlideDeck, sitting: SittingNow, rank: number): Promise<Response> {
  const file = await renderSlides(deck, ctx.files, papersDate(sitting, ctx.now()));
  return download(file, `diapositives-${sitting.slug}-point-${rank}.pdf`, mediaTypes.pdf);
}

/** GET /conseil/seances/:slug/points/:rank/diapositives.pdf */
export function downloadSlides(publicNames: PublicNames): Screen {
  return async (visit) => {
    const { sitting, item } = await readableItem(visit);
    return slidesFile(
      visit.ctx,
      found(await publicDeck(visit.ctx, item.id, publicNames)),
      sitting,
      item.rank,
    );
  };
}

/** GET /conseil/seances/:slug/textes/:id/diapositives.pdf: for the clerk, whether they are public or not. */
export function previewSlides(publicNames: PublicNames): Screen {
  return async (visit) => {
    const { ctx } = visit;
    const { sitting, item, text } = await loadText(visit);
    const sent = found(await findSlides(ctx.db, item.id));
    return slidesFile(ctx, await deckToday(ctx, sent, publicNames, text?.articles), sitting, item.rank);
  };
}

interface SlidesState extends ReadItem {
  readonly hasSlides: boolean;
}

export const slidesVisibilityForm: DeclaredForm<SlidesState> = fieldForm({
  load: async (visit): Promise<SlidesState> => {
    await preparedSitting(visit);
    const { sitting, item } = await readableItem(visit);
    found(await findSlides(visit.ctx.db, item.id));
    return { sitting, item, hasSlides: (await sharedPapersOf(visit.ctx.db, item.id)).hasSlides };
  },
  fields: { shown: ask.hidden() },
  form: ({ lang }, { sitting, item, hasSlides }) => ({
    path: itemPapersPath(sitting.slug, item.rank, 'diapositives'),
    hidden: { shown: hasSlides ? 'no' : 'yes' },
    button: { label: (hasSlides ? w.hideSlides : w.showSlides)[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { sitting, item }, { values, key }) =>
    changeSlidesVisibility(ctx, {
      assemblyId: sitting.assembly.id,
      itemId: item.id,
      isPublic: values.shown === 'yes',
      once: key,
    }),
  refusals: {},
  back: (_, { sitting, item }) => itemPapersPath(sitting.slug, item.rank),
});

/** For the clerk, after the notice: withdraws an item's slides, or makes them public. */
export async function slidesControl(visit: Visit, state: SlidesState): Promise<VNode | null> {
  const { sitting, item } = state;
  const prepares = mayWithAny(
    visit.viewer,
    convocationPermissions,
    'sitting.prepare',
    sitting.assembly.organisationId,
  );
  if (!prepares || !(await findSlides(visit.ctx.db, item.id))) return null;
  const slides = { kind: 'slides', itemId: item.id, rank: item.rank, warning: null } as const;
  return (
    <section class="stack" aria-labelledby="slides">
      <h2 id="slides">{w.slides[visit.lang]}</h2>
      <EnclosureLinks visit={visit} slug={sitting.slug} enclosures={[slides]} />
      <slidesVisibilityForm.Form visit={visit} thing={state} />
    </section>
  );
}
