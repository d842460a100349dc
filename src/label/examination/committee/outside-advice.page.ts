import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { deskCrumbs } from '../../candidature/candidatures/desk.component.tsx';
import { outsideAdviceRefusals, outsideAdviceWords } from '../../core/outside-advice.messages.ts';
import { deskOf } from '../examination/access.page.ts';
import { recordOutsideAdvice } from './advice.actions.ts';
import { outcomeNames } from './advice.messages.ts';
import { advisedAtMeeting, takesOutsideAdvice } from './advice.queries.ts';

/** /instruction/:slug/avis */
export const outsideAdviceForm = actScreens({
  load: async (visit) => {
    const file = await deskOf(visit);
    const advised = await advisedAtMeeting(visit.ctx, file.id);
    return { file, advised, isOpen: await takesOutsideAdvice(visit.ctx, file.slug) };
  },
  page: ({ lang, ctx }, { file, isOpen, advised }) => {
    const w = inLang(outsideAdviceWords, lang);
    const outcomes: Readonly<Record<string, string>> = inLang(outcomeNames, lang);
    const opinion: Question[] = [
      { kind: 'day', name: 'heldOn', label: w.heldOn },
      { kind: 'choice', name: 'outcome', label: w.outcome, choices: choicesOf(outcomes) },
      { kind: 'long', name: 'synthesis', label: w.synthesis, hint: w.synthesisHint },
      { kind: 'text', name: 'minutes', label: w.minutes },
    ];
    const folded: Question = {
      kind: 'group',
      name: 'opinion',
      label: w.change,
      folded: 'always',
      questions: opinion,
    };
    const recorded = advised?.synthesis && `${outcomes[advised.outcome]}. ${advised.synthesis}`;
    return {
      title: w.title,
      lead: recorded ? w.confirmLead : w.lead,
      intro: recorded,
      crumbs: deskCrumbs(lang, file),
      closed: isOpen ? null : outsideAdviceRefusals.NOT_NOW[lang],
      values: { heldOn: civilDay(ctx.now()), minutes: advised && w.recordReference },
      saved: { ...advised },
      questions: [...(recorded ? [folded] : opinion), { kind: 'tick', name: 'attest', label: w.attest }],
    };
  },
  act: ({ ctx, viewer }, { file }, sent) => recordOutsideAdvice(ctx, viewer, file.slug, sent),
  refusals: outsideAdviceRefusals,
});
