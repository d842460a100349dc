import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { labelPermissions, supportPermissions } from '../../core/permissions.ts';
import { announcementPath, directoryTablePath } from '../letters/paths.rules.ts';
import { announcementForm } from './edit.page.ts';
import { downloadOwnOffer, offerForm, ownOfferForm } from './offer.page.tsx';
import { ownSupportForm, personalSupportForm } from './personal.page.tsx';
import { publication, showPreview, showPreviewPicture } from './preview.page.tsx';
import { showPublicPicture } from './public.page.tsx';
import { personalSupportPath, publicPath, supportPath } from './rules.ts';
import { requestForm, type TableLoader } from './selection.page.tsx';

const team = those(supportPermissions, 'letter.manage');
const preview = announcementPath(':slug');

export const campaignRoutes: readonly Route[] = [
  at('GET', preview, team, showPreview),
  at('POST', preview, those(labelPermissions, 'candidature.file'), publication.postOn(showPreview)),
  ...form(`${preview}/modification`, team, announcementForm),
  at('GET', `${preview}/image.jpg`, team, showPreviewPicture),
  at('GET', `${publicPath(':slug')}/image.jpg`, everybody(), showPublicPicture),
  at('GET', supportPath(':slug'), everybody(), offerForm.show),
  at('POST', supportPath(':slug'), everybody(), offerForm.post, { upload: true, mailsStrangers: true }),
  at('GET', personalSupportPath(':slug'), everybody(), personalSupportForm.show),
  at('POST', personalSupportPath(':slug'), everybody(), personalSupportForm.post, { mailsStrangers: true }),
  ...form(`${personalSupportPath(':slug')}/:token`, everybody(), ownSupportForm),
  ...form('/lettres/propositions/:token', everybody(), ownOfferForm),
  at('GET', '/lettres/propositions/:token/lettre.pdf', everybody(), downloadOwnOffer),
];

export function letterRequestRoutes(table: TableLoader): Route[] {
  return form(`${directoryTablePath}/selection/soutien`, team, requestForm(table));
}
