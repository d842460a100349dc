import { slugOf } from '#kit/base/slug-of.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { guideHtml } from './html.component.ts';
import { technicalWords } from './messages.ts';
import { readGuide } from './text.queries.ts';

export const technicalPath = '/site/dossier-technique';

/** The page for a French IT department. It has no English version. */
export const showTechnicalGuide: Screen = async (visit) => {
  const markdown = (await readGuide('technical', 'fr', visit.ctx)).replace(/^# .*/, '');
  return page(visit, {
    title: technicalWords.title[visit.lang],
    heading: { lead: technicalWords.about[visit.lang] },
    crumbs: [{ path: '/mon-espace', label: frameWords.workspace[visit.lang] }],
    body: (
      <article
        class="prose"
        data-wide=""
        lang="fr"
        dangerouslySetInnerHTML={{ __html: await guideHtml(markdown, slugOf) }}
      />
    ),
  });
};
