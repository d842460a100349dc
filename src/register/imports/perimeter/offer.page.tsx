import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { importPerimeterWords } from './messages.ts';

/** Offers a perimeter to a territory that has none. Its form leads back to this draft, or to the upload. */
export async function perimeterOffer(visit: Visit, importId = 'nouveau'): Promise<VNode | null> {
  if ((await perimeterCodes(visit.ctx)).length > 0) return null;
  const link = (
    <a href={visit.href(`/territoire/perimetre/modifier?import=${importId}`)}>
      {importPerimeterWords.setPerimeter[visit.lang]}
    </a>
  );
  return <Notice kind="info" text={[importPerimeterWords.offer[visit.lang], ' ', link]} />;
}
