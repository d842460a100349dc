import { methodPath } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { guideHtml } from './html.component.ts';
import { methodWords } from './messages.ts';
import { readGuide } from './text.queries.ts';

/** The definitions of the published figures. Its anchors are named, since readers cite them. */
export const showMethod: Screen = async (visit) => {
  const w = inLang(methodWords, visit.lang);
  const markdown = (await readGuide('figures', visit.lang, visit.ctx)).replace(/^# .*/, '');
  const headings = markdown.match(/(?<=^## ).*/gm) ?? [];
  return page(visit, {
    title: w.title,
    description: w.summary,
    listedAt: methodPath,
    heading: {},
    body: (
      <>
        <nav class="prose no-print" aria-label={w.contents}>
          <ul class="report-links">
            {headings.map((heading) => (
              <li key={heading}>
                <a href={`#${slugOf(heading)}`}>{heading}</a>
              </li>
            ))}
          </ul>
        </nav>
        <article class="prose" dangerouslySetInnerHTML={{ __html: await guideHtml(markdown, slugOf) }} />
      </>
    ),
  });
};
