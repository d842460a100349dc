import { ok } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { draftTexts, type Filling, openFilling } from '#kit/questionnaire/filling.ts';
import { FillingNotices, stillToDo } from '#kit/questionnaire/filling-view.tsx';
import { questionnaireField } from '#kit/questionnaire/form-fields.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { siretFacts } from '#register/public.ts';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { questionnaireWords } from '../../../core/questionnaire.messages.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { saveTypedAnswers } from './actions.ts';
import { findQuestionnaire, questionnaireAt } from './queries.ts';

interface Answering {
  readonly candidature: Candidature;
  readonly version: number;
  readonly filling: Filling;
}

async function load(visit: Visit): Promise<Answering> {
  const { ctx } = visit;
  const candidature = await ownDossier(visit);
  const { version, asked, typed, filedOn } = found(await findQuestionnaire(ctx, candidature.id));
  const drawn = await hiddenField(visit, 'callVersion');
  const postedUnder =
    drawn && drawn !== String(version) ? await questionnaireAt(ctx, candidature.call.slug, drawn) : undefined;
  const filling = await openFilling(visit, {
    questionnaire: asked,
    filedOn,
    ...(typed && { stored: typed.texts, storedUnder: typed.under }),
    ...(postedUnder && { postedUnder }),
    lookUp: (siret) => siretFacts(visit, siret),
  });
  return { candidature, version, filling };
}

/** /candidatures/:slug/dossier/questionnaire */
export const questionnaireForm: ActScreens = fieldScreens({
  load,
  // The answers are checked when the dossier is deposited.
  fields: (_, { filling }) => ask.fixed(null).askedAs(questionnaireField(filling)),
  revise: ({ filling }) => filling.revision,
  page: ({ lang, url }, { candidature, version, filling }) => {
    const toDo = url.searchParams.has('fait') ? stillToDo(filling) : null;
    return {
      crumbs: dossierFrame(lang, candidature).crumbs,
      title: fillingWords.questionnaire[lang],
      lead: questionnaireWords.lead[lang],
      notice: toDo && { kind: 'success', text: questionnaireWords.saved[lang] },
      before: (
        <>
          <FillingNotices filling={filling} />
          {toDo && toDo.length > 0 && (
            <Notice kind="info" title={questionnaireWords.stillToDo[lang]}>
              <ul>
                {toDo.map(({ href, label }) => (
                  <li key={href}>
                    <a href={href}>{label}</a>
                  </li>
                ))}
              </ul>
            </Notice>
          )}
        </>
      ),
      closed: mayStillChange(candidature.state) ? null : dossierWords.closed[lang],
      hidden: { callVersion: String(version) },
      texts: filling,
      button: dossierWords.save[lang],
    };
  },
  act: ({ ctx, viewer, lang }, { candidature, filling }, { key }) =>
    saveTypedAnswers(
      ctx,
      viewer,
      candidature.id,
      { under: filling.questionnaire, texts: draftTexts(filling), lang },
      key,
    ),
  autosave: {
    save: async ({ ctx, viewer, lang }, { candidature, filling }, typed) => {
      const stored = draftTexts(filling, typed);
      const content = { under: filling.questionnaire, texts: stored, lang };
      const done = await saveTypedAnswers(ctx, viewer, candidature.id, content, null);
      return done.ok ? ok({ stored }) : done;
    },
  },
  refusals: { DRAFT_CLOSED: dossierWords.DRAFT_CLOSED },
  next: (_, { path }) => `${path}?fait=brouillon`,
});
