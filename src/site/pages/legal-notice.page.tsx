import type { Screen } from '#kit/http/visit.ts';
import { MissingFacts } from '../legal/contact.component.tsx';
import { readLegal } from '../legal/queries.ts';
import { showPage } from './public.page.tsx';

/** An administrator also reads what the law requires and the site's details lack. */
export const showLegalNotice: Screen = showPage('legal', async (visit, _content, parts) => ({
  body: (
    <>
      {parts.head}
      <MissingFacts visit={visit} legal={await readLegal(visit.ctx)} page="notice" />
      {parts.photo}
      {parts.links}
      {parts.sections}
    </>
  ),
}));
