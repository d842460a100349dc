// A dossier that is written on one site and imported on another.
import { type Unzipped, unzipSync, zipSync } from 'fflate';
import { privateFigureWords } from '#evidence/parts.tsx';
import { signedDocument } from '#journal/public.ts';
import { externalCallsPath, importPath } from '#label/candidature/candidatures/navigation.component.tsx';
import type { DossierFile } from '#label/candidature/downloads/dossier-file.rules.ts';
import { letterSigningWords } from '#label/candidature/letters/signing.messages.ts';
import { dossierWords } from '#label/core/dossier.messages.ts';
import { officeCallWords } from '#label/elsewhere/external/office-call.messages.ts';
import { importWords } from '#label/elsewhere/import/messages.ts';
import { membersPath, ownNetworkPath } from '#network/model/member.rules.ts';
import { territoryWords } from '#network/territory/messages.ts';
import { publishLabelCall } from './label-call-steps.ts';
import { addTerritory } from './other-file.ts';
import { ownProgramme } from './own-programme.ts';
import type { Answers } from './seen-form.ts';
import { storedMail } from './stored.ts';
import { serve } from './two-sites.ts';
import type { SeenPage, Visitor } from './visitor.ts';

import type { World } from './world.ts';

export interface TwoSites {
  readonly office: Visitor;
  /** The territory's lead on the office's site, and on its own. */
  readonly applicant: Visitor;
  readonly lead: Visitor;
  readonly rival: Visitor;
  /** The path of the dossier on the territory's site. */
  readonly dossier: string;
}

export const datedCall = { kind: 'dated', closes: '2027-03-31' };

/** The office publishes a call. The territory follows the office, and starts a dossier from its own list. */
export async function withStartedDossier(
  {
    national,
    home,
    call = {},
    parameters = {},
  }: { national: World; home: World; call?: object; parameters?: object },
  work: (sites: TwoSites) => Promise<void>,
): Promise<void> {
  const { person } = await ownProgramme(national);
  const office = await person('Bruno', ['programme_office', 'office']);
  const applicant = await person('Anna', ['territory_lead', 'armor']);
  const rival = await person('Erwan', ['territory_lead', 'iroise']);
  await publishLabelCall(office, 1, parameters, { ...datedCall, ...call });
  await addTerritory(home, 'armor');
  const lead = await home.enter('mandate/armor-lead');
  const [officeSite, homeSite] = [await serve(national), await serve(home)];
  try {
    (await office.post(membersPath, { act: 'add', url: homeSite.url, once: 'add-site' })).withStatus(200);
    const form = (await lead.get(ownNetworkPath)).form(territoryWords.follow);
    (await lead.send(form, { url: officeSite.url })).withStatus(200);
    const { path } = await lead.send((await lead.get(externalCallsPath)).form(officeCallWords.start));
    await work({ office, applicant, rival, lead, dossier: path.replace(/\/dossier$/, '') });
  } finally {
    await Promise.all([officeSite.close(), homeSite.close()]);
  }
}

export async function writeAnswer(team: Visitor, dossier: string, key: string, text: string): Promise<void> {
  const page = await team.get(`${dossier}/dossier/questions/${key}`);
  (await team.send(page.form(dossierWords.save), { text })).withStatus(200);
}

export async function enterFigure(
  team: Visitor,
  dossier: string,
  key: string,
  answers: Answers,
): Promise<void> {
  const page = await team.get(`${dossier}/dossier/chiffres/${key}`);
  const form = page.form(privateFigureWords.saveFigure);
  (await team.send(form, { sourceTitleFr: 'Enquête annuelle', ...answers })).withStatus(200);
}

export const pledgeLetter = {
  capacity: 'Directrice',
  name: 'Soizic Le Bihan',
  body: 'Nous soutenons ce projet.',
  promise: 'cash',
  promise_wording: 'Doter le fonds d’amorçage',
  promise_amount: '50 000',
  listed: true,
};

export async function signPledge(
  signatory: Visitor,
  page: SeenPage,
  answers: Answers = pledgeLetter,
): Promise<SeenPage> {
  const preview = await signatory.send(page.form(letterSigningWords.preview), answers);
  return (await signatory.send(preview.form(letterSigningWords.sign))).withStatus(200);
}

/** Invites the bank, which signs. */
export async function gatherPledge(world: World, team: Visitor, dossier: string): Promise<void> {
  const email = 'banque@exemple.invalid';
  await team.post(`${dossier}/dossier/lettres`, {
    structure: 'Banque du Port',
    email,
    lang: 'fr',
    once: 'invite-bank',
  });
  const [link = ''] = /\/lettres\/[\w-]{43}/.exec((await storedMail(world, { to: email })).body) ?? [];
  const signatory = world.visitor();
  await signPledge(signatory, await signatory.get(link));
}

export async function uploadZip(
  lead: Visitor,
  zip: Uint8Array,
  path: string = importPath,
): Promise<SeenPage> {
  const files = new File([new Uint8Array(zip)], 'dossier.zip');
  return lead.send((await lead.get(path)).form(importWords.upload), { files });
}

export function rezipped(zip: Uint8Array, change: (files: Unzipped) => Unzipped): Uint8Array {
  return zipSync(change(unzipSync(zip)));
}

/** The zip with other members in its dossier.json, signed by this site. */
export async function signedAgain(
  world: World,
  zip: Uint8Array,
  change: (file: DossierFile) => object,
): Promise<Uint8Array> {
  const files = unzipSync(zip);
  const file = JSON.parse(new TextDecoder().decode(files['dossier.json']));
  const signed = await signedDocument(world.ctx, { ...file, ...change(file) });
  return zipSync({ ...files, 'dossier.json': Buffer.from(JSON.stringify(signed)) });
}
