import { inLang } from '#kit/base/i18n.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { importedPrefix } from '../../../model/rich-answer.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import { draftImages } from '../answers/rules.ts';
import { BlockContent } from './block.component.tsx';
import { whyEmpty } from './empty-block.component.ts';
import { embedWords } from './messages.ts';
import { readAssets } from './queries.ts';
import { findBlock } from './resolve.queries.ts';

/** A data block as it is today. The editor shows its `data-block-content`. */
export const showBlock: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(embedWords, lang);
  const candidature = await ownDossier(visit);
  const id = visit.params['block'] ?? '';
  const block = await findBlock(ctx, candidature, await readAssets(ctx, candidature.id), id);
  return page(visit, {
    title: block?.[lang].title ?? w.missingBlock,
    ...dossierFrame(lang, candidature),
    heading: {},
    body: (
      <div data-block-content>
        {block && <strong>{block[lang].claim ?? block[lang].title}</strong>}
        {block ? (
          <BlockContent visit={visit} block={block} images={draftImages(candidature.slug)} />
        ) : (
          <p>{(await whyEmpty(visit, candidature, id)).cause}</p>
        )}
        {block && !id.startsWith(importedPrefix) && <p class="answer-note">{w.follows}</p>}
      </div>
    ),
  });
};
