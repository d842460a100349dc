import { refuse } from '#kit/base/result.ts';
import type { Json } from '#kit/formats/canonical-json.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { questionnaireEditor } from '#kit/questionnaire/editor/screens.tsx';
import { siretFacts } from '#register/public.ts';
import { questionnaireWords } from '../../core/questionnaire.messages.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { listCalls } from '../calls/queries.ts';
import { saveEditionDraft } from './draft.actions.ts';
import { draftCrumbs, draftName, openDraft } from './draft.component.tsx';
import { questionnaireIn } from './draft-file.rules.ts';

/** /appels/brouillons/:slug/questionnaire. The questionnaire is published with its edition. */
export const questionnaireScreens: ActScreens = questionnaireEditor({
  refusals: { STALE: draftCallWords.STALE },
  load: async (visit) => {
    const draft = await openDraft(visit);
    return {
      draft,
      path: `/appels/brouillons/${draft.slug}/questionnaire`,
      name: draftName(draft, visit.lang),
      crumbs: draftCrumbs(visit.lang, draft),
      intro: questionnaireWords.editorIntro[visit.lang],
      questionnaire: questionnaireIn(draft.file),
      ownFields: [],
      withoutFiles: true,
      hasJury: true,
    };
  },
  save: async ({ ctx, viewer }, { draft: { slug, version } }, sent, edit) => {
    const refusals: Objection[] = [];
    const saved = await saveEditionDraft(ctx, viewer, {
      slug,
      version,
      sent,
      // An edit applies to the latest text, whatever its author saw.
      looksAt: () => null,
      write: (file) => {
        const edited = edit(questionnaireIn(file));
        if (edited.ok) return { ...file, questionnaire: JSON.parse(JSON.stringify(edited.value)) as Json };
        refusals.push(...edited.refusals);
        return file;
      },
    });
    if (refusals.length > 0) return refuse(...refusals);
    return saved.ok ? saved : refuse({ field: null, code: 'STALE' });
  },
  sources: async ({ ctx, lang }) =>
    (await listCalls(ctx)).flatMap(({ id, name, content: { questionnaire } }) =>
      questionnaire ? [{ id, name: name[lang], questionnaire }] : [],
    ),
  lookUp: siretFacts,
});
