import { inLang } from '#kit/base/i18n.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import { deliberationFormWords } from '../deliberations/messages.ts';
import { isPublished } from '../deliberations/numbering.queries.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import { textParts } from '../model/resolution-text.rules.ts';
import { deliberationSlugOf, itemAt } from '../model/sitting.rules.ts';
import { readText } from '../publication/extract.queries.ts';
import { textQuestions } from '../publication/text.page.tsx';
import { rankOf } from '../sittings/request.page.ts';
import { correctionRefusals, correctionWords } from './messages.ts';
import { clerkSitting, correct, correctionPage, savedPath } from './request.page.tsx';
import { correctText } from './text.actions.ts';

export const textCorrectionForm: ActScreens = actScreens({
  load: async (visit) => {
    const { ctx } = visit;
    const { sitting } = await clerkSitting(visit);
    const item = found(itemAt(sitting, rankOf(visit)));
    const act = found(await readDeliberation(ctx, found(deliberationSlugOf(item))));
    return {
      sitting,
      item,
      act,
      text: await readText(ctx.db, item.id),
      published: await isPublished(ctx.db, act.id),
    };
  },
  page: (visit, { sitting, act, text, published }) => {
    const { lang } = visit;
    const w = inLang(correctionWords, lang);
    const number: Question = { kind: 'text', name: 'number', label: deliberationFormWords.number[lang] };
    return {
      ...correctionPage(visit, sitting, [
        { kind: 'said', name: 'title', label: w.title, maxlength: 500 },
        { kind: 'long', name: 'object', label: w.object, maxlength: 2000 },
        ...(published ? [number, ...textQuestions(lang)] : []),
        { kind: 'tick', name: 'sameMeaning', label: w.sameMeaning },
      ]),
      kicker: act.title[lang],
      title: w.correctText,
      lead: published ? w.publishedLead : w.unpublishedLead,
      saved: {
        titleFr: act.title.fr,
        titleEn: act.title.en === act.title.fr ? '' : act.title.en,
        object: act.object,
        ...(published && {
          number: act.number?.text,
          ...Object.fromEntries(textParts.map((part) => [part, text?.[part] ?? ''])),
        }),
      },
      hidden: { published: String(published) },
    };
  },
  act: (visit, { sitting, item, act }, sent) =>
    correct(visit, { slug: sitting.slug, kind: 'text' }, sent, async (held, read, tx) => {
      // A form drawn before the publication has no text fields: saving it would blank the text.
      if (sent.form.text('published') !== String(await isPublished(tx, act.id)))
        read.object(null, 'PUBLISHED_MEANWHILE');
      return correctText(tx, held.sitting, item, read, visit.ctx.now());
    }),
  refusals: correctionRefusals,
  next: (_done, _visit, { sitting }) => savedPath(sitting),
});
