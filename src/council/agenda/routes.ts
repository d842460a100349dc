import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { broadcastScreens } from './broadcast.page.tsx';
import { downloadDraftPiece, itemScreens, newItemForm } from './item.page.tsx';
import { newSittingForm, replanForm } from './plan.page.ts';
import { type Proposals, preparationScreens } from './preparation.page.tsx';
import type { Dossiers } from './request.page.ts';

const prepare = those(convocationPermissions, 'sitting.prepare');
const sitting = '/conseil/seances/:slug';
const item = `${sitting}/preparation/points/:id`;
const broadcast = those(convocationPermissions, 'broadcast.keep');

export function agendaRoutes(dossiers: Dossiers, proposals: Proposals): readonly Route[] {
  const { show, save, saveNote, attach, detach } = itemScreens(dossiers);
  const preparation = preparationScreens(proposals);
  return [
    ...form('/conseil/seances/nouvelle', prepare, newSittingForm),
    at('GET', `${sitting}/preparation`, prepare, preparation.show),
    ...form(`${sitting}/preparation/seance`, prepare, replanForm),
    ...form(`${sitting}/preparation/points/nouveau`, prepare, newItemForm(dossiers)),
    at('GET', item, prepare, show),
    at('POST', item, prepare, save),
    at('POST', `${item}/note`, prepare, saveNote),
    at('POST', `${item}/rang`, prepare, preparation.move),
    at('POST', `${item}/retrait`, prepare, preparation.remove),
    at('POST', `${item}/pieces`, prepare, attach, { upload: true }),
    at('GET', `${item}/pieces/:piece`, prepare, downloadDraftPiece),
    at('POST', `${item}/pieces/:piece/retrait`, prepare, detach),
    ...form(`${sitting}/diffusion`, broadcast, broadcastScreens),
  ];
}
