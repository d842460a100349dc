import type { Screen } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { administers, MissingFacts } from '../legal/contact.component.tsx';
import { legalWords } from '../legal/messages.ts';
import { readLegal } from '../legal/queries.ts';
import { showPage } from './public.page.tsx';
import { findPage } from './queries.ts';

/** An administrator also reads what the law requires and the site's details lack. */
export const showLegalNotice: Screen = showPage('legal', async (visit, _content, parts) => {
  const isEdited = administers(visit) && (await findPage(visit.ctx, 'legal')).number > 0;
  return {
    body: (
      <>
        {parts.head}
        {isEdited ? (
          <Notice kind="warning" text={legalWords.editedNotice[visit.lang]} />
        ) : (
          <MissingFacts visit={visit} legal={await readLegal(visit.ctx)} page="notice" />
        )}
        {parts.photo}
        {parts.links}
        {parts.sections}
      </>
    ),
  };
});
