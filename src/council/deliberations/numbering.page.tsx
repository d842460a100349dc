import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { frameWords } from '#kit/http/messages.ts';
import { ownPublicAssembly } from '../assemblies/scope.page.ts';
import { setNumberPattern } from './numbering.actions.ts';
import { numberingRefusals, numberingWords } from './numbering.messages.ts';
import { numberPattern } from './numbering.queries.ts';
import { nextNumber } from './numbering.rules.ts';

export const numberingForm: ActScreens = actScreens({
  load: async (visit) => {
    const assembly = await ownPublicAssembly(visit);
    return { assembly, pattern: await numberPattern(visit.ctx.db, assembly.id) };
  },
  page: ({ lang, ctx }, { assembly, pattern }) => {
    const w = inLang(numberingWords, lang);
    return {
      kicker: assembly.name,
      title: w.title,
      lead: w.about,
      button: w.save,
      crumbs: [{ path: '/reglages', label: frameWords.settings[lang] }],
      before: <p role="status">{w.example(nextNumber(pattern, civilDay(ctx.now()), []))}</p>,
      saved: { pattern },
      questions: [{ kind: 'text', name: 'pattern', label: w.pattern, hint: w.patternHint, maxlength: 60 }],
    };
  },
  act: ({ ctx }, { assembly }, { form }) => setNumberPattern(ctx, assembly.id, form.text('pattern')),
  refusals: numberingRefusals,
  next: () => '/conseil/numerotation',
});
