import type { Route } from '#kit/http/route.ts';
import { at, form, hidden } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { editSlideForm, newSlideForm } from '../slides/edit.page.ts';
import { arrangeForm } from '../slides/forms.page.ts';
import { downloadTalk, drawTalk, showTalk } from '../slides/page.tsx';
import { editNoteForm, newNoteForm, postRemoval } from './edit.page.tsx';
import { documentNames, downloadPaper, fileFormats, showNote } from './note.page.tsx';
import { ownersForm } from './owners.page.ts';
import { cancellingForm, sendingForm } from './sending.page.tsx';
import { settlingForm } from './vote.page.tsx';

const team = hidden(labelPermissions, 'candidature.manage');
const lead = hidden(labelPermissions, 'candidature.lend');
const note = '/candidatures/:slug/dossier/notes/:id';
const talk = '/candidatures/:slug/dossier/presentation';

export const councilNoteRoutes: readonly Route[] = [
  ...form('/candidatures/:slug/dossier/notes', team, newNoteForm),
  at('GET', note, team, showNote),
  ...form(`${note}/modifier`, team, editNoteForm),
  at('POST', `${note}/suppression`, team, postRemoval),
  at('POST', `${note}/noms`, team, ownersForm.postOn(showNote)),
  at('POST', `${note}/envoi`, lead, sendingForm.postOn(showNote)),
  at('POST', `${note}/envoi/annulation`, lead, cancellingForm.postOn(showNote)),
  at('POST', `${note}/engagements`, team, settlingForm.postOn(showNote)),
  ...documentNames.flatMap((name) =>
    fileFormats.map((format) => at('GET', `${note}/${name}.${format}`, team, downloadPaper(name, format))),
  ),
  at('GET', talk, team, showTalk),
  at('POST', talk, team, arrangeForm.postOn(drawTalk)),
  ...form(`${talk}/ajout`, team, newSlideForm),
  ...form(`${talk}/modifier`, team, editSlideForm),
  at('GET', `${talk}.pdf`, team, downloadTalk('pdf')),
  at('GET', `${talk}.pptx`, team, downloadTalk('pptx')),
];
