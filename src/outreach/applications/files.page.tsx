// The page on which an application's author attaches and removes its files.

import { type Documents, documentForms, documentWords } from '#intake/parts.tsx';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { openFilling } from '#kit/questionnaire/filling.ts';
import { page } from '#kit/ui/page.tsx';
import { callCrumbs } from '../calls/access.page.ts';
import { presentName } from '../calls/application.rules.ts';
import { applicationPath, applyPath, questionsOf } from '../calls/call.rules.ts';
import { authoredApplication, type Reading } from './access.page.ts';
import { filePath } from './answers.component.tsx';
import { fillingSetup } from './apply.page.tsx';
import { attachFiles, removeFile } from './files.actions.ts';
import { applicationRefusals, applicationWords } from './messages.ts';
import { filesOf } from './queries.ts';
import { filesPath, versionToFill } from './rules.ts';

async function load(visit: Visit): Promise<Reading & Documents> {
  const reading = await authoredApplication(visit);
  const { call, application } = reading;
  const path = applicationPath(call, application.id);
  return {
    ...reading,
    questionnaire: questionsOf(call, versionToFill(call, application)),
    files: await filesOf(visit.ctx, application),
    paths: {
      page: filesPath(call, application.id),
      upload: `${path}/pieces`,
      removal: path,
      file: ({ id }) => filePath(call, application, id),
    },
  };
}

const documents = documentForms({
  load,
  refusals: applicationRefusals,
  attach: (visit, held, sent) => attachFiles(actionContextOf(visit), held, sent),
  remove: (visit, held, { values, key }) => removeFile(actionContextOf(visit), held, values.piece, key),
});

/** GET /places/:slug/dossiers/:id?vue=pieces */
export const showFiles: Screen = async (visit) => {
  const { lang } = visit;
  const own = await load(visit);
  const { call, application, files } = own;
  const filling = await openFilling(visit, fillingSetup(visit, call, application, files));
  const done = visit.url.searchParams.get('fait');
  const back =
    application.state === 'draft'
      ? { path: `${applyPath(call)}?dossier=${application.id}`, label: applicationWords.backToForm[lang] }
      : { path: applicationPath(call, application.id), label: applicationWords.backToApplication[lang] };
  return page(visit, {
    title: applicationWords.files[lang],
    heading: { kicker: presentName(application) },
    crumbs: callCrumbs(lang, call),
    notice: done
      ? { kind: 'success', text: documentWords[done === 'retrait' ? 'removed' : 'attached'][lang] }
      : null,
    actions: [back],
    body: <documents.View visit={visit} thing={own} filling={filling} />,
  });
};

export const postFiles: Screen = documents.postUpload(showFiles);
export const postFileRemoval: Screen = documents.postRemoval(showFiles);
