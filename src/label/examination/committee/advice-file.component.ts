import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { programmeLetterhead } from '#people/public.ts';
import { adviceDocument } from './advice.component.tsx';
import { givenAdvices } from './advice.queries.ts';

export const committeeOpinion: IssuedKind = {
  name: 'label.opinion',
  issued: `select session_candidature_id::text, '', at from label.advice`,
  formats: ['pdf'],
  describe: async (ctx, { record, lang }) => {
    const [given] = await givenAdvices(ctx, { placeId: record });
    if (!given) return null;
    const head = await programmeLetterhead(ctx, given.at);
    return { document: adviceDocument(lang, given), head };
  },
};
