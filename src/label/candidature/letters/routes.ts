import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, signedIn, those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { unlessExpired } from './closed-link.page.tsx';
import { linkRenewal, teamCopies } from './copies/page.ts';
import { downloadLetter, showLetter, signatoryErasure } from './detail.page.tsx';
import { downloadOwnPdf, signatoryUpload, teamUpload } from './files/page.tsx';
import { invitation, showLetters } from './list.page.tsx';
import { ownListing, teamListing } from './listing.page.ts';
import { downloadModel, downloadOwnModel, modelForm } from './model/page.ts';
import { downloadOffer, offerDecision, showOffers } from './offers/team.page.tsx';
import { pairsForm } from './pairs/page.tsx';
import { lettersPath } from './paths.rules.ts';
import { showPublicLetters } from './public.page.tsx';
import { ownRefusal, teamRefusals } from './refusals/page.ts';
import { bulkReminder, bulkWithdrawal } from './requests/forms.page.ts';
import { addressForm, reminder, revocation } from './requests/row-forms.page.ts';
import { postLetterLink, showLetterLink } from './signing.page.tsx';

const letterManage = those(supportPermissions, 'letter.manage');
const letters = lettersPath(':slug');

export const lettersRoutes: readonly Route[] = [
  at('GET', '/candidatures/:slug/dossier/lettres', letterManage, showLetters),
  at('POST', '/candidatures/:slug/dossier/lettres', letterManage, invitation.postOn(showLetters)),
  at('GET', '/candidatures/:slug/dossier/lettres/:id', signedIn(), showLetter),
  at('POST', '/candidatures/:slug/dossier/lettres/:id/rappel', letterManage, reminder.postOn(showLetters)),
  at(
    'POST',
    '/candidatures/:slug/dossier/lettres/:id/revocation',
    letterManage,
    revocation.postOn(showLetters),
  ),
  at('POST', `${letters}/relance`, letterManage, bulkReminder.postOn(showLetters)),
  at('POST', `${letters}/retrait`, letterManage, bulkWithdrawal.postOn(showLetters)),
  at('POST', `${letters}/refus`, letterManage, teamRefusals.postOn(showLetters)),
  at('POST', `${letters}/copies`, letterManage, teamCopies.postOn(showLetters)),
  at('POST', `${letters}/doublons`, letterManage, pairsForm.postOn(showLetters)),
  ...form(`${letters}/:id/adresse`, letterManage, addressForm),
  ...form(`${letters}/modele`, letterManage, modelForm),
  at('GET', `${letters}/modele.docx`, letterManage, downloadModel),
  ...form(`${letters}/ajout`, letterManage, teamUpload),
  ...form(`${letters}/:id/pdf`, letterManage, teamUpload),
  at('GET', `${letters}/:id/lettre.pdf`, signedIn(), downloadLetter),
  at('POST', `${letters}/:id/affichage`, letterManage, teamListing.postOn(showLetter)),
  at('POST', `${letters}/:id/effacement`, letterManage, signatoryErasure.postOn(showLetter)),
  at('GET', `${letters}/propositions`, letterManage, showOffers),
  at('POST', `${letters}/propositions`, letterManage, offerDecision.postOn(showOffers)),
  at('GET', `${letters}/propositions/:id/lettre.pdf`, letterManage, downloadOffer),
  at('GET', '/candidatures/:slug/lettres', everybody(), showPublicLetters),
  at('GET', '/lettres/:token', everybody(), showLetterLink),
  at('POST', '/lettres/:token', everybody(), postLetterLink),
  ...form('/lettres/:token/pdf', everybody(), {
    ...signatoryUpload,
    show: unlessExpired(signatoryUpload.show),
  }),
  at('POST', '/lettres/:token/refus', everybody(), unlessExpired(ownRefusal.postOn(showLetterLink))),
  at('POST', '/lettres/:token/lien', everybody(), linkRenewal.postOn(showLetterLink)),
  at('GET', '/lettres/:token/lettre.pdf', everybody(), downloadOwnPdf),
  at('GET', '/lettres/:token/modele.docx', everybody(), downloadOwnModel),
  at('POST', '/lettres/:token/affichage', everybody(), ownListing.postOn(showLetterLink)),
];
