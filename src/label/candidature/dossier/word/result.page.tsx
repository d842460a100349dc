import { refuse } from '#kit/base/result.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { dossierNavWords } from '../../../core/dossier.messages.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { questionPlace } from '../answers/rules.ts';
import { writingWords } from '../writing/messages.ts';
import { questionAddress } from '../writing/rules.ts';
import { importCrumbs, type OwnImport, ownImport } from './access.page.ts';
import { undoImport, undoWrites } from './actions.ts';
import { importRefusals, wordImportWords as w } from './messages.ts';
import { FileNotices } from './notices.component.tsx';

const undoing: DeclaredForm<OwnImport> = fieldForm({
  load: ownImport,
  form: ({ lang }, { path }) => ({
    path: `${path}/annulation`,
    intro: w.undoMeans[lang],
    button: { label: w.undo[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, viewer }, own) =>
    own.imported.state === 'undone' ? refuse('ALREADY_DONE') : undoImport(ctx, viewer, own),
  refusals: importRefusals,
  back: (_, { path }) => path,
});

/** The answers that an import wrote, and what undoing it would do or did. */
export async function drawResult(visit: Visit, own: OwnImport): Promise<Response> {
  const { ctx, lang } = visit;
  const { candidature, imported, path, isSender } = own;
  const isOpen = mayStillChange(candidature.state);
  const isApplied = imported.state === 'applied';
  const writes = isApplied && isOpen ? await undoWrites(ctx, own) : null;
  const answers = imported.changes.map(({ question, isKept }) => {
    const address = questionAddress(candidature.slug, question);
    return (
      <li key={question}>
        <a href={visit.href(address)}>
          {questionPlace(candidature.call.content, question)?.question.ask[lang] ?? question}
        </a>
        {(isKept || writes?.get(question) === null) && (
          <p>
            {(isKept ? w.stayed : w.wouldStay)[lang]}{' '}
            <a href={visit.href(`${address}/versions`)}>{writingWords.versions[lang]}</a>
          </p>
        )}
      </li>
    );
  });
  return page(visit, {
    title: w[imported.state][lang],
    crumbs: importCrumbs(lang, candidature),
    heading: { kicker: imported.fileName, lead: isApplied ? w.appliedLead[lang](answers.length) : undefined },
    body: (
      <>
        {isApplied && isSender && <FileNotices lang={lang} imported={imported} />}
        <ul>{answers}</ul>
        <p class="row">
          <a class="button" href={visit.href(`/candidatures/${candidature.slug}/dossier/lecture`)}>
            {dossierNavWords.wholeDraft[lang]}
          </a>
          {!isApplied && isSender && isOpen && <a href={visit.href(`${path}/parties`)}>{w.again[lang]}</a>}
        </p>
        {(writes || hasRefusedForm(visit)) && <undoing.Form visit={visit} thing={own} />}
      </>
    ),
  });
}

export const postUndo: Screen = undoing.postOn(drawResult);
