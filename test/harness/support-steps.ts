// A dossier that gathers letters of support.

import { sampleFiles } from '#kit/files/sample-files.ts';
import { campaignWords } from '#label/candidature/campaign/messages.ts';
import { fileWords } from '#label/candidature/letters/files/messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { confirmImport, judgeList } from './import-steps.ts';
import type { Answers } from './seen-form.ts';
import type { SeenPage, Visitor } from './visitor.ts';

export const externalDossier = {
  title: 'Armor, capitale de la mer',
  callName: 'Capitales 2027',
  questions: '# Projet\nVotre projet ?',
};
export const announcement = {
  pitch: 'Faire de nos ports le lieu où naissent les technologies de la mer.',
  why: 'Trois laboratoires et deux écoles travaillent à quelques pas des quais.',
  hashtag: '#ArmorTech',
  takesOffers: true,
};
export const signer = { name: 'Soizic Fictive', capacity: 'Directrice' };

export const contactAddress = (number: number): string => `contact@atelier-${number}.invalid`;

/** « Atelier 1 » and so on, each with a contact. */
export async function importWorkshops(team: Visitor, count: number, moreRows = ''): Promise<void> {
  const rows = Array.from(
    { length: count },
    (_, rank) => `Atelier ${rank + 1};Start-up;Brest;${contactAddress(rank + 1)}\n`,
  );
  (
    await confirmImport(team, await judgeList(team, `Nom;Type;Commune;E-mail\n${rows.join('')}${moreRows}`))
  ).withStatus(200);
}

/** Answers the path of its public page. */
export async function startExternal(lead: Visitor): Promise<string> {
  const form = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
  return (await lead.send(form, externalDossier)).withStatus(200).path.replace(/\/dossier$/, '');
}

/** Each text gives other bytes. */
export function signedPdf(text: string): File {
  return new File([sampleFiles.pdf, `\n%${text}\n`], 'scan.pdf');
}

export async function uploadLetter(
  team: Visitor,
  dossier: string,
  structure: string,
  answers: Answers = {},
): Promise<SeenPage> {
  const form = (await team.get(`${dossier}/dossier/lettres/ajout`)).form(fileWords.save);
  return team.send(form, { structure, ...signer, files: signedPdf(structure), ...answers });
}

export async function previewAnnouncement(
  team: Visitor,
  dossier: string,
  answers: Answers = announcement,
): Promise<SeenPage> {
  const form = (await team.get(`${dossier}/dossier/annonce/modification`)).form(campaignWords.showPreview);
  return team.send(form, answers);
}
