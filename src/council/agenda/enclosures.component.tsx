// The draft resolutions and the slides that the clerk may send with a notice.
import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Draft, noteOf } from '../model/draft.rules.ts';
import { proposedText } from '../model/resolution-text.rules.ts';
import { itemPapersWords as w } from './papers.messages.ts';
import { findSlides, readTexts, withheldEarlier } from './papers.queries.ts';
import type { Enclosure } from './papers.rules.ts';

export async function offeredEnclosures(ctx: Ctx, { items }: Draft): Promise<Enclosure[]> {
  const texts = await readTexts(
    ctx.db,
    items.map((item) => item.id),
  );
  const offered: Enclosure[] = [];
  for (const item of items) {
    const { id: itemId, rank } = item;
    const text = texts.get(itemId);
    const slides = await findSlides(ctx.db, itemId);
    if (!text && !slides) continue;
    const withheld = await withheldEarlier(ctx.db, itemId);
    const offer = (kind: Enclosure['kind'], warning: Enclosure['warning']): void => {
      offered.push({ kind, itemId, rank, warning: withheld[kind] ? 'wasWithheld' : warning });
    };
    if (text && proposedText(text) !== '')
      offer('text', (await issuedBefore09(ctx, text.at)) ? 'wasPrivate' : null);
    if (slides) offer('slides', slides.note === noteOf(item)?.text ? null : 'noteEdited');
  }
  return offered;
}

function nameOf({ kind, rank }: Enclosure, lang: Lang): string {
  return (kind === 'text' ? w.draftOf : w.slidesOf)[lang](rank);
}

/** A post that lacks these boxes encloses nothing. */
export function enclosuresField(offered: readonly Enclosure[], lang: Lang): FormField<readonly Enclosure[]> {
  const boxes = ask.ticked(offered, (one) => {
    const look = one.warning ? { hint: w[one.warning] } : {};
    return ask.tick(nameOf(one, lang), look).named(`${one.kind}-${one.itemId}`);
  });
  return ask.section(w.enclose, { boxes }, { kind: 'group', hint: w.encloseHint }).boxes;
}

interface Props {
  readonly visit: Visit;
  readonly slug: string;
  readonly enclosures: readonly Enclosure[];
}

/** Where the clerk reads them before sending. */
export function EnclosureLinks({ visit, slug, enclosures }: Props): VNode | null {
  if (enclosures.length === 0) return null;
  const pathOf = ({ itemId, kind }: Enclosure): string =>
    `/conseil/seances/${slug}/textes/${itemId}${kind === 'slides' ? '/diapositives.pdf' : ''}`;
  return (
    <p class="row">
      {enclosures.map((one) => (
        <a key={one.kind} href={visit.href(pathOf(one))} data-turbo="false">
          {nameOf(one, visit.lang)}
        </a>
      ))}
    </p>
  );
}
