import type { VNode } from 'preact';
import { isOffered } from '#kit/context/areas.ts';
import { scopedPath } from '#kit/context/scope.ts';
import type { Visit } from '#kit/http/visit.ts';
import { BlockView } from '#kit/ui/block.tsx';
import { findScope } from '#people/public.ts';
import { reportTitle } from '../core/messages.ts';
import { readEditions } from '../core/queries.ts';
import { currentEdition, entriesOf, publicPath } from '../core/rules.ts';
import { entryBlock } from './entry-block.component.ts';
import { readingWords } from './messages.ts';
import { editionText } from './wording.component.ts';

/** They name no funder, who may have asked since the publication not to be named. */
const shownKeys = ['plan-summary', 'plan-actions'];

/** For a candidature's public page: its plan's review, from the latest report in force that has one. */
export async function publishedReview(
  { ctx, lang, href }: Visit,
  { id, organisationId }: { readonly id: string; readonly organisationId: string },
): Promise<VNode | null> {
  if (!isOffered(ctx, { path: publicPath })) return null;
  const territory = (await findScope(ctx, 'territory', organisationId)) ?? undefined;
  const editions = await readEditions({ ...ctx, territory });
  const edition = editions.find(
    (one) => one.content.planOf === id && one === currentEdition(editions, one.key),
  );
  if (!edition) return null;
  const { content } = edition;
  const entries = entriesOf(content).filter(({ key }) => shownKeys.includes(key));
  const path = scopedPath('territory', territory, `${publicPath}/${edition.key}`);
  return (
    <section class="stack" aria-labelledby="bilan">
      <h2 id="bilan">{readingWords.review[lang](content.year)}</h2>
      {entries.map((entry) => (
        <BlockView key={entry.key} block={entryBlock(entry, content.year, lang)} lang={lang} />
      ))}
      <p>
        <a href={href(`${path}#plan`)}>{reportTitle(content, lang)}</a> · {editionText(edition, lang)}
      </p>
    </section>
  );
}
