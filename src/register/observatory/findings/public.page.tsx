import { inLang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import { pictureFile } from '#kit/http/svg-file.tsx';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { pictureFilePath, publicFindingPath } from './kept.rules.ts';
import { findingWords } from './messages.ts';
import { FindingCard } from './model/card.component.tsx';
import { sentenceOf } from './model/finding.rules.ts';
import { noteText, remarkText } from './model/shown.rules.ts';
import { captionedSketch } from './model/sketch.component.tsx';
import { keptFinding } from './queries.ts';

/** GET /territoire/constats/:key: a finding that is kept and still holds. With `?format=png`, its picture. */
export const showFinding: Screen = async (visit) => {
  const { ctx, lang, href, site, url } = visit;
  const w = inLang(findingWords, lang);
  const finding = found(await keptFinding(ctx, visit.params['key'] ?? ''));
  const { key } = finding;
  const title = sentenceOf(finding, lang);
  if (url.searchParams.get('format') === 'png') {
    const lines = [noteText(finding, lang), site.publicUrl + href(publicFindingPath(key))];
    return pictureFile({ lang, title, lines, ...captionedSketch(finding, lang) }, key, 'png');
  }
  return page(visit, {
    title,
    description: remarkText(finding, lang),
    heading: { kicker: site.identity.name },
    body: (
      <div class="finding-alone">
        <FindingCard finding={finding} lang={lang} level={null} />
        <p class="row">
          <a class="button" data-kind="secondary" href={href(pictureFilePath(key))} download>
            {w.picture}
          </a>
          <a href={href('/territoire')}>{w.territory}</a>
        </p>
      </div>
    ),
  });
};
